// A snapshot from the leader must reach the service before any entry that follows it (§7).

import type { Micros, ServerName } from "../../wire/protocol";
import type { Fields, Told } from "./finding";
import type { Watch } from "./watch";

/** The labs' tester exits as soon as an entry arrives out of order, so the trace ends within this time. */
const abruptEnd: Micros = 100_000;

export const applyBeforeSnapshot: Watch = (cluster, court) => {
  /** By server, the first entry that it applied past a gap that only a snapshot could have filled. */
  const early = new Map<ServerName, { readonly told: Told; readonly index: number; readonly fields: Fields }>();
  /** The first such entry in the run, if its server is known to have received a snapshot. */
  let first: { readonly server: ServerName; readonly told: Told; readonly fields: Fields } | undefined;
  const report = (server: ServerName): void => {
    const { told, fields } = early.get(server) ?? {};
    if (told !== undefined && fields !== undefined) court.mistake("applyBeforeSnapshot", server, told, fields);
    early.delete(server);
  };
  return {
    apply({ server, index }, told) {
      const { applied: lastApplied, appliedTold, snapshotDue, begun } = cluster.server(server);
      // After a restart, the service reads the saved snapshot by itself.
      if (!(snapshotDue || told.guess === true) || index <= lastApplied + 1 || (!appliedTold && begun > 0)) return;
      if (early.size === 0 && snapshotDue) first ??= { server, told, fields: { index, lastApplied } };
      early.set(server, { told, index, fields: { index, lastApplied } });
      if (cluster.snapshotsLogged) report(server);
    },
    loaded({ server, lastIncludedIndex }) {
      if (lastIncludedIndex < (early.get(server)?.index ?? 0)) report(server);
    },
    end(at) {
      // The labs' own complaint names the server, and shows that the service never got the snapshot.
      const [, number, got] = /server (\d+) apply out of order.*?(\d+)\s*$/m.exec(cluster.failure ?? "") ?? [];
      const server = `S${number}`;
      if (early.get(server)?.index === Number(got)) report(server);
      // A trace that logs no handovers has the same gap whenever a snapshot works. But then the run would have continued.
      const endsThere = first !== undefined && at - first.told.event.at <= abruptEnd;
      if (first !== undefined && endsThere && early.has(first.server) && cluster.mayHaveAborted) {
        court.mistake("noSnapshotSeen", first.server, first.told, first.fields);
        early.delete(first.server);
      }
      cluster.unseenSnapshots = early.size > 0;
    },
  };
};
