// What clients are to do, from what was entered in a form.

import type { Command, Level } from "../../wire/protocol";

export const doings = ["write", "cas", "delete", "read", "workload"] as const;
export type Doing = (typeof doings)[number];

/** The protocol's bounds. */
export const longestKey = 32;
export const longestValue = 64;
export const mostClients = 9;
export const leastRate = 0.001;
export const mostRate = 1_000;
export const mostKeys = 26;

export const levels: readonly Level[] = ["linearizable", "lease", "stale"];

/** clientCommand gives the command for what was entered. */
export function clientCommand(doing: Doing, entered: (name: string) => string): Command {
  const to = entered("to") === "" ? {} : { to: entered("to") };
  const key = entered("key");
  switch (doing) {
    case "write":
      return { do: "write", key, value: entered("value"), ...to };
    case "cas":
      return { do: "cas", key, expect: entered("expect"), value: entered("value"), ...to };
    case "delete":
      return { do: "delete", key, ...to };
    case "read":
      return { do: "read", key, level: levelOf(entered("level")), ...to };
    case "workload":
      return {
        do: "workload",
        clients: Math.round(Number(entered("clients"))),
        rate: Number(entered("rate")),
        reads: Number(entered("reads")) / 100,
        level: levelOf(entered("level")),
        keys: Math.round(Number(entered("keys"))),
      };
  }
}

function levelOf(entered: string): Level {
  return levels.find((level) => level === entered) ?? "linearizable";
}
