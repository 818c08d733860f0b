// Plays the transcripts of `playground lab check` against a learner's code.

import elections from "../../../../internal/debug/lab/rules/a-elections.txt";
import log from "../../../../internal/debug/lab/rules/b-log.txt";
import persistence from "../../../../internal/debug/lab/rules/c-persistence.txt";
import { type Delay, Director } from "./director";
import { Failure, type Fields, fail, stop } from "./failure";
import { expectStableLeader } from "./progress";
import type { Replica } from "./replica";
import own from "./scenarios.txt";
import type { World } from "./world";

/** The lab counts its servers from S0, and the playground from S1. */
const transcripts = new Map(
  [elections, log, persistence, own]
    .join("\n")
    .replace(/\bS(\d)/g, (_, n: string) => `S${Number(n) + 1}`)
    .split(/^rule: /m)
    .map((rule) => [rule.split(/\s/)[0], (rule.match(/^ {2}.+/gm) ?? []).map((line) => line.trim())]),
);

export function sizeOf(scenario: string): number {
  return transcripts.get(scenario)?.[0] === "there are 5 servers" ? 5 : 3;
}

/** A line of a transcript: the servers that it names, and what its pattern captured. */
type Line = {
  readonly d: Director;
  readonly all: readonly Replica[];
  readonly first: Replica;
  readonly second: Replica;
  readonly others: readonly Replica[];
  readonly text: string;
  readonly delay: Delay;
  /** The term of the first server before the latest action. */
  readonly termBefore: number;
};

type Phrase = readonly [RegExp, (line: Line) => void];

const actions: readonly Phrase[] = [
  [/times? out ?(\d*)/, ({ d, all, text }) => repeat(Number(text || 1), () => all.map((one) => d.timeOut(one)))],
  [/is elected by/, ({ d, first, others }) => d.elect(first, others)],
  [/in a new term every/, ({ d, first, second }) => d.ask(first, second)],
  [/asks/, ({ d, first, others, delay }) => others.map((voter) => d.ask(first, voter, delay))],
  [/sends a heartbeat/, ({ d, first, second, delay }) => d.beat(first, second, delay)],
  [/sends (\w) to/, ({ d, first, second, text, delay }) => d.send(first, text, second, delay)],
  [/replicates to/, ({ d, first, others }) => d.replicate(first, others)],
  [/gets (.+)/, ({ d, first, text }) => commandsIn(text).map((command) => d.world.write(first, command))],
  [/restarts/, ({ d, first }) => d.world.restart(first)],
  [/delayed request arrives/, ({ d }) => d.exchange(d.delayed ?? giveUp())],
  [/delayed reply arrives/, ({ d }) => d.world.deliver(d.delayed ?? giveUp())],
  [/all servers run/, ({ d }) => expectStableLeader(d.world)],
  // The simulator already ensures or checks these.
  [/there are|so far are lost|runs for|has saved state|applied (?:each|everything)/, () => {}],
];

const observations: readonly Phrase[] = [
  [/has campaigned/, hasCampaigned],
  [/the vote is granted/, ({ d }) => answer(d, true, "voteRefused")],
  [/the vote is refused/, ({ d }) => answer(d, false, "voteGranted")],
  [/the request is rejected/, ({ d }) => answer(d, false, "accepted")],
  [/the reply has/, ({ d, first }) => sameTerm("replyTerm", first, d.reply?.body.term ?? giveUp(), first.term)],
  [/is the leader/, ({ first }) => expect(first.role === "leader", "notLeader", first)],
  [/does not become the leader/, ({ first }) => expect(first.role !== "leader", "leads", first)],
  [/is a follower/, ({ first }) => expect(first.role === "follower", "notFollower", first)],
  [/steps down/, ({ first }) => expect(first.role !== "leader", "stillLeads", first)],
  [/is in .* term/, ({ first, second }) => sameTerm("wrongTerm", first, first.term, second.term)],
  [/has kept its term/, ({ first, termBefore }) => sameTerm("changedTerm", first, first.term, termBefore)],
  // The lab repeats a request to see whether the timer runs out. Here, the reset itself is visible.
  [/no server has started/, ({ d }) => d.world.isTimed || timer(d, true, "noReset")],
  [/has started an election/, ({ d }) => timer(d, false, "reset")],
  [/does not apply (.+)/, doesNotApply],
  [/appl(?:y|ies) (.+)/, applies],
  [/refuses the command (\w)/, refusesCommand],
  [/Start put \w after (\w)/, keepsCommand],
  [/sends no AppendEntries/, ({ first }) => expect(first.effects.sends.length === 0, "stillSends", first)],
];

