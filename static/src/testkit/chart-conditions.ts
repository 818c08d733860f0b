// For truth.test.ts: the condition under which each bar, mark and label of the timeline is true. The conditions read the
// labels in English, as a visitor would, and share no logic with views/spacetime.

import type { Arrow, Call, Look, MarkKind } from "../views/spacetime/chart";
import type { Entry, Message, Micros } from "../wire/protocol";
import {
  carries,
  cutsIn,
  lookOf,
  type RunFacts,
  requestText,
  type Stretch,
  serverIn,
  type WriteFacts,
} from "./run-facts";

/** A server's bar is true if the server looks like that throughout. A leader or a candidate also stays in the bar's term. */
export function isBarTrue(facts: RunFacts, server: string, look: Look, term: number, stretch: Stretch): boolean {
  return facts.during(stretch).every((then) => {
    const one = serverIn(then, server);
    return lookOf(one) === look && (one?.Term === term || !/^(leader|candidate)$/.test(look));
  });
}

/** A storm's bar says that the server campaigned that way, and that it ran all along without leading. */
export function isStormTrue(facts: RunFacts, server: string, look: Look, stretch: Stretch): boolean {
  const looks = facts.during(stretch).map((then) => lookOf(serverIn(then, server)) ?? "");
  return looks.includes(look) && !looks.some((one) => /leader|crashed|frozen/.test(one));
}

export function isBandTrue(facts: RunFacts, cuts: readonly (readonly string[])[], stretch: Stretch): boolean {
  const drawn = String(cuts.map((link) => link.join(" ")).sort());
  return facts.during(stretch).every((then) => String(cutsIn(then)) === drawn);
}

export function isCallTrue(facts: RunFacts, { id, client, text, start, end, outcome, point }: Call): boolean {
  const request = facts.now.writes?.[id - 1];
  if (request?.client !== client || requestText(request) !== text) return false;
  if (start !== request.invoked || end !== (request.returned || Infinity)) return false;
  const isAnswered = request.outcome === "ok" || request.outcome === "mismatch";
  if (outcome !== (isAnswered ? "ok" : request.returned ? "unknown" : "pending")) return false;
  if (request.op !== "read") return point?.at === facts.applied(request)?.at;
  // With a broken rule, a read can reflect a state from before it began.
  return point === undefined || !facts.now.sound || (start <= point.at && point.at <= end);
}

export function isArrowTrue(facts: RunFacts, { id, from, to, start, end, fate, endSeq }: Arrow): boolean {
  const message = sentAt(facts, start).find((one) => one.id === id);
  if (message?.from !== from || message.to !== to) return false;
  if (endSeq === undefined) return !facts.happened("delivered", { message: id });
  const ends = fate === "lost" ? (["lost"] as const) : (["delivered", "queued"] as const);
  return ends.some((kind) => facts.happened(kind, { message: id, at: end }));
}

function sentAt(facts: RunFacts, at: Micros): readonly Message[] {
  const copies = facts.events("duplicated", { at }).map(({ copy }) => copy);
  return [...facts.events("sent", { at }).map(({ message }) => message), ...copies];
}

const memberVerbs = /^(addServer|removeServer|promote|demote|joint)$/;

/** What a mark's symbol claims, according to the legend. A mark in the top row has no server. */
export function markConditions(facts: RunFacts, at: Micros, server?: string): Record<MarkKind, () => unknown> {
  const own = { at, server };
  const [was, is] = [serverIn(facts.after(at - 1), server), serverIn(facts.after(at), server)];
  const hasCommit = (isCounted: boolean): boolean =>
    [...facts.events("commit", own), ...facts.events("chosen", own)].some(
      ({ reason }) => (reason === "counted") === isCounted,
    );
  const lostAValue = (): unknown => facts.now.writes?.some((one) => held(facts, one, server, at));
  return {
    timeout: () => facts.happened("timerFired", { ...own, timer: "election" }),
    commit: () => hasCommit(true),
    learned: () => hasCommit(false),
    truncate: () => (facts.run.start.algorithm ? lostAValue() : facts.happened("truncate", own)),
    snapshot: () => facts.happened("snapshot", own) || facts.happened("installed", own),
    caughtUp: () => was && is && (was.Last < is.Last || was.LastTerm !== is.LastTerm),
    config: () => (server ? facts.happened("config", own) : facts.did(at, memberVerbs)),
    transfer: () => server === undefined && facts.did(at, /^transfer$/),
    wipe: () => facts.did(at, /^(wipe|force)$/, { server }),
    network: () => facts.did(at, /^(cut|heal|healAll|partition|network)$/),
    setting: () => facts.did(at, /^(configure|break|mend|manual|workload|to|disk|drift)$/),
    violation: () => facts.happened("violation", { at }),
    elected: () => facts.happened("role", { ...own, to: "leader" }),
    stepDown: () => facts.happened("role", { ...own, from: "leader" }),
    crash: () => facts.happened("crashed", own),
    restart: () => facts.did(at, /^(restart|thaw|force)$/, { server }),
    freeze: () => facts.did(at, /^freeze$/, { server }),
    join: () => facts.did(at, /^addServer$/, { server }),
  };
}

