// The teacher's page: it grades a class's files in sandboxes, and plays each failing run in the picture.

import { html, nothing, render, type TemplateResult } from "lit-html";

import { saveBlob } from "../../browser/download";
import { button, card } from "../../views/card";
import type { Translator } from "../../words/i18n";
import type { Problem } from "../engine/failure";
import { stages } from "../engine/stages";
import { onDrop, showTab, watchTabs } from "../frame";
import { Player } from "../player";
import { prose } from "../reference";
import { type RunCard, reportOf } from "../run-card";
import { Sandbox } from "../sandbox";
import { Strikes } from "./strikes";
import { limits, readClass } from "./submissions";
import { csv, isPending, oneLine, problemOf, type Row } from "./table";

/** The command's default limit for a file. */
const timeoutMs = 10 * 60_000;

export class Grading {
  readonly player: Player;
  readonly #main: HTMLElement;
  readonly #words: Translator;
  readonly #runCard: RunCard;
  readonly #running = new Set<Sandbox>();
  readonly #strikes = new Strikes();
  #viewer: Sandbox;
  #rows: Row[] = [];
  #selected: Row | undefined;
  #notice: string | undefined;
  #isBusy = false;
  /** Counts the drops, so that a new one ends the work on the one before. */
  #drops = 0;

