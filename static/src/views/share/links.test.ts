import assert from "node:assert/strict";
import { test } from "node:test";

import { moved, stepOf } from "./stretch";
import { fileUrl, linkPath, momentOf, parseLink, pictureName, pictureUrl } from "./links";

test("a link is read as the server gives it, and nothing else", (t) => {
  Object.assign(globalThis, { document: { documentElement: { dataset: { url: "https://x.example" } } } });
  t.after(() => Reflect.deleteProperty(globalThis, "document"));
  const whole = { url: "https://x.example/open#1.abc", at: 600000, version: 1, hash: "ab", viewUrl: "https://x.example/v/y" };
  assert.deepEqual(parseLink(JSON.stringify(whole)), whole);
  assert.deepEqual(parseLink(JSON.stringify(whole).replace(/https:\/\/x\.example/g, "http://localhost:8080")), whole, "but for its origin");
  const { url: _, ...long } = whole;
  assert.equal(parseLink(JSON.stringify(long))?.url, undefined);
  for (const bad of [undefined, "", "x", "[]", "{}", JSON.stringify({ ...whole, url: 3 }), JSON.stringify({ ...whole, at: "x" })]) {
    assert.equal(parseLink(bad), undefined, bad);
  }
});

test("files and pictures stand beside the session's address", () => {
  const part = { from: 1_000, to: 300_000 };
  assert.deepEqual((["sequence.mmd", "shiviz.log"] as const).map((file) => fileUrl("/v/abc", file, part, false)), ["/v/abc/sequence.mmd?download=1&from=1000&to=300000", "/v/abc/shiviz.log?download=1&from=1000&to=300000"]);
  assert.equal(fileUrl("/v/abc", "scenario", part, true), "/v/abc/scenario?download=1");
  assert.match(fileUrl("/v/abc", "shiviz.log", part, true), /&heartbeats=1$/);
  const picture = { picture: "stage", lang: "zh", theme: "dark" } as const;
  assert.equal(pictureUrl("/s/abc", picture, 400_000, part), "/s/abc/stage.svg?lang=zh&theme=dark&at=400000");
  assert.equal(pictureUrl("/s/abc", { ...picture, picture: "film" }, 400_000, part), "/s/abc/film.svg?lang=zh&theme=dark&from=1000&at=300000");
  assert.equal(pictureUrl("/s/abc", { ...picture, picture: "logs", legend: false, heartbeats: true }, 7, part), "/s/abc/logs.svg?lang=zh&theme=dark&legend=0&at=7");
  assert.match(pictureUrl("/s/abc", { ...picture, picture: "spacetime", heartbeats: true }, 7, part), /&heartbeats=1&/);
  assert.equal(pictureName(picture, "png"), "raft-servers-zh-dark.png");
});

test("a stretch stays within its run, and its ends keep their order", () => {
  const part = { from: 100_000, to: 300_000 };
  assert.deepEqual(moved(part, "from", 350_000, 435_300), { from: 300_000, to: 300_000 });
  assert.deepEqual(moved(part, "to", 436_000, 435_300), { from: 100_000, to: 435_300 });
  assert.deepEqual(moved(part, "to", 0, 435_300), { from: 100_000, to: 100_000 });
  assert.deepEqual([0, 435_300, 20 * 60 * 1_000_000].map(stepOf), [1_000, 1_000, 10_000_000]);
});

test("what is shared is of the moment that is looked at, also where the clock can't be stopped", () => {
  const shared = (looking: boolean, control: boolean): string => linkPath(momentOf({ looking, control, shown: 300_000.7 }));
  assert.deepEqual([shared(true, true), shared(false, false), shared(false, true)], ["link?at=300000", "link?at=300000", "link"]);
  assert.equal(momentOf(undefined), undefined);
});
