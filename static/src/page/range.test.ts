import assert from "node:assert/strict";
import { test } from "node:test";

import { en } from "../words/catalogue";
import { translator } from "../words/i18n";
import { plainBalances, rangeIn, rangeMessages } from "./range";

test("only a range's name is accepted from the URL, and the way back stays on the page of ranges", () => {
  assert.deepEqual(rangeIn("?range=d–f&of=1.a%26b&until=5"), { name: "d–f", back: "/ranges?run=1.a%26b&at=5" });
  for (const search of ["", "?range=", "?range=Call+us"]) assert.equal(rangeIn(search), undefined);
});

test("a range's card names the range, and doesn't credit the visitor with requests, timeouts or settings", () => {
  const { t } = translator(rangeMessages(en, { name: "d–f", back: "" }), "en");
  assert.equal(t("ui.headline.stalled"), "Range d–f has no majority");
  for (const kind of ["timeout", "write", "writeOld", "read", "settingsOf"] as const)
    assert.doesNotMatch(t(`ui.story.${kind}`), /you/i);
  for (const key of Object.keys(en).filter((one) => one.startsWith("ui.range.")))
    assert.ok(key.replace("range.", "") in en, `${key} replaces nothing`);
});

test("balances lose their transfer's number", () => {
  assert.equal(plainBalances("if cash=lock(5,-5)@T12, cash=-5@T12"), "if cash=5|-5, cash=-5");
});
