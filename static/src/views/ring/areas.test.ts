import assert from "node:assert/strict";
import test from "node:test";

import { cutsBetween } from "../../run/fixtures";
import { isShort } from "../../testkit/short";
import { areas, outline } from "./areas";
import type { Piece } from "./areas";
import { stage } from "./geometry";
import type { Point } from "./geometry";

const names = (n: number): string[] => Array.from({ length: n }, (_, i) => `S${i + 1}`);

test("a cluster in one piece has no areas", () => {
  assert.deepEqual(areas(stage(names(1), [], { width: 480, height: 480 }), []), []);
});

for (let n = 2; n <= (isShort ? 6 : 9); n++) {
  test(`no area of ${n} servers touches a server that is not in it`, () => {
    for (const [width, height] of [[360, 440], [360, 320], [560, 500], [850, 660], [1150, 480]] as const) {
      const on = stage(names(n), [], { width, height });
      for (let set = 1; set < 2 ** n - 1; set++) {
        const members = names(n).filter((_, i) => set & (1 << i));
        const strangers = names(n).filter((name) => !members.includes(name));
        const [first] = areas(on, cutsBetween(names(n), [members, strangers]));
        assert.ok(first);
        const line = sampled(outline(members, on));
        for (const name of strangers) {
          const at = on.servers.get(name);
          assert.ok(at);
          const nearest = Math.min(...line.map((p) => Math.hypot(p.x - at.x, p.y - at.y)));
          assert.ok(nearest > first.width / 2 + on.radius, `${members.join()} at ${width}×${height}: ${name} is ${nearest} away`);
        }
      }
    }
  });
}

function sampled(pieces: readonly Piece[]): readonly Point[] {
  return pieces.flatMap(({ to, via }, i) => {
    const from = pieces[i - 1]?.to ?? to;
    const bend = via ?? { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
    return Array.from({ length: 21 }, (_, k) => {
      const [t, u] = [k / 20, 1 - k / 20];
      return { x: u * u * from.x + 2 * u * t * bend.x + t * t * to.x, y: u * u * from.y + 2 * u * t * bend.y + t * t * to.y };
    });
  });
}
