// A request can wait long for its handler, so a rule that blames the handler needs more than the request's arrival.

import type { Cluster } from "./cluster";
import type { Told } from "./finding";

/** showsHandling reports whether an event is a logged reply to the leader of a term, from a server in that term. */
export function showsHandling(cluster: Cluster, { event, request, inferred }: Told, term: number): boolean {
  if (event.kind !== "sent" || inferred) return false;
  if (request?.type !== "AppendEntries" && request?.type !== "InstallSnapshot") return false;
  const ownTerm = event.message.term ?? cluster.server(request.to).term;
  return (request.term ?? term) === term && ownTerm <= term;
}
