import assert from "node:assert/strict";
import test from "node:test";

import { cutsBetween, server, state } from "../../run/fixtures";
import type { Entry, State } from "../../wire/protocol";
import { en } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { crack } from "../ring/crack";
import { bendOf, curveAt, type Point, stage } from "../ring/geometry";
import { seats, sidesOf } from "../ring/sides";
import { colorOf } from "./colors";
import { circle, depth, place } from "./placement";
import { tallies } from "./server-facts";

const names = (n: number): string[] => Array.from({ length: n }, (_, i) => `S${i + 1}`);
const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
const log = (...terms: readonly number[]): Entry[] => terms.map((term, i) => ({ index: i + 1, term, type: "write" }));
const withLogs = (...logs: readonly Entry[][]): State =>
  state({ servers: logs.map((entries, i) => server(`S${i + 1}`, { log: entries })) });

test("only a complete partition has sides", () => {
  const all = names(5);
  const two = [all.slice(0, 2), all.slice(2)];
  assert.deepEqual(sidesOf(all, cutsBetween(all, two)), two);
  assert.deepEqual(sidesOf(all, cutsBetween(all, two).slice(1)), [], "one direction is still open");
  assert.deepEqual(sidesOf(all, cutsBetween(all, [all.slice(0, 3), all.slice(2)])), [], "S3 is a bridge");
});

test("on a phone, servers keep apart and inside under every partition, and each side sits together", () => {
  for (let n = 2; n <= 7; n++) {
    for (let set = 1; set < 2 ** (n - 1); set++) {
      const one = names(n).filter((_, i) => set & (1 << i));
      const sides = [one, names(n).filter((name) => !one.includes(name))];
      const seated = seats(names(n), sides);
      const order = [...seated.keys()].map((name) => one.includes(name));
      assert.equal(order.filter((side, i) => side !== order.at(i - 1)).length, 2, `${one} of ${n}`);
      const on = stage(names(n), [], { width: 360, height: 300 }, seated);
      assert.doesNotMatch(crack(on, sides), /NaN|^$/);
      const places = [...on.servers.values()];
      for (const [i, a] of places.entries()) {
        assert.ok(Math.abs(a.x) + on.radius <= 180 && Math.abs(a.y) + on.radius <= 150);
        for (const b of places.slice(i + 1)) assert.ok(distance(a, b) > 2 * on.radius, `${one} of ${n} touch`);
      }
    }
  }
});

test("a client's path passes behind no other server", () => {
  const sizes = [
    { width: 360, height: 300 },
    { width: 400, height: 380 },
    { width: 440, height: 480 },
    { width: 860, height: 480 },
  ];
  for (const n of [3, 5, 7]) {
    for (const on of sizes.map((size) => stage(names(n), ["C1", "C2", "C3", "C4"], size))) {
      for (const [client, from] of on.clients) {
        for (const [name, to] of on.servers) {
          const via = bendOf(on, client, name);
          assert.ok(via !== undefined);
          const path = Array.from({ length: 41 }, (_, i) => curveAt(from, via, to, i / 40));
          for (const [other, at] of on.servers) {
            assert.ok(
              other === name || path.every((p) => distance(p, at) > on.radius),
              `${client}–${name} hits ${other}`,
            );
          }
        }
      }
    }
  }
});

test("a label leaves its preferred side if that is taken or outside the picture", () => {
  const room = { x: 0, y: 0, width: 200, height: 200 };
  const [target, above] = [circle({ x: 170, y: 100 }, 25), circle({ x: 170, y: 45 }, 25)];
  const box = place({ width: 80, height: 20 }, target, 0, [above], room);
  assert.deepEqual([box.covers, depth(box, target), depth(box, above)], [false, 0, 0]);
  assert.ok(box.x + box.width <= room.width);
});

test("an entry has the color of the term that most of its copies have", () => {
  const figure8 = withLogs(log(1, 2), log(1, 2), log(1, 3));
  assert.equal(colorOf({ kind: "entry", index: 2 }, figure8), "var(--term-2)");
  assert.equal(colorOf({ kind: "entry", index: 2, server: "S3" }, figure8), "var(--term-3)");
  assert.equal(colorOf({ kind: "entry", index: 2 }, withLogs(log(1, 2), log(1, 3))), "var(--accent)");
});

test("a candidate in a joint configuration has two tallies", () => {
  const data = { voters: names(5), votersOutgoing: names(3) };
  const joint = [{ index: 1, term: 1, type: "config", data }];
  const candidate = server("S3", { role: "candidate", votes: ["S3", "S4", "S5"], log: joint });
  const lines = tallies(candidate, state({ servers: [candidate] }), translator(en, "en"));
  assert.deepEqual(
    lines.map(({ text }) => text),
    ["old: 1 of 3 votes ✕", "new: 3 of 5 votes ✓"],
  );
});
