// A server's fields as text, and what a call changed in them.

import { maxItems, show } from "./data";

type Field = { readonly text: string; readonly parts: ReadonlyMap<string, string> | undefined };

export type Printed = ReadonlyMap<string, Field>;

export function printed(memory: object, earlier?: Printed): Printed {
  return new Map(
    Object.entries(memory).map(([name, value]) => {
      const [text, old] = [show(value), earlier?.get(name)];
      return [name, old?.text === text && !Array.isArray(value) ? old : { text, parts: partsOf(value) }];
    }),
  );
}

/** A long list keeps only its end, where a log changes. */
function partsOf(value: unknown): Field["parts"] {
  if (Array.isArray(value)) {
    const start = Math.max(0, value.length - maxItems);
    const items = Array.from(value.slice(start), (item, i) => [`[${start + i}]`, show(item, 1)] as const);
    return new Map([[".length", String(value.length)], ...items]);
  }
  if (typeof value !== "object" || value === null || Symbol.iterator in value) return undefined;
  return new Map(Object.entries(value).map(([key, item]) => [`.${key}`, show(item, 1)]));
}

export function changes(before: Printed, after: Printed): readonly string[] {
  const change = (name: string, old: string | undefined, text: string | undefined): readonly string[] =>
    old === text ? [] : [old === undefined ? `${name}: ${text}` : `${name}: ${old} → ${text}`];
  return [...after].flatMap(([name, { text, parts }]) => {
    const old = before.get(name);
    if (parts === undefined || old?.parts === undefined) return change(name, old?.text, text);
    const oldParts = old.parts;
    const [length, oldLength] = [Number(parts.get(".length")), Number(oldParts.get(".length"))];
    // A list's new items imply its length, and its length implies the items that are gone.
    const isNews = (key: string): boolean =>
      key === ".length"
        ? length < oldLength || length > oldLength + maxItems
        : !key.startsWith("[") || (parts.has(key) && Number(key.slice(1, -1)) >= oldLength - maxItems);
    return [...new Set([...parts.keys(), ...oldParts.keys()])]
      .filter(isNews)
      .flatMap((key) => change(name + key, oldParts.get(key), parts.get(key)));
  });
}
