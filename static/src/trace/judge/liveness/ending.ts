// How a failed test ended, and what that rules out. It leads the report if no finding is tied to the failure.

import type { Note, Told } from "../finding";
import { noteOf } from "../finding";
import type { Probe } from "./probe";

export const ending: Probe = (cluster, { failure }, court) => {
  let last: Told | undefined;
  const remember = (_: unknown, told: Told): void => {
    last = told;
  };
  return {
    ...{ role: remember, sent: remember, append: remember, apply: remember },
    stalls() {
      const running = [...cluster.all].filter(({ up }) => up);
      if (failure === undefined || last === undefined) return [];
      const isKnown = cluster.exact && (["role", "term", "commit"] as const).every((what) => cluster.logs(what));
      const notes: Note[] = (isKnown ? running : []).map(({ name: server, role, term, log, commit, applied }) => {
        const reached = Math.max(applied, cluster.snapshotOf(server)); // a restarted service loads the snapshot itself
        const code = cluster.reachesMajority(server) ? "endState" : "endStateCutOff";
        return noteOf(code, { server, role, term, lastIndex: log.end, commitIndex: commit, applied: reached });
      });
      const isSafe = isKnown && !court.hasFallen("electionSafety") && !court.hasFallen("stateMachineSafety");
      if (isSafe) notes.push(noteOf("endsSafely", {}));
      return [{ code: "unexplained", server: running[0]?.name ?? "", since: last, fields: {}, notes }];
    },
  };
};
