// Every cause that the catalog words has a test.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";

import { en } from "../../../words/catalogue";
import { sections, stallSections, unsavedSections } from "../finding";

const folder = "src/trace/judge/causes";

test("the catalog has no cause that isn't expected in this folder or among the classic mistakes", () => {
  const source = readdirSync(folder).map((name) => readFileSync(`${folder}/${name}`, "utf8"));
  const expected = new Set([...source.join().matchAll(/(?:["`]\*?|< )(\w+)(?=["`]| [<($])/g)].map(([, code]) => code));
  const codes = Object.keys(en).flatMap((key) => /^mistake\.(\w+)\.what$/.exec(key)?.[1] ?? []);
  const elsewhere = { ...sections, ...unsavedSections, ...stallSections, lowersCommit: "" };
  assert.deepEqual(
    codes.filter((code) => !expected.has(code) && !(code in elsewhere)),
    [],
  );
});
