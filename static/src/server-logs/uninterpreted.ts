// The warnings and errors that no rule explains. The cause of an outage is often among the most frequent ones.

import type { Cluster } from "./clusters";
import { displayText, fieldOf, textOf } from "./entry";
import type { Entry } from "./fact";
import { productOf } from "./hashicorp";
import type { Summary } from "./health";
import { clockText } from "./time";

/** How many different messages are listed for one server. */
const maxMessages = 5;

/** syslog drops the level of some programs, so their lines are judged by their words. */
const trouble =
  /\b(?:fail|error|warn|mismatch|ignored|refus|reject|denied|cannot|could not|unable|invalid|expired|exceed|corrupt|no space|timed out)/i;

function isUninterpreted({ fact, peer, event, parsed: { level, message } }: Entry): boolean {
  const isUnexplained = fact?.kind === "unreachable" && (fact.failure === undefined || peer === undefined);
  if (event !== undefined || !(fact === undefined || isUnexplained || /^(?:context|crash)$/.test(fact.kind)))
    return false;
  return level === "" ? trouble.test(message) : /^(?:warn|err|fatal|panic|crit)/.test(level);
}

/** gistOf is a message without the IDs, addresses and numbers that differ between its occurrences. */
function gistOf({ parsed }: Entry): string {
  const error = parsed.fields === undefined ? undefined : fieldOf(parsed, "error");
  const text = displayText({ message: [parsed.message, error].filter(Boolean).join(": "), fields: undefined });
  return text.replace(/\b(?:\d|[a-f]+\d)(?:[\w.:µ-]*\w)?/g, "…");
}

function groupBy(entries: readonly Entry[], keyOf: (entry: Entry) => string): [string, Entry[]][] {
  const groups = new Map<string, Entry[]>();
  for (const entry of entries) {
    const key = keyOf(entry);
    if (!groups.get(key)?.push(entry)) groups.set(key, [entry]);
  }
  return [...groups];
}

/** frequentWarnings counts each server's most frequent messages, and quotes the first line of each. */
export function frequentWarnings(entries: readonly Entry[], serverOf: (entry: Entry) => string): Summary[] {
  return groupBy(entries.filter(isUninterpreted), serverOf).flatMap(([server, own]) =>
    groupBy(own, gistOf)
      .sort(([, a], [, b]) => b.length - a.length)
      .slice(0, maxMessages)
      .map(([text, lines]): Summary => {
        const stamp = lines[0]?.stamp;
        const fields = { server, text, n: lines.length, time: stamp === undefined ? "?" : clockText(stamp) };
        return { phrase: { code: "other", fields }, evidence: lines.slice(0, 1) };
      }),
  );
}

/** The system of a log whose program isn't known. */
export const unknownSystem = "Raft";

/** quietCluster recognizes a server's log that says nothing about elections: most lines have a time and a level. */
export function quietCluster(entries: readonly Entry[]): Cluster | undefined {
  const logged = entries.filter(({ stamp, parsed }) => stamp !== undefined && (parsed.level || parsed.program) !== "");
  if (logged.length * 2 <= entries.length) return undefined;
  for (const { parsed, family } of logged) {
    const origin = `${parsed.program} ${textOf(parsed.fields?.["caller"])} ${parsed.message.split(" ", 1)[0]}`;
    const system = /etcd|rafthttp|mvcc/.test(origin) || family === "etcd" ? "etcd" : productOf(parsed);
    if (system) return { family: system === "etcd" ? "etcd" : "hashicorp", system, id: undefined, servers: [] };
  }
  return { family: "etcd", system: unknownSystem, id: undefined, servers: [] };
}
