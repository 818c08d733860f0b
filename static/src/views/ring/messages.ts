// The messages under way on the stage. While the picture stands still they say what they are, and where they go.

import { nothing, render, svg } from "lit-html";
import type { TemplateResult } from "lit-html";

import { contradiction, isAskedToWrite, isWritten } from "../../run/logs";
import type { Message, State } from "../../wire/protocol";
import type { Model } from "../model";
import { heading, pill, pillWidth } from "../picture/message";
import { family, glyphOf } from "../shared/glyph";
import type { Glyph } from "../shared/glyph";
import { opener } from "../shared/menu-opener";
import { uncover, unsqueeze } from "../stage/settle";
import type { MessageDrawer, Standing } from "../stage/staging";
import { same } from "../view";
import { messageReach } from "./geometry";
import type { Stage } from "./geometry";
import { crowdedOut, type Label, placeLabels } from "./message-details";
import { lookOf, spoken, wordFor } from "./message-label";
import { traffic } from "./message-stacks";
import type { Stack } from "./message-stacks";
import { obstacles } from "./obstacles";

/** The element of one stack, and what was last drawn into it. */
type Flying = {
  readonly glyph: Glyph;
  readonly place: SVGGElement;
  /** Setting its numbers is cheaper than having an attribute parsed. */
  readonly position: SVGTransform;
  trail?: Element | null;
  stack?: Stack | undefined;
  text?: string | undefined;
  behindX?: number;
  behindY?: number;
  frame?: number;
};

/** So many places of a kind wait for new messages at most. */
const mostSpare = 20;

/** Flights draws into one element what flies. A crowd moves in each frame, and little else about it changes: so each stack
 *  has a place of its own, which is moved as a whole. */
export class Flights implements MessageDrawer {
  readonly #flying = new Map<number, Flying>();
  /** Places of messages that have arrived, by what they look like: to fill one anew costs much less than to make one. */
  readonly #spare = new Map<Glyph, Flying[]>();
  #held: Element | undefined;
  #look: Look = "plain";
  #frame = 0;
  #state: State | undefined;
  #inputs: readonly unknown[] = [];

