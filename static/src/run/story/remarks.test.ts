import assert from "node:assert/strict";
import test from "node:test";

import type { Server } from "../../wire/protocol";
import { server, state } from "../fixtures";
import type { Request } from "./plot";
import { unsaved } from "./remarks";

test("an earlier attempt in a deposed leader's log isn't a copy that waits for a disk", () => {
  const data = { client: "C1", serial: 1, key: "x", value: "1" };
  const first = { index: 1, term: 1, type: "write", data };
  const retried = [
    { index: 1, term: 2, type: "noop" },
    { index: 2, term: 2, type: "write", data },
  ];
  const request = { ...data, attempts: [first, retried[1]] } as unknown as Request;
  const withDisk = (name: string, log: Server["log"], lastIndex: number): Server =>
    server(name, { log, disk: { currentTerm: 2, lastIndex, write: 1000 } });
  const leader = withDisk("S1", retried, 2);
  const remarkWith = (other: Server): string | undefined => {
    const cluster = state({ servers: [leader, other, server("S3")], founders: ["S1", "S2", "S3"] });
    return unsaved(request, cluster, leader)?.kind;
  };
  assert.equal(remarkWith(withDisk("S2", retried, 1)), "unsaved");
  assert.equal(remarkWith(withDisk("S2", [first], 1)), undefined);
});