/** The entries with the write that a server has stored up to an instant, on the disk that it has then. */
function copiesOn(facts: RunFacts, write: WriteFacts, server: string | undefined, at: Micros): readonly Entry[] {
  const wipes = facts.actions().filter((one) => one.do === "wipe" && one["server"] === server && one.at <= at);
  const wipedAt = wipes.at(-1)?.at ?? 0;
  const accepted = [...facts.events("accept", { server, granted: true }), ...facts.events("chosen", { server })];
  const stored = [...facts.events("append", { server }), ...accepted].filter(
    (one) => wipedAt <= one.at && one.at <= at,
  );
  return stored.flatMap(({ entries = [] }) => entries).filter((entry) => carries(entry, write));
}

function held(facts: RunFacts, write: WriteFacts, server: string | undefined, at: Micros): boolean {
  return copiesOn(facts, write, server, at).length > 0;
}

/** Whether a write was committed, and a server then lost that very entry. */
export function wasLostAfterCommit(facts: RunFacts, write: WriteFacts, at: Micros): boolean {
  const index = facts.after(at).writes?.[write.id - 1]?.Index ?? 0;
  const truncations = facts.events("truncate", { at }).filter(({ fromIndex }) => fromIndex <= index);
  const slots = [...facts.events("accept", { at, index, granted: true }), ...facts.events("chosen", { at, index })];
  const replacements = slots.filter(({ entries = [] }) => !entries.some((entry) => carries(entry, write)));
  const isCommittedCopy = (entry: Entry): boolean =>
    entry.index === index && (facts.run.start.algorithm !== undefined || entry.term === facts.applied(write)?.term);
  const hadIt = ({ server }: { server: string }): boolean =>
    copiesOn(facts, write, server, at - 1).some(isCommittedCopy);
  return !facts.after(at).sound && [...truncations, ...replacements].some(hadIt);
}

/** Where a label is: on which lane, at the instant of which mark, and on which bar. */
export type Place = { readonly lane?: string | undefined; readonly at: Micros; readonly bar?: Stretch | undefined };

/** The pattern's groups are the arguments of `holds`. */
export type Label = { readonly pattern: RegExp; readonly holds: (...parts: string[]) => unknown };

const request = String.raw`\w+(?:=\S+?|\?)`;
const requests = String.raw`(${request}(?:, ${request})?)(?: and \d+ more)?`;

