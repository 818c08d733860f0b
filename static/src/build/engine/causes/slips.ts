// Finds misspelled names, which JavaScript accepts silently. While a run is replayed, each argument of a handler gets a
// prototype that notices reads of the fields that it lacks.

import { type Body, type Handler, handlers, messageFields } from "../api";
import type { Fields } from "../failure";
import type { Program } from "../program";
import { hasReached, type StageName } from "../stages";
import type { World } from "../world";
import type { Cause } from "./cause";

/** The stage from which a request needs each field. */
const neededFrom = new Map<string, StageName>([
  ["prevLogIndex", "replicate"],
  ["entries", "replicate"],
  ["prevLogTerm", "repair"],
  ["leaderCommit", "commit"],
  ["lastLogIndex", "commit"],
  ["lastLogTerm", "commit"],
]);

const figure2: readonly string[] = Object.values(messageFields).flat();

/** Names from other implementations and other collections. */
const synonyms = [
  ["role", "state"],
  ["size", "length"],
  ["add", "push", "append"],
  ["has", "includes", "contains"],
  ["success", "voteGranted", "ok"],
  ["from", "sender", "id", "peer"],
  ["leaderCommit", "commitIndex"],
  ["save", "persist"],
  ["respond", "reply", "answer"],
  ["seq", "serial", "sequence", "requestId"],
];

/** The name that differs least from a wrong one: by a typo, by an added or missing part, or as a synonym. */
function nearest(wrong: string, names: readonly string[]): string | undefined {
  const plain = (name: string): string =>
    name
      .toLowerCase()
      .replace(/^(on|handle)|_/g, "")
      .replace(/response|result/, "reply");
  const distance = (name: string): number => {
    if (synonyms.some((group) => group.includes(wrong) && group.includes(name))) return 2;
    const [short = "", long = ""] = [plain(wrong), plain(name)].sort((a, b) => a.length - b.length);
    let [start, end] = [0, 0];
    while (start < short.length && short[start] === long[start]) start++;
    while (start + end < short.length && short.endsWith(long.slice(-1 - end))) end++;
    const [shared, rest] = [start + end, long.length - start - end];
    return (rest <= 3 && shared > 2 * rest) || (shared === short.length && shared > 3) ? rest : Infinity;
  };
  return names
    .filter((name) => name !== wrong && distance(name) < Infinity)
    .sort((a, b) => distance(a) - distance(b))[0];
}

export class Slips {
  readonly #found = new Map<string, Cause>();
  readonly #world: World;
  readonly #stage: number;
  readonly #program: Program;
  readonly #members: readonly string[];
  readonly #watched = new WeakSet<object>();
  /** A reply may echo a field of its request, and perhaps only on success. */
  readonly #replyFields = new Set<string>();
  readonly #called = new Set<Handler>();
  #handler: Handler = "onStart";
  /** What the current reply answers. */
  #request: unknown;

  constructor(world: World, stage: number) {
    this.#world = world;
    this.#stage = stage;
    this.#program = world.program;
    this.#members = Object.keys(world.server("S1").memory);
  }

