// For tests and benchmarks: our solution with classic mistakes in it.

import { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } from "@zip.js/zip.js/lib/zip-core-native.js";
import { check } from "../build/engine/check";
import { attempt } from "../build/engine/failure";
import type { Plan } from "../build/engine/plan";
import { Program } from "../build/engine/program";
import type { Answer } from "../build/engine/service";
import { solution } from "../build/solution";
import { en } from "../words/catalogue";
import { translator } from "../words/i18n";

export function ours(stage = 8): string {
  return solution(stage, translator(en, "en"));
}

export function edited(right: string, wrong: string, source = ours()): string {
  if (!source.includes(right)) throw new Error(`the solution has no ${right}`);
  return source.replace(right, wrong);
}

export function verdictOf(source: string, stage = 8, effort = 1, last?: Plan): Answer {
  const problem = attempt(() => new Program(source));
  if (problem) return { problem };
  const steps = check(new Program(source), stage, last, effort);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return "plan" in value ? value : { pass: value };
  }
}

/** Each character of a name is one byte, and the archive doesn't say how names are encoded. */
export async function zipOf(files: Readonly<Record<string, string | Uint8Array>>): Promise<Uint8Array> {
  const encodeText = (text: string): Uint8Array => Uint8Array.from(text, (one) => one.charCodeAt(0));
  const zip = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false, useUnicodeFileNames: false, encodeText });
  for (const [name, data] of Object.entries(files)) {
    const bytes = typeof data === "string" ? new TextEncoder().encode(data) : data;
    await zip.add(name, name.endsWith("/") ? undefined : new Uint8ArrayReader(bytes));
  }
  return zip.close();
}

/** A correct leader whose requests can end before a follower's stale entries. */
export const oneEntry = edited(
  "slice(prevLogIndex + 1)",
  "slice(prevLogIndex + 1, prevLogIndex + 2)",
  edited("+ 1, request.prevLogIndex)", "+ 1, 1)"),
);

/** Applies several edits, each given as the right text and then the wrong one. */
export function rewritten(source: string, ...[right, wrong = "", ...rest]: readonly string[]): string {
  return right === undefined ? source : rewritten(edited(right, wrong, source), ...rest);
}

/** Steps down after some heartbeats without a reply, as etcd's CheckQuorum does. */
export const checksQuorum = rewritten(
  ours(),
  "function onHeartbeatTimeout(server) {",
  'function onHeartbeatTimeout(server) { if (Date.now() - server.heardAt > 3000) { server.role = "follower"; return; }',
  '= "leader";',
  '= "leader"; server.heardAt = Date.now();',
  "const peer = reply.from;",
  "const peer = reply.from; server.heardAt = Date.now();",
);

/** Serves reads by checking with a majority, as in §8. */
export const readIndex = rewritten(
  ours(9),
  '= "leader";',
  '= "leader"; server.reads = []; server.round = 0; server.log.push({ term: server.currentTerm }); persist(server);',
  "leaderCommit:",
  "round: server.round, leaderCommit:",
  'if (server.role === "leader") server.respond(request, server.data[request.key]);',
  'if (server.role === "leader") server.reads.push({ request, round: ++server.round, acks: new Set([server.id]) });',
  "const peer = reply.from;",
  `const peer = reply.from;
  server.reads = server.reads.filter((read) => {
    if (request.round >= read.round) read.acks.add(peer);
    if (read.acks.size <= server.clusterSize / 2 || server.log[server.lastApplied].term < server.currentTerm) return true;
    server.respond(read.request, server.data[read.request.key]);
  });`,
);

/** Like `readIndex`, but with one record of confirmations for all reads. */
const sharedAcks = rewritten(
  readIndex,
  "server.round = 0;",
  "server.round = 0; server.acked = {};",
  "server.reads = server.reads.filter(",
  "server.acked[peer] = Math.max(server.acked[peer] ?? 0, request.round); server.reads = server.reads.filter(",
  "if (request.round >= read.round) read.acks.add(peer);",
  "for (const one of server.peers) if (server.acked[one] >= read.round) read.acks.add(one);",
);

