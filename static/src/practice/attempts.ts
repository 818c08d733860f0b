// A student's finished attempts at one graded exercise or question, for the teacher and for the student.

import { html, nothing, render } from "lit-html";

import type { Translator } from "../words/i18n";
import type { Exercise, ExerciseID } from "./api";
import { choice } from "./press";
import { sheet } from "./sheet";

export type Attempt = {
  readonly id: ExerciseID;
  readonly turns: Exercise["turns"];
  /** When each turn was answered. */
  readonly times: readonly string[];
};

export function showAttempts(main: HTMLElement, attempts: readonly Attempt[], words: Translator): void {
  main.querySelectorAll<HTMLElement>("[data-attempt]").forEach((section, i) => {
    const attempt = attempts[i];
    attempt?.turns.forEach((_, turn) => {
      const element = section.appendChild(document.createElement("div"));
      element.className = "practice";
      showTurn(element, attempt, turn, words);
    });
  });
}

type Shown = "marked" | "given" | "asked";

/** Marking adds the outcome to the picture, which may cover the student's answer, so buttons take it away again. */
function showTurn(element: HTMLElement, attempt: Attempt, i: number, words: Translator, shown: Shown = "marked"): void {
  const { id, turns, times } = attempt;
  const turn = turns[i];
  if (turn === undefined) return;
  const time = new Date(times[i] ?? "").toLocaleTimeString(document.documentElement.lang);
  const position = words.t("ui.practice.turn", { i: i + 1, n: turns.length });
  const given = turn.given ?? undefined;
  const answered = { draft: shown === "asked" ? undefined : given, mark: shown === "marked" ? turn.mark : undefined };
  const toggle = (to: Shown, label: string): unknown =>
    choice(label, shown === to, () => showTurn(element, attempt, i, words, shown === to ? "marked" : to));
  const view = sheet(
    id,
    { question: turn.question, ...answered, editable: false, setDraft: () => undefined, words },
    {
      header: turns.length === 1 ? nothing : html`<span class="turn">${position} · ${time}</span>`,
      notice:
        given === undefined
          ? html`<p><b>${words.t("ui.practice.graded.answer", { answer: words.t("ui.practice.exam.pass") })}</b></p>`
          : nothing,
      actions: [
        toggle("asked", words.t("ui.practice.graded.asked")),
        given === undefined ? nothing : toggle("given", words.t("ui.practice.graded.given")),
      ],
    },
  );
  render(view, element);
}
