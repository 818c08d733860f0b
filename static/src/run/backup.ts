// Copies of this browser's latest runs. A run is deterministic, so a server that has lost it can replay its scenario.

import { post } from "../browser/post";
import { recall, remember } from "../browser/storage";
import { address, here } from "../wire/address";
import { checked, list, number, type Of, record, text } from "../wire/json";

const storageKey = "pg-runs";
const maxRuns = 3;
/** The server refuses a longer scenario, so a run that outgrows this keeps its last copy. */
const maxLength = 512 * 1024;

/** `until` is how far the branch was played, which can be after the end of its scenario. */
const isBackup = record({ id: text, branch: number, actions: number, until: number, scenario: text });
export type Backup = Of<typeof isBackup>;

function backups(): readonly Backup[] {
  return checked(recall(storageKey) ?? undefined, list(isBackup)) ?? [];
}

/** ownSession is the ID of the page's session, unless the page is a class, an embed or read-only. */
export function ownSession(): string | undefined {
  return /^\/s\/(\w+)/.exec(here())?.[1];
}

export function backupOf(id: string | undefined): Backup | undefined {
  return backups().find((backup) => backup.id === id);
}

/** Rewinding doesn't shorten the copy of a branch. */
export function backUp(run: Backup): void {
  const all = backups();
  const old = all.find(({ id, branch }) => id === run.id && branch === run.branch);
  if (run.scenario.length > maxLength || run.actions < (old?.actions ?? 0)) return;
  const newest = { ...run, until: Math.floor(Math.max(run.until, old?.until ?? 0)) };
  remember(storageKey, JSON.stringify([newest, ...all.filter(({ id }) => id !== run.id)].slice(0, maxRuns)));
}

/** restore leaves the page for a new session with the copy of a lost one. Without a copy, `fields` say what to start. */
export function restore(id: string, fields: Readonly<Record<string, string>> = {}): void {
  const backup = backupOf(id);
  post(address(`/s/${id}`), backup ? { scenario: backup.scenario, until: String(backup.until) } : fields);
}
