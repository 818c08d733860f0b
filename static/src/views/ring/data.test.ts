import assert from "node:assert/strict";
import test from "node:test";

import { cutsBetween, server, state } from "../../run/fixtures";
import type { Reason } from "../../run/reason";
import type { Entry, Server, State } from "../../wire/protocol";
import { en, zh } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { entryLook } from "../picture/log-strip";
import { isCutOff } from "../stage/log-activity";
import { circle, depth } from "../stage/placement";
import { placeCaptions } from "./caption-layout";
import { logBox, stage, stripHeight } from "./geometry";
import { tailEntry } from "./log-tail";
import { groupsOf, nearestServer, placeLabels } from "./reason-figure";
import { tailColumns } from "./tail-columns";
import { placeTags, shownKey, valuesOf } from "./values";

const words = translator(en, "en");
const names = (n: number): string[] => Array.from({ length: n }, (_, i) => `S${i + 1}`);

/** A digit is a write of that value, and "|" is a no-op. */
function logOf(text: string): Entry[] {
  return [...text].map((value, i) =>
    value === "|"
      ? { index: i + 1, term: 1, type: "noop" }
      : { index: i + 1, term: 1, type: "write", data: { key: "x", value } },
  );
}

/** The narrowest logs that have text. "…" is the mark for hidden entries, and "_" a missing entry. */
function strips(logs: readonly string[], commitIndex = 0): string[] {
  const all = logs.map((log, i) => ({
    server: server(`S${i + 1}`, { log: logOf(log), commitIndex }),
    turn: undefined,
  }));
  const { columns, width } = tailColumns(all, { width: 82, height: stripHeight.labeled }, words);
  assert.ok(width <= 82);
  return all.map((one) =>
    columns
      .map(({ index, hides }) => {
        const entry = tailEntry(one, index, words, all);
        if (entry === undefined) return hides ? "" : "_";
        return hides ? "…" : entry.sliver ? "|" : entry.text?.slice(2);
      })
      .join(""),
  );
}

test("no-ops don't push writes out of view, and a server that stopped early keeps its last write", () => {
  assert.deepEqual(strips(["|1||2", "|1"]), ["|1||2", "|1___"]);
  assert.deepEqual(strips([`|1${"|".repeat(40)}`]), ["|1…||||||"]);
  assert.deepEqual(strips(["|12345678", "|1"], 9), ["|1…8", "|1_"]);
});

test("the newest committed write stays next to the newest write, and hidden entries are marked", () => {
  assert.deepEqual(strips(["|123456"], 4), ["…3…6"]);
  assert.deepEqual(strips(["|123456"], 7), ["…56"]);
});

test("an entry looks committed only up to the server's commit index", () => {
  const one = { server: server("S1", { log: logOf("12"), commitIndex: 1 }), turn: undefined };
  const looks = [1, 2].map((index) => entryLook(tailEntry(one, index, words, [one]) ?? { term: 0 }));
  assert.deepEqual(looks, ["t1 committed", "t1 uncommitted"]);
});

test("applied values agree, lag or differ, and a crashed server has none", () => {
  const tags = (...all: readonly Partial<Server>[]): string[] => {
    const servers = all.map((one, i) => server(`S${i + 1}`, one));
    return valuesOf(state({ servers }), shownKey(state({ servers }))).map(({ text, look }) => `${text} ${look}`);
  };
  const has = (x: string, lastApplied: number): Partial<Server> => ({ machine: { a: "0", x }, lastApplied });
  assert.deepEqual(tags({}, {}), []);
  assert.deepEqual(tags(has("1", 3), has("1", 2), { status: "crashed" }), ["x: 1 current", "x: 1 current"]);
  assert.deepEqual(tags(has("2", 3), has("1", 2), {}), ["x: 2 current", "x: 1 lags", "x: – lags"]);
  assert.deepEqual(tags(has("2", 3), has("1", 3)), ["x: 2 differs", "x: 1 differs"]);
  const [old, replaced] = [logOf("2"), logOf("|3").map((entry) => ({ ...entry, term: 2 }))];
  assert.deepEqual(tags({ ...has("2", 1), log: old }, { ...has("3", 2), log: replaced }), [
    "x: 2 differs",
    "x: 3 differs",
  ]);
});

