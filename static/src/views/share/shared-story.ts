// Keeps the draft and its link up to date for all tabs of the Share dialog.

import { backfill } from "../../run/backfill";
import { loadLaterChapters } from "../../run/story/chapters";
import { address } from "../../wire/address";
import { checked, number, record } from "../../wire/json";
import type { Read } from "../../wire/request";
import { type Published, pageLanguage, publish, type StoryFile } from "../../wire/story";
import type { Translator } from "../../words/i18n";
import type { Model } from "../model";
import { pastOf, type Recording } from "../story/reel";
import { type Choices, StoryDraft } from "./story-draft";

export const draft = new StoryDraft();

/** Each run has its own draft, which lasts as long as the tab. A teacher's path stays the same from run to run. */
let storageKey = "";
let reopening: Promise<void> | undefined;
let latest: { readonly file: string; readonly answer: Promise<Published> } | undefined;
let probed: { readonly file: string; readonly refusal: Promise<Published | undefined>; isDone?: true } | undefined;

/** Gives the draft the whole branch, also after a rewind. Returns false if the server can't be reached. */
export async function loadRun({ past: known, state, travel, words }: Model, read: Read): Promise<boolean> {
  storageKey = `pg-story ${location.pathname} ${state.seed}`;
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

export function saveDraft(): void {
  try {
    sessionStorage.setItem(storageKey, JSON.stringify(draft.choices));
  } catch {
    // Where nothing can be stored, the draft lasts as long as the page.
  }
}

function savedChoices(): Choices | null {
  try {
    return JSON.parse(sessionStorage.getItem(storageKey) ?? "null") as Choices | null;
  } catch {
    return null;
  }
}

/** A story's page leads to a session whose URL names the story. */
async function reopen(): Promise<void> {
  const saved = savedChoices();
  if (saved) draft.choices = saved;
  if (saved || !location.hash.startsWith("#story=")) return;
  const file = await fetched<StoryFile>(`/api/story?${location.hash.slice(1)}`);
  if (file) draft.open(file);
  else reopening = undefined;
}

function fetched<T>(path: string): Promise<T | undefined> {
  return fetch(address(path))
    .then((response) => (response.ok ? (response.json() as Promise<T>) : undefined))
    .catch(() => undefined);
}

/** Whether the draft knows the run of its switch's other position. */
export function hasFlipped(): boolean {
  return probed?.isDone === true && probed.file === JSON.stringify(draft.probe());
}

/** Has the server record the second run, unless that is known. Returns the server's answer if it fails. */
async function loadFlipped(words: Translator): Promise<Published | undefined> {
  const probe = draft.probe();
  if (probe === undefined) return undefined;
  const file = JSON.stringify(probe);
  const load = async (): Promise<Published | undefined> => {
    const answer = await publish(file);
    const path = `/api/story/recording?story=${answer.story}&lang=${pageLanguage()}`;
    const tape = answer.story ? (await fetched<Recording>(path))?.switch : undefined;
    if (probed?.file !== file) return undefined;
    if (tape === undefined) {
      probed = undefined;
      return answer.story ? {} : answer;
    }
    draft.flipped.follow(pastOf(tape), tape.chapters.at(-1)?.until ?? 0, words);
    probed.isDone = true;
    return undefined;
  };
  if (probed?.file !== file) probed = { file, refusal: load() };
  return probed.refusal;
}

/** The link to the draft as it is now. */
export async function published(words: Translator, short = false): Promise<Published> {
  const refusal = await loadFlipped(words);
  if (refusal) return refusal;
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
