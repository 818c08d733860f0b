import assert from "node:assert/strict";
import test from "node:test";

import cases from "../../../../internal/debug/buildcheck/testdata/class.json";
import { zipOf } from "../fixtures";
import { isCode, withoutCode } from "./students";
import { limits, readClass } from "./submissions";

test("the page finds code and students as the command does", () => {
  for (const file of cases.files) assert.equal(isCode(file.name, file.text), file.isCode, file.text);
  for (const { names, withoutCode: wanted } of cases.classes)
    assert.deepEqual(withoutCode(names.map((name) => ({ name, isCode: name.endsWith(".js") }))), wanted);
});

const read = (bytes: Uint8Array) =>
  readClass([Object.assign(new Blob([bytes as BlobPart]), { name: "c.zip" }) as File]);

test("an archive can't unpack more than it declares, or than the limits allow", async () => {
  const liar = Buffer.from(await zipOf({ "a.js": " ".repeat(5e6) }));
  liar.writeUInt32LE(100, liar.lastIndexOf("PK\x01\x02") + 24);
  assert.deepEqual(await read(liar), [{ name: "c.zip/a.js", obstacle: "damaged" }]);
  const many = (n: number, text: string) => Object.fromEntries(Array.from({ length: n }, (_, i) => [`${i}.js`, text]));
  const crowded = await read(await zipOf({ "a.zip": await zipOf(many(limits.nestedFiles + 1, "")) }));
  assert.deepEqual(crowded, [{ name: "c.zip/a.zip", obstacle: "manyFiles" }]);
  const heavy = await zipOf(many(50, " ".repeat(400_000)));
  assert.equal(
    await read(await zipOf(Object.fromEntries([..."abcdefghijk"].map((n) => [`${n}.zip`, heavy])))),
    undefined,
  );
  assert.equal(await readClass([{ name: "c.zip", size: limits.archive * 1e6 + 1 } as File]), undefined);
});