  get first(): Cause | undefined {
    const isEchoed = ({ code, fields }: Cause): boolean =>
      code === "requestField" && this.#replyFields.has(String(fields["name"]));
    return [...this.#found.values()].find((cause) => !isEchoed(cause));
  }

  watchCall(handler: Handler, [server, ...inputs]: readonly unknown[]): void {
    this.#handler = handler;
    this.#request = inputs[1];
    // The first start has nothing to restore.
    if (!this.#called.has(handler) && this.#world.now > 0) this.#checkHandler(handler);
    this.#watch(server, "server");
    for (const [name, value] of Object.entries(server as object))
      if (value instanceof Set || value instanceof Map || Array.isArray(value)) this.#watch(value, `server.${name}`);
    for (const [i, input] of inputs.entries()) {
      const { type, entries } = { ...(input as Partial<Body>) };
      this.#watch(input, type ?? handlers[handler][i] ?? "");
      if (type?.endsWith("Reply")) for (const name of Object.keys(input as Body)) this.#replyFields.add(name);
      if (Array.isArray(entries)) for (const entry of entries) this.#watch(entry, "entry");
    }
  }

  #checkHandler(handler: Handler): void {
    this.#called.add(handler);
    const { declared, used } = this.#program.outline;
    const isDeclared = declared.some(({ name }) => name === handler);
    for (const { name, line } of declared) {
      if (name in handlers || nearest(name, Object.keys(handlers)) !== handler) continue;
      const isNamedLikeOne = /^(on|handle)/i.test(name);
      const isUnused = !used.some((one) => one.name === name);
      if (isDeclared ? isNamedLikeOne && isUnused : isNamedLikeOne || isUnused)
        this.#report("handlerName", { name, right: handler }, line);
    }
  }

  #watch(value: unknown, owner: string): void {
    if (typeof value !== "object" || value === null || this.#watched.has(value)) return;
    this.#watched.add(value);
    const prototype = Object.getPrototypeOf(value) ?? {};
    const isCollection = Symbol.iterator in value;
    const trap: ProxyHandler<object> = {
      get: (target, name, receiver) => {
        if (typeof name === "string" && !(name in target))
          this.#read(owner, name, isCollection ? Object.getOwnPropertyNames(prototype) : Object.keys(value));
        return Reflect.get(target, name, receiver);
      },
      set: (target, name, field, receiver) => {
        if (typeof name === "string" && owner === "server") this.#added(name);
        return Reflect.set(target, name, field, receiver);
      },
    };
    Reflect.setPrototypeOf(value, new Proxy(Object.create(prototype), trap));
  }

  #read(owner: string, name: string, present: readonly string[]): void {
    const { fieldsRead, fieldsWritten } = this.#program.outline;
    // The checker reads these objects too, and an index past the end isn't a name.
    if (
      !fieldsRead.has(name) ||
      !/^[a-z_]/i.test(name) ||
      (owner === "entry" && name === "command") ||
      (owner === "request" && name === "value")
    )
      return;
    const expected = (messageFields as Record<string, readonly string[]>)[owner];
    const right = nearest(name, present);
    if (expected?.includes(name)) {
      const sent = nearest(
        name,
        present.filter((one) => !expected.includes(one)),
      );
      if (hasReached(this.#stage, neededFrom.get(name) ?? "timeout"))
        this.#report(sent ? "sentAs" : "notSent", { owner, name, sent: sent ?? "" });
      return;
    }
    // A field that the file sets somewhere may be optional, unless it belongs to another part of the API.
    const isMisplaced = (figure2.includes(name) || this.#members.includes(name)) && right !== undefined;
    if (owner.endsWith("Reply") && Object.keys(this.#request ?? {}).includes(name))
      this.#report("requestField", { name });
    else if (!fieldsWritten.has(name) || isMisplaced || (name === "length" && right))
      this.#report(right ? "fieldName" : "noField", { owner, name, right: right ?? "" });
  }

  #added(name: string): void {
    const { fieldsRead, fieldsWritten } = this.#program.outline;
    const right = nearest(name, this.#members);
    if (right === undefined || Math.abs(right.length - name.length) > 2) return;
    if (
      !fieldsRead.has(name) ||
      (right === "role" && !fieldsWritten.has(right)) ||
      right.toLowerCase() === name.toLowerCase()
    )
      this.#report("newField", { name, right });
  }

  #report(code: string, fields: Fields, line = this.#program.line): void {
    const cause = { code, fields: { ...fields, line }, line, at: this.#world.now, handler: this.#handler };
    const key = `${code} ${fields["name"]}`;
    if (!this.#found.has(key)) this.#found.set(key, cause);
  }
}