/** The labels that name the bar that they are on. */
export function barLabels(facts: RunFacts, { lane, bar }: Place): Record<string, Label> {
  const states = bar ? facts.during(bar) : [];
  const servers = states.map((then) => serverIn(then, lane));
  const looks = servers.map(lookOf);
  const is = (look: string): boolean => looks.length > 0 && looks.every((one) => one === look);
  const cuts = states[0] ? cutsIn(states[0]) : [];
  const names = states[0]?.servers.map(({ Name }) => Name) ?? [];
  const winners = (from: string, to = from): number =>
    facts.events("role", { to: "leader" }).filter(({ term }) => Number(from) <= term && term <= Number(to)).length;
  const isUsedUp = (to: string): boolean => {
    const isReached = servers.some((one) => (one?.Term ?? 0) >= Number(to));
    return looks.includes("candidate") && isReached && serverIn(facts.now, lane)?.Term !== Number(to);
  };
  const isCall = (text: string, holds: (one: WriteFacts) => boolean = () => true): boolean =>
    facts.requests(text).some((one) => one.client === lane && holds(one));
  const areSides = (sides: readonly string[][]): boolean => {
    const across = sides.flatMap((side) =>
      side.flatMap((a) => sides.flat().flatMap((b) => (side.includes(b) ? [] : `${a} ${b}`))),
    );
    return String(across.sort()) === String(cuts);
  };
  const isCut = (a: string, sign: string, b: string): boolean =>
    cuts.includes(`${a} ${b}`) && cuts.includes(`${b} ${a}`) === (sign === "–");
  return {
    leader: { pattern: /^leader, term (\d+)$/, holds: (term) => is("leader") && servers[0]?.Term === Number(term) },
    term: {
      pattern: /^(?:term |T)(\d+)$/,
      holds: (term) => servers.some((one) => one?.Term === Number(term)) || isUsedUp(term),
    },
    crashed: { pattern: /^(?:crashed|×)$/, holds: () => is("crashed") },
    frozen: { pattern: /^(?:frozen|‖)$/, holds: () => is("frozen") },
    candidate: { pattern: /^candidate$/, holds: () => looks.includes("candidate") },
    preCandidate: { pattern: /^pre-candidate$/, holds: () => looks.includes("preCandidate") },
    votes: {
      pattern: /^(\d+)(?: of |\/)(\d+)(?: votes)?$/,
      holds: (votes, voters) => {
        const last = servers.at(-1);
        // With a rule off, a candidate's configuration can change after its last count.
        const counted = facts.events("tally", { server: lane }).filter(({ at }) => at < (bar?.end ?? 0));
        const countedAt = Math.max(counted.at(-1)?.at ?? 0, bar?.start ?? 0);
        const atCount = facts.now.sound ? last : serverIn(facts.after(countedAt), lane);
        const all = atCount?.Voters ?? facts.now.servers.map(({ Name }) => Name);
        const votesBy = (at: Micros): number =>
          votersFor(facts, { lane, at, bar }, last?.Term, at).filter((name) => all.includes(name)).length;
        // Of the votes that arrive in the bar's last instant, some may come too late.
        const end = bar?.end ?? 0;
        const isCount = votesBy(end - 1) <= Number(votes) && Number(votes) <= votesBy(end);
        return is("candidate") && Number(voters) === all.length && isCount;
      },
    },
    noWinner: {
      pattern: /^terms? (\d+)(?:–(\d+))?, no winner$/,
      holds: (from, to = from) => isUsedUp(to) && winners(from, to) === 0,
    },
    terms: {
      pattern: /^(?:candidate, terms? |terms |T(?=\d+–))(\d+)(?:–(\d+))?$/,
      holds: (from, to = from) => isUsedUp(to),
    },
    sides: {
      pattern: /^partition: (.+)$/,
      holds: (sides) => areSides(sides.split(" | ").map((one) => one.split(" "))),
    },
    partition: {
      pattern: /^partition$/,
      holds: () =>
        areSides(
          [...new Set(names.map((a) => String(names.filter((b) => !cuts.includes(`${a} ${b}`)))))].map((one) =>
            one.split(","),
          ),
        ),
    },
    link: { pattern: /^link (S\d) ?([–→]) ?(S\d) cut(?:, and \d+ more)?$/, holds: isCut },
    links: {
      pattern: /^(S\d[–→]S\d(?:, S\d[–→]S\d)*)$/,
      holds: (list) => list.split(", ").every((one) => isCut(one.slice(0, 2), one.slice(2, 3), one.slice(3))),
    },
    call: {
      pattern: new RegExp(`^(${request})$`),
      holds: (text) => isCall(text, (one) => one.outcome !== "mismatch"),
    },
    mismatch: {
      pattern: new RegExp(`^(${request}) (?:didn't match|≠)$`),
      holds: (text) => isCall(text, (one) => facts.applied(one)?.reason === "mismatch"),
    },
  };
}

/** The servers whose votes or promises a candidate has received by an instant, and itself once its own vote is on disk. */
function votersFor(facts: RunFacts, { lane, bar }: Place, term: number | undefined, until: Micros): string[] {
  const isVote = (message: Message | undefined): boolean => {
    if (message?.type === "Promise") return message.granted !== false && message.ballot === term;
    return message?.type === "RequestVoteReply" && message.voteGranted === true && message.term === term;
  };
  const campaigns = facts.events("role", { server: lane, to: "candidate" }).map(({ at }) => at);
  const began = Math.max(...campaigns.filter((at) => at <= (bar?.start ?? 0)));
  const isInTime = ({ at }: { at: Micros }): boolean => began <= at && at <= until;
  const replies = facts.events("delivered").filter((one) => one.to === lane && isInTime(one));
  const received = replies.filter(({ message }) => isVote(facts.messages.get(message))).map(({ from }) => from);
  const own = facts
    .events("tally", { server: lane, peer: lane })
    .filter(isInTime)
    .map(({ server }) => server);
  return [...new Set([...received, ...own])];
}

