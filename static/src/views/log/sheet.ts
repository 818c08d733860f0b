// What the table shows of one moment, apart from its rows. No DOM: a model and a size in, columns and marks out.

import { html } from "lit-html";

import type { Scene } from "../../lesson/scene";
import { entryAt } from "../../run/entries";
import { knowledgeOf } from "../../run/knowledge";
import { baseOf, conflicts as conflictsOf, lastIndex } from "../../run/logs";
import { inForce } from "../../run/membership";
import type { Entry, Server, State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import type { Model } from "../model";
import { type Row, serverChip } from "../picture/log";
import { boldWidth } from "../ring/boxes";
import { ranges } from "../stage/server-facts";
import { sceneOf } from "../stage/staging";
import { contentOf, type Style, widthOf } from "./cells";
import { type FittedColumn, fitColumns, widthOfAll } from "./columns";
import { type Fit, nameWidth } from "./fit";
import { hearsayRow } from "./hearsay";
import { type Marks, reasonMarks, sceneMarks } from "./marks";
import { type Fact, lookOf, matters, rowOf, rowsOf, type Sheet, tickFacts, valueFact } from "./rows";
import { discussionOf } from "./topics";
import { keysOf, shownKey } from "./values";

/** The width of a column that no log has reached yet. */
const emptyColumn = 40;

/** What a table is about. It doesn't depend on the table's size. */
export type Subject = Pick<Sheet, "marks" | "countsSides"> & {
  /** From a server's viewpoint, its state has only that server. */
  readonly model: Model;
  readonly reason: string | undefined;
  readonly rows: (sheet: Sheet) => readonly Row[];
  readonly rowCount: number;
};

export function subjectOf(model: Model, alone: boolean): Subject {
  const { state, words } = model;
  const knowledge = model.viewpoint ? knowledgeOf(model.past, model.seq, state, model.viewpoint) : undefined;
  if (knowledge !== undefined) {
    const { self, names } = knowledge;
    const own = { ...model, state: { ...state, servers: [self], operations: [], messages: [] } };
    const rows = (sheet: Sheet): readonly Row[] =>
      names.map((name) => (name === self.server ? rowOf(self, own, sheet) : hearsayRow(name, knowledge, words)));
    return { model: own, reason: undefined, marks: { lines: [] }, countsSides: false, rows, rowCount: names.length };
  }
  const scene = sceneOf(model);
  const { reason, countsSides } = discussionOf(model);
  const marks = reasonMarks(reason, state, words);
  const absent = absentRows(scene, state, words);
  return {
    model,
    reason: reason?.kind,
    marks: scene ? sceneMarks(marks, scene, state, words, alone) : marks,
    countsSides,
    rows: (sheet) => [...rowsOf(model, sheet), ...absent],
    rowCount: state.servers.length + absent.length,
  };
}

/** A card may introduce a server that is yet to be added. */
function absentRows(scene: Scene | undefined, { servers }: State, { t }: Translator): readonly Row[] {
  const named = scene?.pointers.flatMap((one) => (one.kind === "server" ? [one.server] : [])) ?? [];
  return named
    .filter((name) => !servers.some(({ server }) => server === name))
    .map((name) => ({
      server: name,
      look: "hearsay shaded",
      head: serverChip({ name }),
      note: t("ui.stage.absent"),
      cell: () => undefined,
    }));
}

/** The columns after the entries. */
export function factsOf({ model, marks }: Subject, isLarge: boolean): readonly Fact[] {
  const { state, words } = model;
  const scene = sceneOf(model);
  const values = valueKeys(model, scene).map((key) => valueFact(state, key, isLarge, words));
  return [...(scene?.members ? [voterFact(state, words)] : []), ...values, ...tickFacts(marks, isLarge, words)];
}

function valueKeys({ state, viewpoint }: Model, scene: Scene | undefined): readonly string[] {
  const written = viewpoint && state.servers[0]?.log.filter(({ data }) => data?.key).at(-1)?.data?.key;
  const key = written || shownKey(state);
  if (key === undefined || (scene?.members && !scene.values)) return [];
  // A lesson about applied values compares several keys.
  return scene?.values ? [...new Set([key, ...keysOf(state.servers)])].slice(0, 3).sort() : [key];
}

/** Who each server thinks the voters are. */
function voterFact(state: State, { t }: Translator): Fact {
  const textOf = (server: Server): string => {
    const { voters, votersOutgoing = [] } = inForce(server, state);
    return voters.length === 0 ? "–" : [votersOutgoing, voters].map(ranges).filter(Boolean).join(" + ");
  };
  const head = t("ui.log.voters");
  const width = Math.ceil(Math.max(...[head, ...state.servers.map(textOf)].map((text) => boldWidth(text, 12)))) + 10;
  return { width, look: "value voters", head, of: textOf };
}

/** Whether terms decide the outcome, so that even small entries show theirs. */
function termsOf({ model, marks }: Subject, hasConflict: boolean): Style["terms"] {
  const scene = sceneOf(model);
  if (scene?.terms === false || model.hidden?.includes("terms")) return "hidden";
  const isAboutLogs = scene?.main === "logs";
  const terms = isAboutLogs ? model.state.servers.flatMap(({ log }) => log.slice(-20).map(({ term }) => term)) : [];
  // A gap in Multi-Paxos has no ballot.
  if (new Set(terms.filter(Boolean)).size > 1 || (scene?.logs && scene.namesTerms)) return "all";
  return hasConflict || marks.needsTerms ? "decide" : "quiet";
}

/** During a question or a task, the learner has to find the conflicts by comparing terms. */
export function markedConflicts(model: Model): Sheet["conflicts"] {
  const scene = sceneOf(model);
  return scene?.asks || scene?.isTask ? new Map() : conflictsOf(model.state);
}

/** The entry at the `focused` index stays in view, for keyboard users. */
export function fitSheet(subject: Subject, { width, isLarge }: Fit, focused?: number): Sheet {
  const { model, marks, countsSides } = subject;
  const { state, words } = model;
  const { servers } = state;
  const [conflicts, facts, scene] = [conflictsOf(state), factsOf(subject, isLarge), sceneOf(model)];
  const room = width - nameWidth(isLarge) - widthOfAll(facts) - 4;
  const pinned = [marks.column, ...(marks.framed ?? [])].flatMap((one) => one?.index ?? []);
  const longest = Math.max(...servers.map(lastIndex));
  // One column stands for the entries that every server has compacted. A card may point at the next entry.
  const range = [
    Math.max(1, Math.min(...servers.map(baseOf))),
    Math.max(longest, ...pinned.filter((index) => index <= longest + 1)),
  ] as const;
  const wanted = [
    focused,
    ...pinned,
    Math.min(...conflicts.values()),
    longest,
    Math.max(...servers.map(lastWrite)),
    // A lesson compares the ends of logs.
    ...(scene ? servers.map(lastIndex) : []),
  ];
  const fitted = (style: Style): readonly FittedColumn[] =>
    fitColumns(range, wanted, room, (index) => columnWidth(index, state, style, marks, words));

  let style: Style = { isLarge, terms: termsOf(subject, conflicts.size > 0) };
  let columns = fitted(style);
  // A lesson about the pattern of terms is better seen whole, as in the figures of the paper.
  if (style.terms === "all" && columns.some(({ hides }) => hides) && isPattern(servers)) {
    const only = { isLarge, terms: "only" } as const;
    const all = fitted(only);
    if (!all.some(({ hides }) => hides)) [style, columns] = [only, all];
  }
  const hidden = html`<span role="img" aria-label=${words.t("ui.log.hidden")} title=${words.t("ui.log.hidden")}>…</span>`;
  // Without no-ops, the indexes would have gaps.
  const unnumbered = model.hidden?.includes("noops") && { head: "" };
  const headed = columns
    .filter((one) => isIntroduced(one, model))
    .map((one) => (one.hides ? { ...one, head: hidden } : { ...one, ...unnumbered, look: lookOf(one.index, marks) }));
  return { columns: headed, facts, style, marks, countsSides, conflicts: markedConflicts(model) };
}

function isIntroduced({ index, hides }: FittedColumn, { state, hidden = [] }: Model): boolean {
  if (hidden.includes("logs")) return false;
  const hasMore = (one: Server): boolean => baseOf(one) >= index || (entryAt(one, index)?.type ?? "noop") !== "noop";
  return hides === true || !hidden.includes("noops") || state.servers.some(hasMore);
}

function isPattern(servers: readonly Server[]): boolean {
  const entries = servers.flatMap(({ log }) => log.slice(-20));
  return new Set(entries.map(({ term }) => term)).size >= 3 && entries.every(({ type }) => type !== "config");
}

function lastWrite(server: Server): number {
  const isWrite = ({ type }: Entry): boolean => type !== "noop" && type !== "gap";
  return server.log.slice(-20).filter(isWrite).at(-1)?.index ?? 0;
}

function columnWidth(index: number, state: State, style: Style, marks: Marks, words: Translator): number {
  // A snapshot that spans several columns already has room for its text.
  const isFirst = index === 1 || state.servers.every((one) => baseOf(one) >= index);
  const widths = state.servers.map((one) => {
    const entry = entryAt(one, index);
    if (entry === undefined)
      return isFirst && baseOf(one) === index ? boldWidth(words.t("ui.stage.snapshot"), 12) + 14 : 0;
    return widthOf(contentOf(entry, style, matters(entry, marks, state), words), style);
  });
  const heading = 7.6 * String(index).length;
  return Math.ceil(Math.max(Math.max(...widths) || emptyColumn, heading));
}
