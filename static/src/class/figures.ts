// The ready-made figures that a class goes through, and the versions of them that were edited in this browser.

import { recall, remember } from "../browser/storage";
import { checked, list, type Of, record, text } from "../wire/json";

const storageKey = "pg-figures";
const maxOtherVersions = 20;

/** `draft` is the key of the draft that last wrote the version, `opened` the story that it began with, and `short` the name under which a class sees it. */
const version = record({ original: text, draft: text, story: text, title: text }, { short: text, opened: text });
export type Version = Of<typeof version>;

export type Figure = Pick<Version, "story" | "title"> & Partial<Version>;

/** The latest comes first. */
export function savedVersions(): readonly Version[] {
  return checked(recall(storageKey), list(version)) ?? [];
}

function store(versions: readonly Version[]): void {
  remember(storageKey, JSON.stringify(versions));
}

/** `opened` is the story that the draft began with. Editing a version replaces it, and editing the original adds another. */
export function saveVersion(opened: string, edit: Pick<Version, "draft" | "story" | "title">): void {
  const all = savedVersions();
  const earlier = all.find(({ draft }) => draft === edit.draft) ?? all.find(({ story }) => story === opened);
  const original = earlier?.original ?? opened;
  if (original === "" || earlier?.story === edit.story) return;
  const versions = [{ original, opened, ...edit }, ...all.filter((one) => one !== earlier)];
  // The Teach page has a button that deletes a version of a ready-made figure. Others make way for newer ones.
  const oldest = versions.filter((one) => !/^(intro|fail)-[\w-]+$/.test(one.original)).slice(maxOtherVersions);
  store(versions.filter((one) => !oldest.includes(one)));
}

/** The versions that were made from a story, or from a version of it. */
export function versionsOf(story: string): readonly Version[] {
  return savedVersions().filter((one) => one.story !== story && (one.original === story || one.opened === story));
}

export function saveShortName(story: string, short: string): void {
  store(savedVersions().map((one) => (one.story === story ? { ...one, short } : one)));
}

export function deleteVersion(draft: string): void {
  store(savedVersions().filter((one) => one.draft !== draft));
}

/** Each figure's versions, followed by its original. */
export function withVersions(originals: readonly Figure[]): readonly (readonly Figure[])[] {
  const versions = savedVersions();
  return originals.map((figure) => [
    ...versions
      .filter(({ original }) => original === figure.story)
      .map((one) => ({ ...one, title: one.title || figure.title })),
    figure,
  ]);
}

/** The figure after or before the shown one, in the teacher's latest version. Other stories have no neighbors. */
export function neighbor(originals: readonly Figure[], shown: string, by: 1 | -1): Figure | undefined {
  const all = withVersions(originals);
  const index = all.findIndex((versions) => versions.some(({ story, short }) => story === shown || short === shown));
  return index < 0 ? undefined : all[index + by]?.[0];
}
