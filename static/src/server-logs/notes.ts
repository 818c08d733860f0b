// What else the logs show about a leader change, apart from its cause.

import type { Cause, Note, Phrase } from "./account";
import type { Entry, Server } from "./fact";
import type { Scene } from "./scene";
import { is, isCampaign, margin } from "./scene";
import { durationText } from "./time";

export function notesOf(scene: Scene, cause: Cause): { notes: Phrase<Note>[]; evidence: Entry[] } {
  const { previous, next, old, recent, campaign, start } = scene;
  const notes: Phrase<Note>[] = [];
  const evidence: Entry[] = [];
  const note = (code: Note, fields: Phrase<Note>["fields"], ...lines: Entry[]): void => {
    notes.push({ code, fields });
    evidence.push(...lines);
  };
  const namesOf = (servers: readonly (Server | undefined)[]): string[] => [
    ...new Set(servers.flatMap((server) => server?.name ?? [])),
  ];

  const heard = campaign.find((entry) => isCampaign(entry) && entry.fact?.duration !== undefined);
  if (heard !== undefined) {
    note("lastHeard", { server: heard.server?.name ?? "", duration: durationText(heard.fact?.duration ?? 0) });
  }
  if (cause === "unaware" && scene.exit?.fact?.via !== "leader") note("byClocks", {});
  const warnings = scene.warnings.filter(({ time, fact }) => time - (fact?.duration ?? 0) < start.time + margin);
  const isOpen = ["quorumLost", "higherTerm", "unaware", "timeout", "silent", "noLeader", "unknown"].includes(cause);
  for (const server of isOpen ? new Set(warnings.map((warning) => warning.server)) : []) {
    const own = warnings.filter((warning) => warning.server === server);
    const worst = own.reduce((a, b) => ((b.fact?.duration ?? 0) > (a.fact?.duration ?? 0) ? b : a));
    note("warnings", { n: own.length, server: server?.name ?? "" }, worst);
  }
  const stale = recent.filter(is("staleLog")).filter(({ peer, time }) => peer !== next?.leader && time >= start.time);
  if (stale.length > 0) note("staleLog", { servers: namesOf(stale.map(({ peer }) => peer)) }, stale[0] as Entry);
  const rounds = campaign.filter(({ fact }) => fact?.role === "candidate");
  const preVotes = campaign.filter(({ fact }) => fact?.role === "preCandidate");
  const tries = preVotes.length > rounds.length ? preVotes : rounds;
  const skipped = (next?.term ?? 0) - (previous?.term ?? Infinity) - 1;
  if (tries.length > 1) {
    const duration = durationText((tries.at(-1)?.time ?? 0) - (tries[0]?.time ?? 0));
    note("rounds", { n: tries.length, server: tries[0]?.server?.name ?? "", duration });
  }
  if (next?.earlier && previous !== undefined) note("nextKnown", { server: next.leader.name });
  if (skipped > 0) note("skippedTerms", { n: skipped });
  const voters = recent.flatMap(({ fact, server, peer }) => {
    if (next === undefined || fact?.term !== next.term) return [];
    if (fact?.kind === "vote" && peer === next.leader) return [server];
    return fact?.kind === "voteReceived" && server === next.leader && peer !== server ? [peer] : [];
  });
  if (voters.length > 0) note("voters", { server: next?.leader.name ?? "", servers: namesOf(voters) });
  const absent = namesOf([old, next?.leader].filter((server) => server?.entries.length === 0));
  if (absent.length > 0 && ["timeout", "unknown", "likelyTransfer", "unaware"].includes(cause)) {
    note("missingLog", { servers: absent });
  }
  return { notes, evidence };
}
