import assert from "node:assert/strict";
import test from "node:test";
import { edited, ours } from "../../testkit/build-fixtures";
import { en, zh } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { solution, stubsFor } from "../solution";
import { type Entry, rosterOf } from "./roster";
import { counted, csv, problemInStage, problemOf, progressOf, type Result, type Row, regrouped, rowsOf } from "./table";

const words = translator(en, "en");
const code = "function onStart() {}";

function rowOf(files: Record<string, string>): Entry {
  const { students } = rosterOf(Object.entries(files).map(([path, text]) => ({ path, text })));
  assert.equal(students.length, 1);
  return students[0] ?? assert.fail();
}

test("code that was saved as a document gets a reason instead of a zero", () => {
  for (const text of [`{\\rtf1\\ansi\n${code}}`, `<!DOCTYPE html><pre>${code}`, `\n<html>${code}`, `%PDF-1.4\n${code}`])
    for (const name of ["raft.js", "raft.txt"])
      assert.match(problemOf(rowOf({ [`Ann/${name}`]: text }), words), /isn't plain text/, `${name}: ${text}`);
  const row = rowOf({ "Ann/raft.js": `// <html>\n${code}`, "Ann/notes.txt": "{\\rtf1 Sorry}" });
  assert.deepEqual([row.obstacle, row.candidates.length], [undefined, 1]);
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
  const student = (result: Result): Row => ({ name: "", id: "", files: [], results: [result] });
  assert.equal(progressOf([...rows, pending].map(student), words), "3 of 4 done");
  assert.equal(
    progressOf([...rows, rowOf({ "Bo/raft.js": "" })].map(student), words),
    "4 of 4 done, 1 without a grade",
  );
});

/** The files are in the order of their times, each with the stage that it passes. A classmate's file comes first. */
function graded(files: Record<string, number | undefined>): Row {
  const items = ["bo_2_1_raft.js", ...Object.keys(files)].map((path, time) => ({ path, time, text: code }));
  const [, row, ...others] = rowsOf(rosterOf(items).students, items);
  assert.ok(row && others.length === 0);
  for (const result of row.results) {
    const passed = files[result.path];
    Object.assign(result, passed === undefined ? { obstacle: "stuck" } : { grade: { passed } });
  }
  return row;
}

test("a resubmission replaces its earlier version, and the best of different files counts", () => {
  const cases: [Record<string, number | undefined>, number | undefined][] = [
    [{ "ann_1_7_raft.js": 5, "ann_1_8_raft_backup.js": 0 }, 5],
    [{ "ann_1_7_raft.js": 5, "ann_1_8_old_raft.js": 0 }, 5],
    [{ "ann_1_7_raft.js": 5, "ann_LATE_1_8_raft-1.js": 2 }, 2],
    [{ "ann_1_7_a.zip/raft.js": 5, "ann_1_8_raft.js": 2 }, 2],
    [{ "L_a1_attempt_2026-12-01-10-00-00_raft.js": 5, "L_a1_attempt_2026-12-02-10-00-00_mine.js": 2 }, 2],
    [{ "L_a1_attempt_2026-12-01-10-00-00_raft.js": 5, "L_a1_attempt_2026-12-01-10-00-00_mine.js": 2 }, 5],
    [{ "Ann/raft.js": 5, "Ann/other.js": 3, "Ann/raft (1).js": 2 }, 3],
    [{ "Ann/v1/raft.js": 5, "Ann/v2/raft.js": 2 }, 2],
    [{ "Ann/raft.js": 5, "Ann/old/raft.js": 2 }, 5],
    [{ "Ann/raft.js": 2, "Ann/feedback/raft.js": 10 }, 2],
    [{ "Ann/raft.js": undefined, "Ann/scratch.js": 0 }, undefined],
  ];
  for (const [files, stage] of cases) assert.equal(counted(graded(files)).grade?.passed, stage, JSON.stringify(files));
});

test("the CSV follows the teacher's corrections", () => {
  const row = graded({ "x/raft.js": 5, "x/cy.js": 2 });
  const lines = (rows: readonly Row[]) => csv(rows, words).trim().split("\r\n").slice(1);
  assert.deepEqual(lines([row]), ["x,,x/raft.js,5,,x/cy.js,"]);
  assert.deepEqual(lines([{ ...row, chosen: row.results[0] }]), [
    "x,,x/cy.js,2,,x/raft.js,Not counted: x/raft.js passed stage 5",
  ]);
  const split = regrouped([row], row);
  assert.deepEqual(lines(split), ["x/cy.js,,x/cy.js,2,,,", "x/raft.js,,x/raft.js,5,,,"]);
  Object.assign(counted(row), { ourStage: 5 });
  assert.deepEqual(lines([row]), ["x,,x/raft.js,5,,x/cy.js,Matches our code for stage 5"]);
  for (const part of split) assert.deepEqual(regrouped(split, part), [row]);
});

test("our code is recognized in either language, whatever its comments and spacing", () => {
  const stageOf = (text: string) => rowOf({ "Ann/raft.js": text }).ourStage;
  for (let stage = 0; stage <= 10; stage++) {
    const text = solution(stage, translator(zh, "zh"));
    assert.equal(stageOf(`/* Ann */${text.replaceAll("\n", "\r\n\t")}${stubsFor(9, text, words)}`), stage);
  }
  assert.equal(stageOf(edited("+= 1", "+= 2", ours(10))), 0);
});
