// What package check of the program finds in runs with a broken rule, the judge finds at the same events; and where the rule is kept,
// it finds nothing.

import assert from "node:assert/strict";
import test from "node:test";

import { golden, goldens, runs } from "../../run/goldens";
import type { Run } from "../../run/goldens";
import type { Event, EventOf } from "../../wire/protocol";
import { Judge } from "./judge";
import type { Finding } from "./judge";

/** Not judged from a trace, or only where a server begins again. Neither is a vote on a disk: that is forgetVote or voteTwice here. */
const elsewhere = ["durableBeforeReply", "diskSurvives", "configurationSafety", "wholeSnapshots"];

type Found = { readonly seq: number } & Finding;

function judge({ servers, events }: Pick<Run, "servers" | "events">): readonly Found[] {
  const judge = new Judge(servers);
  const found = events.flatMap((event) => judge.take({ event, line: event.seq, inferred: false }).map((found) => ({ seq: event.seq, ...found })));
  const last = events.at(-1);
  return [...found, ...judge.end(last?.at ?? 0).map((late) => ({ seq: last?.seq ?? 0, ...late }))];
}

/** The mistakes that show in these runs, which end where a property falls: often too early to be sure. */
const mistakes: Readonly<Record<string, readonly string[]>> = {
  ackVerified: ["commitMinority"],
  commitOwnTerm: ["countOldTerm"],
  commitVerified: ["commitUnverified"],
  durableLog: ["logNotSaved"],
  durableVote: ["termNotSaved", "voteNotSaved"],
  keepVoteInTerm: ["forgetVote"],
  logUpToDate: ["voteOlderLog"],
  staleAppendReply: ["commitMinority"],
  staleVoteReply: ["countOldVote"],
  truncateOnConflict: ["cutNoConflict"],
  voteCountsOnce: ["winMinority"],
  voteOncePerTerm: ["voteTwice", "voteTwice"],
};

/** What a violation says, but for the English sentence and what the run went without. */
function told({ kind: _, at, property, code, fields, servers, index, term, earlier }: Omit<EventOf<"violation">, "seq">): unknown {
  return { at, property, code, fields, servers, index, term, earlier };
}

for (const run of runs("broken")) {
  test(`without ${run.rule} the same falls, by the same event`, () => {
    const want = run.events.flatMap((e) => (e.kind === "violation" && !elsewhere.includes(e.property) && e.code !== "diskVoteFalls" ? [{ seq: e.seq, ...(told(e) as object) }] : []));
    const found = judge({ ...run, events: run.events.filter(({ kind }) => kind !== "violation") });
    const got = found.flatMap(({ seq, violation }) => (violation !== undefined && !elsewhere.includes(violation.property) ? [{ seq: seq + 1, ...(told(violation) as object) }] : []));
    assert.deepEqual(got, want);
    assert.deepEqual(found.flatMap(({ diagnosis }) => diagnosis?.code ?? []), mistakes[run.rule] ?? []);
  });
}

for (const run of runs("kept")) {
  test(`nothing is found where ${run.rule} is kept`, () => assert.deepEqual(judge(run), []));
}

for (const name of goldens.filter((one) => one !== "paxos.ndjson")) {
  test(`nothing is found in ${name}`, () => {
    const lines = golden(name);
    const [first] = lines;
    assert.ok(first !== undefined && "state" in first);
    const events = lines.flatMap((line) => ("event" in line ? [line.event as Event] : []));
    assert.deepEqual(judge({ servers: first.state.servers.map(({ server }) => server), events }), []);
  });
}
