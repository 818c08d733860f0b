import assert from "node:assert/strict";
import test from "node:test";

import { read, sample } from "../../testkit/sample-logs";
import { outagesOf, shadedTime } from "./lanes";

test("the shade of an outage never reaches into the next leader's bar", () => {
  const outage = { code: "after", fields: {}, from: 5300, length: 1000 } as const;
  assert.deepEqual(shadedTime({ outage, at: 6000 }), [{ from: 5300, length: 700 }]);
  assert.deepEqual(shadedTime({ outage, at: 6400 }), [{ from: 5300, length: 1000 }]);
  assert.deepEqual(shadedTime({ outage: null, at: 6000 }), []);
});

test("every outage is marked, with or without a length, but a first election or a transfer isn't", () => {
  const changes = read(...sample("etcd-json"))?.clusters[0]?.changes ?? [];
  const { measured, unmeasured } = outagesOf(changes);
  const causeAt = (time: number) => changes.find(({ at }) => at >= time)?.cause.code;
  assert.deepEqual(measured.map(({ from }) => from).map(causeAt), ["restart", "quorumLost"]);
  assert.deepEqual(unmeasured.map(causeAt), ["unaware", "slowDisk"]);
});
