// Where clients want to sit: near the server that they talk to.

import type { Past } from "../../run/past";
import type { Operation, ServerName, State } from "../../wire/protocol";
import { clientsOf, goneClients, latestOf } from "./clients";
import type { Arrival, Point, Seats, Stage } from "./geometry";
import { crossing, seats, sidesOf } from "./sides";

export type Contact = string | readonly [client: string, server: ServerName, cuts: State["cuts"]];

/** Each time that a client has appeared, in order. It keeps its seat for as long as it's visible, even if it tries other servers or the network heals. */
export function arrivalsOf(state: State, past: Past): readonly Contact[] {
  const manual = state.operations.filter(({ workload }) => !workload);
  const arrivals = manual.flatMap((operation, i): Contact[] => {
    const earlier = { ...state, operations: manual.slice(0, i), now: operation.invoked, messages: [] };
    const { client } = operation;
    if (latestOf(earlier, client) && !goneClients(earlier).includes(client)) return [];
    return [firstContact(operation, past)];
  });
  return [...arrivals, ...clientsOf(state).filter((name) => !manual.some(({ client }) => client === name))];
}

/** By the event that sent the request. Finding an earlier state is too slow for every frame. */
const contacts = new WeakMap<object, Contact>();

function firstContact({ client, invoked }: Operation, past: Past): Contact {
  for (let seq = past.reached(invoked), event = past.event(seq); event?.at === invoked; event = past.event(--seq)) {
    if (event.kind !== "sent" || event.message.from !== client) continue;
    const contact = contacts.get(event) ?? [client, event.message.to, past.stateAt(invoked).cuts];
    contacts.set(event, contact);
    return contact;
  }
  return client;
}

/** A request needs this much room between a server's edge and a client's center to show its text. */
const roomForRequest = 66;

/** The best corner is on the server's side of a partition, leaves room for the request, and is near, in that order. */
export function seatFor(contact: Contact, names: readonly ServerName[], layout: (seats?: Seats) => Stage): Arrival {
  if (typeof contact === "string") return contact;
  const [client, server, cuts] = contact;
  const sides = sidesOf(names, cuts);
  const on = layout(sides.length > 0 ? seats(names, sides) : undefined);
  const cost = (to: Point): number => {
    const from = on.servers.get(server) ?? to;
    const distance = Math.hypot(to.x - from.x, to.y - from.y);
    const isAcross = sides.length > 0 && crossing(on, sides, { from, to }) < 1;
    return (isAcross ? 1e6 : 0) + (distance < on.radius + roomForRequest ? 1e4 : 0) + distance;
  };
  return [client, cost];
}
