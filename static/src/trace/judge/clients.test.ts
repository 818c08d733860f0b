// Histories of clients, a word for each step: "1w5" is operation 1, which begins to write 5, "1" its answer, "2r" a read, and "2=5" what
// it got. "1?" gives up, and "1!" surely took no effect.

import assert from "node:assert/strict";
import test from "node:test";

import { isShort } from "../../testkit/short";
import type { Event } from "../../wire/protocol";
import { Judge } from "./judge";

const key = "x";

function found(history: string): readonly unknown[] {
  const judge = new Judge(["S1"]);
  const begun = new Map<number, { readonly client: string; readonly id: number; readonly serial: number; readonly op: string; readonly key: string; readonly value: string }>();
  return history.split(" ").flatMap((step, i) => {
    const [, number, what = "", value = ""] = /^(\d+)(\D?)(\d*)$/.exec(step) ?? assert.fail(step);
    const id = Number(number);
    const at = { seq: i + 1, at: i };
    const operation = begun.get(id);
    let event: Event;
    if (operation === undefined) {
      const asked = { client: `C${id}`, id, serial: 1, op: what === "r" ? "read" : "write", key, value };
      begun.set(id, asked);
      event = { ...at, kind: "invoke", ...asked };
    } else event = { ...at, kind: "return", ...operation, reason: what === "?" ? "unknown" : what === "!" ? "failed" : "ok", result: value };
    return judge.take({ event, line: i + 1, inferred: false }).map(({ violation }) => [step, violation?.code, violation?.earlier]);
  });
}

test("what some order of the operations explains is right", () => {
  for (const history of ["1w5 1 2r 2=5", "1r 1=", "1w5 2r 2=5 1", "1w5 2r 2= 1", "1w5 2w6 1 2 3r 3=5", "1w5 2w6 1 2 3r 3=6", "1w5 1? 2r 2= 3r 3=5", "1w5 1! 2r 2="]) {
    assert.deepEqual(found(history), [], history);
  }
});

test("what no order explains is told at the answer", () => {
  assert.deepEqual(found("1w5 1 2r 2="), [["2=", "readNothingUnexplained", 2]]);
  assert.deepEqual(found("1w5 1 2w6 2 3r 3=5"), [["3=5", "readUnexplained", 4]]);
  assert.deepEqual(found("1w5 2r 2=5 3r 3= 1"), [["3=", "readNothingUnexplained", 3]]);
  assert.deepEqual(found("1w5 1! 2r 2=5"), [["2=5", "readUnexplained", 3]]);
});

/** Operation as the naive judge below sees it: its steps by their places. */
type Operation = { readonly begins: number; readonly ends: number; readonly writes: string | undefined; readonly reads: string | undefined };

/** isExplained tries all orders. */
function isExplained(open: readonly Operation[], value: string): boolean {
  const first = Math.min(...open.map(({ ends }) => ends));
  return first === Infinity || open.some((one) => one.begins < first && (one.reads ?? value) === value && isExplained(open.filter((other) => other !== one), one.writes ?? value));
}

test("it finds what a naive search through all orders finds", { skip: isShort }, () => {
  let seed = 7;
  const random = (n: number): number => (seed = (seed * 48_271) % 2_147_483_647) % n;
  let wrong = 0;
  for (let run = 0; run < 1_000; run++) {
    const steps: string[] = [];
    const operations: Operation[] = [];
    const begun: { readonly id: number; readonly begins: number; readonly writes: string | undefined }[] = [];
    for (let id = 1; steps.length < 14; ) {
      if (begun.length < 4 && random(2) === 0) {
        const writes = random(2) === 0 ? String(id) : undefined;
        begun.push({ id, begins: steps.length, writes });
        steps.push(writes === undefined ? `${id}r` : `${id}w${writes}`);
        id++;
      } else if (begun.length > 0) {
        const [one] = begun.splice(random(begun.length), 1);
        if (one === undefined) continue;
        const end = random(6);
        const reads = one.writes === undefined ? ["", ...steps.flatMap((step) => /w(\d+)/.exec(step)?.[1] ?? [])].slice(-3)[random(3)] : undefined;
        if (end > 1) operations.push({ ...one, ends: steps.length, reads: one.writes === undefined ? (reads ?? "") : undefined });
        else if (end === 1 && one.writes !== undefined) operations.push({ ...one, ends: Infinity, reads: undefined });
        steps.push(`${one.id}${end === 0 ? "!" : end === 1 ? "?" : one.writes === undefined ? `=${reads ?? ""}` : ""}`);
      }
    }
    for (const one of begun) if (one.writes !== undefined) operations.push({ ...one, ends: Infinity, reads: undefined });
    const isRight = isExplained(operations, "");
    if (!isRight) wrong++;
    assert.equal(found(steps.join(" ")).length === 0, isRight, steps.join(" "));
  }
  assert.ok(wrong > 100 && wrong < 900, `${wrong} are wrong: too few of one kind`);
});

test("a key is not judged any more when too much happens at a time", () => {
  const judge = new Judge(["S1"]);
  const gaps = (): readonly string[] => judge.unjudged.flatMap(({ property, why }) => (property === "linearizability" ? why : []));
  assert.deepEqual(gaps(), ["noClients"]);
  for (let id = 1; id < 40; id++) {
    const event = { seq: id, at: id, kind: "invoke", client: `C${id}`, id, serial: 1, op: "write", key, value: "1" } as const;
    judge.take({ event, line: id, inferred: false });
  }
  assert.deepEqual(gaps(), ["manyOperations"]);
});
