import assert from "node:assert/strict";
import test from "node:test";

import { state } from "../run/fixtures";
import type { Story } from "../run/story/chronicle";
import { en, zh } from "../words/catalogue";
import { translator } from "../words/i18n";
import type { Answer } from "./questions/answer";
import { repairOf } from "./repair";

const slow = state({ network: { latency: 200_000, jitter: 50_000, loss: 0.2, duplicate: 0, reorder: 0 } });

function claim(remedies: readonly object[], more: object = { obstacle: true }): object {
  return { kind: "cause", code: "slow", take: remedies.length, remedies, deeds: remedies.map(() => "?"), ...more };
}

function repair(point: string, claims: readonly object[], words = translator(en, "en")) {
  const story = { isSurprise: true, point: { kind: point } } as Story;
  const move = repairOf(story, { claims } as unknown as Answer, slow, words);
  const label = move?.label.replace("\u00a0", " ").replace("\u2060", "");
  return move && "commands" in move ? [label, ...move.commands] : undefined;
}

const faster = [claim([{ do: "network", latency: 10_000 }]), claim([{ do: "network", jitter: 10_000 }])];

test("the latency and the jitter are one range, as in Settings", () => {
  const both = { do: "network", latency: 10_000, jitter: 10_000 };
  assert.deepEqual(repair("waits", faster), ["Set Latency to 10–20 ms", both]);
  assert.equal(repair("waits", faster, translator(zh, "zh"))?.[0], "延迟设为 10–20 ms");
  assert.equal(repair("waits", faster.slice(1))?.[0], "Set Latency to 200–210 ms");
  const link = claim([{ ...both, from: "S1", to: "S2" }]);
  assert.equal(repair("waits", [link])?.[0], "Set Latency on S1 → S2 to 10–20 ms");
});

test("a card that blames the election timeout offers a longer one", () => {
  const longer = { do: "configure", electionTimeout: [1_000_000, 2_000_000] };
  const claims = [...faster, claim([longer], { code: "timing" })];
  assert.deepEqual(repair("roundTrip", claims), ["Set Election timeout to 1000–2000 ms", longer]);
  const usual = claim([{ do: "configure", electionTimeout: [150_000, 300_000] }]);
  assert.equal(repair("roundTrip", [usual, ...faster])?.[0], "Set Latency to 10–20 ms");
});

test("a card that blames the losses offers to stop them, also without an answer", () => {
  assert.deepEqual(repair("lostVotes", []), ["Stop dropping messages", { do: "network", loss: 0 }]);
  assert.equal(repair("waits", []), undefined);
});

test("a button does only the steps that its label has room for", () => {
  const servers = ["S1", "S2", "S3", "S4"];
  const restarts = servers.map((server) => ({ do: "restart", server }));
  const deeds = servers.map((server) => `Restart ${server}`);
  assert.deepEqual(repair("tooFew", [claim(restarts, { obstacle: true, deeds })]), [
    "Restart S1, Restart S2, Restart S3",
    ...restarts.slice(0, 3),
  ]);
});

test("a card that blames a partition offers to heal it before it offers to stop the losses", () => {
  const stop = claim([{ do: "network", loss: 0 }], { obstacle: true, deeds: ["Stop dropping messages"] });
  const heal = claim([{ do: "healAll" }], { obstacle: true, deeds: ["Heal the network"] });
  assert.deepEqual(repair("split", [stop, heal]), ["Heal the network", { do: "healAll" }]);
});

test("one button repairs all the links of a lossy server", () => {
  const links = ["S1", "S3"].map((from) => ({ do: "network", from, to: "S2", loss: 0 }));
  const deed = "Stop dropping S2's messages";
  assert.deepEqual(repair("waits", [claim(links, { obstacle: true, deed })]), [deed, ...links]);
});
