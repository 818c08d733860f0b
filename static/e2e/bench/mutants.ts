// Makes one small change at a time to the solutions in src/build/testdata, and prints each mutant's verdict. Many
// survivors are still correct, so they have to be read. PART=1/4 tries the first of every four mutants.

import { readdirSync, readFileSync } from "node:fs";
import { type AnyNode, parse } from "acorn";
import { full } from "acorn-walk";
import { verdictOf } from "../../src/testkit/build-fixtures";

const swaps: Readonly<Record<string, readonly string[]>> = {
  "<": ["<=", ">"],
  "<=": ["<"],
  ">": [">=", "<"],
  ">=": [">"],
  "===": ["!=="],
  "!==": ["==="],
  "+": ["-"],
  "-": ["+"],
};

function replacements(node: AnyNode, text: (node: AnyNode) => string): readonly string[] {
  switch (node.type) {
    case "BinaryExpression":
      return (swaps[node.operator] ?? []).map((swap) => `(${text(node.left)}) ${swap} (${text(node.right)})`);
    case "LogicalExpression":
      return [`(${text(node.left)})`, `(${text(node.right)})`];
    case "Literal":
      if (typeof node.value === "number") return [`${node.value + 1}`, `(${node.value - 1})`];
      return typeof node.value === "boolean" ? [`${!node.value}`] : [];
    case "CallExpression":
      return /^Math\.m(in|ax)$/.test(text(node.callee)) ? node.arguments.map((one) => `(${text(one)})`) : [];
    case "IfStatement":
      return [text(node.consequent), node.alternate ? text(node.alternate) : "{}"];
    case "ExpressionStatement":
      return text(node).startsWith("console.") ? [] : ["{}"];
    default:
      return [];
  }
}

const [part = 1, parts = 1] = (process.env["PART"] ?? "1/1").split("/").map(Number);
const folder = "src/build/testdata";
const counts = { caught: 0, survived: 0 };
for (const file of readdirSync(folder)) {
  const last = readFileSync(`${folder}/${file}`, "utf8").trim().split("\n").at(-1);
  const { code, stage } = JSON.parse(last ?? "") as { readonly code: string; readonly stage: number };
  const text = ({ start, end }: AnyNode): string => code.slice(start, end);
  const brief = (source: string): string => source.replace(/\s+/g, " ").slice(0, 100);
  let n = 0;
  full(parse(code, { ecmaVersion: "latest", locations: true }), (node) => {
    for (const replacement of replacements(node, text)) {
      if (n++ % parts !== part - 1) continue;
      const { problem, plan } = verdictOf(code.slice(0, node.start) + replacement + code.slice(node.end), stage);
      counts[problem ? "caught" : "survived"]++;
      const verdict = problem ? `${problem.kind}.${problem.code} in ${plan?.scenario ?? "the search"}` : "SURVIVED";
      console.log(`${file}:${node.loc?.start.line}\t${verdict}\t${brief(text(node))} ⇒ ${brief(replacement)}`);
    }
  });
}
console.log(counts);
