// The actions that the card and the servers' toolbars offer. Each is possible at the moment shown.

import type { Key, Translator } from "../words/i18n";
import type { Action, Moment, Servers } from "./api";

export type Move = { readonly label: string; readonly action: Action };

export const transferAmount = 10;

/** What can be done to a server or a zone. */
export function serverMoves(chosen: Servers, { servers }: Moment, { t }: Translator): Move[] {
  const { present, down, cut } = servers;
  const move = (verb: "crash" | "restart" | "cut" | "heal", label: Key, among: Servers, but: Servers): Move[] => {
    const those = chosen.filter((server) => among.includes(server) && !but.includes(server));
    return those.length > 0 ? [{ label: t(label), action: { do: verb, servers: those } }] : [];
  };
  return [
    ...move("crash", "ui.quick.crash", present, down),
    ...move("restart", "ui.quick.restart", down, []),
    ...move("cut", "ui.quick.cutOff", present, cut),
    ...move("heal", "ui.quick.reconnect", cut, []),
  ];
}

/** The most useful come first. `key` is in the range that the card is about. */
export function cardMoves(
  { servers, bank, rows, card }: Moment,
  key: string,
  value: string,
  { t }: Translator,
): Move[] {
  const moves: Move[] = [];
  const offer = (label: Key, action: Action): void => {
    moves.push({ label: t(label, action), action });
  };
  const [first, second] = bank.accounts;
  const locked = bank.accounts.find((account) => account.lockedBy);
  const leader = rows[card.focus]?.leader;
  if (bank.running) offer("ranges.tour.crashClient", { do: "crashClient", transfer: bank.running });
  else if (locked) offer("ranges.move.read", { do: "read", key: locked.key });
  for (const verb of ["restart", "heal"] as const) {
    const those = verb === "restart" ? servers.down : servers.cut;
    if (those.length > 0) offer(`ranges.move.${verb}${those.length > 2 ? ".all" : ""}`, { do: verb, servers: those });
  }
  if (!bank.shown) offer("ranges.move.write", { do: "write", key, value });
  if (leader) offer("ranges.move.crash", { do: "crash", servers: [leader] });
  const from = first.amount >= transferAmount ? first.key : second.key;
  offer("ranges.tour.transfer", { do: "transfer", from, amount: transferAmount });
  return moves;
}
