// What the first picture does without, fetched after it: the guide of a lesson, menus and dialogs, what happened before
// the page was opened, the glossary.

import type { Panel } from "../browser/panels";
import type { Opening } from "../commands/intent";
import type { Past, Recorded } from "../run/past";
import type { Chronicle } from "../run/story/chronicle";
import type { Model } from "../views/model";
import type { View } from "../views/view";
import type { Room } from "../wire/class";
import type { Surroundings } from "../wire/connection";
import type { Read, readBy } from "../wire/request";
import type { storyteller } from "../words/story";
import type { Boot } from "./boot";
import type { Explainer } from "./explainer";
import type { RenderLoop } from "./render-loop";

/** Loaders fetch the scripts that the first picture does without. */
export type Loaders = {
  /** Opens the line to what the page shows, where that is no session of the server. */
  readonly line?: Surroundings["open"];
  /** Menus and notices. */
  readonly deferred: () => Promise<Deferred>;
  /** The guide of a lesson. */
  readonly lesson: () => Promise<unknown>;
  /** The cause and the repair at the end of a story. */
  readonly explainer: () => Promise<{ readonly explainer: (stream: () => string, redraw: () => void) => Explainer }>;
  /** The other algorithm, on a second stage. */
  readonly beside: () => Promise<{ readonly showBeside: (boot: Boot) => void }>;
  /** The bar, the question and the dialogs of a class. */
  readonly class: () => Promise<Classroom>;
  /** The dialogs by which a run is given away. */
  readonly share: () => Promise<{ readonly define: (boot: Boot) => boolean }>;
  /** The dialog that repeats a run with other seeds. */
  readonly repeat: () => Promise<{ readonly define: (stream: string) => boolean }>;
  /** What an embed's page tells the page around it. */
  readonly embedded: () => Promise<{ readonly Host: new (stream: () => string) => Host }>;
  /** Elements that the page does without until they are asked for. */
  readonly late: Readonly<Record<Panel | "chapters" | "dialogs" | "unusual" | "rule" | "split" | "table", () => Promise<unknown>>>;
};

type Deferred = {
  readonly open: (views: readonly View[], asked: Opening, read: Read) => void;
  readonly explain: (views: readonly View[], language: string) => Promise<Model["marked"]>;
  readonly readBy: typeof readBy;
  readonly backfill: typeof Chronicle.backfill;
  readonly storyteller: typeof storyteller;
};

type Classroom = { readonly told: (before: Room | undefined, frame: unknown) => Room | undefined };

export type Host = { readonly tell: (events: readonly Recorded[]) => void };

export class LazyScripts {
  readonly #load: Loaders;
  readonly #boot: Boot;
  readonly #loop: RenderLoop;
  readonly #came: (deferred: Deferred) => void;
  #deferred: Promise<Deferred> | undefined;
  readonly #brought = new Set<string>();
  #backfilled: number | undefined;
  #classroom: Promise<Classroom> | undefined;
  #explainer: Explainer | "requested" | undefined;
  #room: Room | undefined;
  #marked: Model["marked"] = (texts) => texts;

  /** came is called when the script of menus and dialogs is there. */
  constructor(load: Loaders, boot: Boot, loop: RenderLoop, came: (deferred: Deferred) => void) {
    this.#load = load;
    this.#boot = boot;
    this.#loop = loop;
    this.#came = came;
  }

  /** Marks the terms in texts, once the glossary is there. */
  get marked(): Model["marked"] {
    return this.#marked;
  }

  /** A page of a lesson shows it as soon as its script is there; what the server wrote stands until then. */
  async guide(): Promise<void> {
    const { lesson, beside } = this.#boot;
    if (lesson === undefined && beside === undefined) return;
    const [other] = await Promise.all([beside && this.#load.beside(), lesson && this.#load.lesson()]);
    other?.showBeside(this.#boot);
    this.#loop.gather();
  }

  /** The class that this page is of, as far as it was told. */
  get room(): Room | undefined {
    return this.#room;
  }

  /** enter takes what was told of the class, as soon as its script is there. */
  async enter(frame: unknown): Promise<void> {
    await this.#fetch();
    this.#classroom ??= this.#load.class().catch((error: unknown) => {
      this.#classroom = undefined;
      throw error;
    });
    const { told } = await this.#classroom;
    const first = this.#room === undefined;
    this.#room = told(this.#room, frame);
    if (first) this.#loop.gather();
    this.#loop.wake();
  }

  /** open shows a menu or a dialog; it fails if its script can't be had. */
  async open(asked: Opening): Promise<void> {
    const deferred = await this.#fetch();
    if (asked.kind === "dialog" && ["rule", "rules", "experiments", "failure"].includes(asked.dialog)) await this.bring("rule");
    if (asked.kind === "dialog" && ["client", "compare", "links", "members", "network", "options", "partition", "why"].includes(asked.dialog)) await this.bring("dialogs");
    // The palette leads to these dialogs, and Why? must be able to say that the connection is lost.
    if (asked.kind === "dialog" && asked.dialog === "palette") void this.bring("dialogs").catch(() => undefined);
    if (asked.kind === "dialog" && (asked.dialog === "share" || asked.dialog === "embed")) {
      const { define } = await this.#load.share();
      if (define(this.#boot)) this.#loop.gather();
    }
    if (asked.kind === "dialog" && asked.dialog === "repeat" && (await this.#load.repeat()).define(this.#boot.stream)) this.#loop.gather();
    deferred.open(this.#loop.views, asked, deferred.readBy(this.#boot.stream));
  }

  /** bring fetches an element that is asked for, once. */
  async bring(element: keyof Loaders["late"]): Promise<void> {
    if (this.#brought.has(element)) return;
    await this.#load.late[element]();
    this.#brought.add(element);
    this.#loop.gather();
  }

  /** backfill asks for what happened before what the page knows, once for each beginning that it has had. */
  backfill(past: Past): void {
    if (past.firstSeq === this.#backfilled) return;
    this.#backfilled = past.firstSeq;
    this.#fetch()
      .then(({ backfill, readBy }) => backfill(past, readBy(this.#boot.stream), this.#boot.control))
      .then(
        (found) => found && this.#loop.wake(),
        () => (this.#backfilled = undefined), // whatever needs it next tries again
      );
  }

  /** Ends the story on its cause. That script loads at the first surprise or broken rule, and the card works without it. */
  explained(model: Model): Model {
    if (model.tour === "on") return model;
    if (typeof this.#explainer === "object") return { ...model, story: this.#explainer.storyOf(model) };
    if (this.#explainer === undefined && model.hasStory && (model.story?.facts.isSurprise || model.state.broken.length > 0)) {
      this.#explainer = "requested";
      const redraw = (): void => this.#loop.wake();
      this.#load.explainer().then(({ explainer }) => (this.#explainer = explainer(() => this.#boot.stream, redraw))).then(redraw, () => undefined);
    }
    return model;
  }

  /** forget makes backfill ask anew, of another run. */
  forget(): void {
    this.#backfilled = undefined;
  }

  #fetch(): Promise<Deferred> {
    this.#deferred ??= this.#load.deferred().then(
      (deferred) => {
        this.#came(deferred);
        this.#loop.gather();
        void this.#explain(deferred);
        if (document.querySelector("pg-chapters")) this.bring("chapters").catch(() => undefined);
        return deferred;
      },
      (error: unknown) => {
        this.#deferred = undefined;
        throw error;
      },
    );
    return this.#deferred;
  }

  async #explain({ explain }: Deferred): Promise<void> {
    this.#marked = await explain(this.#loop.views, this.#boot.htmlLang);
    this.#loop.wake();
  }
}