/** Only a line that starts with "expect" can fail. If another line doesn't hold, the scenario doesn't apply. */
export function playScenario(name: string, world: World, commits: boolean): void {
  const d = new Director(world, commits);
  const transcript = transcripts.get(name);
  if (transcript === undefined) throw new Error(`unknown scenario: ${name}`);
  let terms: readonly number[] = [];
  for (const line of transcript) {
    const matches = ([pattern]: Phrase): boolean => pattern.test(line);
    const action = actions.find(matches);
    const [pattern, play] = action ?? observations.find(matches) ?? [];
    if (!pattern || !play) throw new Error(`unknown step: ${line}`);
    if (action) terms = world.servers.map(({ term }) => term);
    const all = (line.match(/S\d/g) ?? []).map((server) => world.server(server));
    const [first, second] = all as [Replica, Replica];
    const [text = "", delay] = [pattern.exec(line)?.[1], /the (\w+) is delayed/.exec(line)?.[1] as Delay];
    const termBefore = terms[world.servers.indexOf(first)] ?? 0;
    try {
      play({ d, all, first, second, others: all.slice(1), text, delay, termBefore });
    } catch (thrown) {
      throw thrown instanceof Failure && thrown.problem.kind === "rule" && !line.startsWith("expect") ? stop : thrown;
    }
  }
}

function giveUp(): never {
  throw stop;
}

function repeat(times: number, action: () => void): void {
  for (let i = 0; i < times; i++) action();
}

/** "a b", or a range such as "a-j". */
function commandsIn(text: string): readonly string[] {
  if (text[1] !== "-") return text.split(" ");
  return [..."abcdefghijklmnopqrstuvwxyz"].filter((letter) => letter >= text.charAt(0) && letter <= text.charAt(2));
}

function expect(holds: boolean, code: string, { name }: Replica, fields: Fields = {}): void {
  if (!holds) fail("rule", code, { server: name, ...fields });
}

function sameTerm(code: string, server: Replica, term: number, wanted: number): void {
  expect(term === wanted, code, server, { term, wanted });
}

function hasCampaigned({ first, termBefore }: Line): void {
  expect(first.role === "candidate", "notCandidate", first);
  sameTerm("wrongTerm", first, first.term, termBefore + 1);
  expect(first.memory["votedFor"] === first.name, "noOwnVote", first);
  for (const peer of first.peers) {
    const request = first.effects.sends.find(({ to, body }) => to === peer && body.type === "RequestVote");
    expect(request !== undefined, "noVoteRequest", first, { peer });
    sameTerm("requestTerm", first, request?.body.term ?? 0, first.term);
  }
}

function answer({ world, request = giveUp(), reply }: Director, wanted: boolean, code: string): void {
  const agrees = (request.body.type === "RequestVote" ? reply?.body.voteGranted : reply?.body.success) === true;
  expect(agrees === wanted, reply ? code : "noReply", world.server(request.to), { peer: request.body.from });
}

function timer({ world, request = giveUp() }: Director, wanted: boolean, code: string): void {
  const server = world.server(request.to);
  expect(server.effects.resetsTimer === wanted, code, server, { peer: request.body.from });
}

function applies({ d, all, text }: Line): void {
  const wanted = commandsIn(text).join(", ");
  for (const server of all) {
    const [stored, applied] = [d.stored(server).join(", "), d.applied(server).join(", ")];
    if (applied === wanted) continue;
    expect(stored === wanted, "wrongLog", server, { found: stored, wanted });
    expect(false, "wrongApplied", server, { found: applied, wanted });
  }
}

function doesNotApply({ d, first, text }: Line): void {
  const command = text.charAt(0);
  const isExcused = text.includes("no-op") && first.log.some(({ term }) => term === first.term);
  expect(isExcused || !d.applied(first).includes(command), "appliedEarly", first, { command });
}

function refusesCommand({ d, first, text }: Line): void {
  d.world.write(first, text);
  expect(!d.stored(first).includes(text), "followerAppends", first);
}

function keepsCommand({ d, text: command }: Line): void {
  const leader = d.world.leader ?? giveUp();
  expect(d.stored(leader).includes(command), "lostEntry", leader, { command });
}
