// Programs tell what their authors thought of. Correct runs, told with gaps of all kinds, must show no mistake; and where a rule is broken,
// gaps must not hide what the other lines prove.

import assert from "node:assert/strict";
import test from "node:test";

import { golden, runs as told } from "../../run/goldens";
import { fewer, isShort } from "../../testkit/short";
import { en, zh } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { Lines } from "../parse/lines";
import { partsOf } from "../parts";
import type { Found, Recording } from "../recording";
import { linesOf } from "./printed";
import type { Line } from "./printed";

type Told = { readonly id?: number; readonly type: string; readonly entries?: readonly unknown[] };

/** Random gives a number from 0 to 1, the same ones for each run. */
type Random = () => number;
type Way = (lines: readonly Line[], random: Random) => readonly Line[];

const without = (...fields: readonly string[]): Way => (lines) => lines.filter((line) => !fields.some((field) => field in line));
const messageOf = (line: Line): Told | undefined => (line["send"] ?? line["receive"] ?? line["lost"]) as Told | undefined;
const messages = (keeps: (message: Told) => boolean): Way => (lines) => lines.filter((line) => keeps(messageOf(line) ?? { type: "" }));
const eachThird = (field: string): Way => (lines) => {
  let n = 0;
  return lines.filter((line) => !(field in line) || n++ % 3 === 0);
};

const after = (...ways: readonly Way[]): Way => (lines, random) => ways.reduce((left, way) => way(left, random), lines);

/** Some messages arrive without a line that says so: few or most of them. */
const someArrivals: Way = (lines, random) => {
  const share = random();
  return lines.filter((line) => !("lost" in line) && (!("receive" in line) || random() < share));
};
/** Some places in a program, or some servers, tell what arrives, and others don't. */
const arrivalsOf = (groupOf: (line: Line) => unknown): Way => (lines, random) => {
  const groups = new Map<unknown, boolean>();
  const tells = (group: unknown): boolean => groups.get(group) ?? (groups.set(group, random() < 0.5), groups.get(group) === true);
  return lines.filter((line) => !("lost" in line) && (!("receive" in line) || tells(groupOf(line))));
};
/** Neither a line says that a server begins, nor does it tell what it has found then. */
const silentStarts: Way = (lines) => lines.filter((line, i) => !("start" in line) && !("role" in line && "start" in (lines[i - 1] ?? {})));
const withoutTerms: Way = (lines) => lines.map((line) => ({ ...line, term: undefined }));
const noAnswers = messages(({ type }) => !type.endsWith("Reply"));

const ways: Readonly<Record<string, Way>> = {
  "everything": (lines) => lines,
  "no messages": without("send", "receive", "lost"),
  "no arrivals": without("receive", "lost"),
  "no losses": without("lost"),
  "no crashes": without("crash"),
  "no logs": without("log"),
  "no timers": without("timer"),
  "no applies": without("apply"),
  "no commits": without("commit"),
  "no votes": without("votedFor"),
  "messages alone": (lines) => lines.filter((line) => messageOf(line) !== undefined),
  "votes alone of all messages": messages(({ type }) => !type.startsWith("Append")),
  "no answers": noAnswers,
  "requests for votes that don't tell the log": (lines) =>
    lines.map((line) => ("send" in line && messageOf(line)?.type === "RequestVote" ? { ...line, send: { ...messageOf(line), lastLogIndex: undefined, lastLogTerm: undefined } } : line)),
  "no terms": withoutTerms,
  "no terms, and no messages": after(withoutTerms, without("send", "receive", "lost")),
  "no starts": without("start"),
  "no starts, and no crashes": without("start", "crash"),
  "silent starts": silentStarts,
  "silent starts, and no crashes": after(silentStarts, without("crash")),
  "silent starts, no crashes, and no messages": after(silentStarts, without("crash", "send", "receive", "lost")),
  "silent starts, no crashes, and no followers": after(silentStarts, without("crash"), (lines) => lines.filter((line) => line["role"] !== "follower")),
  "some arrivals": someArrivals,
  "some arrivals, and no answers": after(noAnswers, someArrivals),
  "some arrivals, and no starts": after(silentStarts, without("crash"), someArrivals),
  "arrivals of some types": arrivalsOf((line) => messageOf(line)?.type),
  "arrivals at some servers": arrivalsOf((line) => line["server"]),
  "some commits": eachThird("commit"),
  "logs of leaders alone": (lines) => {
    const roles = new Map<unknown, unknown>();
    return lines.filter((line) => {
      if ("role" in line) roles.set(line["server"], line["role"]);
      return !("log" in line) || roles.get(line["server"]) === "leader";
    });
  },
  "no heartbeats": (lines) => {
    const beats = new Set(lines.flatMap((line) => (messageOf(line)?.entries?.length === 0 ? [messageOf(line)?.id] : [])));
    return lines.filter((line) => messageOf(line) === undefined || !beats.has(messageOf(line)?.id));
  },
  "messages without ids": (lines) =>
    lines.map((line) => {
      const [field] = ["send", "receive", "lost"].filter((name) => name in line);
      return field === undefined ? line : { ...line, [field]: { ...messageOf(line), id: undefined } };
    }),
  "state after what is sent": (lines) => {
    const turn = (line: Line): number => ("receive" in line ? 0 : "send" in line ? 1 : 2);
    return [...lines].sort((a, b) => a.t - b.t || turn(a) - turn(b));
  },
  "milliseconds": (lines) => lines.map((line) => ({ ...line, t: 1_766_340_000_000 + Math.floor(line.t / 1000) })),
};

