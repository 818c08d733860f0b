// A story that the teacher presents. It covers the page, and every student's player follows the teacher's.

import { html, nothing, type TemplateResult } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";

import { codeShown } from "../../class/names";
import { address } from "../../wire/address";
import type { ClassCommand } from "../../wire/class";
import { isObject } from "../../wire/json";
import { pageLanguage, presentFragment } from "../../wire/story";
import type { Model } from "../model";
import { chip } from "../shared/button";

/** A teacher who drags the slider sends a place at most this often. */
const paceMs = 200;

export class ClassStory {
  readonly #host: HTMLElement;
  readonly #send: (command: ClassCommand) => void;
  /** The story that this page presents, if it is the teacher's. */
  #led: string | undefined;
  /** What each frame was last told. */
  readonly #opened = new WeakMap<Element, string>();
  #place = "";
  #sending: ReturnType<typeof setTimeout> | undefined;

  constructor(host: HTMLElement, send: (command: ClassCommand) => void) {
    this.#host = host;
    this.#send = send;
    addEventListener("message", (event) => this.#heard(event));
  }

  get #frame(): HTMLIFrameElement | null {
    return this.#host.querySelector(".class-story iframe");
  }

  view({ room, control, words: { t } }: Model): TemplateResult | typeof nothing {
    // A student who works on their own cluster isn't interrupted.
    if (room?.story === undefined || room.ended || (room.role === "student" && control)) return nothing;
    const stop = (): void => {
      this.#led = undefined;
      if (room.role === "teacher") this.#send({ do: "present" });
    };
    const frame = html`<iframe title=${t("ui.share.story")}></iframe>`;
    return html`
      <dialog class="class-story" aria-label=${t("ui.share.story")} @cancel=${stop}>
        <p class="row">
          <b>${t("ui.class.code", { code: codeShown(room.code) })}</b>
          ${room.role === "teacher" ? chip({ label: t("ui.class.story.stop"), press: stop }) : t("ui.class.story.following")}
        </p>
        ${keyed(room.story.story, frame)}
      </dialog>
    `;
  }

  drawn({ room, status }: Model): void {
    const isTeacher = room?.role === "teacher";
    // Share starts a class, or moves it here, and names the story in the fragment.
    if (isTeacher && status === "open" && location.hash.startsWith(presentFragment)) {
      const story = location.hash.slice(presentFragment.length);
      history.replaceState(history.state, "", location.pathname + location.search);
      queueMicrotask(() => this.#send({ do: "present", story }));
    }
    const frame = this.#frame;
    if (frame === null || room?.story === undefined) return;
    const { story, place } = room.story;
    // The teacher's player is the source of the place, so it only needs it after a reload.
    if (isTeacher ? this.#opened.has(frame) : this.#opened.get(frame) === place) return;
    this.#opened.set(frame, place);
    this.#led = isTeacher ? story : undefined;
    const { theme = "auto" } = document.documentElement.dataset;
    const query = new URLSearchParams({ story, lang: pageLanguage(), theme });
    frame.contentWindow?.location.replace(address(`/embed?${query}#class=${room.role}&${place}`));
    const dialog = frame.closest("dialog");
    if (dialog?.open === false) dialog.showModal();
    if (isTeacher) frame.focus();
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
      if (this.#led) this.#send({ do: "present", story: this.#led, place: this.#place });
    }, paceMs);
  }
}