/** The labels that say what happened at an instant. */
export function markLabels(facts: RunFacts, { lane, at }: Place): Record<string, Label> {
  const marks = markConditions(facts, at, lane);
  const each = (list: string, holds: (one: WriteFacts) => unknown): boolean =>
    list.split(", ").every((text) => facts.requests(text).some((one) => !one.workload && holds(one)));
  // With rules off, a server may have been told earlier that another copy of the write was chosen.
  const isChosenAgain = (one: WriteFacts): boolean =>
    !facts.after(at).sound &&
    facts
      .events("chosen", { at, server: lane, reason: "counted" })
      .some(({ entries }) => entries.some((entry) => carries(entry, one)));
  const commits = (one: WriteFacts): unknown => {
    const [was, is] = [at - 1, at].map((then) => facts.after(then).writes?.[one.id - 1]?.Index);
    return marks.commit() && is && (!was || isChosenAgain(one));
  };
  const overwrites = (one: WriteFacts): boolean =>
    held(facts, one, lane, at) && (one.Fate === "overwritten" || wasLostAfterCommit(facts, one, at));
  const did = (verb: RegExp, fields = {}): boolean => facts.did(at, verb, fields);
  const isAborted = (peer: string): boolean =>
    facts.events("transfer", { peer, reason: "aborted" }).some((one) => one.at >= at);
  const fault = (verb: RegExp) => (server: string) => did(verb, { server });
  /** A group's name lists or counts exactly the servers that got all of these actions at this instant. */
  const group = (words: string, ...verbs: readonly RegExp[]): Label => ({
    pattern: new RegExp(`^${words.replace("*", String.raw`(S\d(?:, S\d)*|\d servers)`)}$`),
    holds: (who) => {
      // Wiping a server that is down already doesn't crash it.
      const wasDown = (server: string): boolean => serverIn(facts.after(at - 1), server)?.Up === false;
      const all = facts.now.servers
        .map(({ Name }) => Name)
        .filter((server) => verbs.every((verb) => did(verb, { server })) && !(verbs.length > 1 && wasDown(server)));
      // Servers that also crashed at this instant have a label of their own.
      const returning = all.filter((server) => wasDown(server) || !did(/^(crash|wipe)$/, { server }));
      const groups = words === "* restarted" ? [all, returning] : [all];
      return groups.some((names) => who === names.join(", ") || who === `${names.length} servers`);
    },
  });
  return {
    allCrashed: group("* crashed", /^crash$/),
    allRestarted: group("* restarted", /^restart$/),
    allBounced: group("* (?:crashed and )?restarted", /^(crash|wipe)$/, /^restart$/),
    allFroze: group("* froze", /^freeze$/),
    allResumed: group("* resumed", /^thaw$/),
    allWiped: group("* lost their disks", /^wipe$/),
    allConfigured: group("settings of * changed", /^configure$/),
    committed: { pattern: new RegExp(`^${requests} committed$`), holds: (list) => each(list, commits) },
    overwritten: { pattern: new RegExp(`^${requests} overwritten$`), holds: (list) => each(list, overwrites) },
    writes: { pattern: new RegExp(`^${requests}$`), holds: (list) => each(list, commits) || each(list, overwrites) },
    caughtUp: { pattern: /^caught up$/, holds: marks.caughtUp },
    stepDown: { pattern: /^steps down$/, holds: marks.stepDown },
    truncated: { pattern: /^log truncated$/, holds: marks.truncate },
    violation: { pattern: /^safety violated$/, holds: marks.violation },
    healed: { pattern: /^network healed$/, holds: () => did(/^healAll$/) },
    restored: { pattern: /^link (S\d)–(S\d) restored$/, holds: (from, to) => did(/^heal$/, { from, to }) },
    linkChanged: { pattern: /^link (S\d) → (S\d) changed$/, holds: (from, to) => did(/^network$/, { from, to }) },
    ownSettings: { pattern: /^(S\d)'s settings changed$/, holds: fault(/^configure$/) },
    timedOut: group("* timed out", /^timeout$/),
    restarts: { pattern: /^(S\d) restarts$/, holds: fault(/^(restart|force)$/) },
    resumes: { pattern: /^(S\d) resumes$/, holds: fault(/^thaw$/) },
    wiped: { pattern: /^(S\d) loses its disk$/, holds: fault(/^wipe$/) },
    forced: { pattern: /^(S\d) forces a new cluster$/, holds: fault(/^force$/) },
    disk: { pattern: /^disk speed changes$/, holds: () => did(/^disk$/) },
    drift: { pattern: /^clock rate changes$/, holds: () => did(/^drift$/) },
    ruleOff: { pattern: /^rule off(?:: .+)?$/, holds: () => did(/^break$/) },
    ruleOn: { pattern: /^rule on(?:: .+)?$/, holds: () => did(/^mend$/) },
    transfer: { pattern: /^(?:transfer to |→)(S\d)$/, holds: (to) => did(/^transfer$/, { to }) },
    aborted: { pattern: /^transfer to (S\d) aborted$/, holds: (to) => did(/^transfer$/, { to }) && isAborted(to) },
    members: {
      pattern: /^((?:S\d, )*S\d (?:added|removed|promoted|demoted).*?)( \(uncommitted\))?$/,
      holds: (steps, doubt) => isMemberChange(facts, at, steps.split(" · "), !doubt),
    },
    signs: {
      pattern: /^([+−]S\d(?: [+−]S\d)*)(\?)?$/,
      holds: (signs, doubt) => {
        const steps = signs.split(" ").map((one) => `${one.slice(1)} ${one.startsWith("+") ? "joined" : "removed"}`);
        return isMemberChange(facts, at, steps, !doubt);
      },
    },
    setting: {
      pattern: new RegExp(`^(${Object.keys(settings).join("|")})(?:: (.+?))?(?:, and \\d+ more)?$`),
      holds: (name, value) => isSetting(facts, at, settings[name] ?? "", value),
    },
  };
}

/** The settings that the runs change, with their fields in an action. */
const settings: Readonly<Record<string, string>> = {
  Latency: "latency",
  "Lost messages": "loss",
  Duplication: "duplicate",
  Reordering: "reorder",
  "Election timeout": "electionTimeout",
  Heartbeat: "heartbeat",
  PreVote: "preVote",
  CheckQuorum: "checkQuorum",
  "Entries between snapshots": "snapshotEvery",
};

function isSetting(facts: RunFacts, at: Micros, field: string, shown: string | undefined): boolean {
  return facts.actions(at).some((action) => {
    const [value] = [action[field]].flat();
    if (value === undefined || shown === undefined) return value !== undefined;
    if (typeof value === "boolean") return shown === (value ? "on" : "off");
    const unit = shown.endsWith("%") ? 0.01 : shown.endsWith("ms") ? 1000 : 1;
    return Math.abs(unit * Number.parseFloat(shown.replaceAll(",", "")) - Number(value)) < 1e-6;
  });
}

/** Compares the configurations of the leader that appended a change, and looks for that change's commit. */
function isMemberChange(facts: RunFacts, at: Micros, steps: readonly string[], isCommitted: boolean): boolean {
  return facts.events("append", { at, reason: "leader" }).some(({ server, seq, entries: [entry] }) => {
    if (entry?.type !== "config") return false;
    const was = serverIn(facts.run.moments.filter((one) => one.seq < seq).at(-1) ?? facts.now, server);
    const { voters = [], learners = [], learnersNext = [], votersOutgoing } = entry.data ?? {};
    const roleIn = (name: string, voting: readonly string[], learning: readonly string[]): string =>
      voting.includes(name) ? "voter" : learning.includes(name) ? "learner" : "outside";
    const move = (name: string): string =>
      `${roleIn(name, was?.Voters ?? [], was?.Learners ?? [])} ${roleIn(name, voters, [...learners, ...learnersNext])}`;
    const moves: Record<string, RegExp> = {
      added: /outside voter/,
      "added as a learner": /outside learner/,
      joined: /outside (voter|learner)/,
      promoted: /learner voter/,
      demoted: /voter learner/,
      removed: /(voter|learner) outside/,
    };
    const isStep = (step: string): boolean =>
      (step.match(/S\d/g) ?? []).every((name) => moves[step.replace(/^.*S\d /, "")]?.test(move(name)));
    // After wiped disks, another entry can have the same index and term.
    const isApplied = facts
      .events("apply", { index: entry.index, term: entry.term, type: "config" })
      .some((applied) => applied.seq > seq && JSON.stringify(applied.data) === JSON.stringify(entry.data));
    const isFinal = ({ index, data }: { index: number; data?: { votersOutgoing?: unknown } | undefined }): boolean =>
      index > entry.index && data?.votersOutgoing === undefined;
    const isLeft = votersOutgoing === undefined || facts.events("apply", { type: "config" }).some(isFinal);
    return steps.every(isStep) && isCommitted === (isApplied && isLeft);
  });
}

/** The words on arrows. Each must fit a message that is sent at that instant. */
export function arrowLabels(facts: RunFacts, { at }: Place): Record<string, Label> {
  const sent = (holds: (message: Message) => unknown): boolean => sentAt(facts, at).some(holds);
  const is = (type: RegExp, holds: (message: Message) => unknown = () => true): boolean =>
    sent((one) => type.test(one.type) && holds(one));
  const hasEntry = (holds: (entry: Entry, message: Message) => unknown): boolean =>
    sent((one) => one.entries?.some((entry) => holds(entry, one)));
  const isRefusal = ({ success, granted, outcome, type }: Message): boolean =>
    granted === false || (/Reply$/.test(type) && !success && outcome !== "ok");
  return {
    askVote: { pattern: /^vote\?$/, holds: () => is(/^RequestVote$/) },
    askPreVote: { pattern: /^pre-vote\?$/, holds: () => is(/^PreVote$/) },
    answer: {
      pattern: /^(yes|no)$/,
      holds: (word) => is(/VoteReply$/, (one) => Boolean(one.voteGranted) === (word === "yes")),
    },
    won: { pattern: /^I won$/, holds: () => hasEntry(({ type, term }, one) => type === "noop" && term === one.term) },
    saved: { pattern: /^saved$/, holds: () => is(/^AppendEntriesReply$/, ({ success }) => success) },
    rejected: { pattern: /^rejected$/, holds: () => sent(isRefusal) },
    entry: {
      pattern: /^(?:if \w+=\S+, )?(\w+)=(\S+)$/,
      holds: (key, value) => hasEntry(({ data }) => data?.key === key && (data.value || "∅") === value),
    },
    entryType: {
      pattern: /^(no-op|conf|session)$/,
      holds: (name) => hasEntry(({ type }) => type === { "no-op": "noop", conf: "config", session: "register" }[name]),
    },
    readIndex: {
      pattern: /^index (\d+)$/,
      holds: (index) => is(/^ReadIndexReply$/, (one) => one.index === Number(index)),
    },
    prepare: { pattern: /^promise\?$/, holds: () => is(/^Prepare$/) },
    paxosReply: {
      pattern: /^(promise|accepted|chosen)$/,
      holds: (word) => sent(({ type, granted }) => type.toLowerCase() === word && granted !== false),
    },
    paxosRefusal: { pattern: /^no: /, holds: () => sent(({ granted }) => granted === false) },
    slot: {
      pattern: /^(.+, )?slot (\d+)\?$/,
      holds: (value, slot) =>
        is(value ? /^Accept$/ : /^Ask$/, ({ entries, index }) => (entries?.[0]?.index ?? index) === Number(slot)),
    },
    entries: {
      pattern: /^entries (\d+)–(\d+)$/,
      holds: (from, to) =>
        sent(({ entries = [] }) => `${entries[0]?.index} ${entries.at(-1)?.index}` === `${from} ${to}`),
    },
    snapshot: {
      pattern: /^snapshot to (\d+)$/,
      holds: (index) => sent((one) => one.lastIncludedIndex === Number(index)),
    },
    installed: { pattern: /^installed$/, holds: () => is(/^InstallSnapshotReply$/, ({ success }) => success) },
    ok: { pattern: /^OK$/, holds: () => is(/^ClientReply$/, ({ outcome }) => outcome === "ok") },
    redirect: { pattern: /^try (S\d)$/, holds: (name) => is(/^ClientReply$/, ({ leader }) => leader === name) },
    noLeader: {
      pattern: /^leader unknown$/,
      holds: () => is(/^ClientReply$/, (one) => !one.leader && one.outcome !== "ok"),
    },
    type: { pattern: /^([A-Z][a-z]\w+)$/, holds: (type) => sent((one) => one.type === type) },
  };
}
