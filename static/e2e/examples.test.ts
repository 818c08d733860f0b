// A Raft that makes a mistake runs under `playground attach`, and its trace is judged as the page judges it, while it runs.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createReadStream, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";

import { Reader } from "../src/trace/reader";
import { test } from "./support/timed";

const folder = mkdtempSync(join(tmpdir(), "examples-"));
after(() => rmSync(folder, { recursive: true }));

/** attached runs three servers, and gives the first mistake that is found in what they do; without one it takes as long as check says. */
async function attached(check: string, latency: string, faults: string, ...raft: readonly string[]): Promise<string | undefined> {
  const pipe = join(folder, `${raft.at(-1)?.split("/").at(-1)}.ndjson`);
  execFileSync("mkfifo", [pipe]);
  const flags = ["attach", "-n", "3", "-check", check, "-latency", latency, "-faults", faults, "-o", pipe, "--"];
  const program = spawn(process.env["PLAYGROUND_PROGRAM"] ?? "", [...flags, ...raft], { stdio: ["ignore", "ignore", "inherit"] });
  const ended = once(program, "exit");
  const reader = new Reader({ send: () => undefined });
  reader.live();
  let first: string | undefined;
  for await (const text of createReadStream(pipe, "utf8")) {
    if (first !== undefined) continue; // it is ending
    reader.take(String(text));
    first = reader.summary.found.find(({ diagnosis }) => diagnosis !== undefined)?.diagnosis?.code;
    if (first !== undefined) program.kill();
  }
  await ended;
  return first;
}

test("mistakes are found while a program makes them, and none where it makes none", async () => {
  const raft = join(folder, "goraft");
  execFileSync("go", ["build", "-o", raft, "../examples/goraft"]);
  const found = await Promise.all([
    attached("2s", "10ms", "none", raft),
    attached("1m", "400ms", "none", raft, "-mistake", "voteTwice"), // votes come too late, so there is one election after the other
    attached("1m", "10ms", "crash", raft, "-mistake", "eagerTimer"), // shows once there is no leader,
    attached("1m", "10ms", "crash", raft, "-mistake", "applyLocked"), // and this while there is a server that waits for another
  ]);
  assert.deepEqual(found, [undefined, "voteTwice", "eagerTimer", "applyLocked"]);
});
