// How things stand when the logs end: who leads, who is gone, and which alarms are still raised.

import type { Ending, Phrase } from "./account";
import type { Election } from "./elections";
import { textOf } from "./entry";
import type { Entry, Server } from "./fact";
import { groupBy } from "./health";
import { is, isCampaign, isExit, lookback, margin, namesLeader } from "./scene";

export type Statement = Phrase<Ending> & { readonly evidence: readonly Entry[] };

type Absence = {
  readonly code: "stopped" | "crashed" | "removed" | "silent" | "unreachable";
  readonly evidence: readonly Entry[];
};

/** A server repeats its complaint about a dead peer every few seconds. If it goes on this long without, that is over. */
const patience = 60_000;

/** These lines need a message from their peer. */
const isReply = is(
  "vote",
  "voteReceived",
  "granted",
  "denied",
  "higherTerm",
  "hasLeader",
  "staleLog",
  "alreadyVoted",
  "rival",
  "timeoutNow",
);
const isLoss = is("lostLeader", "timeout");
const isContact = (entry: Entry): boolean => entry.fact?.connected === true || isReply(entry) || namesLeader(entry);

/** `ownerless` has the lines that belong to no server. `silent` lists the servers that vanished without a word. */
export function endingOf(
  entries: readonly Entry[],
  ownerless: readonly Entry[],
  servers: readonly Server[],
  last: Election | undefined,
): { statements: Statement[]; silent: readonly Server[] } {
  const facts = entries.filter(({ fact }) => fact !== undefined && fact.kind !== "traffic");
  const views = viewsOf(facts);
  const absences = absencesOf(facts, servers, views, last?.leader);
  const serversWith = (code: Absence["code"]): Server[] => servers.filter((one) => absences.get(one)?.code === code);
  const statements = [...alarmsOf(entries.concat(ownerless)), ...leadershipOf(last, views, absences)];
  const forced = facts.filter(({ fact }) => fact?.forced).at(-1);
  if (forced !== undefined) {
    statements.push({ code: "forced", fields: { server: forced.server?.name ?? "" }, evidence: [forced] });
  }
  for (const code of ["crashed", "silent", "stopped", "removed"] as const) {
    const absent = serversWith(code);
    if (absent.length === 0) continue;
    const evidence = absent.flatMap((server) => absences.get(server)?.evidence ?? []);
    const fields = { n: absent.length, servers: absent.map(({ name }) => name) };
    statements.push({ code, fields, evidence });
  }
  // In a partition nobody reaches everybody, so it matters who says so.
  const failures = serversWith("unreachable").flatMap((server) => absences.get(server)?.evidence ?? []);
  for (const [server, evidence] of groupBy(failures, (entry) => entry.server?.name ?? "")) {
    const fields = { server, servers: evidence.map(({ peer }) => peer?.name ?? "") };
    statements.push({ code: "unreachable", fields, evidence });
  }
  return { statements, silent: serversWith("silent") };
}

function alarmsOf(entries: readonly Entry[]): Statement[] {
  const raised = new Map<string, Entry>();
  for (const entry of entries) {
    // The log may begin after the alarm, with only the writes that it refused.
    const { level, message, fields } = entry.parsed;
    const isRefusal =
      /^(?:warn|err)/.test(level) && `${message} ${textOf(fields?.["error"])}`.includes("database space exceeded");
    const { kind, alarm = isRefusal ? "NOSPACE" : undefined } = entry.fact ?? {};
    if (alarm === undefined) continue;
    if (kind === "disarmed") raised.delete(alarm);
    else if (!raised.has(alarm)) raised.set(alarm, entry);
  }
  return [...raised].map(([alarm, entry]) => ({ code: "alarm", fields: { alarm }, evidence: [entry] }));
}

/** View is the leader that a server knows of, null if it has none or undefined if it doesn't say, and the line that says so. */
type View = { readonly leader: Server | null | undefined; readonly entry: Entry };

function viewsOf(facts: readonly Entry[]): Map<Server, View> {
  const views = new Map<Server, View>();
  for (const entry of facts) {
    const { server, fact, peer, family } = entry;
    if (server === undefined || fact === undefined || fact.kind === "context") continue;
    const before = views.get(server);
    const leads = before?.leader === server;
    const see = (leader: View["leader"]): unknown => views.set(server, { leader, entry });
    if (fact.role === "leader") see(server);
    // Consul's news of a leader comes by gossip, and can be older than what the server's own Raft has logged.
    else if (fact.kind === "leader" && family === "hashicorp" && (leads || peer === server)) continue;
    else if (namesLeader(entry) && (peer !== server || family === "etcd")) see(peer ?? null);
    else if (entry.leader !== undefined) see(entry.leader);
    else if (isCampaign(entry) || isLoss(entry) || fact.kind === "quorumLost" || (leads && isExit(entry))) see(null);
    // Only etcd logs it when a follower finds a leader.
    else if (family !== "etcd" && fact.role === "follower" && before && isCampaign(before.entry)) see(undefined);
    else if (fact.kind === "start" && before?.leader) see(undefined);
  }
  return views;
}