  draw(group: Element, on: Stage, model: Model, servers: readonly Standing[], settled?: readonly Stack[]): void {
    if (group !== this.#held) {
      this.#flying.clear();
      this.#spare.clear();
    }
    this.#held = group;
    const { state, shown, motion } = model;
    // In manual mode, messages wait for the visitor even while the clock plays.
    const still = !model.playing || model.looking || state.manual === true;
    const moving = settled ?? traffic(on, state.messages, shown, motion, state.cuts);
    const taken = still ? obstacles(on, servers) : [];
    const stacks = settled ?? (still ? uncover(moving, on, taken, model) : unsqueeze(moving, on, () => obstacles(on, servers), model));
    this.#look = !model.detailed || settled ? "plain" : "worded";
    const across = ({ front }: Stack): number => pillWidth(lookOf(glyphOf(front), wording(front, model, this.#look) ?? ""));
    const dots = still && !settled ? crowdedOut(stacks, on, across) : undefined;
    const labels = still && this.#look !== "plain" ? placeLabels(stacks, on, model, taken, dots ?? new Set()) : undefined;
    const inputs = [this.#look, still, motion, model.words, model.selectedMessage];
    // While the clock runs, most messages only move.
    const isStale = still || !same(inputs, this.#inputs);
    const isReworded = isStale || state !== this.#state;
    const before = this.#flying.size;
    [this.#inputs, this.#state] = [inputs, state];
    this.#frame++;
    stacks.forEach((stack, i) => {
      const flying = this.#flying.get(stack.front.id) ?? this.#add(stack.front);
      const isOther = flying.stack === undefined || !same(flying.stack.messages, stack.messages);
      const word = isReworded || isOther ? wording(stack.front, model, this.#look) : flying.text;
      const text = word && dots?.has(stack) ? "" : word;
      if (isStale || isOther || text !== flying.text) {
        render(drawn(stack, still || !motion, labels?.get(stack), model, still ? i : undefined, { look: this.#look, text }), flying.place);
        flying.trail ??= flying.place.querySelector(".trail");
      }
      move(flying, stack);
      flying.text = text;
      flying.frame = this.#frame;
    });
    if (this.#flying.size === before && before === stacks.length) return;
    this.#flying.forEach((gone, id) => {
      if (gone.frame === this.#frame) return;
      gone.place.remove();
      this.#flying.delete(id);
      const spare = this.#spare.get(gone.glyph) ?? [];
      if (spare.length === 0) this.#spare.set(gone.glyph, spare);
      if (spare.length < mostSpare) spare.push(gone);
    });
    this.#order(group, stacks);
  }

  #add(message: Message): Flying {
    const glyph = glyphOf(message);
    let flying = this.#spare.get(glyph)?.pop();
    if (flying === undefined) {
      const place = document.createElementNS("http://www.w3.org/2000/svg", "g");
      place.setAttribute("transform", "translate(0 0)");
      flying = { glyph, place, position: place.transform.baseVal.getItem(0) };
    }
    flying.stack = undefined;
    this.#flying.set(message.id, flying);
    return flying;
  }

  /** In the order in which they were sent, which is that of the keys that lead from one to the next. */
  #order(group: Element, stacks: readonly Stack[]): void {
    let next = group.firstElementChild;
    for (const { front } of stacks) {
      const place = this.#flying.get(front.id)?.place;
      if (place === undefined) continue;
      if (place === next) next = next.nextElementSibling;
      else group.insertBefore(place, next);
    }
  }
}

function move(flying: Flying, stack: Stack): void {
  const { at, tail, opacity } = stack;
  const x = Math.round(tail.x - at.x);
  const y = Math.round(tail.y - at.y);
  if (x !== flying.behindX) flying.trail?.setAttribute("x1", String((flying.behindX = x)));
  if (y !== flying.behindY) flying.trail?.setAttribute("y1", String((flying.behindY = y)));
  if (opacity !== flying.stack?.opacity) flying.place.setAttribute("opacity", String(opacity));
  if (at.x !== flying.stack?.at.x || at.y !== flying.stack.at.y) flying.position.setTranslate(at.x, at.y);
  flying.stack = stack;
}

/** Usually only the messages that matter have words. The detailed view words all of them. */
type Look = "plain" | "worded";

type Style = { readonly look: Look; readonly text: string | undefined };

function wording(message: Message, model: Model, look: Look): string | undefined {
  return look === "plain" && model.lesson === undefined ? said(message, model) : wordFor(message, model);
}

/** A message, or several alike. With a place among all of them it can be reached by keys: only while the cluster
 *  stands still, or it would be gone before one is there. */
function drawn(stack: Stack, pointed: boolean, label: Label | undefined, model: Model, place: number | undefined, { look, text }: Style): TemplateResult {
  const { front, messages, at, degrees } = stack;
  const glyph = glyphOf(front);
  const n = messages.length;
  const ids = messages.map(({ id }) => id);
  const menu = opener({ kind: "messages", messages: ids });
  const still = place !== undefined;
  const shape = lookOf(glyph, text ?? "");
  return svg`
    <g class="message ${family(glyph)}" data-message=${front.id} data-type=${front.type} data-glyph=${glyph}
      data-stack=${n > 1 ? ids.join(" ") : nothing}
      ?data-selected=${ids.some((id) => id === model.selectedMessage)} @keydown=${menu} @contextmenu=${menu}>
      <line class="trail" visibility=${look === "plain" && text === undefined ? "hidden" : nothing} />
      <circle class="reach" data-anchor r=${text || model.lesson !== undefined ? messageReach : 13} role=${still ? "button" : nothing} aria-haspopup=${still ? "menu" : nothing}
        aria-label=${still ? nameOf(stack, model) + (text && text !== "♥" ? `, ${text}` : "") : nothing} tabindex=${place === undefined ? nothing : place === 0 ? 0 : -1} />
      <g class="sign" aria-hidden="true">
        ${text === undefined ? nothing : pill(shape)}
        ${pointed && (look !== "plain" || text) ? heading(shape, degrees) : nothing}
        ${n > 1 ? svg`<g class="count" transform="translate(${pillWidth(shape) / 2} -12)"><rect x="-10" y="-7" width="20" height="14" rx="7" /><text y="3.5">×${n}</text></g>` : nothing}
      </g>
      ${label === undefined ? nothing : svg`<text class="label" aria-hidden="true" x=${label.at.x - at.x} y=${label.at.y - at.y + 4}>${label.text}</text>`}
    </g>
  `;
}

/** said is what a message says on the quiet page: what says nothing new matters in lessons only, and no heartbeat distracts from a write. */
function said(message: Message, model: Model): string | undefined {
  const text = spoken(message, model);
  // Before the first write, followers only acknowledge the leader's no-op.
  if (glyphOf(message) === "appendOk" && !isWritten(model.state)) return undefined;
  const matters = text !== "" && !(text === "♥" && isAskedToWrite(model.state)) && !lacksOnly(message, model.state);
  return matters ? text : undefined;
}

/** lacksOnly tells whether entries are refused by a log that is merely shorter: it gets them next. */
function lacksOnly(message: Message, { servers }: State): boolean {
  const [from, to] = [message.from, message.to].map((name) => servers.find(({ server }) => server === name));
  return glyphOf(message) === "appendRefused" && from !== undefined && contradiction(from, to, 0, Infinity) === undefined;
}

function nameOf({ front, messages }: Stack, { state, words: { t } }: Model): string {
  const { type, from, to } = front;
  if (messages.length > 1) return t("ui.message.several", { n: messages.length, type, from, to });
  return t("ui.message.of", { i: state.messages.indexOf(front) + 1, n: state.messages.length, type, from, to });
}
