// The page's buttons. One for what is impossible now stays in place and in the tab order: it says why in its title, and when pressed
// the page says it aloud.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";

import { raise } from "../../commands/intent";
import type { Question } from "../../commands/questions/question";
import type { Translator } from "../../words/i18n";

export type Button = {
  /** What stands on it. */
  readonly label: unknown;
  readonly press: () => void;
  /** Why not, if it is impossible now. */
  readonly why?: string | undefined;
  /** Its look beside that of every chip. */
  readonly look?: string;
  readonly title?: string;
  /** What it is called where its label leaves some to what stands around it. */
  readonly name?: string;
  /** The key that does the same. */
  readonly key?: string;
  /** Whether it is on, if it is a switch. */
  readonly pressed?: boolean;
  /** Whether it has the focus when its dialog opens. */
  readonly first?: boolean;
};

export function chip({ label, press, why, look = "small", title, name, key, pressed, first = false }: Button): TemplateResult {
  return html`
    <button class="chip ${look}" type="button" ?autofocus=${first} aria-label=${name ?? nothing} title=${why ?? title ?? nothing} aria-keyshortcuts=${key ?? nothing}
      aria-pressed=${pressed === undefined ? nothing : String(pressed)} aria-disabled=${why === undefined ? nothing : "true"} @click=${press}>${label}</button>
  `;
}

/** bare is a sign alone, that can be pressed. */
export function bare(sign: unknown, name: string, press: () => void): TemplateResult {
  return html`<button class="bare" type="button" aria-label=${name} title=${name} @click=${press}>${sign}</button>`;
}

/** askButton opens the answer to a question; what that is about is said to who can't see what it stands beside. */
export function askButton(question: Question | undefined, about: string, { t }: Pick<Translator, "t">): TemplateResult | typeof nothing {
  if (question === undefined) return nothing;
  const ask = ({ currentTarget }: Event): void => raise(currentTarget, { kind: "dialog", dialog: "why", question });
  return html`<button class="chip small ask" type="button" aria-label=${`${t("ui.whyNot")} ${about}`} @click=${ask}>${t("ui.whyNot")}</button>`;
}
