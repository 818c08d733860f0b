// A file can tell of many clusters: each test of `go test` has its own, and where nothing names them, one begins each time all servers do.

import type { Head } from "./head";
import { nameOf, typeOf } from "./row";
import type { Row } from "./row";
import { Tests } from "./tests";
import type { Test } from "./tests";

/** As many names as a column of bytes tells apart. */
const mostNames = 255;

/** Run is one cluster's part of a trace. */
export type Run = {
  readonly name: string;
  test: Test | undefined;
  lines: number;
  /** Its servers, by their places among the names. */
  readonly servers: Set<number>;
  /** The term that each was in last. */
  readonly terms: Map<number, number>;
  /** Those that began again since one of the others was heard, and the first line of that. */
  readonly again: Map<number, number>;
  /** Whether its restarts are marked. Servers that come back empty have then lost their state, and are not a new cluster. */
  marksRestarts?: boolean;
};

/** Start is the end of a run so far in which servers only begin: the first line of that, they, and those that the run had not known before. */
type Start = { readonly first: number; readonly servers: Set<number>; readonly others: Set<number> };

export class Runs {
  readonly all: Run[] = [];
  readonly tests = new Tests();
  readonly #names: string[] = [];
  readonly #places = new Map<string, number>();
  readonly #spellings = new Map<unknown, number>();
  #current = 0;
  /** Whether the tests are named by `=== RUN`; else by what the course's tests print of themselves. */
  #named = false;
  /** Lines can name their run themselves. */
  readonly #own = new Map<unknown, number>();
  #start: Start | undefined;

  constructor() {
    this.#begin("");
  }

  /** Whether `=== RUN` or lines themselves say which run is which. */
  get named(): boolean {
    return this.#named || this.#own.size > 0;
  }

  /** again forgets all runs, for lines that come once more in another order. */
  again(): void {
    this.all.length = 0;
    this.#start = undefined;
    this.#begin("", this.tests.all.length === 1 ? this.tests.current : undefined);
  }

  /** empty forgets the lines of all runs, but keeps their tests. */
  empty(): void {
    for (const run of this.all) {
      run.lines = 0;
      for (const known of [run.servers, run.terms, run.again]) known.clear();
    }
    this.#start = undefined;
  }

