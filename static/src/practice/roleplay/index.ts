// The picture of the exercises in which the learner plays a server. Their server is at the bottom, the message is on its link, and
// the other servers show only what the learner's server knows about them.

import type { TemplateResult } from "lit-html";
import { html, nothing, svg } from "lit-html";
import { serverIcon } from "../../views/picture/server";
import type { Key } from "../../words/i18n";
import type { Option } from "../api";
import type { Server } from "../cluster";
import { captionOf, messageLook, roleName, serverLook } from "../cluster";
import { groupName } from "../fields";
import { choice } from "../press";
import type { Parts, Turn } from "../view";
import type { Own, Stage } from "./parts";
import { disk } from "./parts";
import { paxosMessage, paxosState } from "./paxos";
import { raftMessage, raftState } from "./raft";
import type { Answer, Detail, Message, Scene, State } from "./scene";
import { columnsOf, isComplete, span, submitted } from "./scene";

const roles: Readonly<Record<State["role"], Server["role"]>> = {
  follower: "follower",
  candidate: "candidate",
  leader: "leader",
  acceptor: "follower",
  preparing: "candidate",
  proposing: "leader",
};

/** A request shows what its sender was when it sent it. */
const senders: Readonly<Record<string, Server["role"]>> = {
  RequestVote: "candidate",
  AppendEntries: "leader",
  Prepare: "candidate",
  Accept: "leader",
};

/** The reply that each choice sends. */
const replies: Readonly<Record<string, Key>> = {
  grant: "ui.practice.be.reply.vote",
  refuse: "ui.practice.be.reply.refused",
  reject: "ui.practice.be.reply.refused",
  accept: "ui.practice.be.reply.accepted",
  raise: "ui.practice.be.reply.accepted",
  promise: "ui.practice.be.reply.promised",
  report: "ui.practice.be.reply.promised",
};

/** As in practice-roleplay.css. */
const smallScreen = "(max-width: 699px), (max-height: 619px)";

export function beTheServer(turn: Turn): Parts {
  const { question, mark, editable, words } = turn;
  const scene = question.data as Scene;
  const draft = (turn.draft as Answer | undefined) ?? {};
  const detail = mark?.detail as Detail | undefined;
  const isWrong = detail !== undefined && mark?.right === false && turn.draft !== undefined;
  const change = (part: Answer): void => turn.setDraft({ ...draft, ...part });
  const stage = {
    scene,
    columns: columnsOf(scene),
    draft,
    detail,
    isWrong,
    editable,
    isLarge: !turn.isPrinted && !matchMedia(smallScreen).matches,
    change,
    group: groupName(question),
    words,
  };
  const choices = question.fields?.[0]?.options;
  const figure = picture(stage);

  const button = ({ id, label }: Option): TemplateResult =>
    choice(label, draft.choice === id, () => change({ choice: id }));
  const needsValue = editable && draft.choice === "propose" && draft.value === undefined;
  return {
    figure,
    answer: submitted(draft),
    ready: isComplete(scene, draft),
    // On paper and once the turn is marked, the page lists the choices.
    hasFields: editable,
    ...(choices && { choices: html`<div class="choices">${choices.map(button)}</div>` }),
    ...(needsValue && { hint: words.t("ui.practice.be.needsValue") }),
  };
}

/** In percent of the picture. */
type Point = readonly [x: number, y: number];

/** Where the other servers are, clockwise from the learner's. */
function arc(count: number): readonly Point[] {
  if (count === 2)
    return [
      [22, 0],
      [78, 0],
    ];
  return span(0, count - 1).map((i) => [11 + (78 * i) / (count - 1), i === 0 || i === count - 1 ? 9 : 0]);
}

function picture(stage: Stage): TemplateResult {
  const { scene, detail, words } = stage;
  const { t } = words;
  const { ask, you, state, message, servers } = scene;
  const isPaxos = state.role === "acceptor" || state.wants !== undefined;
  const own: Own =
    ask === "save" || ask === "restart" ? { below: disk(stage) } : isPaxos ? paxosState(stage) : raftState(stage);
  const now = (ask === "save" ? scene.handled : ask === "restart" ? state : detail?.after) ?? state;
  const me: Server = { name: you, role: roles[now.role], term: now.currentTerm ?? 0 };
  const names = span(1, servers - 1).map((i) => `S${((Number(you.slice(1)) - 1 + i) % servers) + 1}`);
  const points = arc(names.length);
  const sender = names.indexOf(message?.from ?? "");
  const look = message === undefined ? "fault" : messageLook(message.type);
  const reply = detail && replies[stage.draft.choice ?? ""];
  const isWrongReply = stage.draft.choice !== detail?.answer.choice;
  const correction = stage.isWrong && ask === "role" ? html`<ins>${t("ui.practice.be.shouldBe")}</ins>` : nothing;

  const other = (name: string, i: number): TemplateResult => {
    const known = i === sender && message !== undefined ? senderOf(message) : { name };
    const note = own.notes?.(name);
    const replying = i === sender && reply !== undefined ? t(reply) : undefined;
    const label = note === undefined ? captionOf(known, isPaxos, words) : { text: note, look: `${look} hollow` };
    const [x, y] = points[i] ?? [0, 0];
    return html`<li .style=${`left: ${x}%; top: ${y}%`} aria-hidden=${(replying ?? label) ? nothing : "true"}>
      ${serverIcon(serverLook(known, isPaxos, words), label)}<span class="unseen">${name} ${label?.text}</span>
      ${replying && html`<b class="replying ${isWrongReply ? "wrong" : look}">${replying}</b>`}
    </li>`;
  };
  const wire = ([x, y]: Point, i: number): TemplateResult =>
    svg`<line class=${i === sender ? `lit ${look}` : ""} x1="${x}%" y1="${y}%" x2="50%" y2="100%" />`;
  const letter =
    message === undefined
      ? html`<p class="be-head">${t("ui.practice.be.crash")}</p>`
      : html`<p class="be-head">${t("ui.practice.be.message", message)}</p>
          ${isPaxos ? paxosMessage(stage, message) : raftMessage(stage, message)}`;
  return html`<div class="be" data-ask=${ask} .style=${`--columns: ${stage.columns.length}; --sender: ${(points[sender]?.[0] ?? 50) - 50}`}>
    <div class="be-ring">
      <div class="be-others">
        <svg class="wires" aria-hidden="true">${points.map(wire)}</svg>
        <ul>${names.map(other)}</ul>
      </div>
      <section class="be-event ${look}">${letter}</section>
    </div>
    <section class="be-you">
      <p class="be-name"><b>${t("ui.practice.be.you", { you })}</b>${correction}<span>${roleName(me, isPaxos, words)}</span></p>
      ${serverIcon({ ...serverLook(me, isPaxos, words), mark: "accent" })}
      <p class="be-facts">${own.beside}</p>
    </section>
    ${own.below === undefined ? nothing : html`<section class="be-own">${own.below}</section>`}
  </div>`;
}

function senderOf({ type, from, term }: Message): Server {
  const role = senders[type];
  return role === undefined ? { name: from } : { name: from, role, term };
}
