// A story that the teacher presents. It plays below the class's bar, and every student's player follows the teacher's.

import { html, nothing, type TemplateResult } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";

import { address } from "../../wire/address";
import type { ClassCommand } from "../../wire/class";
import { fetch } from "../../wire/fetch";
import { isObject } from "../../wire/json";
import { pageLanguage, presentFragment, publish } from "../../wire/story";
import type { Model } from "../model";
import { directionOf } from "../story/progress";
import type { View } from "../view";

/** A teacher who drags the slider sends a place at most this often. */
const paceMs = 200;

/** A student who works on their own cluster isn't interrupted. */
export function showsStory({ room, control }: Model): boolean {
  return room?.story !== undefined && !room.ended && !(room.role === "student" && control);
}

/** Every student receives the story's name with each of the teacher's moves, so a link that holds a whole story is shortened. */
async function shortened(story: string): Promise<string> {
  if (!story.includes(".")) return story;
  const file = await fetch(address(`/api/story?story=${story}`))
    .then((response) => response.text())
    .catch(() => "");
  return (await publish(file, true)).story ?? story;
}

export class ClassStory {
  readonly #host: HTMLElement;
  readonly #send: (command: ClassCommand) => void;
  /** The story that this page presents, if it is the teacher's. */
  #led: string | undefined;
  /** The story that is about to replace it. Until then, a report from the old story's player would bring that one back. */
  #next: string | undefined;
  /** What each frame was last told. */
  readonly #opened = new WeakMap<Element, string>();
  #place = "";
  #sending: ReturnType<typeof setTimeout> | undefined;

  constructor(host: HTMLElement, send: (command: ClassCommand) => void) {
    this.#host = host;
    this.#send = send;
    addEventListener("message", (event) => this.#heard(event));
    addEventListener("keydown", (event) => this.#pressed(event), { capture: true });
  }

  get #frame(): HTMLIFrameElement | null {
    return this.#host.querySelector(".class-story iframe");
  }

  stop(): void {
    this.#led = this.#next = undefined;
    this.#send({ do: "present" });
  }

  view(model: Model): TemplateResult | typeof nothing {
    if (!showsStory(model)) return nothing;
    const label = model.words.t("ui.share.story");
    return html`
      <section class="class-story" role="main" aria-label=${label}>
        <h1 class="unseen">${label}</h1>
        ${keyed(model.room?.story?.story, html`<iframe title=${label}></iframe>`)}
        <pg-poll></pg-poll>
      </section>
    `;
  }

  drawn(model: Model): void {
    const { room, status } = model;
    document.body.toggleAttribute("data-class-story", showsStory(model));
    this.#host.querySelector<View>("pg-poll")?.draw(model);
    const isTeacher = room?.role === "teacher";
    // "Show to a class" leads here, and names the story in the fragment.
    const isPresenting = isTeacher && location.hash.startsWith(presentFragment);
    if (isPresenting) this.#host.toggleAttribute("data-awaits-story", true);
    if (isPresenting && status === "open") {
      const story = location.hash.slice(presentFragment.length);
      history.replaceState(history.state, "", location.pathname + location.search);
      void shortened(story).then((name) => {
        this.#next = name;
        this.#send({ do: "present", story: name });
      });
    }
    const frame = this.#frame;
    if (frame === null || room?.story === undefined) return;
    const { story, place } = room.story;
    this.#host.removeAttribute("data-awaits-story");
    if (story === this.#next) this.#next = undefined;
    // The teacher's player is the source of the place, so it only needs it after a reload.
    if (isTeacher ? this.#opened.has(frame) : this.#opened.get(frame) === place) return;
    this.#opened.set(frame, place);
    this.#led = isTeacher ? story : undefined;
    const { theme = "auto" } = document.documentElement.dataset;
    const query = new URLSearchParams({ story, lang: pageLanguage(), theme });
    frame.contentWindow?.location.replace(address(`/embed?${query}#class=${room.role}&${place}`));
    if (isTeacher) frame.focus();
  }

  /** After a click on the bar, a remote still moves the story, and no shortcut reaches the hidden cluster. */
  #pressed(event: KeyboardEvent): void {
    const [frame, { key, shiftKey, target }] = [this.#frame, event];
    if (frame === null || event.altKey || event.ctrlKey || event.metaKey || !(target instanceof Element)) return;
    // The period is the curtain's key.
    if (key === "." || target.closest("dialog, input, .site-menu")) return;
    event.stopPropagation();
    if (this.#led === undefined || directionOf(event) === undefined) return;
    if (key === " " && target.closest("button")) return;
    event.preventDefault();
    frame.focus();
    frame.contentWindow?.dispatchEvent(new KeyboardEvent("keydown", { key, shiftKey }));
  }

  #heard({ source, data }: MessageEvent<unknown>): void {
    const frame = this.#frame;
    if (this.#led === undefined || frame === null || source !== frame.contentWindow) return;
    // A remote should keep working after it has gone past the last chapter.
    if (document.activeElement?.localName !== "button") frame.focus();
    if (!isObject(data) || typeof data["place"] !== "string") return;
    this.#place = data["place"];
    this.#sending ??= setTimeout(() => {
      this.#sending = undefined;
      if (this.#led && (this.#next ?? this.#led) === this.#led)
        this.#send({ do: "present", story: this.#led, place: this.#place });
    }, paceMs);
  }
}
