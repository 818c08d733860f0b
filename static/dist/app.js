import{Ld as r,Rd as a,Sd as t}from"./chunk-PGBSCJF5.js";await a();t(r());