/** judged are the clusters of a run that is told in some way. */
function judged(lines: readonly Line[], way: Way, seed: number): readonly Recording[] {
  const trace = new Lines();
  trace.add(way(lines, randomOf(seed)).map((line) => `${JSON.stringify(line)}\n`).join(""));
  trace.end();
  return partsOf(trace).map(({ recording }) => {
    recording.advance(Infinity);
    recording.conclude();
    return recording;
  });
}

function found(lines: readonly Line[], way: Way, seed: number): readonly Found[] {
  return judged(lines, way, seed).flatMap((recording) => recording.found);
}

/** randomOf follows Park and Miller, whose first numbers are like their seeds. */
function randomOf(seed: number): Random {
  let state = 1 + seed;
  const next = (): number => (state = (state * 48_271) % 0x7fff_ffff) / 0x7fff_ffff;
  for (let i = 0; i < 9; i++) next();
  return next;
}

const runs = [
  ...["crash", "network", "partition"].map((name) => ({ name, lines: linesOf(golden(`${name}.ndjson`).flatMap((line) => ("event" in line ? [line.event] : []))) })),
  ...told("restarts").map(({ events }, seed) => ({ name: `restarts ${seed}`, lines: linesOf(events) })),
];

for (const [way, tell] of fewer(Object.entries(ways), 12)) {
  test(`a correct run shows no mistake, told with: ${way}`, () => {
    for (const [seed, { name, lines }] of runs.entries()) assert.deepEqual(found(lines, tell, seed), [], name);
  });
}

test("what a trace leaves out is said, with the field to print", { skip: isShort }, () => {
  const gaps = (way: Way): readonly string[] => [...new Set(runs.flatMap(({ lines }, seed) => judged(lines, way, seed).flatMap(({ untold }) => untold)))];
  const unplaced: Way = (lines) => lines.map((line) => ("send" in line ? { ...line, send: { ...messageOf(line), prevLogTerm: undefined } } : line));
  const of = ["noTerms", "noStarts", "noPrevTerm", "someArrivals"];
  for (const [way, want] of [[ways["everything"], []], [ways["no arrivals"], []], [without("start"), ["noStarts"]], [ways["no terms, and no messages"], ["noTerms"]], [unplaced, ["noPrevTerm"]], [someArrivals, ["someArrivals"]]] as const) {
    assert.deepEqual(gaps(way ?? assert.fail()).filter((gap) => of.includes(gap)), want);
  }
  for (const [gap, field] of Object.entries({ noLogs: "log", noVotes: "votedFor", noCommits: "commit", noApplies: "apply", noTerms: "term", noStarts: "start", noPrevTerm: "prevLogTerm", someArrivals: "receive" })) {
    for (const words of [en, zh]) assert.ok(translator(words, "en").first([`mistake.unjudged.${gap}`], {})?.includes(`“${field}”`), gap);
  }
});

/** Of the rules whose loss a whole trace shows, those that can't be told with these gaps: the runs end where a property falls, and what would
 *  prove it comes later, or a restart explains it as well. */
const hidden: Readonly<Record<string, readonly string[]>> = {
  "no starts": ["refuseOldTermAppend"],
  "silent starts, and no crashes": ["refuseOldTermAppend"],
  "silent starts, no crashes, and no messages": ["commitMajority", "durableLog", "refuseOldTermAppend", "truncateOnConflict"],
  "some arrivals": [],
  "some arrivals, and no answers": [],
  "some arrivals, and no starts": ["refuseOldTermAppend", "truncateOnConflict"],
};

const broken = told("broken")
  .map(({ rule, events }, seed) => ({ rule, seed, lines: linesOf(events) }))
  .filter(({ lines, seed }) => found(lines, (all) => all, seed).length > 0);

for (const [way, rules] of Object.entries(hidden)) {
  test(`a broken rule shows all the same, told with: ${way}`, () => {
    const silent = broken.filter(({ lines, seed }) => found(lines, ways[way] ?? assert.fail(way), seed).length === 0);
    assert.deepEqual(silent.map(({ rule }) => rule), rules);
  });
}
