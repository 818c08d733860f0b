// The lines of a trace among whatever else a file holds. A million of them are columns of numbers and the file's own text: what a line
// says is read again when it is needed.

import type { Micros } from "../../wire/protocol";
import { columnsOf } from "./columns";
import { endOf, newHead, readRow, readText } from "./head";
import { begins, speaks } from "./inference";
import { leftoversOf } from "./leftovers";
import { Matches } from "./matches";
import { instantOf, isRow, nameOf, number, partOf, unitOf } from "./row";
import type { Row } from "./row";
import { Runs } from "./runs";
import type { Run } from "./runs";

/** So many lines have room at first; it doubles. */
const room = 1 << 12;

/** What a line is, a bit each. */
const flags = { start: 1, ofCluster: 2, send: 4 } as const;

/** The run of a line that belongs to none. */
const noRun = 0xffff;

/** Parsed lines are cached until they add up to this many characters. */
const maxCached = 32 << 20;

export type LinesOptions = {
  /** Without a JIT, JSON.parse is several times as fast as scanning a line in JavaScript, so each line is parsed once and cached. */
  readonly interpreted?: boolean;
};

export class Lines {
  readonly runs = new Runs();
  matches = this.#noMatches();
  /** By line: its instant as its server's clock had it, who said it, and which cluster it is of. */
  at = new Float64Array(room);
  who = new Uint8Array(room);
  run = new Uint16Array(room);
  #count = 0;
  /** Where its text stands, and its number in the file. */
  #piece = new Uint32Array(room);
  #start = new Uint32Array(room);
  #end = new Uint32Array(room);
  #number = new Uint32Array(room);
  #flags = new Uint8Array(room);
  /** For a line that sends a message, the recipient's place among the names. */
  #to = new Uint8Array(room);
  readonly #pieces: string[] = [];
  /** The lines that are not trace data, four numbers each: piece, start, end and line number. */
  readonly #texts: number[] = [];
  readonly #interpreted: boolean;
  #rows: (Row | undefined)[] = [];
  #cached = 0;
  /** Lines in the dslogs.py format are the trace only if there is no JSON: their clock is another, and their wording is a guess. */
  #format: "json" | "dslogs" | undefined;
  /** By run, its first line and the one after its last. */
  #ranges: { from: number; to: number }[] | undefined;
  /** The beginning of a line whose end has not come yet. */
  #rest = "";
  /** How many lines the file has had, whatever they were. */
  #read = 0;
  readonly #units: number[] = [];
  /** By its place among the names, what each server says of itself. */
  readonly #says: number[] = [];
  /** One that says when it begins stands for all: they run the same program. */
  #begins = 0;
  readonly #head = newHead();
  #last: Micros = 0;
  /** The last instant of each server, how many lines are earlier than their server's line before, and whether all have a time. */
  readonly #latest = new Float64Array(256);
  #early = 0;
  #timed = true;
  /** Of `go test -json`: what has come of a line by test, since it tells long ones in parts. */
  readonly #parts = new Map<string, string>();

  constructor({ interpreted = false }: LinesOptions = {}) {
    this.#interpreted = interpreted;
  }

  /** What any server's lines ever tell: see inference.ts. */
  get says(): number {
    return this.#says.reduce((all, says) => all | says, this.#begins);
  }

  /** Whether roles, terms and votes were picked out of free text. */
  get isFreeText(): boolean {
    return this.#format === "dslogs";
  }

  /** How many lines of a trace there are. */
  get count(): number {
    return this.#count;
  }

  /** How many lines the file has had. */
  get read(): number {
    return this.#read;
  }

  /** numberOf is a line's number in its file, counted from 1. */
  numberOf(i: number): number {
    return this.#number[i] ?? 0;
  }

