// Reading and answering the exercise on a page.

import type { Frame, Page } from "playwright-core";
import type { Playground } from "./playground";

export type ExerciseID = {
  readonly kind: string;
  readonly level: number;
  readonly seed: number;
  readonly rung?: string;
};

/** Waits for an exercise that hasn't been marked. */
export async function exerciseOn(page: Page): Promise<ExerciseID> {
  const open = page.locator(".practice:not([data-busy]) :not(.example) > .exercise:not([data-tone])");
  return JSON.parse((await open.getAttribute("data-id")) ?? "") as ExerciseID;
}

/** Waits for the verdict, which is "right" or "wrong". */
export function marked(page: Page | Frame): Promise<string | null> {
  return page.locator(".exercise[data-tone]").getAttribute("data-tone");
}

export async function solutionOf(program: Playground, id: ExerciseID): Promise<unknown> {
  const response = await fetch(`${program.url}/api/practice/solution`, { method: "POST", body: JSON.stringify(id) });
  return ((await response.json()) as { turns: [{ given: unknown }] }).turns[0].given;
}
