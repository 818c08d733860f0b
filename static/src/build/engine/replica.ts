// One server that runs a learner's code: the object that its handlers get, and the events that their changes amount to.

import type { Entry, Event, Micros, Role } from "../../wire/protocol";
import { type Body, type ClientRequest, type Handler, type LogEntry, limits } from "./api";
import { commandOf, copy, isCount, isEntry, reject, seal, show } from "./data";
import { fail } from "./failure";
import type { Instance, Program } from "./program";

type Unstamped<E> = E extends unknown ? Omit<E, "seq" | "at"> : never;

/** An event without its time and number. */
export type Change = Unstamped<Event>;

export type Response = {
  readonly client: string;
  readonly seq: number;
  readonly result: unknown;
  readonly line: number;
};

export type Effects = {
  readonly responses: Response[];
  readonly sends: { readonly to: string; readonly body: Body }[];
  readonly applies: number[];
  reply: Body | undefined;
  returned: unknown;
  resetsTimer: boolean;
  saves: boolean;
};

export function wireEntry(entry: LogEntry, index: number): Entry {
  const [{ term }, value] = [entry, commandOf(entry)];
  return value === undefined ? { index, term, type: "noop" } : { index, term, type: "entry", data: { value } };
}

function noEffects(): Effects {
  return {
    responses: [],
    sends: [],
    applies: [],
    reply: undefined,
    returned: undefined,
    resetsTimer: false,
    saves: false,
  };
}

export class Replica {
  isUp = true;
  /** When its timer runs out: the heartbeat timer of a leader, or else the election timer. */
  deadline: Micros = 0;
  /** What the handlers get as `server`. */
  memory: Record<string, unknown> = {};
  /** Of the latest call. */
  effects = noEffects();

  // The memory as it was last checked. The log has no placeholder.
  role: Role = "follower";
  term = 0;
  readonly log: Entry[] = [];
  commitIndex = 0;
  applied = 0;

  readonly #program: Program;
  /** The entries whose command had to be searched for, which is too slow to repeat after every call. */
  readonly #wrappers: unknown[] = [];
  #instance: Instance | undefined;
  #disk: unknown = null;

  constructor(
    readonly name: string,
    readonly peers: readonly string[],
    program: Program,
  ) {
    this.#program = program;
    this.forget();
  }

