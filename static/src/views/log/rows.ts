// Turns a run's servers into the rows of the log table.

import { html } from "lit-html";

import { entryAt } from "../../run/entries";
import { ineffective } from "../../run/ineffective";
import { conflicts, isChosen, lastIndex } from "../../run/logs";
import { ofHighestTerm } from "../../run/membership";
import type { Entry, Server, ServerName } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { entryLines, entryText } from "../../words/labels";
import type { Model } from "../model";
import type { Cell, Column, Marks, Row } from "../picture/log";
import type { LogLayout } from "../stage/staging";
import { last } from "../view";
import type { Place } from "./cursor";

export type LogRow = Row & { readonly hasConflict: boolean; readonly hasVoid: boolean };

export class LogRows {
  /** A cell stays the same object while its facts do, so the table skips it. */
  readonly #cells = new WeakMap<Entry, Map<ServerName, typeof cellOf>>();

  /** Without a lesson's layout, the rows also show what the leader knows of each log. */
  of(model: Model, columns: readonly Column[], cursor: Place | undefined, layout?: LogLayout): readonly LogRow[] {
    const { state, words } = model;
    const [diverges, longest] = [conflicts(state), Math.max(...state.servers.map(lastIndex))];
    const leader = layout ? undefined : ofHighestTerm(state.servers);
    return state.servers.map((server) => {
      const { server: name, log, snapshot, commitIndex, chosen, lastApplied, former = Infinity } = server;
      const [voids, conflict] = [ineffective(server, state, model.past), diverges.get(name) ?? Infinity];
      const look = `${server.status} ${server.role} ${name === model.selected ? "selected" : ""}`;
      const lag = longest - lastIndex(server);
      const cell = (index: number): Cell | undefined => {
        const entry = entryAt(server, index);
        if (entry === undefined) return undefined;
        const progress = !isChosen(server, index) ? "" : index <= lastApplied ? "Applied" : "Committed";
        const fate = index >= former ? "lost" : index >= conflict ? "conflicts" : undefined;
        return this.#cellOf(entry, name)(name, entry, progress, fate, voids.includes(index), words, layout);
      };
      const facts = [log, snapshot, commitIndex, chosen, lastApplied, former, conflict, voids.join(), lag];
      const { nextIndex, matchIndex } = leader?.peers[name] ?? {};
      const here = cursor?.server === name && cursor.index;
      return {
        server: name,
        look,
        // The panel follows the longest log, so one that ends a few columns earlier would look empty.
        head: lag < 3 ? name : html`<span data-lag=${lag} title=${words.t("ui.log.behind", { n: lag })}>${name}</span>`,
        snapshot: snapshotOf(server, words, layout === undefined),
        cell,
        marks: (index) => marksOf(name, leader, index === matchIndex, index === nextIndex, words),
        inputs: [name, columns, words, look, here, leader?.server, nextIndex, matchIndex, ...facts],
        hasConflict: conflict < Infinity,
        hasVoid: voids.length > 0,
        ...layout?.row(server),
      };
    });
  }

  #cellOf(entry: Entry, server: ServerName): typeof cellOf {
    const copies = this.#cells.get(entry) ?? new Map<ServerName, typeof cellOf>();
    const make = copies.get(server) ?? last(cellOf);
    this.#cells.set(entry, copies.set(server, make));
    return make;
  }
}

function cellOf(
  server: ServerName,
  entry: Entry,
  progress: "" | "Committed" | "Applied",
  fate: "lost" | "conflicts" | undefined,
  isVoid: boolean,
  words: Translator,
  layout: LogLayout | undefined,
): Cell {
  const { t } = words;
  const { index, term, type } = entry;
  const isGap = type === "gap";
  const what = t(`ui.log.cell${isGap ? "Gap" : progress}`, { server, index, term, text: entryText(entry, words) });
  return {
    term,
    type,
    label: [what, isVoid && t("ui.log.noEffect"), fate && t(`ui.log.${fate}`)].filter(Boolean).join(t("ui.ring.comma")),
    committed: !isGap && progress !== "",
    conflict: fate !== undefined,
    look: `${progress === "Applied" ? "applied" : ""} ${isVoid ? "void" : ""}`,
    ...(layout?.content(entry) ?? (isGap ? { text: "" } : panelContent(entry, words))),
  };
}

/** A panel's cell has room for "term 12". A ballot or a longer term is only a number. */
function panelContent(entry: Entry, words: Translator): Pick<Cell, "above" | "text"> {
  const whole = words.t("ui.ring.term", entry);
  const above = whole.length <= 7 && !whole.includes(".") ? whole : words.t("ui.log.number", entry);
  return { above, text: entryLines(entry, words).join("\n") };
}

function snapshotOf({ snapshot }: Server, { t }: Translator, inPanel: boolean): Row["snapshot"] {
  if (snapshot === undefined) return undefined;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  // Term 0 stands for entries that a trace doesn't show.
  if (term === 0) return { index, look: "unknown", text: "?", label: t("ui.trace.unknownEntries", { index }) };
  // One column of the panel has no room for the word.
  const text = inPanel && index === 1 ? "≤ 1" : t("ui.log.snapshotShort", { index });
  return { index, look: "", text, label: t("ui.log.snapshot", { index, term }) };
}

function marksOf(
  server: ServerName,
  leader: Server | undefined,
  match: boolean,
  next: boolean,
  { t }: Translator,
): Marks | undefined {
  if (!match && !next) return undefined;
  const of = { leader: leader?.server, server };
  const label = [match && t("ui.log.match", of), next && t("ui.log.next", of)].filter(Boolean).join(t("ui.ring.comma"));
  return { signs: `${match ? "▲" : ""}${next ? "►" : ""}`, label };
}
