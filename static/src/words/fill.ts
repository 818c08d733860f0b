// Fills the placeholders of a text that the server has put in a data attribute.

export type Values = Readonly<Record<string, number | string>>;

export function fill(text: string | undefined, values: Values): string {
  return (text ?? "").replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));
}
