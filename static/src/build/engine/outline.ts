// The names in a learner's file. They tell a misspelling from a name of the learner's own.

import type { AnyNode } from "acorn";
import { fullAncestor, simple } from "acorn-walk";

import { readOnlyGlobals } from "./globals";

export type Mention = { readonly name: string; readonly line: number };

export class Outline {
  readonly fieldsRead = new Set<string>();
  readonly fieldsWritten = new Set<string>();
  readonly strings = new Set<string>();
  /** Variables and functions that the file declares or assigns. */
  readonly declared: Mention[] = [];
  /** The top-level variables. */
  readonly variables: string[] = [];
  readonly used: Mention[] = [];
  /** Statements such as `Array.prototype.last = …`. */
  readonly changedBuiltIns: Mention[] = [];
  /** The lines that call sort() without a comparison. */
  readonly textSorts: number[] = [];

  constructor(tree: AnyNode) {
    fullAncestor(tree, (node, _, ancestors) => this.#visit(node, ancestors[ancestors.length - 2]));
    for (const statement of tree.type === "Program" ? tree.body : []) {
      const node = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
      if (node?.type !== "VariableDeclaration") continue;
      for (const { id } of node.declarations) if (id.type === "Identifier") this.variables.push(id.name);
    }
    simple(tree, {
      Pattern: (node) => node.type === "Identifier" && this.declared.push(mention(node)),
      Identifier: (node) => this.used.push(mention(node)),
    });
  }

  /** Finds one of some globals in a line, or anywhere. */
  global(names: readonly string[], line?: number): string | undefined {
    const isGlobal = (name: string): boolean => names.includes(name) && !this.declared.some((one) => one.name === name);
    return this.used.find((one) => one.line === (line ?? one.line) && isGlobal(one.name))?.name;
  }

  #visit(node: AnyNode, parent: AnyNode | undefined): void {
    if (node.type === "Literal" && typeof node.value === "string") this.strings.add(node.value);
    if (node.type === "Property" || node.type === "PropertyDefinition") this.fieldsWritten.add(mention(node.key).name);
    if (node.type === "ObjectPattern")
      for (const one of node.properties) if (one.type === "Property") this.fieldsRead.add(mention(one.key).name);
    if (node.type !== "MemberExpression") return;
    const { name, line } = mention(node.property);
    if (parent?.type === "AssignmentExpression" && parent.left === node) {
      this.fieldsWritten.add(name);
      this.#noteChange(node);
    } else this.fieldsRead.add(name);
    if (parent?.type !== "CallExpression") return;
    const [argument] = parent.arguments;
    if (name === "sort" && !argument) this.textSorts.push(line);
    if (argument && ["defineProperty", "defineProperties", "assign"].includes(name)) this.#noteChange(argument);
  }

  #noteChange(target: AnyNode): void {
    if (target.type === "MemberExpression") this.#noteChange(target.object);
    else if (readOnlyGlobals.includes(mention(target).name)) this.changedBuiltIns.push(mention(target));
  }
}

function mention(node: AnyNode): Mention {
  const name = node.type === "Identifier" ? node.name : node.type === "Literal" ? String(node.value) : "";
  return { name, line: node.loc?.start.line ?? 1 };
}
