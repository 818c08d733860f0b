Draw practice with the clean ring and the one table

Practice drew logs in three ways of its own, and put votes and promises
in captions that crowded a phone. They are rows and columns of the table,
and each waiting message has its own pill where there is room.