  /** saysOf are the aspects of a server that its lines ever tell. */
  saysOf(server: string): number {
    return (this.#says[this.runs.place(server)] ?? 0) | this.#begins;
  }

  /** row is what a line says. */
  row(i: number): Row {
    const cached = this.#rows[i];
    if (cached !== undefined) return cached;
    const text = this.text(i);
    return (text.charCodeAt(0) === brace ? parsed(text) : columnsOf(text)) ?? {};
  }

  text(i: number): string {
    return (this.#pieces[this.#piece[i] ?? 0] ?? "").slice(this.#start[i], this.#end[i]);
  }

  isStart(i: number): boolean {
    return ((this.#flags[i] ?? 0) & flags.start) !== 0;
  }

  mayHaveNote(i: number): boolean {
    return ((this.#flags[i] ?? 0) & flags.ofCluster) !== 0;
  }

  /** recipientOf is the place of the server to which a line sends a message. */
  recipientOf(i: number): number | undefined {
    return ((this.#flags[i] ?? 0) & flags.send) === 0 ? undefined : this.#to[i];
  }

  /** rangeOf is the first line of a run, and the one after its last. It is for a file that has ended. */
  rangeOf(run: number): { readonly from: number; readonly to: number } {
    if (this.#ranges === undefined) {
      this.#ranges = [];
      for (let i = 0; i < this.#count; i++) if (this.run[i] !== noRun) (this.#ranges[this.run[i] ?? 0] ??= { from: i, to: i }).to = i + 1;
    }
    return this.#ranges[run] ?? { from: 0, to: 0 };
  }

  /** textsIn lists the lines that are not trace data, from one line number up to another. */
  textsIn(from: number, to: number): readonly { readonly line: number; readonly text: string }[] {
    const texts = [];
    for (let i = 0; i < this.#texts.length; i += 4) {
      const line = this.#texts[i + 3] ?? 0;
      if (line >= from && line < to) texts.push({ line, text: (this.#pieces[this.#texts[i] ?? 0] ?? "").slice(this.#texts[i + 1], this.#texts[i + 2]) });
    }
    return texts.sort((a, b) => a.line - b.line);
  }

  /** add takes more of the file, which may end anywhere. */
  add(text: string): void {
    const all = this.#rest + text;
    const end = all.lastIndexOf("\n") + 1;
    this.#rest = all.slice(end);
    if (end > 0) this.#take(all.slice(0, end));
  }

  /** end takes a last line that no line break ends; one that was cut is skipped. */
  end(): void {
    if (this.#rest !== "") this.add("\n");
    if (this.#early > this.#count / 10 && this.#timed && !this.runs.named) this.#sort();
    this.#dropLeftovers();
  }

  #dropLeftovers(): void {
    let previous: Run | undefined;
    for (const [id, run] of this.runs.all.entries()) {
      if (previous !== undefined && run.test !== undefined && run.test !== previous.test) {
        const { from, to } = this.rangeOf(id);
        const own: number[] = [];
        for (let i = from; i < to; i++) if (this.run[i] === id) own.push(i);
        const leftovers = leftoversOf(this, own, previous);
        for (const i of leftovers) this.run[i] = noRun;
        run.lines -= leftovers.length;
        if (leftovers.length > 0) {
          const members = new Set(own.flatMap((i) => (this.run[i] === id ? [this.who[i], this.recipientOf(i)] : [])));
          for (const server of run.servers) if (!members.has(server)) run.servers.delete(server);
        }
      }
      if (run.servers.size > 0) previous = run;
    }
    this.#ranges = undefined;
  }

  #noMatches(): Matches {
    return new Matches(this.runs.placeOf);
  }

  /** sort is for a file in no order, such as one that was merged or shuffled: only times tell then which runs there are. */
  #sort(): void {
    const [count, head] = [this.#count, this.#head];
    const { at, who } = this;
    const order = Uint32Array.from({ length: count }, (_, i) => i).sort((a, b) => (at[a] ?? 0) - (at[b] ?? 0) || (who[a] ?? 0) - (who[b] ?? 0) || a - b);
    for (let i = 0, end = 1; i < count; i = end++) {
      const [first = 0] = order.subarray(i);
      while (end < count && at[order[end] ?? 0] === at[first] && who[order[end] ?? 0] === who[first]) end++;
      if (end === i + 1) continue;
      order.set(inTurn([...order.subarray(i, end)], (line) => this.row(line), () => {
        for (let j = i - 1; j >= 0; j--) {
          const { log } = who[order[j] ?? 0] === who[first] ? this.row(order[j] ?? 0) : {};
          if (log !== undefined) return log;
        }
        return [];
      }), i);
    }
    for (const column of [this.at, this.who, this.#piece, this.#start, this.#end, this.#number, this.#flags, this.#to]) {
      const before = column.slice(0, count);
      for (let i = 0; i < count; i++) column[i] = before[order[i] ?? 0] ?? 0;
    }
    const rows = this.#rows;
    if (rows.length > 0) this.#rows = Array.from(order, (i) => rows[i]);
    this.runs.again();
    this.matches = this.#noMatches();
    for (let i = 0; i < count; i++) {
      const [piece, start, end, place] = [this.#pieces[this.#piece[i] ?? 0] ?? "", this.#start[i] ?? 0, this.#end[i] ?? 0, this.who[i] ?? 0];
      if (this.#interpreted || piece.charCodeAt(start) !== brace || !readText(head, piece, start, end)) readRow(head, this.row(i));
      this.run[i] = this.runs.of(head, place, i, this.run);
      if (head.passage !== undefined) this.matches.take(head, place, i, this.at);
    }
  }

  #take(piece: string): void {
    const at = this.#pieces.push(piece) - 1;
    const braces = new Braces(piece);
    for (let start = 0, end = 0; start < piece.length; start = end + 1) {
      end = piece.indexOf("\n", start);
      this.#read++;
      const open = piece.startsWith('{"', start) ? start : braces.from(start);
      const last = piece.charCodeAt(end - 1) === carriageReturn ? end - 1 : end;
      if (last <= start) continue;
      if (open >= last || !this.#objects(piece, at, open, last)) this.#other(piece, at, start, last);
    }
  }

  /** objects takes what stands in braces in a line, whatever is before, between and behind: a logger's words, the next line of another
   *  goroutine, the commas of a list. It tells whether there was any. */
  #objects(piece: string, at: number, start: number, end: number): boolean {
    const whole = this.#object(piece, at, start, end);
    if (whole !== undefined) return whole;
    let found = false;
    for (let from = start; from >= 0 && from < end; ) {
      const to = endOf(piece, from, end);
      const taken = to > 0 ? this.#object(piece, at, from, to) : undefined;
      found ||= taken === true;
      from = piece.indexOf("{", taken === undefined ? from + 1 : to);
    }
    return found;
  }

  /** object reports whether the text is trace data; undefined if it is not an object at all. */
  #object(piece: string, at: number, start: number, end: number): boolean | undefined {
    const head = this.#head;
    let row = this.#interpreted ? object(piece.slice(start, end)) : undefined;
    if (row !== undefined || !readText(head, piece, start, end)) {
      row ??= parsed(piece.slice(start, end));
      if (row === undefined) return undefined;
      if (typeof row["Action"] === "string") {
        this.#tested(row);
        return true;
      }
      if ("test" in row && isRow(row["test"])) {
        this.runs.result(row["test"]);
        return true;
      }
      readRow(head, row);
    }
    // A test's own message can quote JSON that happens to name a server.
    if (head.t === undefined && /\.go:\d+: /.test(piece.slice(piece.lastIndexOf("\n", start) + 1, start))) return false;
    if (this.#format !== "json" && head.t !== undefined && head.server !== undefined) this.#switchToJSON();
    return this.#keep(at, start, end, row);
  }

  /** switchToJSON turns the dslogs.py lines so far into plain output. */
  #switchToJSON(): void {
    const wasText = this.#format === "dslogs";
    this.#format = "json";
    if (!wasText) return;
    for (let i = 0; i < this.#count; i++) this.#texts.push(this.#piece[i] ?? 0, this.#start[i] ?? 0, this.#end[i] ?? 0, this.numberOf(i));
    this.#count = this.#early = this.#says.length = this.#units.length = this.#rows.length = 0;
    this.#latest.fill(0);
    this.runs.empty();
  }

  /** tested takes a line of `go test -json`, whose text is that of the test. */
  #tested({ Package: pack, Test: test, Output: output }: Row): void {
    if (typeof output !== "string") return;
    const name = typeof test === "string" ? test : "";
    const key = `${typeof pack === "string" ? pack : ""} ${name}`;
    const text = (this.#parts.get(key) ?? "") + output;
    if (!text.endsWith("\n")) return void this.#parts.set(key, text);
    this.#parts.delete(key);
    if (name !== "") this.runs.go(name, this.#read);
    const [at, start, end] = [this.#pieces.push(text) - 1, new Braces(text).from(0), text.length - 1];
    if (start >= end || !this.#objects(text, at, start, end)) this.#other(text, at, 0, end);
  }

  #other(piece: string, at: number, start: number, end: number): void {
    const text = piece.slice(start, end);
    const first = piece.charCodeAt(start);
    const row = this.#format !== "json" && first >= zero && first <= nine ? columnsOf(text) : undefined;
    if (row === undefined) {
      this.#texts.push(at, start, end, this.#read);
      this.runs.hear(text, this.#read, this.#count, this.run);
      return;
    }
    this.#format = "dslogs";
    readRow(this.#head, row);
    this.#keep(at, start, end, row);
  }

  /** keep takes the line whose head was read last, and reports whether it is trace data. */
  #keep(piece: number, start: number, end: number, row: Row | undefined): boolean {
    const head = this.#head;
    const who = nameOf(head.server) ?? nameOf(head.client, "C");
    if (who === undefined && !head.ofCluster) return false;
    if (this.#count === this.at.length) this.#grow();
    const i = this.#count++;
    if (this.#interpreted && (this.#cached += end - start) < maxCached) this.#rows[i] = row;
    const sends = head.passage === "send";
    this.#flags[i] = (head.start ? flags.start : 0) | (head.ofCluster ? flags.ofCluster : 0) | (sends ? flags.send : 0);
    const place = this.runs.place(who ?? "");
    this.#says[place] = head.says | speaks | (this.#says[place] ?? 0);
    if (head.start) this.#begins = begins;
    const unit = (this.#units[place] ??= unitOf(number(head.t) ?? 0));
    const instant = typeof head.t === "number" ? head.t * unit : instantOf(head.t, unit);
    this.#timed &&= instant !== undefined;
    this.#last = this.at[i] = instant ?? this.#last + 1;
    if (this.#last < (this.#latest[place] ?? 0)) this.#early++;
    this.#latest[place] = this.#last;
    this.who[i] = place;
    this.#piece[i] = piece;
    this.#start[i] = start;
    this.#end[i] = end;
    this.#number[i] = this.#read;
    this.run[i] = this.runs.of(head, place, i, this.run);
    if (sends) this.#to[i] = this.runs.placeOf(head.to);
    if (head.passage !== undefined) this.matches.take(head, place, i, this.at);
    return true;
  }

  #grow(): void {
    const size = 2 * this.at.length;
    const longer = <A extends Float64Array | Uint32Array | Uint16Array | Uint8Array>(made: A, from: A): A => {
      made.set(from);
      return made;
    };
    this.at = longer(new Float64Array(size), this.at);
    this.who = longer(new Uint8Array(size), this.who);
    this.run = longer(new Uint16Array(size), this.run);
    this.#piece = longer(new Uint32Array(size), this.#piece);
    this.#start = longer(new Uint32Array(size), this.#start);
    this.#end = longer(new Uint32Array(size), this.#end);
    this.#flags = longer(new Uint8Array(size), this.#flags);
    this.#to = longer(new Uint8Array(size), this.#to);
    this.#number = longer(new Uint32Array(size), this.#number);
  }
}

/** inTurn puts what a server did at one instant in the order in which programs do it: they take a message in, change, and answer. Of several
 *  logs the one that it had before comes first. */
function inTurn(lines: readonly number[], rowOf: (line: number) => Row, logBefore: () => unknown): readonly number[] {
  const rows = lines.map((line) => ({ line, row: rowOf(line) }));
  const before = rows.filter(({ row }) => "log" in row).length > 1 ? JSON.stringify(logBefore()) : "";
  const turns = rows.map(({ line, row }) => ({ line, turn: turnOf(row, before) }));
  turns.sort((a, b) => {
    const differs = a.turn.findIndex((value, i) => value !== b.turn[i]);
    return differs < 0 ? a.line - b.line : (a.turn[differs] ?? 0) - (b.turn[differs] ?? 0);
  });
  return turns.map(({ line }) => line);
}

function turnOf(row: Row, before: string): readonly number[] {
  const { term, votedFor, log, commit, apply } = row;
  const turn = ["start", "receive", "", "commit", "apply", "send", "crash"].findIndex((what) => what in row);
  const length = Array.isArray(log) && JSON.stringify(log) !== before ? log.length : -1;
  return [turn < 0 ? 2 : turn, number(term) ?? -1, nameOf(votedFor) === undefined ? 0 : 1, length, number(commit) ?? number(partOf(apply)?.["index"]) ?? 0];
}

/** Braces finds where objects may begin: braces before names in quotes, which some languages put a space between. */
class Braces {
  readonly #text: string;
  #tight = -1;
  #spaced = -1;

  constructor(text: string) {
    this.#text = text;
  }

  /** from gives the first at or after a place, which only grows; Infinity if there is none. */
  from(place: number): number {
    if (this.#tight < place) this.#tight = this.#find('{"', place);
    if (this.#spaced < place) this.#spaced = this.#find('{ "', place);
    return this.#tight < this.#spaced ? this.#tight : this.#spaced;
  }

  #find(sign: string, place: number): number {
    const found = this.#text.indexOf(sign, place);
    return found < 0 ? Infinity : found;
  }
}

const [brace, carriageReturn, zero, nine] = [123, 13, 48, 57];

/** parsed reads an object, also with a comma behind its last field, as a loop prints it. */
function parsed(text: string): Row | undefined {
  return object(text) ?? object(text.replace(/,\s*(?=[}\]])/g, ""));
}

function object(text: string): Row | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return value as Row; // the text begins with a brace
  } catch {
    return undefined;
  }
}
