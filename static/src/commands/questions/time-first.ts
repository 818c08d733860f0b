import type { Answer } from "./answer";

/** Whether the time bar belongs in the short answer. A rule comes first, and so does anything that has to be done. */
export function isAboutTime({ question, because, claims, timeBar }: Answer): boolean {
  if (question === "slow") return true;
  const hasSteps = claims.some(({ remedies }) => remedies !== undefined);
  return timeBar?.without !== undefined && because === undefined && !hasSteps;
}
