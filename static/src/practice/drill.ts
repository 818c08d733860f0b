// One exercise after another, for as long as the learner likes: mixed, on one idea, or of one kind.

import { html, nothing } from "lit-html";

import { recall, remember } from "../browser/storage";
import { localProgress } from "../lesson/saved";
import { openExerciseKey } from "../lesson/saved-practice";
import { address } from "../wire/address";
import { checked, list, number, record, text } from "../wire/json";
import type { Translator } from "../words/i18n";
import type { Catalog, Exercise, ExerciseID, Wanted } from "./api";
import { answer, exerciseID, levels, randomSeed } from "./api";
import { Journal } from "./journal";
import { press } from "./press";
import { attemptsOn, dayOf, drawIdea, dueReview, ideasToMix, keyOf, levelAfter } from "./schedule";
import { isFinished, Sitting } from "./sitting";

const unfinished = record({ page: text, day: number, id: exerciseID, answers: list(answer) });

export class Drill {
  readonly #catalog: Catalog;
  readonly #words: Translator;
  readonly #journal: Journal;
  readonly #sitting: Sitting;
  /** Undefined if the kinds are mixed. */
  readonly #kind: string | undefined;
  /** An exported site renders its pages in advance, so only the script can read the query. */
  readonly #query = new URLSearchParams(location.search);
  readonly #asked: ExerciseID[] = [];
  #isSaved = true;

  constructor(element: HTMLElement, catalog: Catalog, words: Translator) {
    this.#catalog = catalog;
    this.#words = words;
    this.#kind = catalog.kinds.find(({ id }) => id === element.dataset["kind"])?.id;
    this.#journal = new Journal(catalog.saves);
    this.#sitting = new Sitting(element, {
      words,
      header: (exercise) => this.#header(exercise),
      onward: () => press(words.t("ui.practice.next"), () => this.#next(), "main"),
      opened: (exercise, answers) => this.#remember(exercise, answers),
      answered: (exercise, answers) => this.#answered(exercise, answers),
      notice: () => (this.#isSaved ? nothing : html`<p class="aside">${words.t("ui.practice.unsaved")}</p>`),
    });
  }

  start(): void {
    void this.#journal.sync();
    const saved = checked(recall(openExerciseKey), unfinished);
    const seed = this.#query.get("seed");
    if (saved?.page === this.#page && saved.day === dayOf(Date.now()))
      this.#sitting.open(saved.id, saved.answers, false);
    else this.#sitting.open(seed ? { ...this.#fresh(), ...this.#linked(Number(seed)) } : this.#wanted(), [], false);
  }

  /** Identifies the page in any language. */
  get #page(): string {
    return [this.#kind, ...["idea", "level", "seed"].map((name) => this.#query.getAll(name))].join(" ");
  }

  /** A link with a seed must give everyone the same exercise, whatever their level. */
  #linked(seed: number): { readonly level: number; readonly seed: number } {
    return { level: Number(this.#query.get("level") || 1), seed };
  }

  #next(): void {
    const { exercise } = this.#sitting;
    if (exercise !== undefined) this.#asked.push(exercise.id);
    // Skipping the rest of an exercise doesn't undo a mistake in it.
    if (exercise && !isFinished(exercise) && exercise.turns.some(({ mark }) => mark?.right === false)) {
      void this.#journal.record(exercise);
    }
    this.#sitting.open(this.#wanted());
  }

  #wanted(): Wanted {
    const ideas = this.#query.getAll("idea");
    const relevant = this.#journal.history.attempts.filter(
      ({ kind, idea }) => kind === (this.#kind ?? kind) && (ideas.length === 0 || ideas.includes(idea)),
    );
    return (this.#query.has("level") ? undefined : dueReview(relevant, Date.now(), this.#asked)) ?? this.#fresh();
  }

  #fresh(): Wanted {
    const { attempts } = this.#journal.history;
    const [kind, seed, fixed] = [this.#kind, randomSeed(), Number(this.#query.get("level"))];
    if (kind !== undefined) {
      const own = attempts.filter((attempt) => attempt.kind === kind);
      return { kind, seed, level: fixed || levelAfter(own, levels) };
    }
    const progress = localProgress();
    const named = this.#catalog.ideas.filter(({ id }) => this.#query.getAll("idea").includes(id));
    const mix =
      named.length > 0
        ? named
        : ideasToMix(this.#catalog.ideas, ({ lessons }) => lessons.some(({ id }) => id in progress), attempts);
    const last = this.#sitting.exercise;
    const { id = "", top = 1 } = drawIdea(mix, attempts, last?.idea, Math.random()) ?? {};
    return { idea: id, seed, level: fixed || levelAfter(attemptsOn(attempts, id), top), avoid: last?.id.kind };
  }

  #remember(exercise: Exercise, answers: readonly unknown[]): void {
    const saved = { page: this.#page, day: dayOf(Date.now()), id: exercise.id, answers };
    remember(openExerciseKey, isFinished(exercise) ? "" : JSON.stringify(saved));
  }

  #answered(exercise: Exercise, answers: readonly unknown[]): void {
    this.#remember(exercise, answers);
    if (!isFinished(exercise)) return;
    void this.#journal.record(exercise).then((isSaved) => {
      this.#isSaved = isSaved;
      this.#sitting.draw();
    });
  }

  #header(exercise: Exercise | undefined): unknown {
    if (exercise === undefined) return nothing;
    const { t } = this.#words;
    const isEmbed = document.body.classList.contains("framed");
    const isReview = this.#journal.history.attempts.some(
      (attempt) => keyOf(attempt) === keyOf(exercise.id) && !attempt.right && dayOf(attempt.at) < dayOf(Date.now()),
    );
    const idea = this.#catalog.ideas.find(({ id }) => id === exercise.idea)?.title;
    return html`
      <a class="where" href=${address("/practice")} target=${isEmbed ? "_blank" : nothing} title=${t("ui.practice.overview")}>
        <b>${idea}</b><span>${isReview ? t("ui.practice.again") : t("ui.practice.level", exercise.id)}</span>
      </a>
      ${isFinished(exercise) ? nothing : press(t("ui.practice.skip"), () => this.#next(), "plain skip-exercise")}`;
  }
}
