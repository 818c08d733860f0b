// Values that leave a server: they are copied, checked and printed.

import { type Body, type ClientRequest, type LogEntry, limits, type MessageType, messageFields } from "./api";
import { fail } from "./failure";

const maxDepth = 20;

let valuesLeft = 0;

/** With long logs, copying is most of a search's work. */
export const copied = { values: 0 };

/** Copies plain data. structuredClone would take most of a search's time. */
export function copy<T>(value: T): T {
  const result = copyUncounted(value);
  copied.values += limits.values - valuesLeft;
  return result;
}

export function copyUncounted<T>(value: T): T {
  valuesLeft = limits.values;
  return copyPart(value, 0) as T;
}

function copyPart(value: unknown, depth: number): unknown {
  if (--valuesLeft < 0 || depth > maxDepth) fail("error", "tooLarge", { n: limits.values });
  if (value === null || (typeof value !== "object" && typeof value !== "function")) return value;
  if (Array.isArray(value)) {
    const items: unknown[] = [];
    for (let i = 0; i < value.length; i++) items.push(copyPart(value[i], depth + 1));
    return items;
  }
  if (typeof value === "function") fail("error", "notData", { value: show(value) });
  if (Symbol.iterator in value) {
    if (value instanceof Set) return new Set(copyPart([...value], depth) as unknown[]);
    if (value instanceof Map) return new Map(copyPart([...value], depth) as [unknown, unknown][]);
  }
  if ("toJSON" in value && typeof value.toJSON === "function") return copyPart(value.toJSON(), depth + 1);
  const fields: Record<string, unknown> = { ...value };
  for (const key in fields) {
    const field = fields[key];
    if (typeof field === "object" || typeof field === "function") fields[key] = copyPart(field, depth + 1);
    else valuesLeft--;
  }
  return fields;
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

export function isEntry(value: unknown): value is LogEntry {
  return isCount((value as LogEntry | undefined)?.term);
}

/** An entry's command or client request, which the code may have wrapped in an object. Any other entry is a no-op. */
export function commandOf(entry: LogEntry): string | undefined {
  const { command } = entry;
  if (typeof command === "string") return command;
  const isCommand = (part: unknown): part is string => typeof part === "string" && /^[a-z]\d*$/.test(part);
  return requestIn(entry, 2) ?? Object.values(command ?? {}).find(isCommand);
}

function requestIn(value: unknown, depth: number): string | undefined {
  if (typeof value !== "object" || value === null || depth < 0) return undefined;
  if ("key" in value && (value.key === "x" || value.key === "y")) return labelOf(value as ClientRequest);
  for (const part of Object.values(value)) {
    const label = requestIn(part, depth - 1);
    if (label) return label;
  }
  return undefined;
}

/** How a request looks in a log. Each write has a value of its own. */
export function labelOf({ key, value }: ClientRequest): string {
  return typeof value === "number" ? `${key}=${value}` : `${key}?`;
}

export function reject(name: string, value: unknown, wanted: string): never {
  fail("error", wanted, { name, value: show(value) });
}

/** Checks a message and returns its copy. Early stages leave out the fields about the log. */
export function seal(message: unknown, type: MessageType, from: string): Body {
  if (typeof message !== "object" || message === null) reject(type, message, "needsObject");
  const body = copy(message) as Record<string, unknown>;
  for (const field of messageFields[type]) {
    const value = body[field];
    if (field === "voteGranted" || field === "success") {
      if (typeof value !== "boolean") reject(`${type}.${field}`, value, "needsBoolean");
    } else if (field === "entries") {
      if (value !== undefined && !(Array.isArray(value) && value.every(isEntry)))
        reject(`${type}.${field}`, value, "needsEntries");
    } else if (!Number.isSafeInteger(value) && (value !== undefined || field === "term"))
      reject(`${type}.${field}`, value, "needsInteger");
  }
  body["type"] = type;
  body["from"] = from;
  if (type === "RequestVote") body["candidateId"] ??= from;
  if (type === "AppendEntries") body["leaderId"] ??= from;
  return body as Body;
}

export const maxItems = 12;
const maxText = 300;

/** A value as JavaScript would write it. A long list keeps its end, where a log changes. */
export function show(value: unknown, depth = 0): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, maxText));
  if (typeof value === "function") return "function";
  if (typeof value !== "object" || value === null) return String(value);
  if (depth > 2) return "…";
  const join = <T>(items: readonly T[], text: (item: T) => string): string =>
    (items.length > maxItems ? "…, " : "") + items.slice(-maxItems).map(text).join(", ");
  const inner = (item: unknown): string => show(item, depth + 1);
  if (Array.isArray(value)) return `[${join(value, inner)}]`;
  if (value instanceof Set) return `Set {${join([...value], inner)}}`;
  const pairs: [unknown, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
  return `${value instanceof Map ? "Map " : ""}{${join(pairs, ([key, item]) => `${String(key)}: ${inner(item)}`)}}`;
}

export function logLine(values: readonly unknown[]): string {
  const [format = "", ...rest] = values.map((value) =>
    typeof value === "string" ? value.slice(0, maxText) : show(value),
  );
  return [format.replace(/%[sdioO]/g, (specifier) => rest.shift() ?? specifier), ...rest].join(" ");
}
