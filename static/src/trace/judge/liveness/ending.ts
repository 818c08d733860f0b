// How a failed test ended, and what that rules out. It leads the report if no finding is tied to the failure.

import type { ServerName } from "../../../wire/protocol";
import { applies } from "../../parse/inference";
import { saysWrongLeader } from "../cluster";
import { saysWrongApply } from "../failures";
import type { Note, Told } from "../finding";
import { noteOf } from "../finding";
import type { Probe } from "./probe";

export const ending: Probe = (cluster, { failure, says }, court) => {
  let last: Told | undefined;
  /** The servers that have sent AppendEntries. */
  const senders = new Set<ServerName>();
  const remember = (_: unknown, told: Told): void => {
    last = told;
  };
  return {
    ...{ role: remember, append: remember, apply: remember },
    sent({ message }, told) {
      last = told;
      if (message.type === "AppendEntries") senders.add(message.from);
    },
    stalls() {
      const running = [...cluster.all].filter(({ up }) => up);
      if (failure === undefined || last === undefined) return [];
      // If a sender was never shown as leader, the tracer may not have learned that role.
      const showsLeaders = [...senders].every((name) => cluster.server(name).led > 0) && !saysWrongLeader.test(failure);
      const isKnown =
        showsLeaders && cluster.exact && (["role", "term", "commit"] as const).every((what) => cluster.logs(what));
      const notes: Note[] = (isKnown ? running : []).map(({ name: server, role, term, log, commit, applied }) => {
        const reached = Math.max(applied, cluster.snapshotOf(server)); // a restarted service loads the snapshot itself
        const code = cluster.reachesMajority(server) ? "endState" : "endStateCutOff";
        return noteOf(code, { server, role, term, lastIndex: log.end, commitIndex: commit, applied: reached });
      });
      const showsApplies =
        (says & applies) !== 0 || running.every(({ commit, applied }) => commit === 0 || applied > 0);
      const isSafe =
        isKnown &&
        showsApplies &&
        !saysWrongApply.test(failure) &&
        !court.hasFallen("electionSafety") &&
        !court.hasFallen("stateMachineSafety");
      if (isSafe) notes.push(noteOf("endsSafely", {}));
      return [{ code: "unexplained", server: running[0]?.name ?? "", since: last, fields: {}, notes }];
    },
  };
};
