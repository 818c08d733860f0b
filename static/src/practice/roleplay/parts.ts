// The pieces that the pictures of both algorithms are made of.

import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";
import { live } from "lit-html/directives/live.js";
import { type Cell, logTable, type Row } from "../../views/picture/log";
import type { Key, Translator } from "../../words/i18n";
import { ballot } from "../../words/i18n";
import { termCell } from "../logs";
import type { Answer, Detail, Item, Proposal, Scene, State } from "./scene";
import { toggled } from "./scene";

/** Everything that a piece of the picture may need. */
export type Stage = {
  readonly scene: Scene;
  readonly columns: readonly number[];
  /** Empty on an unanswered printed page. */
  readonly draft: Answer;
  /** The right outcome. The picture shows it after a wrong answer too, because the verdict describes it. */
  readonly detail: Detail | undefined;
  readonly isWrong: boolean;
  readonly editable: boolean;
  /** Whether there is room for large entries. */
  readonly isLarge: boolean;
  readonly change: (part: Answer) => void;
  /** Keeps this turn's radio groups apart from others on the page. */
  readonly group: string;
  readonly words: Translator;
};

/** What the learner's server knows, by its place in the picture. */
export type Own = {
  /** Variables, next to the server. */
  readonly beside?: unknown;
  /** Its log, and whatever the learner selects. */
  readonly below?: unknown;
  /** The label of a server whose reply it has counted. */
  readonly notes?: (server: string) => string | undefined;
};

/** Raft's variables keep their names from the paper in every language. Paxos has no such names. */
const labels: Readonly<Record<string, Key>> = {
  ballot: "ui.practice.be.label.ballot",
  value: "ui.practice.be.label.value",
  promised: "ui.practice.be.label.promised",
  accepted: "ui.practice.be.label.accepted",
  leader: "role.leader",
};

/** A named value, followed by its new value if that differs. */
export function fact(name: string, value: string | number, stage: Stage, next = value): TemplateResult {
  const label = labels[name];
  return html`<span class="be-fact" ?data-decisive=${isDecisive(stage, name)}><span>${label === undefined ? name : stage.words.t(label)}</span>
    ${transition(String(value), String(next), stage.words.t)}</span>`;
}

export function isDecisive({ detail }: Stage, name: string): boolean {
  return detail?.decisive?.includes(name) ?? false;
}

function transition(value: string, next: string, t: Translator["t"]): TemplateResult {
  if (next === value) return html`<b>${value}</b>`;
  return html`<b>${value} <ins><span aria-hidden="true">→</span><span class="unseen">${t("ui.practice.be.becomes")}</span> ${next}</ins></b>`;
}

export function proposalText(proposal: Proposal | undefined, { t }: Translator): string {
  return proposal === undefined ? t("ui.practice.be.none") : t("ui.practice.be.proposal", proposal);
}

function itemText(item: Item, state: State, words: Translator): string {
  const none = words.t("ui.practice.be.none");
  switch (item) {
    case "log":
      return `[${(state.log ?? []).join(" ")}]`;
    case "promised":
      return state.promised === undefined ? none : ballot(state.promised);
    case "accepted":
      return proposalText(state.accepted, words);
    case "votedFor":
    case "leader":
      return state[item] ?? none;
    default:
      return String(state[item] ?? 0);
  }
}

/** The learner's variables. Once the turn is marked, they show what the answer changes. */
export function facts(stage: Stage, ...items: readonly Item[]): TemplateResult[] {
  const { scene, detail, words } = stage;
  const text = (item: Item, state: State): string => itemText(item, state, words);
  return items.map((item) => fact(item, text(item, scene.state), stage, text(item, detail?.after ?? scene.state)));
}

/** The message and the server each have a table, with the same columns. Index 0 only exists for pointers. */
export function logs({ columns, isLarge, words }: Stage, rows: readonly Row[]): TemplateResult {
  return logTable({
    label: words.list(rows.map(({ server }) => server)),
    look: isLarge ? "fitted" : "fitted small",
    corner: words.t("ui.practice.be.index"),
    columns: columns.map((index) => ({ index, look: index === 0 ? "origin" : undefined })),
    rows,
  });
}

export function entry(index: number, term: number, look: Partial<Cell>, words: Translator, press?: () => void): Cell {
  const { t } = words;
  const entry = t(look.committed ? "ui.practice.be.entry.committed" : "ui.practice.be.entry", { index, term });
  const label =
    press || look.struck ? t(press ? "ui.practice.be.entry.delete" : "ui.practice.be.entry.deleted", { entry }) : entry;
  return termCell(term, label, { ...look, pressed: look.struck, press }, words);
}

type Pick = {
  readonly type: "radio" | "checkbox";
  readonly name: string;
  readonly picked: boolean;
  /** Whether the right answer has it. Undefined until the turn is marked. */
  readonly right: boolean | undefined;
  readonly change: () => void;
};

/** Something in the picture that can be selected. */
export function pick(stage: Stage, { type, name, picked, right, change }: Pick, content: unknown): TemplateResult {
  const { t } = stage.words;
  const state = right === undefined ? nothing : right ? "right" : picked ? "wrong" : "other";
  return html`<label class="be-pick" ?data-picked=${picked} data-state=${state}>
    <input type=${type} name=${`${stage.group}-${name}`} .checked=${live(picked)} ?disabled=${!stage.editable} @change=${change} />
    ${content}${right === true ? html`<span class="unseen">${t("ui.practice.solution")}</span>` : nothing}
  </label>`;
}

/** One of several values for a field of the answer. */
export function option(
  stage: Stage,
  field: "commit" | "match" | "next" | "value" | "ballot",
  value: number | string,
  label: string,
): TemplateResult {
  const { draft, detail } = stage;
  const right = detail && (detail.answer[field] ?? 0) === value;
  const change = (): void => stage.change({ [field]: value });
  return pick(
    stage,
    { type: "radio", name: field, picked: draft[field] === value, right, change },
    html`<b>${label}</b>`,
  );
}

export function options(label: string, content: unknown): TemplateResult {
  return html`<div class="be-options" role="radiogroup" aria-label=${label}><span class="be-label" aria-hidden="true">${label}</span>${content}</div>`;
}

/** The variables that the learner can write to disk. */
export function disk(stage: Stage): TemplateResult {
  const { scene, draft, detail, words } = stage;
  const one = (item: Item): TemplateResult => {
    const picked = draft.keep?.includes(item) ?? false;
    const right = detail && (detail.answer.keep?.includes(item) ?? false);
    const change = (): void => stage.change({ keep: toggled(draft.keep, item) });
    const next = scene.handled ?? detail?.after ?? scene.state;
    const content = fact(item, itemText(item, scene.state, words), stage, itemText(item, next, words));
    return pick(stage, { type: "checkbox", name: item, picked, right, change }, content);
  };
  const none = pick(
    stage,
    {
      type: "checkbox",
      name: "none",
      picked: draft.keep?.length === 0,
      right: detail && (detail.answer.keep ?? []).length === 0,
      change: () => stage.change({ keep: [] }),
    },
    words.t("ui.practice.be.nothing"),
  );
  return html`<div class="be-disk" role="group" aria-label=${words.t("ui.practice.be.disk")}>${scene.items?.map(one)}${none}</div>`;
}

/** How many replies count so far, so that a majority can be seen. */
export function tally(stage: Stage, label: string, n: number): TemplateResult {
  return fact(label, stage.words.t("ui.practice.count", { i: n, n: stage.scene.servers }), stage);
}