  /** Leaves only the disk. */
  forget(): void {
    this.#instance = undefined;
    this.role = "follower";
    this.commitIndex = this.applied = 0;
    this.memory = {
      id: this.name,
      peers: [...this.peers],
      clusterSize: this.peers.length + 1,
      role: "follower",
      currentTerm: 0,
      votedFor: null,
      log: [{ term: 0 }],
      commitIndex: 0,
      lastApplied: 0,
      nextIndex: {},
      matchIndex: {},
      send: (to: string, request: Partial<Body> | undefined): void => {
        if (!this.peers.includes(to)) fail("error", "notPeer", { value: show(to) });
        const type = request?.type;
        if (type !== "RequestVote" && type !== "AppendEntries") reject("request.type", type, "needsType");
        // A leader may send each entry in a separate request.
        const n = limits.sends + this.peers.length * this.log.length;
        if (this.effects.sends.push({ to, body: seal(request, type, this.name) }) > n)
          fail("error", "manySends", { n });
      },
      resetElectionTimer: (): void => {
        this.effects.resetsTimer = true;
      },
      apply: (index: unknown): void => {
        if (!isCount(index)) reject("server.apply(index)", index, "needsCount");
        this.effects.applies.push(index);
      },
      respond: (request: Partial<ClientRequest> | undefined, result: unknown): void => {
        const { client, seq } = request ?? {};
        if (typeof client !== "string" || !isCount(seq)) reject("server.respond", request, "needsRequest");
        this.effects.responses.push({ client, seq, result, line: this.#program.line });
      },
      save: (data: unknown): void => {
        if (data === undefined) reject("server.save(data)", data, "needsObject");
        this.#disk = copy(data);
        this.effects.saves = true;
      },
    };
  }

  /** The server's fields, and the file's top-level variables. */
  get variables(): readonly unknown[] {
    return [...Object.values(this.memory), ...(this.#instance?.variables() ?? [])];
  }

  get saved(): unknown {
    return this.#disk;
  }

  lacks(handler: Handler): boolean {
    return this.#instance?.[handler] === false;
  }

  call(handler: Handler, input: unknown, request: Body | undefined): void {
    this.effects = noEffects();
    const received = handler === "onAppendEntries" ? ((input as Body).entries?.length ?? 0) : 0;
    this.#program.run(handler, Math.min(this.log.length + received, limits.entries), () => {
      this.#instance ??= this.#program.load();
      const code = this.#instance[handler];
      const values = [this.memory, copy(input), request && copy(request)];
      this.#program.onArguments?.(handler, values);
      const reply = code ? code(...values) : undefined;
      this.effects.returned = reply;
      if (reply === undefined || reply === null) return;
      if (handler === "onRequestVote") this.effects.reply = seal(reply, "RequestVoteReply", this.name);
      if (handler === "onAppendEntries") this.effects.reply = seal(reply, "AppendEntriesReply", this.name);
    });
  }

  /** Reports what the latest call changed. `commands` are those that clients have sent. */
  observe(emit: (change: Change) => void, commands: ReadonlySet<unknown>): void {
    const server = this.name;
    const { role, currentTerm: term, log, commitIndex: index } = this.memory;
    if (role !== "follower" && role !== "candidate" && role !== "leader") reject("server.role", role, "needsRole");
    if (!isCount(term)) reject("server.currentTerm", term, "needsCount");
    if (!isCount(index)) reject("server.commitIndex", index, "needsCount");
    if (term !== this.term) emit({ kind: "term", server, from: this.term, to: term });
    if (role !== this.role || (term !== this.term && role !== "follower"))
      emit({ kind: "role", server, from: this.role, to: role, term });
    this.role = role;
    this.term = term;
    this.#observeLog(log, emit);
    // Figure 2's own formula can lower commitIndex. That is harmless, so only the highest value counts.
    if (index > this.commitIndex) {
      this.commitIndex = index;
      emit({ kind: "commit", server, index, term: this.log[index - 1]?.term ?? 0 });
    }
    for (const applied of this.effects.applies) this.#apply(applied, emit, commands);
  }

  #observeLog(log: unknown, emit: (change: Change) => void): void {
    if (!Array.isArray(log) || log[0]?.term !== 0) reject("server.log", log, "needsLog");
    if (log.length > limits.entries) fail("error", "longLog", { n: limits.entries });
    let index = 1;
    for (const known = this.log; index <= known.length; index++) {
      const entry = log[index];
      const { term, data } = known[index - 1] as Entry;
      if (entry?.term !== term) break;
      if (entry.command === data?.value || entry === this.#wrappers[index]) continue;
      if (commandOf(entry) !== data?.value) break;
      this.#wrappers[index] = entry;
    }
    if (index <= this.log.length) {
      emit({ kind: "truncate", server: this.name, fromIndex: index, lastIndex: this.log.length });
      this.log.length = index - 1;
      this.#wrappers.length = 0;
    }
    if (index === log.length) return;
    const entries: Entry[] = [];
    for (let i = index; i < log.length; i++)
      entries.push(isEntry(log[i]) ? wireEntry(log[i], i) : reject(`server.log[${i}]`, log[i], "needsEntry"));
    this.log.push(...entries);
    emit({ kind: "append", server: this.name, index, entries });
  }

  #apply(index: number, emit: (change: Change) => void, commands: ReadonlySet<unknown>): void {
    const { name: server, applied: lastApplied, commitIndex } = this;
    if (index > commitIndex) fail("safety", "appliedTooSoon", { server, index, commitIndex });
    const entries = this.log.slice(lastApplied, index);
    // A server may skip its no-ops.
    if (index <= lastApplied || entries.some((entry) => entry.index < index && commands.has(entry.data?.value)))
      fail("safety", "appliedOutOfTurn", { server, index, lastApplied });
    for (const entry of entries) emit({ kind: "apply", server, ...entry });
    this.applied = index;
  }
}
