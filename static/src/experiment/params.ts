// Converts between slider positions and the query that URLs and the API use.

import type { Experiment, Param } from "./api";

/** Returns a query with a value for every slider, and with nothing that the experiment doesn't accept. */
export function completeQuery({ params }: Pick<Experiment, "params">, query: string): string {
  const given = new URLSearchParams(query);
  const complete = new URLSearchParams();
  for (const param of params) complete.set(param.name, given.get(param.name) || valueAt(param, param.default));
  for (const name of ["series", "runs", "seed"]) {
    const value = given.get(name);
    if (value) complete.set(name, value);
  }
  return complete.toString();
}

export function withPosition(query: string, param: Param, position: number): string {
  const changed = new URLSearchParams(query);
  changed.set(param.name, valueAt(param, position));
  return changed.toString();
}

export function positionOf(param: Param, query: string): number {
  const value = new URLSearchParams(query).get(param.name);
  return param.choices?.findIndex(({ name }) => name === value) ?? Number(value);
}

/** Returns the parameters whose values differ between two complete queries. */
export function changedParams(params: readonly Param[], a: string, b: string): readonly Param[] {
  return params.filter((param) => positionOf(param, a) !== positionOf(param, b));
}

/** Returns the indexes of the series that a query asks for. */
export function seriesIn({ series }: Pick<Experiment, "series">, query: string): readonly number[] {
  const names = new URLSearchParams(query).get("series")?.split(",");
  return series.flatMap(({ name }, index) => (names === undefined || names.includes(name) ? [index] : []));
}

/** Returns the indexes of the series that a link hides. They still run, so hiding one doesn't change the others' results. */
export function hiddenIn({ series }: Pick<Experiment, "series">, query: string): Set<number> {
  const names = new URLSearchParams(query).get("hide")?.split(",") ?? [];
  return new Set(series.flatMap(({ name }, index) => (names.includes(name) ? [index] : [])));
}

function valueAt({ choices }: Param, position: number): string {
  return choices?.[position]?.name ?? String(position);
}