  constructor(main: HTMLElement, words: Translator) {
    this.#main = main;
    this.#words = words;
    this.#viewer = new Sandbox(main);
    this.player = new Player(
      (request) => this.#viewer.ask(request),
      words,
      (problem) => this.#report(problem),
    );
    this.#runCard = main.querySelector("pg-build-run") as RunCard;
    this.#runCard.report = {
      title: words.t("build.class.run"),
      texts: [words.t("build.class.run.how")],
      steps: [],
      lines: [],
      isPlay: false,
    };
    const task = main.querySelector("#task") as HTMLElement;
    task.replaceChildren();
    // The playground's shortcuts are single letters.
    task.addEventListener("keydown", (event) => event.stopPropagation());
    addEventListener("beforeunload", (event) => this.#isBusy && event.preventDefault());
    onDrop((files) => void this.#open(files));
    watchTabs();
    this.#draw();
  }

  get #limits(): Record<string, string> {
    return Object.fromEntries(Object.entries(limits).map(([name, n]) => [name, this.#words.number(n)]));
  }

  async #open(files: readonly File[]): Promise<void> {
    const drop = ++this.#drops;
    for (const sandbox of this.#running) sandbox.close();
    [this.#rows, this.#notice, this.#isBusy] = [[], undefined, true];
    this.#draw();
    const found = await readClass(files).catch(() => []);
    if (drop !== this.#drops) return;
    const rows: Row[] = [...(found ?? [])];
    this.#rows = rows;
    if (rows.length === 0)
      this.#notice = this.#words.t(found ? "build.class.nothing" : "build.check.limits", this.#limits);
    this.#draw();
    const grade = async (queue: number[], isLastTry: boolean): Promise<void> => {
      for (let i = queue.shift(); i !== undefined && drop === this.#drops; i = queue.shift()) {
        const row = await this.#grade(rows[i] as Row);
        if (isLastTry || row.obstacle === undefined) rows[i] = row;
        this.#draw();
      }
    };
    const pending = (): number[] => rows.flatMap((row, i) => (isPending(row) ? [i] : []));
    // The files that were running when the tab crashed go first and alone, so that a second crash identifies one.
    await grade(
      pending().filter((i) => this.#strikes.of(rows[i]?.name ?? "") > 0),
      true,
    );
    const [queue, workers] = [pending(), Math.min(navigator.hardwareConcurrency || 2, 8)];
    await Promise.all(Array.from({ length: workers }, () => grade(queue, false)));
    // Sandboxes can share a process, so a file that exhausts its memory may have ended its neighbors too.
    await grade(pending(), true);
    if (drop === this.#drops) this.#isBusy = false;
    this.#draw();
  }

  /** Each file gets a separate sandbox, so that one student's code can't affect another's grade. */
  async #grade(row: Row): Promise<Row> {
    if (this.#strikes.of(row.name) > 1) return { ...row, obstacle: "stuck" };
    const sandbox = new Sandbox(this.#main);
    this.#running.add(sandbox);
    const timer = setTimeout(() => sandbox.close(), timeoutMs);
    const grade = await this.#strikes.during(row.name, () => sandbox.ask({ do: "grade", source: row.code ?? "" }));
    clearTimeout(timer);
    sandbox.close();
    this.#running.delete(sandbox);
    const { problem } = grade;
    if (problem?.code === "noWorker") return { ...row, obstacle: "noWorker" };
    const isUnknown = problem ? problem.code === "stuck" : grade.passed === undefined;
    return isUnknown ? { ...row, obstacle: "stuck" } : { ...row, grade: { passed: 0, ...grade } };
  }

  #watch(row: Row): void {
    const { code: source = "", grade: { plan } = {} } = row;
    if (plan === undefined) return;
    this.#selected = row;
    this.#viewer.close();
    this.#viewer = new Sandbox(this.#main);
    showTab("picture");
    this.#draw();
    void this.player.show({ source, plan, actions: [] });
  }

  #report(obstacle: Problem | undefined): void {
    const row = this.#selected as Row;
    const report = reportOf(this.player.shown, obstacle, this.#words);
    const back = { label: this.#words.t("build.play.back"), press: () => this.#watch(row) };
    this.#runCard.report = { ...report, actions: report.isPlay ? [back] : [] };
  }

  #draw(): void {
    const [{ t }, rows] = [this.#words, this.#rows];
    const done = rows.filter((row) => !isPending(row)).length;
    const choose = ({ target }: Event): void => {
      const input = target as HTMLInputElement;
      if (input.files?.length) void this.#open([...input.files]);
      input.value = "";
    };
    const save = (): void => saveBlob(new Blob([csv(rows, this.#words)], { type: "text/csv" }), "grades.csv");
    const chooser = html`<label class="press ${rows.length > 0 ? "" : "main"}"><input class="unseen" type="file" multiple @change=${choose} />${t("build.class.choose")}</label>`;
    const view = card({
      title: t("build.class.title"),
      body: html`<div role="alert">${this.#notice && html`<p class="callout warning">${this.#notice}</p>`}</div>
        ${
          rows.length > 0
            ? html`<progress max=${rows.length} value=${done} aria-label=${t("build.class.title")}></progress>
          <div class="grades" role="group" aria-label=${t("build.class.files")} tabindex="0"><table>
            <tr><th scope="col">${t("build.drawer.file")}</th><th scope="col">${t("build.class.stage")}</th></tr>
            ${rows.map((row) => this.#row(row))}
          </table></div>`
            : html`<div class="target"><p>${t("build.class.about")}</p>${chooser}<p>${t("build.class.private")}</p><p>${t("build.class.limits", this.#limits)}</p></div>`
        }`,
      footer:
        (this.#isBusy || rows.length > 0) &&
        html`<p role="status">${rows.length > 0 ? t("build.class.progress", { done, n: rows.length }) : t("build.class.reading")}</p>
        ${rows.length > 0 ? [chooser, button({ label: t("build.class.csv"), press: save, disabled: this.#isBusy }, "main")] : nothing}`,
    });
    document.body.dataset["state"] = this.#isBusy ? "checking" : "done";
    render(view, this.#main.querySelector("#task") as HTMLElement);
  }

  #row(row: Row): TemplateResult {
    const { grade } = row;
    const problem = prose(problemOf(row, this.#words));
    // The archive's name is the same in every row.
    const name = oneLine(row.name.replace(/^[^/]*\.zip\//i, ""));
    return html`<tr aria-current=${row === this.#selected ? "true" : nothing}>
      <td><b>${name}</b>${grade?.plan ? html`<button type="button" @click=${() => this.#watch(row)}>▶\uFE0E ${problem}</button>` : problem}</td>
      <td ?data-passed=${grade?.passed === stages.length}>${grade?.passed ?? (isPending(row) ? "…" : "–")}</td>
    </tr>`;
  }
}
