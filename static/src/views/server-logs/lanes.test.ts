import assert from "node:assert/strict";
import test from "node:test";

import { shadedTime } from "./lanes";

test("the shade of an outage never reaches into the next leader's bar", () => {
  const outage = { code: "after", fields: {}, from: 5300, length: 1000 } as const;
  assert.deepEqual(shadedTime({ outage, at: 6000 }), [{ from: 5300, length: 700 }]);
  assert.deepEqual(shadedTime({ outage, at: 6400 }), [{ from: 5300, length: 1000 }]);
  assert.deepEqual(shadedTime({ outage: null, at: 6000 }), []);
});
