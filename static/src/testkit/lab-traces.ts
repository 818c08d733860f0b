// Writes traces for tests, the way an instrumented 6.5840 solution prints them: a reply has its request's id and no
// term, and a disconnected server's messages simply never arrive.

import type { Report } from "../trace/report";
import { Checker } from "../trace/report";

type Fields = Readonly<Record<string, unknown>>;

export class Lab {
  readonly lines: string[] = [];
  readonly disconnected = new Set<number>();
  #now = 1_766_340_000_000_000;
  #ids = 0;
  #servers: readonly number[] = [];

  /** start begins a cluster, and a test if it has a name. */
  start(name?: string, size = 3): this {
    if (name !== undefined) this.print(`=== RUN   ${name}`);
    this.#servers = Array.from({ length: size }, (_, i) => i);
    this.disconnected.clear();
    for (const server of this.#servers) this.say(server, { start: true, role: "follower", term: 0, log: [] });
    return this;
  }

  /** startTraced begins a test the way the lab tracer does: it vouches that no change is missing. */
  startTraced(name: string, size = 3): this {
    this.print(`=== RUN   ${name}`);
    this.#servers = Array.from({ length: size }, (_, i) => i);
    for (const server of this.#servers) {
      this.say(server, { start: true, traced: true });
      this.say(server, { role: "follower", term: 0, votedFor: null, commit: 0, first: 1, log: [] });
    }
    return this.wait(300);
  }

  /** cut disconnects exactly these servers, and logs that. */
  cut(...servers: readonly number[]): this {
    this.disconnected.clear();
    for (const server of servers) this.disconnected.add(server);
    const cuts = servers.flatMap((from) => this.others(from).map((to) => [from, to]));
    return this.print(JSON.stringify({ t: this.#now, cuts }));
  }

  print(...text: readonly string[]): this {
    this.lines.push(...text);
    return this;
  }

  say(server: number, fields: Fields): this {
    this.#now += 100;
    return this.print(JSON.stringify({ t: this.#now, server, ...fields }));
  }

  wait(ms: number): this {
    this.#now += ms * 1000;
    return this;
  }

  /** repeat does something every 100 ms, or at another interval. */
  repeat(times: number, action: (round: number) => void, ms = 100): this {
    for (let round = 0; round < times; round++) {
      this.wait(ms);
      action(round);
    }
    return this;
  }

  /** call makes an RPC. The handler logs `changes`. Without a reply, it hangs. */
  call(type: string, from: number, to: number, args: Fields, reply?: Fields, ...changes: readonly Fields[]): this {
    // As large as rand.Int63, so that it loses its low bits as a float.
    const id = 2 ** 62 + ++this.#ids * 2 ** 20;
    this.say(from, { send: { type, to, id, ...args } });
    if (this.disconnected.has(from) || this.disconnected.has(to)) return this;
    this.say(to, { receive: { type, from, id } });
    for (const change of changes) this.say(to, change);
    if (reply === undefined) return this;
    this.say(to, { send: { type: `${type}Reply`, to: from, id, ...reply } });
    return this.say(from, { receive: { type: `${type}Reply`, from: to, id } });
  }

  others(server: number): readonly number[] {
    return this.#servers.filter((other) => other !== server);
  }

  campaign(server: number, term: number, voteGranted = true): this {
    this.say(server, { role: "candidate" }).say(server, { term, votedFor: server });
    const vote = { role: "follower", term, votedFor: voteGranted ? server : null };
    for (const to of this.others(server)) this.call("RequestVote", server, to, { term }, { voteGranted }, vote);
    return this;
  }

  elect(server: number, term: number): this {
    return this.campaign(server, term).say(server, { role: "leader" });
  }

  /** append sends AppendEntries to all followers, which accept it. */
  append(leader: number, term: number, args: Fields = {}, ...changes: readonly Fields[]): this {
    const all = { term, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0, ...args };
    for (const to of this.others(leader)) this.call("AppendEntries", leader, to, all, { success: true }, ...changes);
    return this;
  }

  /** end prints a test's result, after stopping its servers. */
  end(name: string, failure?: string): this {
    if (failure !== undefined) this.print(`    raft_test.go:10: ${failure}`);
    for (const server of this.#servers) this.say(server, { crash: true });
    return this.print(`--- ${failure === undefined ? "PASS" : "FAIL"}: ${name} (0.00s)`);
  }

  get text(): string {
    return `${this.lines.join("\n")}\n`;
  }
}

export function reportOf(text: string): Report {
  const checker = new Checker();
  checker.add(text);
  while (checker.step());
  return checker.report();
}
