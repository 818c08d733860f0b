import assert from "node:assert/strict";
import test from "node:test";

import { en } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { pageActions } from "./page-actions";

test("a class can be made of one's own cluster, and of none that is embedded or in a class; an embed leads to no new cluster", () => {
  const kinds = (path: string, control: boolean): readonly string[] => pageActions(translator(en, "en"), path, control, 5).map(({ intent }) => intent.kind);
  assert.deepEqual(kinds("/s/abc", true), ["large", "systems", "newCluster", "teach"]);
  for (const path of ["/teach/key", "/class/K7M2QX/s/abc", "/s/abc/beside"]) assert.deepEqual(kinds(path, true), ["large", "systems"]);
  assert.deepEqual(kinds("/embed/s/abc", true), ["large"]);
  assert.deepEqual(kinds("/s/abc", false), ["large"]);
});
