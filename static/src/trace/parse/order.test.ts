import assert from "node:assert/strict";
import test from "node:test";

import { sampleOf } from "../fixtures";
import { Lines } from "./lines";
import { orderOf } from "./order";

type Line = { t: number; readonly server: number; readonly send?: { readonly id: number }; readonly receive?: { readonly id: number } };

const sample = [...sampleOf({ lines: 300 })].map((line) => JSON.parse(line) as Line);

function told(all: readonly Line[]): readonly Line[] {
  const lines = new Lines();
  lines.add(all.map((line) => `${JSON.stringify(line)}\n`).join(""));
  return [...Array.from(orderOf(lines, 0).lines)].map((i) => lines.row(i) as unknown as Line);
}

/** causal tells whether each message is sent before it arrives, and each server's lines keep their order. */
function causal(lines: readonly Line[]): boolean {
  const sent = new Set<number>();
  const last = new Map<number, number>();
  return lines.every(({ t, server, send, receive }) => {
    const inOrder = t >= (last.get(server) ?? 0);
    last.set(server, t);
    if (send !== undefined) sent.add(send.id);
    return inOrder && (receive === undefined || sent.has(receive.id));
  });
}

test("lines that goroutines print late stand where they happened", () => {
  const mixed = sample.map((line, i) => sample[i % 7 === 3 ? i + 2 : i % 7 === 5 ? i - 2 : i] ?? line);
  assert.deepEqual(told(mixed), sample);
});

test("a server that restarts can count its messages anew, and those that were lost wait for nobody", () => {
  const lines = new Lines();
  const tell = (t: number, server: number, what: object): void => lines.add(`${JSON.stringify({ t, server, ...what })}\n`);
  const [sent, came] = [{ send: { type: "AppendEntries", to: 1, id: 1 } }, { receive: { type: "AppendEntries", from: 0, id: 1 } }];
  tell(1000, 0, sent); // lost
  tell(2000, 0, sent);
  tell(2500, 1, came);
  tell(2600, 1, came); // a second copy
  tell(3000, 0, sent);
  tell(3500, 1, came);
  assert.deepEqual([0, 1, 4].map((line) => lines.matches.endOf(line)), [undefined, 2, 5]);
  assert.deepEqual(Array.from(orderOf(lines, 0).lines), [0, 1, 2, 3, 4, 5]);
});

test("messages put clocks right that differ, and those that drift", () => {
  for (const late of [(_: number): number => 40_000, (t: number): number => (t - (sample[0]?.t ?? 0)) / 10]) {
    const apart = sample.map((line) => ({ ...line, t: Math.round(line.t + (line.server === 1 ? late(line.t) : 0)) }));
    assert.ok(!causal([...apart].sort((a, b) => a.t - b.t)), "as the clocks have it, answers come before questions");
    assert.ok(causal(told(apart)));
  }
});
