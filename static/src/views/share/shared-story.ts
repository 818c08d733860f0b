// Keeps the draft and its link up to date for all tabs of the Share dialog.

import { backfill } from "../../run/backfill";
import { loadLaterChapters } from "../../run/story/chapters";
import { address } from "../../wire/address";
import { checked, number, record } from "../../wire/json";
import type { Read } from "../../wire/request";
import { type Published, pageLanguage, publish, type StoryFile } from "../../wire/story";
import type { Model } from "../model";
import { StoryDraft } from "./story-draft";

export const draft = new StoryDraft();

let reopening: Promise<void> | undefined;
let latest: { readonly file: string; readonly answer: Promise<Published> } | undefined;

/** Gives the draft the whole branch, also after a rewind. Returns false if the server can't be reached. */
export async function loadRun({ past: known, travel, words }: Model, read: Read): Promise<boolean> {
  reopening ??= reopen();
  await reopening;
  const branch = travel.branch ?? 0;
  const scenario = checked(await read(`scenario?branch=${branch}`), record({ until: number }));
  if (scenario === undefined) return false;
  const past = known.copy();
  await backfill(past, read);
  await loadLaterChapters(past, branch, read);
  draft.follow(scenario, past, words);
  return true;
}

/** A story's page leads to a session whose URL names the story. */
async function reopen(): Promise<void> {
  if (!location.hash.startsWith("#story=")) return;
  const response = await fetch(address(`/api/story?${location.hash.slice(1)}`)).catch(() => undefined);
  if (response?.ok) draft.open((await response.json()) as StoryFile);
  else reopening = undefined;
}

/** The link to the draft as it is now. */
export async function published(short = false): Promise<Published> {
  const file = JSON.stringify(draft.file());
  if (short || latest?.file !== file) latest = { file, answer: publish(file, short) };
  const answer = await latest.answer;
  if (answer.story === undefined) latest = undefined;
  return answer;
}

/** The same with the card's captions written out, for the animation. */
export function publishedWithCaptions(): Promise<Published> {
  return publish(JSON.stringify(draft.file(pageLanguage())));
}
