// A break-it position on the ring. A tap delivers a message, or opens the menu of a server or of several messages.

import { html, nothing, type TemplateResult } from "lit-html";

import { toolbarAt } from "../../../views/controls/menu-placement";
import { type RingMessage, type RingServer, ring } from "../../../views/picture/ring";
import { rove } from "../../../views/shared/roving-tabindex";
import type { Translator } from "../../../words/i18n";
import { disks, logKey, ringMessage, ringServer } from "../../cluster";
import type { Turn } from "../../view";
import { factsOf, noteOf } from "./facts";
import type { Envelope, Progress, Seat } from "./game";

/** A server's moves and the messages that wait for it, or only some messages. */
type Menu = { readonly anchor: Element; readonly seat?: Seat | undefined; readonly messages: readonly Envelope[] };

type Controls = { readonly play: (move: string) => void; readonly hinted: string | undefined };

export class Board {
  readonly #draw: () => void;
  #menu: Menu | undefined;
  #shown: Progress | undefined;

  constructor(draw: () => void) {
    this.#draw = draw;
  }

  /** Without controls, it is only a picture. */
  view(progress: Progress, { words, level, question, isPrinted }: Turn, controls?: Controls): TemplateResult {
    const { t } = words;
    const { position, labels } = progress;
    const { servers, messages, operations = [] } = position;
    if (progress !== this.#shown) this.#menu = undefined;
    this.#shown = progress;
    const [verb, target] = controls?.hinted?.split(" ") ?? [];
    const states = servers.map((seat) => {
      const harmed = progress.harmed?.includes(seat.name) ?? false;
      return { ...seat, commit: seat.commitIndex, harmed, harmedAt: harmed ? progress.harmedAt : undefined };
    });
    const server = (seat: Seat): RingServer => {
      const drawn = ringServer(seat, position, words, noteOf(seat, progress, words));
      return seat.name === target ? { ...drawn, mark: "accent" } : drawn;
    };
    const message = (one: Envelope): RingMessage => {
      const drawn = ringMessage(one, one.id, words);
      const text = labels[`${one.id}.short`] ?? drawn.text;
      return {
        ...drawn,
        text,
        label: `${text}: ${describe(one, progress)}`,
        marked: String(one.id) === target,
        faded: servers.some(({ name, term = 0 }) => name === one.to && term > one.term),
      };
    };
    const isSpare = ({ id }: Envelope): boolean =>
      String(id) !== target && (`${id}.spare` in labels || `${id}.spare` in (question.labels ?? {}));
    const drawn = level === 1 && !isPrinted ? messages.filter((one) => !isSpare(one)) : messages;
    const hidden = controls ? messages.length - drawn.length : 0;
    const key = html`<p class="figure-key">${logKey(position, words) ?? (position.paxos ? nothing : t("ui.practice.logs.key"))}
      ${hidden === 0 ? nothing : t("ui.practice.break.hidden", { n: hidden })}</p>`;
    const onServer = (name: string, anchor: Element): void =>
      this.#open({
        anchor,
        seat: servers.find((one) => one.name === name),
        messages: messages.filter(({ to }) => to === name),
      });
    const onMessages = (ids: readonly number[], anchor: Element, wantsMenu: boolean): void => {
      // A learner who taps what the hint points at must not lose the message that it says to duplicate.
      if (ids.length > 1 || wantsMenu || (verb === "duplicate" && target === String(ids[0])))
        this.#open({ anchor, messages: messages.filter(({ id }) => ids.includes(id)) });
      else controls?.play(`deliver ${ids[0]}`);
    };
    const isCrowded = servers.length > 3;
    const picture = ring({
      label: t("ui.practice.be.cluster"),
      servers: states.map(server),
      // Once something has broken, the picture is about the damage.
      messages: progress.violation === undefined ? drawn.map(message) : [],
      disks: disks({ ...position, servers: states }, words, factsOf(progress, words)),
      words,
      isPrinted,
      ...(controls && { onServer, onMessages }),
    });
    const requests = operations.map(({ id, done }) => html`<li ?data-done=${done}>${labels[`op.${id}`]}</li>`);
    return html`<div class="cluster" ?data-crowded=${isCrowded}>
      ${picture}${controls && this.#menu && this.#menuView(this.#menu, progress, controls, words)}${key}
      ${requests.length === 0 ? nothing : html`<ul class="requested" aria-label=${t("ui.practice.history")}>${requests}</ul>`}
    </div>`;
  }

  #menuView(
    { anchor, seat, messages }: Menu,
    progress: Progress,
    { play, hinted }: Controls,
    { t }: Translator,
  ): TemplateResult {
    const { labels } = progress;
    const leave = (): void => {
      this.#close();
      (anchor as SVGElement).focus({ preventScroll: true });
    };
    const item = (verb: string, target: string | number): TemplateResult => {
      const move = `${verb} ${target}`;
      const choose = (): void => {
        leave();
        play(move);
      };
      return html`<button class="item" type="button" role="menuitem" tabindex="-1" data-move=${move}
        ?data-hinted=${move === hinted} @click=${choose}>${labels[`move.${verb}`]}</button>`;
    };
    const row = (
      one: Envelope,
    ): TemplateResult => html`<div class="group" role="group" aria-label=${describe(one, progress)}>
      <span aria-hidden="true">${labels[one.id]} <span class="reason">${labels[`${one.id}.content`]}</span></span>
      ${item("deliver", one.id)}${item("duplicate", one.id)}
    </div>`;
    const onKey = (event: KeyboardEvent): void => {
      event.stopPropagation(); // a lesson's page has its own use for the arrow keys
      if (event.key === "Escape" || event.key === "Tab") leave();
      else rove(event);
    };
    return html`<div class="menu quick" role="menu" @keydown=${onKey}
      aria-label=${seat?.name ?? t("ui.practice.break.waiting", { n: messages.length })}>
      ${seat && html`<span class="target" aria-hidden="true">${seat.name}</span>${seat.moves.map((verb) => item(verb, seat.name))}`}
      ${messages.map(row)}
    </div>`;
  }

  #open(menu: Menu): void {
    this.#menu = menu;
    this.#draw();
    const element = menu.anchor.closest(".cluster")?.querySelector<HTMLElement>(".menu");
    const area = element?.parentElement?.getBoundingClientRect();
    if (!element || !area) return;
    const screen = { width: document.documentElement.clientWidth, height: innerHeight };
    // Below its anchor, the menu leaves the goal in view.
    const { x, y } = toolbarAt(element.getBoundingClientRect(), menu.anchor.getBoundingClientRect(), undefined, screen);
    element.style.inset = `${y - area.y}px auto auto ${x - area.x}px`;
    (element.querySelector<HTMLElement>("[data-hinted]") ?? element.querySelector("button"))?.focus();
    addEventListener("pointerdown", this.#onPointer);
  }

  readonly #onPointer = ({ target }: Event): void => {
    if (!(target instanceof Element && target.closest(".menu"))) this.#close();
  };

  #close(): void {
    removeEventListener("pointerdown", this.#onPointer);
    this.#menu = undefined;
    this.#draw();
  }
}

export function describe({ id, to }: Envelope, { labels }: Progress): string {
  return `${labels[id]} → ${to} (${labels[`${id}.content`]})`;
}
