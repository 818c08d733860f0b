// The ring as one server sees it. It's drawn from that server's knowledge alone: no cuts, no messages in flight, and of the
// other servers only their last message.

import { html, nothing, svg, type TemplateResult } from "lit-html";

import { raise } from "../../commands/intent";
import { conditionOf } from "../../run/condition";
import { type Heard, knowledgeOf } from "../../run/knowledge";
import { inForce, membership } from "../../run/membership";
import type { Micros, ServerName } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import type { Model } from "../model";
import { centerOf } from "../stage/placement";
import type { Standing } from "../stage/staging";
import { last } from "../view";
import { kept, widthOf } from "./boxes";
import { drawCaption, placeCaptions } from "./caption-layout";
import { captionOf } from "./captions";
import { arc, isSmall, type Point, type Size, type Stage, stage, stripHeight, timerLeft } from "./geometry";
import { drawLogTails } from "./log-tail";
import { drawServer } from "./server";
import { drawValue, placeTags, shownKey, tagWidth, valuesOf } from "./values";

/** The servers keep their usual seats, because moving apart would give a partition away. */
const seated = last((names: string, size: Size, isLarge: boolean) =>
  stage(names.split(" "), [], size, undefined, isLarge),
);

const tagsOf = last(placeTags);

export function drawViewpoint(model: Model, size: Size, isLarge: boolean): TemplateResult | undefined {
  const { state, shown, words } = model;
  const knowledge = knowledgeOf(model.past, model.seq, state, model.viewpoint ?? "");
  if (knowledge === undefined) return undefined;
  const { self, heard, isComplete } = knowledge;
  const config = inForce(self, state);
  const names = state.servers
    .map(({ server }) => server)
    .filter((name) => name === self.server || heard.has(name) || membership(config, name) !== "outside");
  const on = seated(names.join(" "), size, isLarge);
  const at = on.servers.get(self.server) ?? centerOf(on.box);

  const alone = { ...model, state: { ...state, servers: [self] } };
  // A server can't tell that its clock drifts, or that messages are waiting while it's frozen.
  const condition = { ...conditionOf(self, config, state), rate: undefined, inbox: 0 };
  // The state doesn't say which acceptances a Multi-Paxos leader has received.
  const isProposer = state.algorithm !== undefined && self.role === "leader" && self.status === "up";
  const caption = isProposer ? words.t("role.leader") : captionOf(self, condition, alone, "led", false);
  const standing: Standing = { server: self, at, condition, caption, stale: false, turn: undefined };
  const key = self.log.filter(({ data }) => data?.key !== undefined).at(-1)?.data?.key;
  const values = valuesOf(alone.state, key ?? shownKey({ operations: [], servers: [self] }));
  const tag = tagsOf(on, tagWidth(values)).get(self.server);
  const others = [...on.servers].filter(([name]) => name !== self.server);
  const seats = [standing, ...others.map(([, place]) => ({ ...standing, at: place, caption: "" }))];
  const exitButton = { x: on.box.x, y: on.box.y, width: 92, height: 46 };
  const [captionBox] = placeCaptions(seats, on, true, "", tag ? [exitButton, tag] : [exitButton]).boxes;

  const [, longest] = self.options?.electionTimeout ?? state.electionTimeout;
  const timer = self.role === "leader" ? undefined : self.timers["election"];
  const timerPath = timer && arc(on.radius - Number(isSmall(on)), timerLeft(timer, shown, longest));
  const wire = ([name, to]: readonly [ServerName, Point]): TemplateResult =>
    svg`<path class="hearsay" ?data-recent=${shown - (heard.get(name)?.at ?? -Infinity) < 2 * state.heartbeat} d="M${at.x} ${at.y}L${to.x} ${to.y}" />`;
  const other = ([name, place]: readonly [ServerName, Point]): TemplateResult =>
    drawOther(name, place, on, notesOn(heard.get(name), isComplete, shown, words));
  const title = words.t("ui.viewpoint.title", { server: self.server });
  const { box } = on;
  return html`
    <svg class="ring viewpoint ${isSmall(on) ? "small" : ""}" viewBox="${box.x} ${box.y} ${box.width} ${box.height}" role="group" aria-label=${title}>
      ${others.map(wire)}${others.map(other)}
      <g class="captions" ?data-brief=${!model.detailed} aria-hidden="true">${drawCaption(standing, captionBox)}${drawLogTails([standing], on, words)}</g>
      ${drawServer(alone, on, standing)}
      <g class="server ${self.role} ${self.status}" transform="translate(${at.x} ${at.y})"><path class="timer" d=${timerPath ?? nothing} /></g>
      ${values.map((value) => drawValue(value, tag))}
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

type Notes = {
  readonly term?: string | undefined;
  readonly what?: string;
  readonly when?: string;
  readonly age?: string;
};

function notesOn(heard: Heard | undefined, isComplete: boolean, now: Micros, { t, ms }: Translator): Notes {
  if (heard === undefined) return isComplete ? { when: t("ui.viewpoint.nothing") } : {};
  const { type, term } = heard.message;
  const age = 1_000 * Math.floor(Math.max(0, now - heard.at) / 1_000);
  return {
    // A pre-vote carries a term that nobody has yet (dissertation §9.6).
    term: term && !type.startsWith("PreVote") ? t("ui.ring.term", { term }) : undefined,
    what: t(`ui.viewpoint.heard.${gist(heard.message)}`),
    when: t("ui.viewpoint.ago", { age }),
    age: ms(age),
  };
}

function gist({ type, voteGranted }: Heard["message"]): "leader" | "candidate" | "yes" | "no" | "reply" | "other" {
  if (["AppendEntries", "InstallSnapshot", "Accept"].includes(type)) return "leader";
  if (["RequestVote", "Prepare"].includes(type)) return "candidate";
  if (type === "RequestVoteReply" && voteGranted !== undefined) return voteGranted ? "yes" : "no";
  return /Reply$|^Promise$|^Accepted$/.test(type) ? "reply" : "other";
}

/** The notes take the place of the log. A crowded ring has room only for the time. */
function drawOther(name: ServerName, at: Point, on: Stage, { term, what, when, age }: Notes): TemplateResult {
  const hasRoom = (on.logs?.height ?? 0) >= stripHeight.labeled;
  const lines = (hasRoom ? [what, when] : [age]).filter((line) => line !== undefined);
  const note = (line: string, i: number): TemplateResult =>
    svg`<text class="caption" x=${kept(at.x, widthOf(line, 11) / 2, on.box)} y=${at.y + on.radius + (i + 0.8) * (isSmall(on) ? 13 : 17)}>${line}</text>`;
  return svg`
    <g class="remote" data-of=${name} role="img" aria-label=${[name, term, what, when].filter(Boolean).join(", ")}>
      <circle cx=${at.x} cy=${at.y} r=${on.radius - 2} />
      <text class="name" x=${at.x} y=${at.y + (term ? -1 : 6)}>${name}?</text>
      <text x=${at.x} y=${at.y + (isSmall(on) ? 12 : 15)}>${term}</text>
      ${lines.map(note)}
    </g>`;
}
