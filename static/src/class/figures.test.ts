import assert from "node:assert/strict";
import test from "node:test";

import { deleteVersion, neighbor, savedVersions, saveShortName, saveVersion, versionsOf } from "./figures";

test("a class gets the latest version of each figure, and no edit replaces an unrelated one", () => {
  const stored = new Map<string, string>();
  const value = { getItem: (key: string) => stored.get(key) ?? null, setItem: stored.set.bind(stored) };
  Object.defineProperty(globalThis, "localStorage", { value, configurable: true });
  const figures = ["intro-a", "intro-b", "fail-c"].map((story) => ({ story, title: story }));
  const after = (shown: string) => neighbor(figures, shown, 1)?.story;
  assert.deepEqual(["intro-a", "fail-c", "1.other"].map(after), ["intro-b", undefined, undefined]);

  saveVersion("intro-b", { draft: "monday", story: "1.a", title: "" });
  saveVersion("intro-b", { draft: "monday", story: "1.b", title: "" });
  saveVersion("1.b", { draft: "tuesday", story: "1.c", title: "" });
  saveVersion("intro-b", { draft: "friday", story: "1.d", title: "" });
  saveVersion("1.other", { draft: "sunday", story: "1.e", title: "" });
  assert.deepEqual(
    savedVersions().map(({ story }) => story),
    ["1.e", "1.d", "1.c"],
  );
  const offered = (story: string) => versionsOf(story).map((one) => one.story);
  assert.deepEqual(["intro-b", "1.b", "1.other", "1.e"].map(offered), [["1.d", "1.c"], ["1.c"], ["1.e"], []]);
  for (let i = 0; i < 30; i++) saveVersion(`1.link${i}`, { draft: `day ${i}`, story: `1.edit${i}`, title: "" });
  assert.deepEqual(["intro-b", "1.link9", "1.link10"].map(offered), [["1.d", "1.c"], [], ["1.edit10"]]);
  saveShortName("1.d", "short");
  assert.deepEqual(["intro-a", "short"].map(after), ["1.d", "fail-c"]);
  deleteVersion("friday");
  assert.equal(neighbor(figures, "fail-c", -1)?.story, "1.c");
});
