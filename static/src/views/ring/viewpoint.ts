// The ring as one server sees it. It's drawn from that server's knowledge alone: no cuts, no messages in flight, and of the
// other servers only the term and age of their last message. The table says what those messages were.

import { html, nothing, svg, type TemplateResult } from "lit-html";

import { raise } from "../../commands/intent";
import { conditionOf } from "../../run/condition";
import { type Heard, knowledgeOf } from "../../run/knowledge";
import { inForce } from "../../run/membership";
import type { Micros, ServerName } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import type { Model } from "../model";
import { labelWidth, serverLabel } from "../picture/server";
import { centerOf } from "../stage/placement";
import { last } from "../view";
import { arc, isSmall, labelRoom, type Point, type Size, type Stage, stage, timerLeft } from "./geometry";
import { drawServer, termOf } from "./server";
import { labelOf } from "./standings";

/** The servers keep their usual seats, because moving apart would give a partition away. */
const seated = last((names: string, size: Size, large: number) => stage(names.split(" "), [], size, undefined, large));

export function drawViewpoint(model: Model, size: Size, large: number): TemplateResult | undefined {
  const { state, shown, words } = model;
  const knowledge = knowledgeOf(model.past, model.seq, state, model.viewpoint ?? "");
  if (knowledge === undefined) return undefined;
  const { self, heard, names } = knowledge;
  const on = seated(names.join(" "), size, large);
  const at = on.servers.get(self.server) ?? centerOf(on.box);

  const alone = { ...model, state: { ...state, servers: [self] } };
  // A server can't tell that its clock drifts, or that messages are waiting while it's frozen.
  const condition = { ...conditionOf(self, inForce(self, state), state), rate: undefined, inbox: 0 };
  const facts = { server: self, at, condition, stale: false, turn: undefined };
  const label = labelOf(facts, alone, on);
  const others = [...on.servers].filter(([name]) => name !== self.server);

  const [, longest] = self.options?.electionTimeout ?? state.electionTimeout;
  const timer = self.role === "leader" ? undefined : self.timers["election"];
  const timerPath = timer && arc(on.radius - Number(isSmall(on)), timerLeft(timer, shown, longest));
  const wire = ([name, to]: readonly [ServerName, Point]): TemplateResult =>
    svg`<path class="hearsay" ?data-recent=${shown - (heard.get(name)?.at ?? -Infinity) < 2 * state.heartbeat} d="M${at.x} ${at.y}L${to.x} ${to.y}" />`;
  const other = ([name, place]: readonly [ServerName, Point]): TemplateResult =>
    drawOther(name, place, on, heard.get(name), shown, words);
  const title = words.t("ui.viewpoint.title", { server: self.server });
  const { box } = on;
  return html`
    <svg class="ring viewpoint ${isSmall(on) ? "small" : ""}" viewBox="${box.x} ${box.y} ${box.width} ${box.height}" role="group" aria-label=${title}>
      ${others.map(wire)}${others.map(other)}
      ${drawServer(alone, on, { ...facts, label })}
      <g class="server ${self.role} ${self.status}" transform="translate(${at.x} ${at.y})"><path class="timer" d=${timerPath ?? nothing} /></g>
      <g aria-hidden="true">${label && serverLabel(self.server, label, at, on.radius)}</g>
    </svg>
    <p class="viewpoint-title" aria-hidden="true">${title}</p>
    <button class="chip viewpoint-exit" type="button" @click=${leave}>${words.t("ui.viewpoint.leave")}</button>`;
}

/** The button disappears, so the focus moves to the server. */
function leave({ currentTarget }: Event): void {
  const ring = currentTarget instanceof Element ? currentTarget.parentElement : null;
  const server = ring?.querySelector("[data-server]")?.getAttribute("data-server");
  raise(ring, { kind: "viewpoint", server: undefined });
  requestAnimationFrame(() => ring?.querySelector<SVGElement>(`[data-server="${server}"]`)?.focus());
}

function drawOther(
  name: ServerName,
  at: Point,
  on: Stage,
  heard: Heard | undefined,
  now: Micros,
  words: Translator,
): TemplateResult {
  // A pre-vote carries a term that nobody has yet (dissertation §9.6).
  const term = heard?.message.type.startsWith("PreVote") ? "" : termOf(heard?.message.term ?? 0, on.radius - 2, words);
  const age = 1_000 * Math.floor(Math.max(0, now - (heard?.at ?? 0)) / 1_000);
  const ago = heard && words.t("ui.viewpoint.ago", { age });
  const text = ago && (labelWidth(ago, on.radius) <= labelRoom(on, at) ? ago : words.ms(age));
  return svg`
    <g class="remote" data-of=${name} role="img" aria-label=${[name, term, ago].filter(Boolean).join(", ")}>
      <circle cx=${at.x} cy=${at.y} r=${on.radius - 2} />
      <text class="name" x=${at.x} y=${at.y + (term ? -2.5 : 6)}>${name}?</text>
      <text x=${at.x} y=${at.y + (isSmall(on) ? 11 : 15)}>${term}</text>
      ${text && serverLabel(name, { text, look: "follower hollow" }, at, on.radius)}
    </g>`;
}
