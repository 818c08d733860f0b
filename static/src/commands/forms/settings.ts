// The values that the Settings panel shows, and the command for each change. No DOM.

import type { Command, Options, ServerName, State } from "../../wire/protocol";
import type { Reason } from "../../words/refusal";
import type { Way } from "../intent";

/** Whose settings they are. With neither, they are the whole cluster's. */
export type Scope = { readonly server?: ServerName | undefined; readonly link?: Way | undefined };

export type Values = Required<Options> & State["network"] & Pick<State, "electionTimeout" | "heartbeat">;

export type Change = Partial<Values>;

export type Flag = { [Name in keyof Values]: Values[Name] extends boolean ? Name : never }[keyof Values];

type Bounds = { readonly unit: "ms" | "%" | ""; readonly least: number; readonly most: number };

/** The simulator's limit: see Config.Validate in raft/sim/config.go. */
const hourMs = 3_600_000;
const share: Bounds = { unit: "%", least: 0, most: 100 };
const count = (most: number): Bounds => ({ unit: "", least: 0, most });

/** The settings that are numbers. The election timeout and the latency are ranges, and have two. */
export const quantities = {
  electionTimeout: { unit: "ms", least: 1, most: hourMs },
  heartbeat: { unit: "ms", least: 1, most: hourMs },
  latency: { unit: "ms", least: 0.1, most: hourMs },
  loss: share,
  duplicate: share,
  reorder: share,
  clockDrift: count(999_999),
  maxBatch: count(1024),
  maxInFlight: count(1024),
  snapshotEvery: count(1_000_000),
  snapshotChunk: count(1_048_576),
} as const satisfies Readonly<Record<string, Bounds>>;

export type Quantity = keyof typeof quantities;

/** A server's or a link's own values override the cluster's. */
export function valuesOf({ server, link }: Scope, state: State): Values {
  const { options, network, electionTimeout, heartbeat, servers, links } = state;
  return {
    ...{ waitForDisk: false, ...options, ...network, electionTimeout, heartbeat },
    ...servers.find((one) => one.server === server)?.options,
    ...links.find(({ from, to }) => from === link?.from && to === link.to),
  };
}

/** A quantity in its unit. */
export function numbersOf(name: Quantity, values: Values): readonly number[] {
  if (name === "electionTimeout") return values.electionTimeout.map((micros) => micros / 1000);
  if (name === "latency") return [values.latency / 1000, (values.latency + values.jitter) / 1000];
  const { unit } = quantities[name];
  return [unit === "ms" ? values[name] / 1000 : unit === "%" ? tidy(values[name] * 100) : values[name]];
}

export function changeOf(name: Quantity, numbers: readonly number[]): Change {
  const [low = 0, high = low] = numbers.map((one) => Math.round(one * 1000));
  if (name === "electionTimeout") return { electionTimeout: [low, high] };
  if (name === "latency") return { latency: low, jitter: high - low };
  const [{ unit }, [value = 0]] = [quantities[name], numbers];
  return { [name]: unit === "ms" ? low : unit === "%" ? tidy(value / 100) : value };
}

/**
 * The numbers after a handle has moved. The lower handle moves alone until it meets the upper one, and then takes it
 * along, so that one gesture moves a range. A timeout's maximum then becomes twice its minimum, because timeouts without
 * randomness split votes (§5.2). Only the upper handle closes that range.
 */
export function dragged(name: Quantity, numbers: readonly number[], handle: number, to: number): readonly number[] {
  const [low = 0, high] = numbers;
  if (high === undefined) return [to];
  if (handle === 1) return [low, Math.max(low, to)];
  const meets = to > low && stopOf(to) >= stopOf(high);
  const pushed = meets && name === "electionTimeout" ? Math.min(2 * to, hourMs) : to;
  return [to, Math.max(high, pushed)];
}

/** The numbers after one was typed, or why the text is refused. */
export function typed(
  name: Quantity,
  numbers: readonly number[],
  field: number,
  text: string,
): { readonly numbers: readonly number[] } | { readonly refusal: Reason } {
  const { unit, least, most } = quantities[name];
  const value = parseNumber(text, unit);
  if (!(value >= least && value <= most) || (unit === "" && !Number.isInteger(value)))
    return { refusal: [unit === "" ? "ui.settings.needsWhole" : "ui.settings.needsNumber", { least, most }] };
  const [low = 0, high] = numbers;
  if (field === 1 && value < low) return { refusal: ["ui.settings.order"] };
  // Unlike a handle, a typed minimum doesn't land on the maximum in passing.
  if (field === 0 && high !== undefined && value <= high) return { numbers: [value, high] };
  return { numbers: dragged(name, numbers, field, value) };
}

/** Reads a number as people type it: with full-width digits, thousands separators, a decimal comma or its unit. */
function parseNumber(text: string, unit: Bounds["unit"]): number {
  const [, digits = "", suffix = ""] =
    /^([\d.,]+)\s*(\S*)$/.exec(text.normalize("NFKC").replace("。", ".").trim()) ?? [];
  const plain = /^[1-9]\d{0,2}(,\d{3})+(\.|$)/.test(digits) ? digits.replace(/,/g, "") : digits.replace(",", ".");
  const factor = suffix === "" || suffix === unit ? 1 : suffix === "s" && unit === "ms" ? 1000 : Number.NaN;
  return plain === "" ? Number.NaN : tidy(Number(plain) * factor);
}

/** The command for a change, without the values that stay. There is none if all of them stay. */
export function commandFor(change: Change, scope: Scope, values: Values): Command | undefined {
  const changed = Object.entries(change).filter(([name, value]) => String(value) !== String(Reflect.get(values, name)));
  return changed.length === 0 ? undefined : setting(Object.fromEntries(changed), scope);
}

/** The command that sets these values, which must all be the network's or all be the servers'. */
export function setting(change: Change, { server, link }: Scope): Command {
  if (isOfNetwork(Object.keys(change)[0] ?? "")) return { do: "network", ...link, ...change };
  return { do: "configure", ...(server && { server }), ...change };
}

export function isOfNetwork(name: string): boolean {
  return ["latency", "jitter", "loss", "duplicate", "reorder"].includes(name);
}

/** The slider's values for all three times, from 1 ms to 10 s. Ten round numbers divide each decade almost evenly. */
export const timeStops: readonly number[] = [1, 10, 100, 1000]
  .flatMap((decade) => [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8].map((one) => tidy(one * decade)))
  .concat(10_000);

/** The index of the nearest stop. A time beyond the scale is at its end. */
export function stopOf(ms: number): number {
  const distances = timeStops.map((stop) => Math.abs(Math.log(stop / ms)));
  return distances.indexOf(Math.min(...distances));
}

/** Drops the error of binary fractions, so that 7% doesn't read 7.000000000000001. */
function tidy(value: number): number {
  return Number(value.toPrecision(12));
}
