import assert from "node:assert/strict";
import { test } from "node:test";

import { announcement } from "./card-announcement";
import { en } from "./catalogue";
import { translator } from "./i18n";

const words = translator(en, "en");
const card = { title: "S1 leads", paragraphs: ["It has 3 votes."], actions: ["Write"] };

test("a card is announced once: title, text, next action", () => {
  assert.equal(announcement(undefined, card, [], words), "S1 leads. It has 3 votes. Next: Write.");
  assert.equal(announcement(card, card, [], words), "");
});

test("a title that got the focus isn't repeated, and choices are listed", () => {
  const question = { title: "Predict", paragraphs: ["How many?"], actions: ["One", "Two"] };
  assert.equal(announcement(card, question, ["Predict"], words), "How many? Choices: One. Two.");
});

test("of a card that grows, only the new part is announced", () => {
  const longer = { ...card, paragraphs: [...card.paragraphs, "S2 follows."] };
  assert.equal(announcement(card, longer, [], words), "S2 follows. Next: Write.");
  assert.equal(announcement(card, { ...card, actions: ["Read"] }, [], words), "Next: Read.");
});
