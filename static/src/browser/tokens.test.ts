import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";

test("style sheets take their font sizes and corner radii from the tokens", () => {
  const sheets = readdirSync("css", { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".css"));
  const declarations = sheets.flatMap((file) =>
    [...readFileSync(`css/${file}`, "utf8").matchAll(/\s(font|font-size|border[a-z-]*-radius): ([^;]+);/g)].map(
      ([, property, value = ""]) => ({ file, property, value }),
    ),
  );
  assert.ok(declarations.length > 100);
  const literal = declarations.filter(({ value }) => !/var\(--(text|radius|round)|^(0|inherit)$/.test(value));
  assert.deepEqual(literal, []);
});
