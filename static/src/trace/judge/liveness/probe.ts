// Liveness: why a cluster was stuck when its trace ended.
//
// Tests disconnect servers without saying so, and a disconnected server is allowed to make no progress. So a probe
// reports a stall only with evidence that the servers involved could reach each other, and only if it never ended.

import type { Micros, ServerName } from "../../../wire/protocol";
import type { Frame, Goroutine } from "../../parse/tests";
import type { Cluster } from "../cluster";
import type { Court, Explanation, Fields, Mistake, Told } from "../finding";
import type { Sees } from "../watch";

/** Trial is what is known about a run before its first event. */
export type Trial = {
  /** What any server's lines ever tell: see inference.ts. */
  readonly says: number;
  /** The test's messages if it failed. Undefined if its result is unknown. */
  readonly failure: string | undefined;
  /** Where the program panicked, if it did. */
  readonly frame?: Frame | undefined;
  /** Where its goroutines were, if it timed out. */
  readonly goroutines?: readonly Goroutine[];
  /** The fields that never arrive, because they are not exported. */
  readonly unexported?: readonly string[] | undefined;
  /** How long the test ran, or 0. A cluster that hangs stops printing before its test ends. */
  readonly duration: Micros;
  readonly firstLine: number;
};

export type Stall = {
  readonly code: Mistake;
  readonly server: ServerName;
  /** The event at which the stall begins. */
  readonly since: Told;
  readonly fields: Fields;
} & Explanation;

/** Probe follows a run's events, and can say at any instant what is stuck. */
export type Probe = (cluster: Cluster, trial: Trial, court: Court) => Sees & { stalls(at: Micros): readonly Stall[] };

/** patienceOf is how long a stall must last. If the test failed, something is known to be wrong, so less will do. */
export function patienceOf({ failure }: Trial): Micros {
  return failure === undefined ? 2_000_000 : 1_000_000;
}

/** A test stops its servers within this time. Their state just before is what the test saw. */
const cleanup: Micros = 300_000;

/** watchesOf runs the probes, and reports their stalls when the trace ends. */
export function watchesOf(probes: readonly Probe[], cluster: Cluster, trial: Trial, court: Court): readonly Sees[] {
  const running = probes.map((probe) => probe(cluster, trial, court));
  const stallsAt = (at: Micros): readonly Stall[] => running.flatMap((probe) => probe.stalls(at));
  let beforeCrash: { readonly at: Micros; readonly stalls: readonly Stall[] } | undefined;
  const reporter: Sees = {
    crashed({ at }) {
      if (beforeCrash === undefined || at - beforeCrash.at > cleanup) beforeCrash = { at, stalls: stallsAt(at) };
    },
    end(at) {
      // The trace shows what was sent, not what arrived, so it would blame the receivers.
      if (court.timesOf("unexportedField", 0) > 0) return;
      const stalls = beforeCrash !== undefined && at - beforeCrash.at <= cleanup ? beforeCrash.stalls : stallsAt(at);
      // Whatever else is stuck follows from a server that hangs, so advice about it would mislead.
      const hangs = stalls.filter(({ code }) => code === "stopsReplying" || code === "goesSilent");
      const isLocked = [...cluster.all].some(({ name }) => court.hasNamed("applyLocked", name));
      for (const stall of stalls) {
        const { code, server, since, fields, cause, notes } = stall;
        if ((hangs.length > 0 || isLocked) && !hangs.includes(stall) && code !== "unexplained") continue;
        const explanation = {
          cause: cause && { ...cause, fields: rounded(cause.fields) },
          notes: notes?.map((note) => ({ ...note, fields: rounded(note.fields) })),
        };
        court.mistake(code, server, since, rounded(fields), explanation);
      }
    },
  };
  return [reporter, ...running.map(({ stalls: _, ...sees }) => sees)];
}

/** rounded gives the durations among the fields in whole milliseconds. */
function rounded(fields: Fields): Fields {
  const times = Object.entries(fields).filter(([name]) => ["waited", "span", "pause", "low", "high"].includes(name));
  return { ...fields, ...Object.fromEntries(times.map(([name, at]) => [name, Math.round(Number(at) / 1000) * 1000])) };
}
