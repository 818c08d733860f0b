import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { Lines } from "./parse/lines";
import { partsOf } from "./parts";
import type { Part } from "./parts";

/** partsIn are the runs of a trace, judged. */
function partsIn(name: string): readonly Part[] {
  const lines = new Lines();
  lines.add(readFileSync(`../examples/testdata/${name}`, "utf8"));
  lines.end();
  const parts = partsOf(lines);
  for (const { recording } of parts) {
    recording.advance(Infinity);
    recording.conclude();
  }
  return parts;
}

/** The mistakes that a program can be told to make, and the property that falls by each. Most only cost time. */
const mistakes = { voteTwice: "electionSafety", eagerTimer: undefined, countOldTerm: "leaderCompleteness", slowBacktrack: undefined, applyLocked: undefined };

for (const [mistake, property] of Object.entries(mistakes)) {
  test(`${mistake} is found where a server makes it, and no other`, () => {
    const found = partsIn(`goraft/${mistake}.ndjson`).flatMap(({ recording }) => recording.found);
    assert.deepEqual([...new Set(found.flatMap(({ diagnosis }) => diagnosis?.code ?? []))], [mistake]);
    const fallen = found.flatMap(({ fall }) => fall?.property ?? []);
    assert.ok(property === undefined ? fallen.length === 0 : fallen.includes(property), fallen.join(", "));
  });
}

test("nothing is found where the same happens to servers that make no mistake", () => {
  for (const name of ["goraft/correct.ndjson", "core.ndjson"]) {
    const parts = partsIn(name);
    const names = parts.map(({ name }) => name);
    for (const mistake of Object.keys(mistakes)) assert.ok(names.includes(mistake), mistake);
    assert.deepEqual(parts.flatMap(({ recording }) => recording.found), [], name);
  }
});

test("the snippets of all languages print a run that can be read", () => {
  const [part, ...others] = partsIn("snippets.ndjson");
  assert.ok(part !== undefined && others.length === 0);
  assert.deepEqual(part.recording.found, []);
  const telling = part.recording.from(0, 0);
  telling.tell(Infinity, () => []);
  const [server] = telling.state().servers;
  assert.deepEqual([server?.currentTerm, server?.votedFor, server?.log.map(({ index, term }) => [index, term])], [1, "S0", [[1, 1]]]);
});
