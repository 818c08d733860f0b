// Checks every statement of the card against facts that Go writes about seeded runs with random faults.
// STORY_RUNS and STORY_SEED choose more runs, or other ones.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import test from "node:test";

import { Past } from "../run/past";
import { reach, workingLeader } from "../run/reach";
import { reduce } from "../run/reducer";
import { splitVote } from "../run/situation";
import type { Headline, Remark } from "../run/story/ending";
import type { Claim, Line, LineKind } from "../run/story/plot";
import type { Event, Operation, State } from "../wire/protocol";
import { en, enPaxos, inPaxos, zh, zhPaxos } from "./catalogue";
import { translator } from "./i18n";
import { storyteller, type ToldStory, tell } from "./story";

type Tally = { Have: number; Of: number; Needed: number };
type Server = Record<"Name" | "Role", string> &
  Record<"Term" | "Last" | "Commit" | "Followers", number> &
  Record<"Up" | "Frozen" | "Connected", boolean> & { Reach: Tally & { Old: Tally | null; Reached: boolean } };
type Write = Operation &
  Record<"WasOverwritten" | "GaveUp" | "Late", boolean> & { Fate: string; Index: number; Holders: string[] };
type Action = { do: string; server?: string; to?: string; groups?: string[][]; loss?: number };
type Moment = { seq: number; action?: Action; leader?: string; split?: string[]; servers: Server[]; writes?: Write[] };
type Run = { seed: number; start: State; events: Event[]; moments: Moment[] };

/** `chapter` runs from just before the last action to now. `later` runs from now to the next action. */
type Facts = { now: Moment; before: Moment; chapter: Moment[]; later: Moment[]; events: Event[]; run: Run };

type Verdicts<Kind extends string> = Record<Kind, () => unknown>;

