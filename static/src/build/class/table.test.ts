import assert from "node:assert/strict";
import test from "node:test";

import { en } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { rosterOf } from "./roster";
import { problemInStage, problemOf, progressOf, type Row } from "./table";

const words = translator(en, "en");
const code = "function onStart() {}";

function rowOf(files: Record<string, string>): Row {
  const { students } = rosterOf(Object.entries(files).map(([path, text]) => ({ path, text })));
  assert.equal(students.length, 1);
  return students[0] ?? assert.fail();
}

test("code that was saved as a document gets a reason instead of a zero", () => {
  for (const text of [`{\\rtf1\\ansi\n${code}}`, `<!DOCTYPE html><pre>${code}`, `\n<html>${code}`, `%PDF-1.4\n${code}`])
    for (const name of ["raft.js", "raft.txt"])
      assert.match(problemOf(rowOf({ [`Ann/${name}`]: text }), words), /isn't plain text/, `${name}: ${text}`);
  const row = rowOf({ "Ann/raft.js": `// <html>\n${code}`, "Ann/notes.txt": "{\\rtf1 Sorry}" });
  assert.deepEqual([row.obstacle, row.versions], [undefined, []]);
});

test("Blackboard's receipt isn't something that the student handed in", () => {
  const attempt = "Lab_007_attempt_2026-12-01-10-00-00";
  const receipt = { [`${attempt}.txt`]: "Name: Ann (007)\n" };
  assert.equal(problemOf(rowOf(receipt), words), words.t("build.check.noCode"));
  const row = rowOf({ ...receipt, [`${attempt}_raft.docx`]: "" });
  assert.deepEqual([row.path, row.about], [`${attempt}_raft.docx`, `${attempt}_raft.docx`]);
});

test("the table names the stage that fails, and counts the students without a grade", () => {
  const pending = rowOf({ "Ann/raft.js": code });
  const problem = { kind: "error", code: "syntax", fields: { message: "x" } } as const;
  const rows = [{ passed: 3, problem }, { passed: 0, problem }, { passed: 10 }].map((grade) => ({ ...pending, grade }));
  assert.deepEqual(
    rows.map((row) => problemInStage(row, words)),
    ["Fails stage 4: Syntax error: x", "Syntax error: x", ""],
  );
  assert.equal(progressOf([...rows, pending], words), "3 of 4 done");
  assert.equal(progressOf([...rows, rowOf({ "Bo/raft.js": "" })], words), "4 of 4 done, 1 without a grade");
});
