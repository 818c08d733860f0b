// An experiment's answer at a glance: a caption and a few numbers.

import { html, type TemplateResult } from "lit-html";
import type { Figure, Result } from "./api";
import { styleOf } from "./series-style";

/** Returns the answer's figures, without those of hidden series. */
export function shownFigures(result: Result, hidden: ReadonlySet<number>): readonly Figure[] {
  return result.answer?.figures.filter((figure) => !hidden.has(seriesOf(result, figure))) ?? [];
}

export function glance(result: Result, figures: readonly Figure[]): TemplateResult {
  const entry = (figure: Figure): TemplateResult => {
    const { color, symbol } = styleOf(seriesOf(result, figure));
    return html`
      <div>
        <dt><svg viewBox="-6 -6 12 12" aria-hidden="true" color="var(${color})"><path d=${symbol} /></svg>${figure.label}</dt>
        <dd class="value">${figure.value}</dd>
        ${figure.notes.map((note) => html`<dd>${note}</dd>`)}
      </div>
    `;
  };
  return html`<p>${result.answer?.caption}</p><dl data-count=${figures.length}>${figures.map(entry)}</dl>`;
}

function seriesOf({ runs }: Result, { run }: Figure): number {
  return runs[run]?.series ?? 0;
}