/** What must be true for each kind of statement. The types make a new kind need a check. */
function verdicts(claim: Claim, { now, before, chapter, later, events, run }: Facts) {
  const named = (name: string | undefined, at = now): Server => at.servers.find(({ Name }) => Name === name) as Server;
  const [server, leader] = [named(claim.server), named(claim.leader)];
  const each = (holds: (one: Server) => unknown): boolean => (claim.servers ?? []).every((name) => holds(named(name)));
  const writes = (holds: (one: Write) => unknown, at = now): boolean =>
    (claim.requests ?? []).every(({ id }) => holds(at.writes?.[id - 1] as Write));
  const did = (...verbs: string[]): boolean => verbs.includes(now.action?.do ?? "");
  const didTo = (verb: string) => (): boolean => did(verb) && each(({ Name }) => Name === now.action?.server);
  const counts = ({ Reach }: Server): boolean =>
    [Reach, Reach.Old].some((one) => one?.Have === claim.have && one?.Of === claim.all);
  const happened = (fields: object): boolean =>
    events.some((event) => Object.entries(fields).every(([key, value]) => Reflect.get(event, key) === value));
  const runs = ({ Role }: Server): boolean => /candidate/i.test(Role);
  const terms = new Set(
    chapter.flatMap(({ servers }) => servers.filter(({ Role }) => Role === "leader").map(({ Term }) => Term)),
  );
  for (const { Role, Term } of chapter[0]?.servers ?? []) if (Role === "leader") terms.delete(Term);
  const works = (): boolean => now.leader === claim.leader;
  const isOut = (): boolean => now.leader === undefined;
  const isStalled = (): boolean => !now.servers.some(({ Reach }) => Reach.Reached);
  const isOpen = (): boolean => writes(({ Index }) => Index === 0);
  const fate = (name: string): boolean => writes(({ Fate }) => Fate === name);
  const outcome = (name: string) => (): boolean => writes((one) => one.outcome === name);
  const has = (name = ""): boolean => writes(({ Holders }) => Holders.includes(name));
  const wins = (): boolean =>
    leader.Role === "leader" && leader.Term === claim.term && named(claim.leader, before).Role !== "leader";
  const resigns = (): boolean => server.Role !== "leader" && named(claim.server, before).Role === "leader";
  const commits = (): boolean => fate("committed") && writes((one) => !one?.Index, before) && has(claim.leader);
  const splits = (): unknown =>
    now.action?.groups?.some((group) => String([...group].sort()) === String(claim.servers));
  const sends = (): boolean => (now.action?.to ?? claim.server) === claim.server;
  const reads = (): boolean => writes((one) => one.outcome === "ok" && (one.result ?? "") === (claim.result ?? ""));
  const isCutOff = (): boolean => server.Role === "leader" && !server.Reach.Reached && counts(server);
  const twoLeaders = (): boolean => works() && server.Role === "leader" && server.Term < leader.Term;
  const survives = (): boolean => terms.size > 0 && has(now.leader) && writes(({ Index }) => Index > 0);
  const nobodyWins = (
    term = Math.max(
      ...now.servers.filter((one) => one.Role === "candidate" && one.Reach.Reached).map(({ Term }) => Term),
    ),
  ): boolean =>
    now.servers.filter((one) => runs(one) && one.Term === term).length > 1 &&
    !later.some(({ servers }) => servers.some(({ Role, Term }) => Role === "leader" && Term === term));
  const isStale = (): unknown =>
    now.writes?.some(
      (read) =>
        read.level === "stale" &&
        now.writes?.some(({ Index, returned = Infinity }) => returned <= read.invoked && Index > (read.index ?? 0)),
    );
  const stored = (): boolean =>
    writes(({ Index, Holders }) => Index > 0 && Holders.length === claim.have) && claim.all === now.servers.length;
  const isOneShort = (): boolean => isStalled() && (server.Frozen || !server.Up);
  const never = (): boolean => false; // these runs break no rules, and sessions don't expire

  const lines: Verdicts<LineKind> = {
    event: () => now.action,
    crash: didTo("crash"),
    crashLeader: () => didTo("crash")() && before.leader === now.action?.server,
    restart: didTo("restart"),
    freeze: didTo("freeze"),
    thaw: didTo("thaw"),
    timeout: didTo("timeout"),
    split: splits,
    splitLeader: () => splits() && before.leader === claim.leader,
    heal: () => did("healAll"),
    loss: () => (now.action?.loss ?? -1) * 100 === claim.have,
    linkLoss: () => (now.action?.loss ?? -1) * 100 === claim.have && each(({ Name }) => Name === now.action?.to),
    drop: () => did("drop"),
    dropEntry: () => did("drop"),
    write: () => did("write", "cas") && sends(),
    writeOld: () => did("write", "cas") && sends() && server.Role === "leader" && server.Term < named(now.leader).Term,
    read: () => did("read") && sends(),
    add: () => did("joint") || didTo("addServer")(),
    remove: () => did("joint") || didTo("removeServer")(),
    reconfigure: () => did("joint", "demote"),
    campaign: () =>
      each((one) => one.Reach.Reached && happened({ kind: "timerFired", server: one.Name, reason: "expired" })),
    futile: () => each((one) => !one.Reach.Reached && happened({ kind: "timerFired", server: one.Name })),
    denied: () => each(({ Name }) => happened({ for: Name, reason: "logOlder" })),
    splitVote: () => nobodyWins(claim.term) && each(runs),
    won: () => wins() && claim.all === leader.Reach.Of && (claim.have ?? 0) >= leader.Reach.Needed,
    wonJoint: () => wins() && named(claim.leader, before).Reach.Old,
    wonAgain: () => wins() && claim.times === terms.size - 1,
    steppedDown: resigns,
    noQuorum: resigns,
    left: resigns,
    appended: () => has(claim.leader) && leader.Reach.Reached,
    stranded: () => has(claim.leader) && !leader.Reach.Reached && counts(leader),
    retry: () => isOpen() && happened({ kind: "retry", reason: "timeout" }),
    redirected: () => isOpen() && happened({ kind: "retry" }),
    committed: () => commits() && writes(({ Holders }) => Holders.length >= (claim.have ?? Infinity)),
    committedJoint: () => commits() && named(claim.leader, before).Reach.Old,
    inherited: () =>
      commits() &&
      run.moments.some(
        (then) =>
          then.seq < now.seq &&
          then.servers.some((one) => one.Name === claim.leader && (one.Role !== "leader" || one.Term < leader.Term)) &&
          writes((one) => one?.Holders.length, then),
      ),
    retried: () => fate("retried") && has(claim.leader),
    overwritten: () => writes((one) => !one?.Index, before) && writes((one) => one.WasOverwritten),
    overwrittenCopy: () => writes((one) => one.WasOverwritten && one.Index > 0),
    overwrittenFew: () =>
      lines.overwritten() &&
      (!claim.requests?.length ||
        run.moments.some((then) =>
          claim.requests?.some(({ id }) => then.writes?.[id - 1]?.Holders.length === claim.have),
        )),
    repaired: () => each(({ Name }) => happened({ kind: "truncate", server: Name })),
    duplicate: () => writes(({ Index }) => Index > 0) && happened({ kind: "apply", reason: "again" }),
    gaveUp: () => writes(({ GaveUp }) => GaveUp),
    mismatch: outcome("mismatch"),
    value: reads,
    noValue: reads,
    stale: isStale,
    gap: () =>
      each(({ Name }) => happened({ kind: "refused", server: Name })) &&
      chapter.some(({ action }) => action?.do === "drop"),
    overtaken: () => each(({ Name }) => happened({ kind: "refused", server: Name, reason: "gap" })),
    snapshot: () => happened({ kind: "installed", server: claim.server }),
    caughtUp: () => each(({ Last }) => Last >= named(now.leader ?? before.leader).Commit),
    members: () => now.servers.some(({ Reach }) => Reach.Of === claim.all && Reach.Needed === claim.have && !Reach.Old),
    violation: never,
    committedShort: never,
    overwrittenCommitted: never,
    appliedTwice: never,
    expired: never,
  };
  const headlines: Verdicts<Headline> = {
    untouched: () => now.servers.every(({ Term }) => Term === 0),
    sameTerm: never,
    violation: never,
    lost: never,
    overwritten: () => fate("overwritten"),
    overwrittenRetried: () => fate("retried") && writes((one) => one.WasOverwritten),
    overwrittenCopy: () => fate("retried") && writes((one) => one.WasOverwritten),
    requested: () => isOpen() && writes((one) => !one.outcome && one.Holders.length === 0),
    reading: () => writes((one) => one.op === "read" && !one.outcome),
    copying: () => works() && isOpen() && has(now.leader),
    stranded: () => isOpen() && has(claim.server) && !server.Reach.Reached && !has(now.leader),
    uncommitted: isOpen,
    committed: () => fate("committed") && writes(({ Late }) => !Late),
    retried: () => fate("retried"),
    late: () => writes(({ Late }) => Late),
    mismatch: outcome("mismatch"),
    value: reads,
    noValue: reads,
    stale: isStale,
    unanswered: outcome("unknown"),
    stalled: isStalled,
    splitVote: () => isOut() && nobodyWins(),
    campaign: () => isOut() && each((one) => runs(one) && one.Reach.Reached),
    race: () => isOut() && each(runs),
    frozen: () => isOut() && server.Frozen && server.Role === "leader",
    cutOff: () => isOut() && isCutOff(),
    leaderless: isOut,
    twoLeaders,
    unstable: () => terms.size > 2,
    survivedCrash: () => survives() && chapter.slice(1).some(({ action }) => action?.do === "crash"),
    survived: survives,
    behind: () => works() && server.Commit < leader.Commit,
    caughtUp: () =>
      each(({ Name, Last }) =>
        chapter.some((then) => then.leader && Last >= named(then.leader, then).Commit && named(Name, then)),
      ),
    members: () => named(now.leader).Reach.Of === claim.all,
    steppedDown: () => server.Role !== "leader" && chapter.some((then) => named(claim.server, then)?.Role === "leader"),
    degraded: () => works() && each(({ Connected }) => !Connected) && chapter[0]?.leader === now.leader,
    resumed: () => works() && chapter[0]?.leader !== now.leader,
    led: works,
    stillLed: () => works() && chapter.every((then) => named(claim.leader, then).Role === "leader"),
  };
  const remarks: Verdicts<Remark> = {
    tooFew: () => isStalled() && now.servers.some(counts),
    allDown: () => now.servers.every(({ Reach }) => Reach.Have === 0 || Reach.Old?.Have === 0),
    restart: isOneShort,
    thaw: isOneShort,
    heal: isStalled,
    cutOff: isCutOff,
    waits: () => isOut() && !isStalled(),
    tryAgain: isOut,
    twoLeaders,
    onlyOn: () => isOpen() && writes(({ Holders }) => String(Holders) === String(claim.servers)),
    nowhere: () => writes(({ Holders }) => Holders.length === 0),
    unconfirmed: () => isOpen() && writes((one) => one.outcome !== "ok"),
    gone: () => writes(({ GaveUp, Holders }) => GaveUp && Holders.length === 0),
    stored,
    everywhere: () => stored() && claim.have === claim.all,
    onDisks: () => remarks.everywhere() && now.servers.some(({ Up }) => !Up),
    missing: () => works() && each(({ Connected }) => !Connected),
    kept: () => works() && survives(),
    majority: () => works() && claim.have === leader.Followers && claim.all === leader.Reach.Of,
    leads: works,
  };
  return { lines, headlines, remarks };
}