  /** place is the number of a server or a client; the last one stands for all that are too many. */
  place(name: string): number {
    const known = this.#places.get(name);
    if (known !== undefined) return known;
    const place = Math.min(mostNames, this.#names.length);
    this.#names[place] ??= name;
    this.#places.set(name, place);
    return place;
  }

  /** placeOf is the place of a server as a line spells it. */
  readonly placeOf = (server: unknown): number => {
    let place = this.#spellings.get(server);
    if (place === undefined) this.#spellings.set(server, (place = this.place(nameOf(server) ?? "")));
    return place;
  };

  name(place: number): string {
    return this.#names[place] ?? "";
  }

  /** serversOf are the names of a run's servers, in their order. */
  serversOf({ servers }: Run): readonly string[] {
    return [...servers].map((place) => this.name(place)).sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  }

  /** hear takes a line that is not trace data, and may begin or end a test. `number` is its line number, `count` is how many trace
   *  lines there are, and `runs` says which run each belongs to. */
  hear(line: string, number: number, count: number, runs: Uint16Array): void {
    const marker = line.startsWith("=== ") ? /^=== (RUN|CONT|NAME)\s+(\S+)/.exec(line) : null;
    const title = !this.#named && line.startsWith("Test") ? /^Test(?: \([^)]*\))?: (.+?) ?\.\.\./.exec(line)?.[1] : undefined;
    if (marker?.[1] === "RUN") {
      this.#named = true;
      const name = marker[2] ?? "";
      if (!this.#isAnnounced(name)) this.#begin(name, this.tests.begin(name, number));
    } else if (marker !== null) this.go(marker[2] ?? "", number);
    else if (title !== undefined) this.#entitle(title, number, count, runs);
    else this.#ended(this.tests.hear(line));
  }

  /** result takes the `test` field of a trace line, with which any harness can report a result. */
  result({ name, result, message }: Row): void {
    if (result !== "passed" && result !== "failed") return;
    const test = this.tests.finish(typeof name === "string" ? name : (this.tests.current?.name ?? ""), result);
    if (typeof message === "string") this.tests.say(message);
    const run = this.all[this.#current] as Run;
    run.test ??= test;
  }

  /** go leads back to a test that has begun, or begins it. */
  go(name: string, number: number): void {
    if (this.tests.current?.name === name) return;
    this.tests.resume(name, number);
    const at = this.all.map(({ test }) => test).lastIndexOf(this.tests.current);
    if (at >= 0) this.#current = at;
    else this.#begin(name, this.tests.current);
  }

  /** `go test -json` names a test in the same record that holds its "=== RUN". */
  #isAnnounced(name: string): boolean {
    const { current } = this.tests;
    return current?.name === name && current.result === undefined && this.all[this.#current]?.lines === 0;
  }

  /** Without -v, a result is the only sign of a test: the lines before it are that test's, and those after it are not. */
  #ended(test: Test | undefined): void {
    if (test === undefined || this.#named) return;
    const run = this.all[this.#current] as Run;
    if (run.lines > 0) run.test ??= test;
    if (test.named) this.#begin("");
  }

  /** of tells which run a line belongs to, and counts it there; runs is what was told of the lines before it. */
  of(head: Head, place: number, line: number, runs: Uint16Array): number {
    const own = head.run;
    if (own !== undefined) {
      if (!this.#own.has(own)) this.#own.set(own, this.#begin(String(own), this.tests.current));
      this.#current = this.#own.get(own) ?? 0;
    }
    const run = this.all[this.#current] as Run;
    run.lines++;
    if (head.server === undefined) return this.#current;
    if (own === undefined && (this.#start !== undefined || head.start || head.term === 0)) this.#starts(run, head, place, line);
    run.servers.add(place);
    if (head.passage === "send") {
      const to = this.placeOf(head.to);
      if (!run.servers.has(to) && isRaft(head.type)) run.servers.add(to);
    }
    if (head.restart) run.marksRestarts = true;
    if (own === undefined && (head.term !== undefined || head.start) && run.marksRestarts !== true && this.#hasBegun(run, head, place, line)) this.#split(run, line, runs);
    return this.#current;
  }

  /** starts notices where servers do nothing but begin. */
  #starts({ servers, terms }: Run, { term, start, passage }: Head, place: number, line: number): void {
    const isKnown = this.#start?.servers.has(place) === true;
    const begins = start || (term === 0 && !isKnown && terms.get(place) !== 0);
    if ((term ?? 0) > 0 || passage !== undefined || (!isKnown && !begins)) this.#start = undefined;
    else if (begins) {
      if (this.#start === undefined || isKnown) this.#start = { first: line, servers: new Set(), others: new Set() };
      this.#start.servers.add(place);
      if (!servers.has(place)) this.#start.others.add(place);
    }
  }

  /** entitle begins a test by its title. The course's tests print that once they have started their servers. */
  #entitle(title: string, number: number, count: number, runs: Uint16Array): void {
    const { first, servers, others } = this.#start ?? { first: count, servers: [], others: [] };
    this.#start = undefined;
    for (const place of others) this.all[this.#current]?.servers.delete(place);
    for (let i = first; i < count; i++) (this.all[runs[i] ?? 0] as Run).lines--;
    const next = this.all[this.#begin(title, this.tests.begin(title, number, false))] as Run;
    runs.fill(this.#current, first, count);
    next.lines = count - first;
    for (const place of servers) {
      next.servers.add(place);
      next.terms.set(place, 0);
    }
  }

  /** A server whose term falls begins anew. If all do, and nobody goes on meanwhile, that is another cluster. */
  #hasBegun({ terms, again, servers }: Run, { term, start }: Head, place: number, line: number): boolean {
    if (term === undefined) {
      if (start && !again.has(place) && (terms.get(place) ?? 0) > 0) again.set(place, -line - 1); // as far as one can tell yet
      return false;
    }
    const before = terms.get(place) ?? term;
    terms.set(place, term);
    const started = again.get(place);
    if (term < before) again.set(place, started === undefined ? line : Math.abs(started + 1));
    else if (started === undefined || started < 0) again.clear();
    return again.size > 1 && again.size === servers.size && [...again.values()].every((first) => first >= 0);
  }

  #split(run: Run, line: number, runs: Uint16Array): void {
    const [first, from] = [Math.min(...run.again.values()), this.#current];
    const next = this.all[this.#begin(run.name, run.test)] as Run;
    for (let i = first; i < line; i++) {
      if (runs[i] !== from) continue;
      runs[i] = this.#current;
      next.lines++;
    }
    next.lines++;
    run.lines -= next.lines;
    for (const place of run.servers) next.servers.add(place);
    for (const [place, term] of run.terms) next.terms.set(place, term);
  }

  /** begin starts a run, and gives its number; one in which nothing was told is used again. */
  #begin(name: string, test?: Test): number {
    const last = this.all.length - 1;
    const fresh: Run = { name, test, lines: 0, servers: new Set(), terms: new Map(), again: new Map() };
    if (this.all[last]?.lines === 0) this.all[last] = fresh;
    else this.all.push(fresh);
    return (this.#current = Math.min(this.all.length - 1, 0xffff));
  }
}

function isRaft(type: unknown): boolean {
  return /^(RequestVote|AppendEntries|InstallSnapshot|PreVote)/.test(typeOf(type));
}