test("a row is cut off if the network keeps it from a majority of voters", () => {
  const all = names(5);
  const cutOff = (changes: Partial<State>): string[] => {
    const now = state({ servers: all.map((name) => server(name)), founders: all, ...changes });
    return now.servers.filter((one) => isCutOff(one, now)).map((one) => one.server);
  };
  const cuts = cutsBetween(all, [all.slice(0, 2), all.slice(2)]);
  assert.deepEqual(cutOff({ cuts }), ["S1", "S2"]);
  assert.deepEqual(cutOff({ cuts, founders: names(3) }), ["S3", "S4", "S5"]);
  const star = all.slice(1).map((name) => ["S1", name]);
  assert.deepEqual(cutOff({ cuts: cutsBetween(all, star) }), []);
  assert.deepEqual(cutOff({ links: all.slice(1).map((to) => ({ from: "S1", to, loss: 1 })) }), ["S1"]);
  assert.deepEqual(cutOff({ servers: all.map((name, i) => server(name, { status: i ? "crashed" : "up" })) }), []);
});

test("values and a reason's labels find room, whichever servers take part", () => {
  const problems = new Set<string>();
  for (const [n, width, height] of [
    [3, 312, 280],
    [5, 312, 300],
    [5, 360, 260],
    [9, 360, 260],
    [9, 1000, 700],
  ] as const) {
    const on = stage(names(n), ["C1"], { width, height });
    const tags = placeTags(on, 32);
    for (const [name, tag] of tags) {
      const others = [...on.servers].flatMap(([other, at]) =>
        other === name || !on.logs ? [] : [circle(at, on.radius), logBox(at, on.radius, on.logs)],
      );
      if (others.some((shape) => depth(tag, shape) > 2)) problems.add(`${n} in ${width}: value of ${name}`);
    }
    for (let first = 0; first < n; first++) {
      const order = [...names(n).slice(first), ...names(n).slice(0, first)];
      const [stored, voted] = [order.slice(0, (n + 1) / 2), order.slice((n - 1) / 2)];
      const [leader = "", voter = ""] = voted;
      const entry = logOf("1")[0] as Entry;
      const servers = [...on.servers].map(([name, at]) => {
        return { server: server(name), at, caption: name === leader ? "leader" : "", turn: undefined };
      });
      // The logs of the tour: a write between two no-ops.
      const logs = on.logs && { ...on.logs, width: 40 };
      const { taken } = placeCaptions(servers, { ...on, logs }, true, "", [...tags.values()]);
      const reasons: readonly Reason[] = [
        { kind: "overlap", at: 0, entry, stored, voted, leader },
        { kind: "minority", side: [leader], have: 1, all: n },
        { kind: "logs", at: 0, voter, candidate: leader, own: { index: 3, term: 1 }, offered: entry },
      ];
      for (const groups of reasons.flatMap((one) => [groupsOf(one, words), groupsOf(one, translator(zh, "zh"))])) {
        for (const { box, text, servers } of placeLabels(groups, on, taken)) {
          // A label either names its server, or is nearest to one of its own. Nine servers on a phone
          // can leave no such spot, so there only its line points to the server.
          const hasRoom = n < 9 || width > 360;
          if (hasRoom && !servers.some((name) => text.startsWith(name) || name === nearestServer(box, on)))
            problems.add(`${n} in ${width}: ${text} is misplaced`);
          if (taken.some((shape) => depth(box, shape) > 3)) problems.add(`${n} in ${width}: ${text}`);
        }
      }
    }
  }
  assert.deepEqual([...problems], []);
});
