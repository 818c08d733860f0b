import assert from "node:assert/strict";
import test from "node:test";

import { cutsBetween, state } from "../../run/fixtures";
import { Past } from "../../run/past";
import type { Event, Operation } from "../../wire/protocol";
import { arrivalsOf, seatFor } from "./client-seats";
import { type Point, stage } from "./geometry";
import { crossing, seats, sidesOf } from "./sides";

const names = ["S1", "S2", "S3", "S4", "S5"];

test("a client sits on its server's side of a partition, and neither a second client nor healing moves it", () => {
  for (const size of [
    { width: 520, height: 580 },
    { width: 860, height: 560 },
    { width: 390, height: 290 },
  ]) {
    for (const [i, old] of names.entries()) {
      const few = [old, names[(i + 1) % 5] as string];
      const many = names.filter((name) => !few.includes(name));
      const cuts = cutsBetween(names, [few, many]);
      const sides = sidesOf(names, cuts);
      for (const leader of many) {
        const arrivals = [
          ["C1", old],
          ["C2", leader],
        ] as const;
        const wishes = arrivals.map((one) => seatFor([...one, cuts], names, (then) => stage(names, [], size, then)));
        const on = stage(names, wishes, size, seats(names, sides));
        const alone = stage(names, wishes.slice(0, 1), size, seats(names, sides));
        assert.deepEqual(on.clients.get("C1"), alone.clients.get("C1"));
        assert.deepEqual(stage(names, wishes, size).clients, on.clients);
        for (const [client, server] of arrivals) {
          const path = { from: on.servers.get(server) as Point, to: on.clients.get(client) as Point };
          assert.ok(crossing(on, sides, path) >= 1, `${client} to ${server}, with ${few} cut off, at ${size.width} px`);
        }
      }
    }
  }
});

test("a client takes a new seat only after it has faded", () => {
  const past = new Past(state(), 0);
  const operations = Object.entries({ S1: 1_000, S2: 100_000, S3: 900_000 }).map(([to, at], i): Operation => {
    past.add(
      { kind: "sent", seq: i + 1, at, message: { id: i, type: "ClientRequest", from: "C1", to } } as Event,
      state(),
    );
    return {
      id: i + 1,
      client: "C1",
      serial: i + 1,
      op: "write",
      key: "x",
      value: "1",
      invoked: at,
      returned: at + 50_000,
      outcome: "ok",
    };
  });
  assert.deepEqual(arrivalsOf(state({ operations }), past), [
    ["C1", "S1", []],
    ["C1", "S3", []],
  ]);
});