function leadershipOf(
  last: Election | undefined,
  views: ReadonlyMap<Server, View>,
  absences: ReadonlyMap<Server, Absence>,
): Statement[] {
  const all = [...views].sort(([, a], [, b]) => a.entry.index - b.entry.index);
  const current = all.filter(([, { entry }]) => entry.index >= (last?.entry.index ?? 0));
  const leader = last?.leader ?? current.filter(([, view]) => view.leader).at(-1)?.[1].leader;
  const doubts = current.filter(([, view]) => view.leader === null);
  const own = current.find(([server]) => server === leader)?.[1];
  const followers = current.filter(([, view]) => view.leader && view.leader === leader);
  const witness = followers.find(([server]) => doubts.length === 0 || !absences.has(server))?.[1];
  const absence = leader ? absences.get(leader) : undefined;
  // A leader that only some servers can't reach is still the leader.
  const isGone =
    absence !== undefined && (absence.code !== "unreachable" || (own === undefined && witness === undefined));
  const proof = isGone ? undefined : (own ?? witness);
  if (leader && proof?.leader === leader) {
    return [{ code: "leader", fields: { server: leader.name }, evidence: [proof.entry] }];
  }
  if (doubts.length === 0 && !isGone) return [];
  return [{ code: "noLeader", fields: {}, evidence: doubts.map(([, { entry }]) => entry) }];
}

/** absencesOf finds the servers that left, or that others lost touch with, and that the logs don't show coming back. */
function absencesOf(
  facts: readonly Entry[],
  servers: readonly Server[],
  views: ReadonlyMap<Server, View>,
  leader: Server | undefined,
): Map<Server, Absence> {
  const absences = new Map<Server, Absence>();
  const failures = new Map<Server, Entry[]>();
  const contacts = new Map<Server, Entry>();
  const forced = new Set<Server>();
  for (const entry of facts) {
    const { server, peer, fact, time } = entry;
    if (server === undefined || fact === undefined) continue;
    const state = absences.get(server)?.code;
    if (fact.kind === "start") {
      if (state !== "removed") absences.delete(server);
      failures.delete(server);
      contacts.set(server, entry);
      if (fact.forced) forced.add(server);
    } else if (fact.kind === "shutdown" || fact.kind === "crash") {
      const code = fact.kind === "crash" ? "crashed" : "stopped";
      if (state === undefined) absences.set(server, { code, evidence: [entry] });
    } else if (fact.kind === "removed") {
      // A forced restart removes everyone else, whatever became of them.
      const gone = peer ?? server;
      if (!forced.has(server) && absences.get(gone)?.code !== "removed")
        absences.set(gone, { code: "removed", evidence: [entry] });
    } else if (fact.role === "leader" && state === "removed") {
      absences.delete(server);
    } else if (peer === undefined || peer === server) {
    } else if (isContact(entry)) {
      for (const one of [server, peer]) failures.delete(one);
      if (fact.connected) contacts.set(peer, entry);
    } else if (state === undefined) {
      // A server that is stopping closes its own connections. A health check reports the last probe, which can be old.
      const isStale = fact.probe === true && time < (contacts.get(peer)?.time ?? -Infinity) + lookback / 2;
      const isDeserted = isLoss(entry) && views.get(peer)?.leader === peer;
      if (((fact.kind === "unreachable" && !isStale) || isDeserted) && !failures.get(peer)?.push(entry)) {
        failures.set(peer, [entry]);
      }
    }
  }
  for (const server of servers) {
    const [lines = [], end] = [failures.get(server), server.entries.at(-1)];
    const absence = absences.get(server);
    // etcd logs old removals again at each start, so one counts only if the logs know that server otherwise.
    const isKnown = end !== undefined || lines.length > 0 || server === leader;
    if (absence?.code === "removed" && !isKnown) absences.delete(server);
    const [first, latest] = [lines[0], lines.at(-1)];
    if (absence !== undefined || first === undefined || latest === undefined) continue;
    const stillLeads = views.get(server)?.leader === server;
    const isQuiet = end !== undefined && end.time < latest.time;
    const isOver = (latest.server?.entries.at(-1)?.time ?? 0) > latest.time + patience;
    if (isOver && !(isQuiet && stillLeads && server !== leader)) continue;
    // A follower has nothing to log, so it has only vanished if its leader, too, can't reach it.
    const isLed = leader !== undefined && leader !== server && views.get(leader)?.leader === leader;
    const isDisputed = isLed && !failures.has(leader) && !lines.some((line) => line.server === leader);
    const isFirm = lines.some((line) => line.fact?.failure !== undefined || isLoss(line));
    if (isQuiet && isFirm && !isDisputed && (end.time < first.time + margin || latest.time > end.time + 3 * margin)) {
      absences.set(server, { code: "silent", evidence: [end, latest] });
    } else if (latest.fact?.kind === "unreachable" && latest.time > (end?.time ?? 0) - lookback) {
      absences.set(server, { code: "unreachable", evidence: [latest] });
    }
  }
  return absences;
}