/** What a line says that it didn't say before it was extended. */
function addition(line: Line, earlier: readonly Line[]): Line {
  const old = earlier.find(({ event, kind }) => event === line.event && kind === line.kind);
  return {
    ...line,
    servers: line.servers?.filter((name) => !old?.servers?.includes(name)) ?? [],
    requests: line.requests?.filter(({ id }) => !old?.requests?.some((one) => one.id === id)) ?? [],
  };
}

const languages = {
  raft: [translator(en, "en"), translator(zh, "zh")],
  paxos: [translator(inPaxos(en, enPaxos), "en"), translator(inPaxos(zh, zhPaxos), "zh")],
} as const;

function textOf({ title, lines }: ToldStory): string {
  return [title, ...lines.map(({ text }) => text)].join(" / ");
}

/** Plays a run, and calls `report` for each thing that it checks. */
function check(run: Run, report: (kind: string, holds: unknown, where: () => string) => void): void {
  const [english, chinese] = languages[run.start.algorithm ? "paxos" : "raft"];
  const first = run.events[0]?.seq ?? 1;
  const past = new Past(run.start, first - 1);
  const live = storyteller(english, true);
  const told: ToldStory[] = [];
  let [state, began, acted] = [run.start, 0, -1];
  for (const [i, now] of run.moments.entries()) {
    const events = run.events.slice(past.lastSeq + 1 - first, now.seq + 1 - first);
    for (const event of events) {
      past.add(event, state);
      state = reduce(state, event);
    }
    const story = live(past, now.seq, state);
    const previous = told.at(-1);
    told.push(story);
    const where = (): string => `seed ${run.seed}, event ${now.seq} ${now.action?.do ?? ""}: ${textOf(story)}`;
    report("working leader", workingLeader(state)?.server === now.leader, where);
    report("split vote", String(splitVote(state).map(({ server }) => server)) === String(now.split ?? []), where);
    report(
      "reach",
      state.servers.every((one, n) => reach(state, one).reached === now.servers[n]?.Reach.Reached),
      where,
    );

    // Moving the timers has no event of its own.
    if (now.action && now.action.do !== "align") {
      if (state.now !== acted) [began, acted] = [Math.max(0, i - 1), state.now];
      report("an action starts a story", story.facts.lines[0]?.event.at === acted, where);
    }
    const next = run.moments.findIndex(({ action }, n) => n > i && action);
    const [chapter, later] = [run.moments.slice(began, i + 1), run.moments.slice(i, next < 0 ? undefined : next)];
    const facts = { now, before: run.moments[i - 1] ?? now, chapter, later, events, run };
    const { headline, remarks, lines } = story.facts;
    report(`headline ${headline.kind}`, verdicts(headline, facts).headlines[headline.kind](), where);
    for (const remark of remarks)
      report(`remark ${remark.kind}`, verdicts(remark, facts).remarks[remark.kind](), where);
    if (now.action) {
      // A page that has none of the history says less, but nothing false.
      const bare = storyteller(english, true)(new Past(state, now.seq), now.seq, state);
      const isTrue =
        verdicts(bare.facts.headline, facts).headlines[bare.facts.headline.kind]() &&
        bare.facts.remarks.every((one) => verdicts(one, facts).remarks[one.kind]());
      report("without history", isTrue, () => `${where()}, but then ${textOf(bare)}`);
    }
    const earlier = previous?.facts.lines ?? [];
    for (const line of lines.filter((one) => !earlier.includes(one))) {
      report(`line ${line.kind}`, verdicts(addition(line, earlier), facts).lines[line.kind](), where);
    }
    for (const { id, Fate, op } of now.writes ?? []) {
      if (op === "read" || Fate === (facts.before.writes?.[id - 1]?.Fate ?? "pending")) continue;
      const isTold = lines.some(
        ({ kind, requests }) =>
          kind.replace("inherited", "committed").startsWith(Fate) && requests?.some((one) => one.id === id),
      );
      report("a change of fate is told", isTold, where);
    }
    if (story === previous) continue;
    const foreign = run.start.algorithm ? /[{}]|ui\.|\b(terms?|votes?|commit\w*)\b|任期|提交/ : /[{}]|ui\./;
    report("wording", !foreign.test(textOf(story) + textOf(tell(story.facts, state, chinese))), where);
  }

  // A page that has loaded the whole run and then seeks backward shows the same cards.
  const loaded = storyteller(english, true);
  for (let i = told.length - 1; i >= 0; i -= 7) {
    const seq = run.moments[i]?.seq ?? 0;
    assert.equal(textOf(loaded(past, seq, past.stateAfter(seq))), textOf(told[i] as ToldStory));
  }
  // So does the live page after an undo, which rewrites its past.
  const middle = told.length >> 1;
  const seq = run.moments[middle]?.seq ?? 0;
  past.resume(past.stateAfter(seq), seq, false);
  assert.equal(textOf(live(past, seq, past.stateAfter(seq))), textOf(told[middle] as ToldStory));
}

test("every statement of the card agrees with Go's facts, however the moment is reached", async (t) => {
  const { STORY_RUNS = "60", STORY_SEED = "0" } = process.env;
  const command = ["run", "../internal/testkit/storyfacts", "-runs", STORY_RUNS, "-seed", STORY_SEED];
  const go = spawn("go", command, { stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => go.stdout.destroy());
  const [kinds, failures] = [new Set<string>(), new Map<string, string>()];
  let [runs, checks] = [0, 0];
  for await (const line of createInterface({ input: go.stdout })) {
    runs++;
    check(JSON.parse(line), (kind, holds, where) => {
      checks++;
      kinds.add(kind);
      if (!holds && !failures.has(kind)) failures.set(kind, `${kind}: ${where()}`);
    });
  }
  t.diagnostic(`${checks} checks of ${kinds.size} kinds in ${runs} runs`);
  assert.ok(failures.size === 0, [...failures.values()].join("\n"));
  assert.equal(runs, Number(STORY_RUNS));
  for (const kind of ["overwritten", "overwrittenRetried", "survivedCrash", "splitVote", "caughtUp", "stalled"]) {
    assert.ok(kinds.has(`headline ${kind}`), `no run had the headline ${kind}`);
  }
});
