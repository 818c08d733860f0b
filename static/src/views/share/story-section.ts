// The Share dialog's first tab: the story's title, chapters and captions.

import { html, type TemplateResult } from "lit-html";
import { live } from "lit-html/directives/live.js";

import { limits, pageLanguage } from "../../wire/story";
import type { Model } from "../model";
import { type Row, retyped, type StoryDraft, typedText } from "./story-draft";

type Option = readonly [value: string, label: string];

const typedIn = ({ target }: Event): string => (target as HTMLInputElement).value;

/** `changed` is called after each edit. */
export function storySection(draft: StoryDraft, { state, words: { t } }: Model, changed: () => void): TemplateResult {
  const [{ rows, chosen }, lang] = [draft, pageLanguage()];
  const numbered = rows.map((row, i): Option => [String(i), `${i + 1}. ${draft.cardText(row).slice(0, 60)}`]);
  const pictures: Option[] = [
    ["reason", t("ui.share.show.reason")],
    ["ring", t("ui.share.show.ring")],
    ["logs", t("ui.logs")],
    ...state.servers.map(({ server }): Option => [server, t("ui.share.show.server", { server })]),
  ];
  const setEnd = (end: "from" | "until", row: Row | undefined): void => {
    draft[end] = end === "until" && row === rows.at(-1) ? undefined : row?.[end];
    if ((draft.from ?? 0) > (draft.until ?? Infinity)) [draft.from, draft.until] = [row?.from, row?.until];
  };
  const end = (name: "from" | "until", label: string, row: Row | undefined): TemplateResult => html`
    <label><span>${label}</span>
      <select name="story-${name}" @input=${(event: Event) => setEnd(name, rows[Number(typedIn(event))])}>
        ${options(numbered, String(row && rows.indexOf(row)))}
      </select>
    </label>
  `;
  const chapter = (row: Row): TemplateResult => {
    const { caption, show = "reason" } = draft.editOf(row);
    const number = { chapter: rows.indexOf(row) + 1 };
    return html`
      <li>
        <b>${t("ui.share.chapter", number)}</b>
        <select name="show" aria-label=${t("ui.share.show", number)} @input=${(event: Event) => draft.edit(row, { show: typedIn(event) })}>
          ${options(pictures, show)}
        </select>
        <textarea name="caption" rows="3" maxlength=${limits.caption} aria-label=${t("ui.share.caption", number)}
          placeholder=${draft.cardText(row)} .value=${live(typedText(caption, lang))}
          @input=${(event: Event) => draft.edit(row, { caption: retyped(caption, typedIn(event), lang) })}></textarea>
      </li>
    `;
  };
  const retitle = (event: Event): void => {
    draft.title = retyped(draft.title, typedIn(event), lang);
  };
  return html`
    <div class="story-editor" @input=${changed}>
      <label><span>${t("ui.share.title")}</span>
        <input name="title" maxlength=${limits.title} .value=${live(typedText(draft.title, lang))} @input=${retitle} />
      </label>
      <div class="ends">${end("from", t("ui.share.first"), chosen[0])}${end("until", t("ui.share.last"), chosen.at(-1))}</div>
      <p class="hint">${t("ui.share.captions", { limit: limits.caption })}</p>
      <ol class="chapters">${chosen.map(chapter)}</ol>
    </div>
  `;
}

function options(all: readonly Option[], chosen: string): readonly TemplateResult[] {
  return all.map(
    ([value, label]) => html`<option value=${value} .selected=${live(value === chosen)}>${label}</option>`,
  );
}