/** Each of these trusts something from an earlier term. */
export const leftovers = {
  "keeps its ready flag": rewritten(
    readIndex,
    "server.log[server.lastApplied].term < server.currentTerm",
    "!(server.isReady ||= server.log[server.lastApplied].term === server.currentTerm)",
  ),
  "keeps its confirmations": edited("server.acked = {};", "server.acked ??= {};", sharedAcks),
  "takes confirmations from an earlier term": edited(
    '  if (server.role !== "leader" ||',
    'if (server.acked && request.term < server.currentTerm) server.acked[reply.from] = request.round; if (server.role !== "leader" ||',
    sharedAcks,
  ),
  "answers a read when its index is applied": rewritten(
    ours(9),
    'if (server.role === "leader") server.respond(request, server.data[request.key]);',
    'if (server.role === "leader") { propose(server); (server.reads ??= {})[lastIndex(server)] = request; }',
    "if (request) execute(server, request);",
    "if (request) execute(server, request); const read = server.reads?.[server.lastApplied]; if (read) server.respond(read, server.data[read.key]);",
  ),
  "drops uncommitted entries on a mismatch": edited(
    "    return { term, success: false };",
    "if (index <= lastIndex(server)) server.log.length = server.commitIndex + 1; persist(server); return { term, success: false };",
    ours(10),
  ),
};

export const mistakes = {
  "votes twice": edited("server.votedFor === null ||", "true ||"),
  "doesn't save its vote": edited("save({ currentTerm, votedFor,", "save({ currentTerm,"),
  "doesn't record its own vote": edited("server.votedFor = server.id", "server.votedFor = null"),
  "clears its vote on a heartbeat": edited("let index =", "server.votedFor = null; let index ="),
  "counts old votes": edited('"candidate" || request.term !== server.currentTerm', '"candidate"'),
  "counts a vote twice": edited("votes.add(reply.from)", "votes.add({})"),
  "doesn't compare logs": edited("isUpToDate(server, request) &&", ""),
  "prefers the longer log": edited("if (request.lastLogTerm !== lastTerm)", "if (false)"),
  "accepts an old leader": edited("if (request.term < term)", "if (false)"),
  "ignores prevLogTerm": edited("server.log[index]?.term !== request.prevLogTerm", "!server.log[index]"),
  "always truncates": edited("for (const entry", "server.log.length = index + 1; for (const entry"),
  "commits unchecked entries": edited(
    "request.leaderCommit, index",
    "request.leaderCommit, lastIndex(server)",
    oneEntry,
  ),
  "takes matchIndex from its own log": edited("request.prevLogIndex + request.entries.length", "lastIndex(server)"),
  "believes old replies": edited('"leader" || request.term !== server.currentTerm', '"leader"'),
  "commits old entries (Figure 8)": edited(" && server.log[index].term === server.currentTerm", ""),
  "doesn't reset matchIndex": edited("matchIndex[peer] = 0", "matchIndex[peer] ??= 0"),
  "wins with half the votes": edited("votes.size >", "votes.size >="),
  "frees its vote after a quiet period": edited(
    '"follower"; return;',
    '"follower"; server.votedFor = null; return;',
    checksQuorum,
  ),
  "backs up at most 100 entries": edited(
    "+ 1, request.prevLogIndex)",
    "+ 1, request.prevLogIndex, lastIndex(server) - 100)",
  ),
  "commits past a batch of 64": rewritten(
    ours(),
    "slice(prevLogIndex + 1)",
    "slice(prevLogIndex + 1, prevLogIndex + 65)",
    "+ 1, request.prevLogIndex)",
    "+ 1, server.nextIndex[peer] - 1)",
    "request.leaderCommit, index",
    "request.leaderCommit, lastIndex(server)",
  ),
};
