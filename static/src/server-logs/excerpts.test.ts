import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { folder, read, sample, story } from "../testkit/sample-logs";
import { isShort } from "../testkit/short";
import { sentencesOf } from "../views/server-logs/sentences";
import { en } from "../words/catalogue";
import { translator } from "../words/i18n";
import type { Account } from "./account";

type Line = { readonly text: string; readonly second: number };

function secondOf(line: string): number | undefined {
  const time = /\d\d:\d\d:\d\d/.exec(line)?.[0];
  return time === undefined ? undefined : Date.parse(`1970-01-01T${time}Z`) / 1000;
}

/** A line without a time goes with the one before it. */
function timedLines(log: string): Line[] {
  let second = secondOf(log) ?? 0;
  return log.split("\n").map((text) => {
    second = secondOf(text) ?? second;
    return { text, second };
  });
}

function excerpt(logs: readonly Line[][], start: number, seconds: number): string[] {
  const isInside = ({ second }: Line): boolean => second >= start && second < start + seconds;
  return logs.map((lines) =>
    lines
      .filter(isInside)
      .map(({ text }) => `${text}\n`)
      .join(""),
  );
}

for (const name of readdirSync(folder).filter((entry) => !entry.includes("."))) {
  test(`every excerpt of ${name} is one cluster, with no unknown time`, (t) => {
    const logs = sample(name).map(timedLines);
    const times = logs.flat().map(({ second }) => second);
    const faults: string[] = [];
    let windows = 0;
    for (const seconds of isShort ? [10] : [2, 10]) {
      for (let start = Math.min(...times) - seconds + 1; start <= Math.max(...times); start += isShort ? 5 : 1) {
        const clusters = read(...excerpt(logs, start, seconds))?.clusters ?? [];
        const where = `${seconds} s from second ${start}`;
        if (clusters.length > 1)
          faults.push(`${where}: ${clusters.map(({ servers }) => servers.map(({ id }) => id)).join(" | ")}`);
        if (/"(time|duration)":"\?"/.test(JSON.stringify(clusters))) faults.push(`${where}: an unknown time`);
        windows++;
      }
    }
    t.diagnostic(`${windows} windows, ${faults.length} faults`);
    assert.deepEqual(faults, []);
  });
}

test("a leader's name and its address are one server", () => {
  const account = read(...excerpt(sample("consul-text").map(timedLines), secondOf("02:46:25") ?? 0, 10));
  assert.deepEqual(
    story(account).map((change) => change.split(" ")[0]),
    ["consul1>consul3"],
  );
});

function history(account: Account | undefined): string {
  assert.ok(account);
  const sentences = sentencesOf(account, translator(en, "en"));
  return sentences.history ?? sentences.headline ?? "";
}

test("a restart without a time is known by its line", () => {
  const [log = ""] = sample("vault-text");
  assert.match(history(read(`${log.split("\n").slice(0, 31).join("\n")}\n`)), /started again at line 30\./);
});

test("the cause of one leader change isn't given for all", () => {
  assert.match(history(read(...sample("etcd-json"))), /6 leader changes\. In one of them: A disk sync/);
});

const timed = (...lines: string[]): Account | undefined =>
  read(lines.map((line, i) => `2026-01-01T10:00:${10 + i}.000Z ${line}\n`).join(""));

test("an election answers an earlier complaint that there is no leader", () => {
  const account = timed(
    '[ERROR] agent.anti_entropy: failed to sync remote state: error="No cluster leader"',
    "[INFO]  agent.server: New leader elected: payload=consul2",
  );
  assert.doesNotMatch(history(account), /No cluster leader/);
});

test("a shortened log invents no server, and has the election's winner as the leader", () => {
  const account = timed(
    '[INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader=',
    "[WARN]  agent.server.raft: rejecting vote request since we have a leader: from=10.0.0.2:8300",
    "[INFO]  agent.server.raft: election won: term=3 tally=2",
  );
  const servers = account?.clusters[0]?.servers.map(({ name, state }) => `${name} ${state}`);
  assert.deepEqual(servers, ["10.0.0.1:8300 leader", "10.0.0.2:8300 unknown"]);
});

test("a follower that loses its leader is sent to the leader's log first", () => {
  const account = timed(
    '[ERROR] worker: failed to dequeue evaluation: error="dial tcp 10.0.0.2:4647: connect: connection refused"',
    "[WARN]  nomad.raft: heartbeat timeout reached, starting election: last-leader-addr=10.0.0.2:4647",
    '[INFO]  nomad.raft: entering candidate state: node="Node at 10.0.0.1:4647 [Candidate]" term=8',
    '[ERROR] nomad.raft: failed to make requestVote RPC: target="{Voter c 10.0.0.3:4647}" error="connection refused"',
  );
  assert.deepEqual(account?.next, { code: "servers", fields: { servers: ["10.0.0.2:4647", "c"] } });
});

test("a warning that was cut off before its duration is quoted", () => {
  const warnings = timed("W | wal: sync duration of")?.clusters[0]?.warnings;
  assert.deepEqual(
    warnings?.map(({ code }) => code),
    ["other"],
  );
});
