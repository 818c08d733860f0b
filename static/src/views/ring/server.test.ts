import assert from "node:assert/strict";
import test from "node:test";

import { en } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { termOf } from "./server";

test("a small server abbreviates its term as the table does", () => {
  const words = translator(en, "en");
  assert.match(termOf(2, 30, words), /^term\s2$/);
  assert.equal(termOf(2, 12, words), "T2");
  assert.equal(termOf(1234, 12, words).replace(",", ""), "1234");
});
