import assert from "node:assert/strict";
import test from "node:test";

import { server } from "../../run/fixtures";
import { layOut } from "../picture/ring-layout";
import { circle, depth } from "../stage/placement";
import { boxAround } from "./boxes";
import { placeCaptions } from "./caption-layout";
import { type Box, logBox, type Stage, stage, stripHeight } from "./geometry";
import { seats } from "./sides";

const names = (n: number): string[] => Array.from({ length: n }, (_, i) => `S${i + 1}`);

/** Whether two servers or boxes overlap, or a box is outside the picture. */
function collides({ servers, radius, box: room }: Stage, boxes: readonly Box[]): boolean {
  const places = [...servers.values()];
  const discs = places.map((at) => circle(at, radius));
  const sticksOut = ({ x, y, width, height }: Box): boolean =>
    Math.max(room.x - x, room.y - y, x + width - room.x - room.width, y + height - room.y - room.height) > 1;
  return (
    places.some((a, i) => places.slice(i + 1).some((b) => Math.hypot(a.x - b.x, a.y - b.y) < 2 * radius + 3)) ||
    [...discs, ...boxes].some(sticksOut) ||
    boxes.some((box, i) => [...discs, ...boxes.slice(i + 1)].some((other) => depth(box, other) > 1))
  );
}

/** The whole ring, and each way to cut a minority of neighbors off it. */
function* stages(n: number, width: number, height: number): Generator<readonly [string, Stage]> {
  const all = names(n);
  yield [`${n} in ${width}×${height}`, stage(all, ["C1"], { width, height })];
  for (let count = 1; 2 * count <= n; count++) {
    for (let first = 0; first < n; first++) {
      const side = all.filter((_, i) => (i + first) % n < count);
      const seated = seats(all, [side, all.filter((name) => !side.includes(name))]);
      yield [`${side} of ${n} in ${width}×${height}`, stage(all, ["C1"], { width, height }, seated)];
    }
  }
}

test("servers, logs, captions and a client keep apart at every size, and the leader keeps its caption", () => {
  const problems: string[] = [];
  for (const [width, height] of [
    [360, 180],
    [360, 215],
    [360, 236],
    [360, 250],
    [360, 280],
    [390, 470],
    [520, 300],
    [800, 260],
    [660, 440],
    [1450, 900],
  ] as const) {
    for (let n = 1; n <= 9; n++) {
      for (const [name, on] of stages(n, width, height)) {
        const servers = [...on.servers].map(([name, at], i) => {
          const role = i === 0 ? "leader" : "follower";
          return { server: server(name, { role }), at, caption: role, turn: undefined };
        });
        const { boxes } = placeCaptions(servers, on, true, "");
        const logs = servers.map(({ at }) => on.logs && logBox(at, on.radius, on.logs));
        const clients = [...on.clients.values()].map((at) => boxAround(at, 44, 38));
        if (
          collides(
            on,
            [...boxes, ...logs, ...clients].filter((box) => box !== undefined),
          )
        )
          problems.push(name);
        if (boxes[0] === undefined) problems.push(`${name}: no caption`);
      }
    }
  }
  assert.deepEqual(problems, []);
});

test("on a phone, five servers have labeled logs and room for a turning point under every partition", () => {
  const problems: string[] = [];
  for (const [name, on] of [...stages(5, 360, 250), ...stages(5, 360, 280)]) {
    if ((on.logs?.height ?? 0) < stripHeight.labeled) problems.push(name);
    for (let i = 0; i < 5; i++) {
      const servers = [...on.servers].map(([name, at], j) => {
        const turn = i === j ? { caption: "x=2 overwritten" } : undefined;
        return { server: server(name), at, caption: turn?.caption ?? "follower", turn };
      });
      if (placeCaptions(servers, on, true, "").boxes[i] === undefined) problems.push(`${name}: S${i + 1}`);
    }
  }
  assert.deepEqual(problems, []);
});

test("messages that wait on a phone cover nothing, and those of one link share a pill", () => {
  for (const [n, height] of [
    [3, 280],
    [5, 380],
  ] as const) {
    const log = [1, 1, 2].map((term) => ({ term }));
    const servers = names(n).map((name) => ({ name, label: name, captions: ["follower", "voted for S1"], log }));
    const pairs = names(n)
      .slice(1)
      .flatMap(
        (name) =>
          [
            ["S1", name],
            [name, "S1"],
            ["S1", name],
          ] as const,
      );
    const messages = pairs.map(([from, to], id) => ({
      id,
      from,
      to,
      text: "vote?",
      label: "",
      family: "vote" as const,
    }));
    const layout = layOut({ servers, messages, several: (count) => `${count} waiting` }, { width: 360, height });
    assert.deepEqual(
      layout.messages.slice(0, 2).map(({ ids, text }) => `${ids} ${text}`),
      ["0,2 2 waiting", "1 vote?"],
    );
    const boxes = [
      ...layout.servers.flatMap((one) => [one.caption, one.log]),
      ...layout.messages.map(({ box }) => box),
    ];
    assert.ok(!collides(layout.on, boxes), `${n} servers`);
  }
});

test("on a phone, a client's caption doesn't push a server's caption away", () => {
  for (let height = 250; height < 400; height += 4) {
    const on = stage(names(5), ["C1"], { width: 360, height });
    const servers = [...on.servers].map(([name, at]) => ({
      server: server(name),
      at,
      caption: "follower",
      turn: undefined,
    }));
    const { boxes } = placeCaptions(servers, on, true, "");
    assert.equal(boxes[1]?.y, boxes[4]?.y, `${height} high`);
  }
});
