// What it takes to put a line of a trace in its place: when, who, which message. A million lines are read for it in half a second, so it is
// found in the text itself; what is written in an unusual way is parsed as a whole.

import { applies, appliesSnapshots, bits, saysOf } from "./inference";
import { number, partOf } from "./row";
import type { Row } from "./row";

export type Passage = "send" | "receive" | "lost";

/** Head is used again for each line. */
export type Head = {
  t: unknown;
  server: unknown;
  client: unknown;
  run: unknown;
  term: number | undefined;
  start: boolean;
  /** Whether the line says that the server restarts within the same cluster, or comes from a tracer that would say so. */
  restart: boolean;
  /** What the server says of itself: see inference.ts. */
  says: number;
  /** Whether it tells something though it names nobody. */
  ofCluster: boolean;
  passage: Passage | undefined;
  from: unknown;
  to: unknown;
  id: unknown;
  type: unknown;
};

export function newHead(): Head {
  const none = undefined;
  return { t: none, server: none, client: none, run: none, term: none, start: false, restart: false, says: 0, ofCluster: false, passage: none, from: none, to: none, id: none, type: none };
}

function clear(head: Head): void {
  head.t = head.server = head.client = head.run = head.term = head.passage = head.from = head.to = head.id = head.type = undefined;
  head.start = head.restart = head.ofCluster = false;
  head.says = 0;
}

/** readRow takes the head of a line that was parsed. */
export function readRow(head: Head, row: Row): void {
  head.passage = head.from = head.to = head.id = head.type = undefined;
  head.t = row["t"];
  head.server = row["server"];
  head.client = row["client"];
  head.run = row["run"];
  head.term = row["term"] !== undefined ? number(row["term"]) : undefined;
  head.start = row["start"] === true;
  head.restart = row["restart"] === true || row["traced"] === true;
  head.says = saysOf(row);
  head.ofCluster = row["note"] !== undefined || row["lost"] !== undefined || row["cuts"] !== undefined || row["network"] !== undefined || row["workload"] !== undefined;
  const passage = row["lost"] !== undefined ? "lost" : row["receive"] !== undefined ? "receive" : "send";
  const message = passage in row ? partOf(row[passage]) : undefined;
  if (message === undefined) return;
  head.passage = passage;
  head.from = message["from"];
  head.to = message["to"];
  head.id = message["id"];
  head.type = message["type"];
}

const [quote, backslash, comma, colon, open, close, openList, closeList, space, minus, zero] = [34, 92, 44, 58, 123, 125, 91, 93, 32, 45, 48];

/** Where the scanner is in the text, and what it has read last. */
let at = 0;
let value: unknown;

/** readText finds the head in a line that begins and ends with braces; false if it has to be parsed. */
export function readText(head: Head, text: string, start: number, end: number): boolean {
  if (text.charCodeAt(end - 1) !== close) return false;
  clear(head);
  at = start + 1;
  while (at < end) {
    const first = text.charCodeAt(at);
    if (first === comma || first === space) at++;
    else if (first === close) return at === end - 1;
    else if (first !== quote || !field(head, text, end)) return false;
  }
  return false;
}

/** endOf finds where an object ends, and something else may follow; 0 if it doesn't. */
export function endOf(text: string, start: number, end: number): number {
  let depth = 0;
  for (let i = start; i < end; i++) {
    const code = text.charCodeAt(i);
    if (code === quote) {
      while (++i < end && text.charCodeAt(i) !== quote) if (text.charCodeAt(i) === backslash) i++;
    } else if (code === open) depth++;
    else if (code === close && --depth === 0) return i + 1;
  }
  return 0;
}

