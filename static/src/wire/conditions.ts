// What an experiment has set up for one of its runs.

import { address } from "./address";
import { fetch } from "./fetch";
import { checked, list, type Of, record, text } from "./json";

const conditions = record({ title: text, point: text, lines: list(text) });
export type Conditions = Of<typeof conditions>;

/** Fetches the conditions of the run that a page's `experiment` parameter names. The run is usable without them. */
export async function fetchConditions(experiment: string): Promise<Conditions | undefined> {
  const query = new URLSearchParams(experiment);
  query.set("lang", document.documentElement.lang.slice(0, 2));
  try {
    const response = await fetch(address(`/api/experiments/${encodeURIComponent(query.get("name") ?? "")}?${query}`));
    return checked(await response.text(), record({ conditions }))?.conditions;
  } catch {
    return undefined;
  }
}
