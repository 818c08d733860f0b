import assert from "node:assert/strict";
import test from "node:test";

import type { Ground } from "../wire/protocol";
import { mainViolation } from "./main-violation";
import type { Violation } from "./violation";

const wipe: Ground = { what: "wiped", from: 0 };

/** A violation after some wipes, or in a trace. */
function violation(at: number, property: string, wipes?: number): Violation {
  const grounds = wipes === undefined ? {} : { grounds: Array.from({ length: wipes }, () => wipe) };
  return { seq: at, at, kind: "violation", property, ...grounds };
}

function named(...violations: readonly Violation[]): string | undefined {
  return mainViolation(violations)?.property;
}

test("the first broken guarantee is named, not what came before it or followed from it", () => {
  const before = violation(1, "voteOnce", 1);
  const after = [violation(3, "stateMachineSafety", 1), violation(4, "possibleMessages", 2)];
  assert.equal(named(before, violation(2, "electionSafety", 1), ...after), "electionSafety");
});

test("a guarantee that is violated after something else was broken replaces the first", () => {
  assert.equal(named(violation(1, "electionSafety", 1), violation(2, "linearizability", 2)), "linearizability");
});

test("without a broken guarantee, the last property of the first instant is named", () => {
  assert.equal(named(), undefined);
  assert.equal(
    named(violation(1, "termNeverFalls", 1), violation(1, "voteOnce", 1), violation(2, "logMatching", 1)),
    "voteOnce",
  );
});

test("in a trace, a violation of the latest instant is named", () => {
  assert.equal(named(violation(1, "electionSafety"), violation(1, "logMatching")), "electionSafety");
  assert.equal(named(violation(1, "electionSafety"), violation(2, "logMatching")), "logMatching");
});
