// Test data that Go tests write with golden.Export. It isn't committed: scripts/node.sh generates it for each run.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The command that runs a Go test. Write it as one string literal, because scripts/node.sh searches the bundles for it. */
type GoTest = `go test ./${string} -run Test${string}`;

/** outputFolder returns the folder with the files that a Go test wrote. */
export function outputFolder(command: GoTest): string {
  const root = process.env["GOLDEN_OUTPUT"];
  assert.ok(root, "start this program with scripts/node.sh, which generates its test data");
  const folder = join(root, command.slice(command.lastIndexOf(" ") + 1));
  assert.ok(existsSync(folder), `"${command}" wrote nothing; check that the test exists and calls golden.Export`);
  return folder;
}

/** outputLines returns the lines of a file that a Go test wrote. */
export function outputLines(command: GoTest, file: string): string[] {
  return readFileSync(join(outputFolder(command), file), "utf8")
    .trimEnd()
    .split("\n");
}