/** field reads a name and what it stands for. The first letters tell the names that matter from each other. */
function field(head: Head, text: string, end: number): boolean {
  const name = at + 1;
  while (at < end && text.charCodeAt(++at) !== quote) if (text.charCodeAt(at) === backslash) return false;
  const length = at - name;
  while (text.charCodeAt(++at) === colon || text.charCodeAt(at) === space);
  switch (text.charCodeAt(name)) {
    case 116: // t
      if (length === 1) return simple(text, end) && ((head.t = value), true);
      if ((length === 4 && text.startsWith("test", name)) || (length === 6 && text.startsWith("traced", name))) return false;
      if (length === 4 && text.startsWith("term", name)) {
        head.says |= bits.term;
        return simple(text, end) && ((head.term = number(value)), true);
      }
      break;
    case 115: // s
      if (length === 6 && text.startsWith("server", name)) return simple(text, end) && ((head.server = value), true);
      if (length === 4 && text.startsWith("send", name)) return passage(head, "send", text, end);
      if (length === 5 && text.startsWith("start", name)) return simple(text, end) && ((head.start = value === true), true);
      break;
    case 114: // r
      if (length === 7 && text.startsWith("receive", name)) return passage(head, "receive", text, end);
      if (length === 4 && text.startsWith("role", name)) head.says |= bits.role;
      if (length === 7 && text.startsWith("restart", name)) return simple(text, end) && ((head.restart = value === true), true);
      if (length === 3 && text.startsWith("run", name)) return simple(text, end) && ((head.run = value), true);
      break;
    case 99: // c
      if (length === 6 && text.startsWith("client", name)) return simple(text, end) && ((head.client = value), true);
      if (length === 6 && text.startsWith("commit", name)) head.says |= bits.commit;
      if (length === 4 && text.startsWith("cuts", name)) head.ofCluster = true;
      break;
    case 108: // l
      if (length === 3 && text.startsWith("log", name)) head.says |= bits.log;
      if (length === 4 && text.startsWith("lost", name)) {
        head.ofCluster = true;
        return passage(head, "lost", text, end);
      }
      break;
    case 118: // v
      if (length === 8 && text.startsWith("votedFor", name)) head.says |= bits.votedFor;
      break;
    case 110: // n
      if ((length === 4 && text.startsWith("note", name)) || (length === 7 && text.startsWith("network", name))) head.ofCluster = true;
      break;
    case 117: // u
      if (length === 7 && text.startsWith("unknown", name)) return false;
      break;
    case 119: // w
      if (length === 8 && text.startsWith("workload", name)) head.ofCluster = true;
      break;
    case 97: // a
      if (length === 5 && text.startsWith("apply", name)) {
        head.says |= /"[sS]napshot(?:Valid)?" ?:/.test(text.slice(at, end)) ? applies | appliesSnapshots : applies;
      }
      break;
    case 65: // A: of a line of `go test -json`
      return false;
  }
  return skip(text, end);
}

/** passage reads who a message is from and to, and its id. */
function passage(head: Head, kind: Passage, text: string, end: number): boolean {
  if (text.charCodeAt(at) !== open) return false;
  at++;
  head.passage = kind;
  while (at < end) {
    const first = text.charCodeAt(at);
    if (first === comma || first === space) {
      at++;
      continue;
    }
    if (first === close) {
      at++;
      return true;
    }
    if (first !== quote) return false;
    const name = at + 1;
    while (at < end && text.charCodeAt(++at) !== quote);
    const length = at - name;
    while (text.charCodeAt(++at) === colon || text.charCodeAt(at) === space);
    const letter = text.charCodeAt(name);
    if (letter < 97) return false; // as Go prints a struct
    const known = length === 2 ? (letter === 105 ? "id" : letter === 116 ? "to" : undefined) : length === 4 ? (text.startsWith("from", name) ? "from" : text.startsWith("type", name) ? "type" : undefined) : undefined;
    if (known === undefined) {
      if (!skip(text, end)) return false;
    } else if (simple(text, end)) head[known] = value;
    else return false;
  }
  return false;
}

/** simple reads a number, a text or a word into value; false for anything else. */
function simple(text: string, end: number): boolean {
  const first = text.charCodeAt(at);
  if (first === quote) {
    const start = ++at;
    while (at < end && text.charCodeAt(at) !== quote) if (text.charCodeAt(at++) === backslash) return false;
    value = text.slice(start, at++);
    return true;
  }
  let digit = first - zero;
  if (digit >= 0 && digit <= 9) {
    const start = at;
    let counted = 0;
    for (; digit >= 0 && digit <= 9; digit = text.charCodeAt(++at) - zero) counted = 10 * counted + digit;
    if (isEnd(text.charCodeAt(at)) && counted <= Number.MAX_SAFE_INTEGER) value = counted;
    else {
      while (!isEnd(text.charCodeAt(at)) && at < end) at++;
      value = Number(text.slice(start, at));
    }
    return true;
  }
  const start = at;
  while (!isEnd(text.charCodeAt(at)) && at < end) at++;
  const word = text.slice(start, at);
  value = word === "true" ? true : first === minus ? Number(word) : undefined;
  return value !== undefined || word === "null" || word === "false";
}

function isEnd(code: number): boolean {
  return code === comma || code === close || code === closeList || code === space;
}

/** skip goes past a value, whatever it is. */
function skip(text: string, end: number): boolean {
  let depth = 0;
  while (at < end) {
    const code = text.charCodeAt(at);
    if (code === quote) {
      while (++at < end && text.charCodeAt(at) !== quote) if (text.charCodeAt(at) === backslash) at++;
    } else if (code === open || code === openList) depth++;
    else if (code === close || code === closeList) {
      if (depth === 0) return true;
      depth--;
    } else if (code === comma && depth === 0) return true;
    at++;
  }
  return false;
}
