// How each of the visitor's reads is answered, or why it isn't (dissertation §6.4).

import type { EventOf, State } from "../../wire/protocol";
import { reach } from "../reach";
import { type Plot, type Request, type Step, say, serverOf, update } from "./plot";
import { newest } from "./requests";

export function followReads(plot: Plot, { event, after }: Step): Plot {
  if (event.kind === "readProven") return prove(plot, event);
  if (event.kind === "delivered" && event.type === "ClientRequest") return hold(plot, event.from, event.to, true);
  if (event.kind === "sent" && event.message.type === "ClientReply")
    return hold(plot, event.message.to, event.message.from, false);
  if (event.kind !== "retry" && event.kind !== "return") return plot;
  const read = plot.requests.find(({ id, op }) => id === event.id && op === "read");
  if (read === undefined) return plot;
  if (event.kind === "return") return event.reason === "ok" ? answer(plot, read, event, after) : plot;
  const asked = serverOf(after, read.sentTo);
  const isCutOff = asked?.role === "leader" && asked.status === "up" && !reach(after, asked).reached;
  const mustCheck = read.level !== "stale" && !read.proof && !after.broken.includes("readConfirmed");
  return event.reason === "timeout" && read.isHeld && isCutOff && mustCheck
    ? say(plot, { kind: "readBlocked", server: asked.server, requests: [read], event })
    : plot;
}

/** A client has one request on its way at a time. */
function hold(plot: Plot, client: string, server: string, isHeld: boolean): Plot {
  const read = plot.requests.find(
    (one) => one.op === "read" && one.client === client && one.sentTo === server && !one.outcome,
  );
  return read ? update(plot, read, { isHeld }) : plot;
}

function prove(plot: Plot, { server, peer = server, reason }: EventOf<"readProven">): Plot {
  const isLease = reason === "lease";
  if (reason !== undefined && !isLease) return plot;
  const waiting = plot.requests.filter(
    ({ op, outcome, proof, sentTo, level }) =>
      op === "read" && !outcome && !proof && sentTo === peer && (isLease ? level === "lease" : level !== "stale"),
  );
  return waiting.reduce((next, read) => update(next, read, { proof: { leader: server, isLease } }), plot);
}

function answer(plot: Plot, read: Request, event: EventOf<"return">, { algorithm }: State): Plot {
  const { result = "", index = 0 } = event;
  const { proof, sentTo: server } = read;
  if (server === undefined) return plot;
  // Multi-Paxos puts a read in the log instead.
  const isConfirmed = algorithm ? read.level !== "stale" : proof !== undefined;
  const kind = proof?.isLease ? "readLease" : isConfirmed ? "readConfirmed" : "readLocal";
  const next = say(plot, { kind, server, leader: proof?.leader ?? server, result, requests: [read], event });
  const missed = newest(
    plot.requests.filter((one) => one.key === read.key && one.outcome === "ok" && (one.returned ?? 0) <= read.invoked),
  );
  const isStale = missed?.committed && missed.committed.index > index && missed.value !== result;
  return isStale ? say(next, { kind: "stale", server, requests: [missed], event }) : next;
}
