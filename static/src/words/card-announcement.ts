// What a screen reader is told when a card changes.

import type { Translator } from "./i18n";

export type CardText = {
  /** Where an exercise is in its round. Two exercises in a row can have the same text. */
  readonly position?: string;
  readonly title: string;
  readonly paragraphs: readonly string[];
  /** The label of the main button, or those of the choices. */
  readonly actions: readonly string[];
};

/** The title, the new text and the next action, or "" if nothing is new. A title that was just `heard` isn't repeated. */
export function announcement(
  before: CardText | undefined,
  now: CardText,
  heard: readonly string[],
  { t }: Translator,
): string {
  const { position, title, paragraphs, actions } = now;
  const added =
    position && position !== before?.position
      ? [position, ...paragraphs]
      : paragraphs.filter((text) => !before?.paragraphs.includes(text));
  const isNewCard = title !== before?.title || (added.length > 0 && added.length === paragraphs.length);
  const texts = isNewCard && !heard.includes(title) ? [title, ...added] : added;
  const hasNewAction = actions.length === 1 && actions[0] !== before?.actions[0];
  if (!isNewCard && added.length === 0 && !hasNewAction) return "";
  const action = actions.map(asSentence).join(" ");
  const next = action ? [t(actions.length > 1 ? "ui.announce.choices" : "ui.announce.next", { action })] : [];
  return [...texts.map(asSentence), ...next].join(" ");
}

/** Punctuation makes speech pause. */
function asSentence(text: string): string {
  return /[.?!:…。？！：][”)）]?$/.test(text) ? text : `${text}.`;
}
