// Causes that show in the source, and count only if the failure fits them.

import type { Problem } from "../failure";
import type { Outline } from "../outline";
import type { Step } from "../recorder";
import type { Cause } from "./cause";

/** How a first timeout fails if it only asks whether the server could win. */
const preVoteFailures = ["needsType", "needsRole", "notCandidate", "wrongTerm"];

export function knownPitfall(
  outline: Outline,
  steps: readonly Step[],
  problem: Problem,
  misstep: Cause | undefined,
): Cause | undefined {
  const calls = steps.filter((step) => "handler" in step);
  if (misstep?.code === "commitMinority" && Number(misstep.fields["index"]) >= 10) {
    const line = outline.textSorts[0];
    if (line !== undefined) return { ...misstep, code: "sort", fields: { line }, line };
  }
  if (misstep?.code === "readUnconfirmed" || misstep?.code === "readOldReply") {
    const names = [...outline.fieldsWritten, ...outline.declared.map(({ name }) => name)];
    if (outline.global(["Date", "performance"]) || names.some((name) => /(^|[^ep])lease|Lease/.test(name)))
      return { ...misstep, code: "lease" };
  }
  const hasPreVote = [...outline.strings, ...outline.fieldsWritten].some((name) =>
    /^(is|request)?pre.?(vot|cand)|^pre$/i.test(name),
  );
  const timeout = calls.find(({ handler }) => handler === "onElectionTimeout");
  if (
    hasPreVote &&
    timeout &&
    (preVoteFailures.includes(problem.code) || !timeout.events.some(({ kind }) => kind === "term"))
  )
    return { code: "preVote", fields: {}, at: timeout.at, handler: timeout.handler };
  return undefined;
}
