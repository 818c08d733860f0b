// For the playback bar's tests: what must hold for its finished rows, at any width.

import type { Frame, Piece } from "../views/bar/piece";
import type { Summary } from "../views/bar/summary";
import type { Micros } from "../wire/protocol";

type Report = (kind: string, holds: unknown, what?: string) => void;

/** A request as the simulator has it. */
type Sent = { readonly id: number; readonly invoked: Micros };

/** The frame of a bar that the run fills. */
export function frameOf(summary: Summary, width: number, lanes = 2): Frame {
  const now = summary.last;
  const length = summary.lengthAt(now);
  return { x: (at) => (width * summary.ruler.place(at, now)) / length, now, width, lanes };
}

const signs = {
  pending: /^ …,?$/,
  done: /^ ✓,?$/,
  stale: /^ (✕|\(stale\)),?$/,
  noEffect: /^ (≠|didn't match),?$/,
  unknown: /^( \?|: result unknown),?$/,
  overwritten: /^ (✕|overwritten),?$/,
  lost: /^ (✕|lost after its commit),?$/,
};

/** Rounding errors are smaller than this, in pixels. */
const hair = 1e-6;

export function checkLayout(
  pieces: readonly Piece[],
  sent: readonly Sent[],
  { x, width }: Frame,
  widthOf: (text: string) => number,
  report: Report,
): void {
  const rightOf = ({ left, text }: Piece): number => left + widthOf(text);
  const lines = pieces.filter(({ look }) => look.startsWith("wait"));
  const marks = pieces.filter((one) => one.requests && !lines.includes(one));
  const names = marks.filter(({ text }) => text);
  const leaders = pieces.filter(({ look }) => /^(leads|rivals|stranded|gap|outage|skipped)$/.test(look));

  for (const one of pieces.filter(({ text }) => text)) {
    report("a name stays within the bar", one.left >= 0 && rightOf(one) <= width + hair, one.text);
    if (one.look === "broken")
      report("a fault's name says what is wrong", !/^(S\d|\W)*$|^\d+ c/.test(one.text), one.text);
    if (one.look === "outage") report("an outage has its length", /\d s$/.test(one.text), one.text);
  }

  for (const name of names) {
    const [request, ...others] = name.requests ?? [];
    if (request === undefined) continue;
    const { outcome, reads } = request;
    const text = reads === undefined ? request.text : `read ${outcome?.value === "" ? "∅" : (outcome?.value ?? reads)}`;
    const hasOwnSign =
      name.text.startsWith(text) && signs[outcome?.kind ?? "pending"].test(name.text.slice(text.length));
    report("a sign belongs to the name next to it", hasOwnSign && others.length === 0, name.text);
    const next = names
      .filter(({ lane, left }) => lane === name.lane && left >= name.left)
      .filter((one) => one !== name);
    const space = Math.min(...next.map(({ left }) => left)) - rightOf(name);
    report("names in a lane keep apart", space + hair >= (name.text.endsWith(",") ? 4 : 10), name.text);
    if (outcome?.kind !== "done") continue;
    const leader = leaders.filter(({ left }) => left <= x(outcome.at)).at(-1);
    report("a check mark isn't under an earlier leader", name.left + 1 >= (leader?.left ?? 0), name.text);
  }

  for (const { left, right = left, lane, requests: [request] = [] } of lines) {
    const ahead = names.filter((one) => one.lane === lane && rightOf(one) > left).sort((a, b) => a.left - b.left);
    const list = ahead.slice(0, 1 + ahead.findIndex(({ text }) => !text.endsWith(",")));
    const distance = (ahead[0]?.left ?? Infinity) - right;
    const isOwn = list.some(({ requests }) => requests?.[0] === request) && distance > 0 && distance < 5;
    report("a line leads from a sending to its own name", isOwn && left === x(request?.at ?? NaN), request?.text);
  }

  const skipped = pieces.filter(({ look }) => look === "skipped" || look === "unread");
  for (const { id, invoked } of sent) {
    const own = marks.filter(({ requests }) => requests?.some((one) => one.id === id));
    const isSkipped = skipped.some(({ left, right = Infinity }) => left - 1 <= x(invoked) && x(invoked) <= right + 1);
    report("a request has one mark, or was skipped", own.length === 1 || (own.length === 0 && isSkipped), `${id}`);
  }
}
