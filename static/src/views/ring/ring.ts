// pg-ring: the servers in a ring with their timers, the links between them, the clients outside, and
// the messages under way.

import { html, nothing, svg } from "lit-html";
import type { TemplateResult } from "lit-html";
import { guard } from "lit-html/directives/guard.js";

import type { Subject } from "../../commands/subject";
import type { Scene } from "../../lesson/scene";
import { conditionOf, electorate, isCandidate, isElecting, votesOf } from "../../run/condition";
import type { Condition, Electorate } from "../../run/condition";
import { copiesAmong, holders } from "../../run/entries";
import { linkState, slowness } from "../../run/links";
import type { LinkState } from "../../run/links";
import { lastIndex } from "../../run/logs";
import { leading, majority, ofCluster, ofHighestTerm } from "../../run/membership";
import type { Configuration, Micros, Server, ServerName, State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { candidacy, entryText, standingName } from "../../words/labels";
import type { Model } from "../model";
import { opener } from "../shared/menu-opener";
import { rove } from "../shared/roving-tabindex";
import { sceneOf, staging } from "../stage/staging";
import type { Annotations, PartitionDrawer, RingFitter, Size, Standing } from "../stage/staging";
import { View, last, same } from "../view";
import { memberName, told } from "./condition-words";
import { clientPaths, clientsOf, drawClient, ofClients } from "./clients";
import type { Pulling } from "./drag";
import { arc, betweenClients, linkReach, links, middle, serverAt, stage, timerLeft } from "./geometry";
import type { Box, Seats, Segment, Stage } from "./geometry";
import { boxAround, clipped, kept, widthOf } from "./boxes";
import { Flights } from "./messages";

export class Ring extends View {
  /** Once known. */
  #size: Size | undefined;
  #fitter: RingFitter | undefined;
  #notes: Annotations | undefined;
  #partition: PartitionDrawer | undefined;
  /** The cuts for which the code that draws them was last requested. */
  #requested: State["cuts"] | undefined;
  #pressed: Element | undefined;
  #drawnOn: Stage | undefined;
  readonly #flights = new Flights();
  readonly #standings = new Map<ServerName, { readonly inputs: readonly unknown[]; readonly standing: Standing }>();
  // What changes less often than the picture is drawn.
  readonly #stage = last((names: string, clients: string, seats: Seats | undefined, size: Size | undefined, explained: boolean, scene: Scene | undefined) => {
    const all = [names.split(" "), clients.split(" ").filter(Boolean)] as const;
    if (scene && size && this.#fitter) return this.#fitter.stage(...all, seats, size, scene);
    // Large type is that of a lower picture.
    const lower = document.documentElement.dataset["type"] === undefined ? 1 : 1.4;
    return stage(...all, size ? size.width / size.height : 1.5, size && size.height / lower, explained, seats);
  });
  readonly #config = last((servers: State["servers"], founders: State["founders"], broken: State["broken"]) => ofCluster({ servers, founders, broken }));
  readonly #observer = new ResizeObserver(([entry]) => {
    if (entry === undefined || entry.contentRect.height === 0) return;
    this.#size = entry.contentRect;
    this.again();
  });

  /** What a line pulled from server to server needs of the picture. */
  readonly pulling: Pulling = {
    at: (point) => this.#drawnOn && serverAt(this.#drawnOn, point),
    where: (server) => this.#drawnOn?.servers.get(server),
    let: (from, to) => this.raise({ kind: "command", command: { do: "cut", from, to, both: true } }),
  };

  connectedCallback(): void {
    this.#observer.observe(this);
  }

  disconnectedCallback(): void {
    this.#observer.disconnect();
  }

  protected override inputs(model: Model): readonly unknown[] {
    const { state, shown, looking, selected, selectedMessage, words, motion, playing, quiet } = model;
    return [state, shown, looking, selected, selectedMessage, words, motion, playing, quiet, sceneOf(model), staging.partition, staging.details];
  }

  protected override view(model: Model): TemplateResult {
    const { state, words } = model;
    const scene = sceneOf(model);
    const quiet = model.quiet || scene !== undefined;
    const names = state.servers.map((server) => server.server).join(" ");
    this.#fitter ??= staging.ring?.();
    const partition = (this.#partition ??= staging.partition?.());
    if (partition === undefined && state.cuts.length > 0 && this.#requested !== state.cuts) {
      this.#requested = state.cuts;
      this.raise({ kind: "fetch", element: "split" });
    }
    const seated = this.#stage(names, clientsOf(state).join(" "), partition?.seats(names, state.cuts), this.#size, !quiet, scene);
    const on = partition?.glide(model.motion ? this.#drawnOn : undefined, seated, state.cuts, () => this.again()) ?? seated;
    const config = this.#config(state.servers, state.founders, state.broken);
    const { box } = on;
    const still = !model.playing || model.looking;
    this.#drawnOn = on;
    this.style.setProperty("--grow", String(on.grow));
    this.style.setProperty("--grow-inside", String(Math.min(on.grow, on.radius / 30))); // within the disc
    const leader = leading(state)?.server;
    const waits = leader === undefined && !isElecting(state);
    const phase = waits ? "waits" : leader === undefined ? "elects" : "led";
    // Which of two leaders is the old one, a lesson may ask.
    const former = words.t(model.lesson === undefined ? "ui.ring.oldLeader" : "role.leader");
    const latest = leading(state)?.currentTerm ?? 0;
    const old = ({ role, currentTerm }: Server): string => (role === "leader" && currentTerm < latest ? former : "");
    const servers = state.servers.map((server) => this.#standing(server, config, state, on, words, quiet, phase, old(server)));
    const notes = (this.#notes = scene && on.fitted ? this.#fitter?.annotate(model, scene, on, servers) : undefined);
    return html`
      <svg
        class="ring ${on.fitted ? "fitted" : ""}"
        viewBox="${box.x} ${box.y} ${box.width} ${box.height}"
        role="group"
        aria-label=${summary(state, words)}
        @pointerdown=${(event: Event) => this.#press(event)}
        @click=${this.#clicked}
      >
        ${partition?.draw(on, state.cuts, words)}
        <g class="links" role="group" aria-label=${words.t("ui.link.all")} @keydown=${rove}>
          ${guard([on, state.cuts, state.links, state.network, words], () => links(on).map(({ a, b, line }, i) => link(model, on, a, b, line, i === 0)))}
        </g>
        <path class="client-path" d=${guard([on, state.operations, model.past.firstSeq, ofClients(state).map(({ id }) => id).join()], () => clientPaths(on, state, model.past))} />
        <g class="captions" aria-hidden="true">${notes?.under ?? guard(servers, () => servers.map(captioned))}</g>
        <g class="messages" role=${still ? "group" : nothing} aria-label=${still ? words.t("ui.message.all") : nothing}
          aria-hidden=${still ? nothing : "true"} @keydown=${rove}></g>
        <g class="clients">
          ${guard([on, state.operations, words], () => [...on.clients].map(([name, at]) => drawClient(name, at, state, on, words)))}
        </g>
        ${state.waiting === undefined ? nothing : svg`<g class="captions"><text class="caption" x=${box.x + box.width / 2} y=${box.y + box.height - 6}>${words.t("ui.ring.inLine", { n: state.waiting.length })}</text></g>`}
        <line class="pull" visibility="hidden" />
        <g class="servers ${waits ? "" : "decided"} ${state.cuts.length > 0 ? "split" : ""}">
          ${servers.map((one) => guard([one, one.server.server === model.selected, quiet, scene], () => this.#server(model, on, one)))}
        </g>
        <g class="badges" aria-hidden="true">${guard([on, staging.badges, ...servers], () => servers.map(({ server, condition, at }) => staging.badges?.(server.server, condition, at, on)))}</g>
        <g class="pointers" aria-hidden="true">${notes?.over}</g>
      </svg>
      <pg-legend></pg-legend>
    `;
  }

  /** What is said of a server stays the same while nothing happens to it. */
  #standing(...[server, config, state, on, words, quiet, phase, old]: Parameters<typeof standing>): Standing {
    const others = state.algorithm !== undefined && server.role === "leader" ? state.servers : undefined; // who has accepted its last value
    const inputs = [server, config, on, words, state.diskWrite, state.broken, state.founders, quiet, others, phase, old, old && leading(state)?.currentTerm];
    const known = this.#standings.get(server.server);
    if (known !== undefined && same(inputs, known.inputs)) return known.standing;
    const made = standing(server, config, state, on, words, quiet, phase, old);
    // A timer that begins anew makes another server of it, and nothing else to see: that moves by itself.
    const kept = known !== undefined && known.inputs[2] === on && looksAlike(known.standing, made) ? known.standing : made;
    this.#standings.set(server.server, { inputs, standing: kept });
    return kept;
  }

  /** The timers and the messages alone move in every frame. */
  protected override drawn(model: Model): void {
    const { state, shown, motion } = model;
    // The browser remembers what it has found by a class.
    const [on, group, servers] = [this.#drawnOn, this.getElementsByClassName("messages")[0], this.getElementsByClassName("server")];
    if (on === undefined || group === undefined) return;
    const [, longest] = state.electionTimeout;
    const waits = (model.quiet || on.fitted) && leading(state) === undefined && !isElecting(state);
    state.servers.forEach((server, i) => {
      const arc = servers[i]?.getElementsByClassName("timer")[0];
      const path = timer(server, on.radius - (on.fitted ? 1 : 0), shown, longest, motion);
      if (arc !== undefined && arc.getAttribute("d") !== path) arc.setAttribute("d", path);
      const left = this.getElementsByClassName("left")[i];
      const text = waits ? timeLeft(server, shown, model.words) : "";
      if (left !== undefined && left.textContent !== text) left.textContent = text;
    });
    this.#flights.draw(group, on, model, () => state.servers.flatMap(({ server }) => this.#standings.get(server)?.standing ?? []).map(captionBox), this.#notes?.messages);
  }

  #server(model: Model, on: Stage, { server, at, condition, stale }: Standing): TemplateResult {
    const { words } = model;
    const inner = on.radius - (on.fitted ? 4.5 : 8);
    const holds = model.quiet && model.lesson === undefined && !on.fitted ? data(server, words, inner) : "";
    const scene = on.fitted ? sceneOf(model) : undefined;
    const term = (scene && this.#fitter?.term(server, model, scene, on)) ?? "";
    // For voice control, the name starts with the visible text.
    const said = describe(server, condition, words, holds);
    const label = [term === "" || said.startsWith(`${server.server} ${term}`) ? said : describe(server, condition, words, term), ...((scene && this.#fitter?.describe(server, model, scene)) ?? [])].join(words.t("ui.ring.comma"));
    const menu = opener({ kind: "server", server: server.server });
    return svg`
      <g
        class="server ${server.role} ${server.status} ${holds === "" ? "" : "holds"} ${stale ? "stale" : ""}"
        ?data-selected=${server.server === model.selected}
        data-server=${server.server}
        data-role=${server.role}
        data-term=${server.currentTerm}
        data-status=${server.status}
        data-membership=${condition.membership}
        transform="translate(${at.x} ${at.y})"
        role="button"
        tabindex="0"
        aria-haspopup="menu"
        aria-label=${label}
        @click=${menu}
        @keydown=${menu}
        @contextmenu=${menu}
      >
        <circle class="halo" r=${on.radius + (on.fitted ? 4 : 8)} />
        <circle class="track" r=${on.radius - (on.fitted ? 1 : 0)} />
        <path class="timer" />
        ${disc(server, inner)}
        ${isCandidate(server) && !on.fitted ? votes(server, electorate(server, model.state), inner) : nothing}
        ${scene
          ? svg`<text class="name" y=${term === "" ? 6 : -1}>${server.server}</text> <text class="term" y="12">${term}</text>`
          : svg`
            <text class="name" y=${isCandidate(server) ? -5 : -2}>${server.server}</text>
            ${holds === "" ? nothing : svg`<text class="data" y=${dataBaseline}>${holds}</text>`}
            <text class="term" y=${isCandidate(server) ? 7 : 15}>${server.status === "up" ? termIn(on, server, words) : words.t(`ui.status.${server.status}`)}</text>`}
      </g>
    `;
  }

  /** A message that flies on under the pointer is the one that was there when it was pressed. */
  #press({ target }: Event): void {
    this.#pressed = target instanceof Element ? (target.closest("[data-message]") ?? undefined) : undefined;
  }

  /** Before what happens to be below when it is released. */
  readonly #clicked = { handleEvent: (event: Event): void => this.#release(event), capture: true };

  #release(event: Event): void {
    const pressed = this.#pressed;
    this.#pressed = undefined;
    if (!(pressed instanceof SVGElement)) return;
    const { message, stack } = pressed.dataset;
    const messages = (stack ?? message ?? "").split(" ").map(Number);
    const subject: Subject = { kind: "messages", messages };
    event.stopPropagation();
    this.raise({ kind: "menu", subject, anchor: pressed });
  }
}

/** All links are one stop of the Tab key, the first; arrow keys go from one to the next. */
function link(model: Model, on: Stage, a: ServerName, b: ServerName, line: Segment, first: boolean): TemplateResult {
  const state = linkState(model.state.cuts, a, b);
  const latency = state === "both" ? undefined : slowness(model.state, a, b);
  const name = model.words.t(`ui.link.${state}`, { a, b });
  const label = latency === undefined ? name : model.words.t("ui.stage.slowLink", { name, latency });
  const menu = opener({ kind: "link", a, b });
  return svg`
    <g class="link ${state} ${latency === undefined ? "" : "sluggish"}" data-link="${a}-${b}" data-cut=${state} role="button" tabindex=${first ? 0 : -1} aria-haspopup="menu" aria-label=${label}
      @click=${menu} @keydown=${menu} @contextmenu=${menu}>
      <title>${label}</title>
      <line class="reach" stroke-width=${on.fitted ? 44 : 2 * linkReach} x1=${line.from.x} y1=${line.from.y} x2=${line.to.x} y2=${line.to.y} />
      <line class="halo" x1=${line.from.x} y1=${line.from.y} x2=${line.to.x} y2=${line.to.y} />
      ${latency === undefined ? svg`<line class="wire" x1=${line.from.x} y1=${line.from.y} x2=${line.to.x} y2=${line.to.y} />` : wave(line)}
      ${cutMark(line, state)}
    </g>
  `;
}

/** A slow link takes the long way. */
function wave(line: Segment): TemplateResult {
  const { from, to } = line;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const bends = Math.ceil(length / 11);
  const step = length / bends;
  return svg`<path class="wire" transform="translate(${from.x} ${from.y}) rotate(${middle(line).degrees})" d="M0 0q${step / 2} 7 ${step} 0${`t${step} 0`.repeat(Math.max(0, bends - 1))}" />`;
}

const captionSize = 12.5;
const quietCaptionSize = 14;

/** Where the middle of a caption stands: below its server, but within the picture, and clear of the clients as far as it
 *  is still seen to be that server's. */
function captionX(on: Stage, x: number, half: number): number {
  const clear = kept(x, half, betweenClients(on));
  return Math.abs(clear - x) <= 1.2 * on.radius ? clear : kept(x, half, on.room);
}

/** What the cluster does: all wait for the next election, one is under way, or a server leads. */
type Phase = "waits" | "elects" | "led";

function standing(server: Server, config: Configuration, state: State, on: Stage, words: Translator, quiet: boolean, phase: Phase, old: string): Standing {
  const at = on.servers.get(server.server) ?? { x: 0, y: 0 };
  const condition = conditionOf(server, config, state);
  const text = quiet ? roleCaption(server, condition, state, words, phase, old) : caption(server, condition, state, words);
  const stale = old !== "" && server.currentTerm < (leading(state)?.currentTerm ?? 0);
  const size = (quiet ? quietCaptionSize : captionSize) * on.grow;
  const half = 0.53 * widthOf(text, size); // it may be bold
  // On the quiet page outside the ring: within it messages that say what they are would cover it.
  const side = quiet ? at : { x: 0, y: 1 };
  // A candidate's, whose votes come in, is clear of them.
  const reach = isCandidate(server) ? 0 : server.role === "leader" ? half : on.radius;
  const captionAt = { x: captionX(on, at.x + Math.sign(side.x) * Math.max(0, half - reach), half), y: at.y + (side.y < 0 ? -on.radius - 8 : on.radius + 10 + 12 * on.grow) };
  return { server, at, condition, caption: text, captionAt, size, stale };
}

/** The value of the key that a server's applied entries last named. */
function data({ status, log, snapshot, lastApplied, machine }: Server, words: Translator, radius: number): string {
  if (status === "crashed") return "";
  const last = log.filter(({ type, index }) => ["write", "cas", "delete"].includes(type) && index <= lastApplied).at(-1);
  const key = last?.data?.key;
  const text = key !== undefined ? `${key}=${machine[key] ?? "∅"}` : last !== undefined ? entryText(last, words) : snapshot !== undefined ? words.t("ui.ring.data") : "";
  return clipped(text, dataSize, 2 * Math.sqrt(radius ** 2 - dataBaseline ** 2));
}

/** The text below a server's name. quiet.css sets its size. */
const [dataBaseline, dataSize] = [19, 13];

/** looksAlike compares all that is drawn and said of a server. */
function looksAlike(a: Standing, b: Standing): boolean {
  const { server: one, condition: is } = a;
  const { server: other, condition: was } = b;
  return (
    a.caption === b.caption &&
    a.stale === b.stale &&
    one.lastApplied === other.lastApplied &&
    [one.role === other.role, one.status === other.status, one.currentTerm === other.currentTerm, one.votes === other.votes, one.log === other.log].every(Boolean) &&
    [is.membership === was.membership, is.slow === was.slow, is.rate === was.rate, is.inbox === was.inbox, is.handsTo === was.handsTo].every(Boolean) &&
    is.unsaved.entries === was.unsaved.entries &&
    is.unsaved.vote === was.unsaved.vote
  );
}

/** termIn is what a server's disc has room for: its term, or the number alone. */
function termIn(on: Stage, { currentTerm: term }: Server, { t }: Translator): string {
  const text = t("ui.ring.term", { term });
  return widthOf(text, 11 * Math.min(on.grow, on.radius / 30)) > 1.9 * (on.radius - 8) ? t("ui.log.number", { term }) : text;
}

/** What stands below a server, under the messages: its label says the same. */
function captioned({ server, caption: text, captionAt }: Standing): TemplateResult {
  return svg`<text class="caption ${server.role} ${server.status}" x=${captionAt.x} y=${captionAt.y}>${text}</text><text class="left" x=${captionAt.x} y=${captionAt.y}></text>`;
}

function captionBox({ caption: text, captionAt: { x, y }, size }: Standing): Box {
  return boxAround({ x, y: y - size / 3 }, widthOf(text, size), 1.3 * size);
}

function summary(state: State, words: Translator): string {
  const leader = ofHighestTerm(state.servers);
  const n = state.servers.length;
  return leader === undefined
    ? words.t("ui.ring.summaryNoLeader", { n })
    : words.t("ui.ring.summary", { n, leader: leader.server, term: leader.currentTerm });
}

/** describe says what the picture shows, in the order in which it does. */
function describe(server: Server, condition: Condition, words: Translator, holds: string): string {
  const { t } = words;
  const { currentTerm: term } = server;
  const name = `${server.server} ${holds}`.trimEnd();
  const role = standingName(server.role, condition.membership, words);
  const first =
    server.status === "crashed"
      ? t("ui.ring.describeCrashed", { server: name, term })
      : t(server.status === "frozen" ? "ui.ring.describeFrozen" : "ui.ring.describe", { server: name, role, term });
  const votes = isCandidate(server) && server.votes.length > 0 ? [t("ui.ring.votes", { votes: server.votes })] : [];
  const rest = told(condition, words).filter((word) => word !== role);
  return [first, ...votes, ...rest].join(t("ui.ring.comma"));
}

function caption(server: Server, { membership }: Condition, state: State, words: Translator): string {
  const { t } = words;
  const role = standingName(server.role, membership, words);
  const doing = isCandidate(server)
    ? candidacy(server, state, words)
    : role;
  const first = server.status === "crashed" ? t("ui.ring.disk", { term: server.currentTerm, n: lastIndex(server) }) : doing;
  const member = membership === "voter" ? role : memberName(membership, words);
  return member === role ? first : `${first} · ${member}`;
}

/** Of a follower the quiet page says how long it still waits, where that matters: see timeLeft. */
function roleCaption(server: Server, { membership }: Condition, state: State, words: Translator, phase: Phase, old: string): string {
  if (server.status !== "up") return words.t(`ui.status.${server.status}`);
  const role = standingName(server.role, membership, words);
  if (server.role === "learner" && membership === "outside") return role;
  if (phase === "waits") return "";
  // Its own vote counts once it is on its disk.
  if (isCandidate(server)) return server.votes.length === 0 ? role : tally(server, state, words);
  if (server.role !== "leader") return phase === "led" ? role : "";
  if (old !== "") return old;
  const { log, commitIndex } = server;
  const { voters } = electorate(server, state);
  const needed = majority(voters.length);
  if (state.algorithm !== undefined) {
    // A later slot may be chosen already, so the first open one is named.
    const open = log.find(({ index, type }) => index > commitIndex && type === "write");
    if (open === undefined) return role;
    const copies = holders(open, state).length;
    return words.t(copies < needed ? "ui.stage.slotOpen" : "ui.stage.slotWaits", { index: open.index, copies, voters: voters.length });
  }
  if (log.at(-1)?.type !== "write" || commitIndex >= lastIndex(server)) return role;
  return words.t("ui.ring.copies", { copies: copiesAmong(voters, server), voters: voters.length });
}

/** The caption below the ring says who the candidates are, and two long labels would run into the servers on a phone. */
function tally(server: Server, state: State, words: Translator): string {
  const count = votesOf(server, state);
  return count.oldVoters === undefined && server.role === "candidate" ? words.t("ui.ring.votesOf", count) : candidacy(server, state, words);
}

function timeLeft({ role, status, timers }: Server, shown: Micros, { t }: Translator): string {
  const election = timers["election"];
  if (status !== "up" || role === "learner" || election === undefined) return "";
  return t("ui.ring.left", { left: 1_000 * Math.max(0, Math.ceil((election.deadline - shown) / 1_000)) });
}

/** A dot for each voter, inside the disc's lower edge: full once its vote is in. While the configuration is joint, the old
 *  voters' stand inside the upper edge. */
function votes(server: Server, { voters, outgoing }: Electorate, radius: number): readonly TemplateResult[] {
  return [...ballots(server, voters, radius, 90, "new"), ...ballots(server, outgoing ?? [], radius, -90, "old")];
}

function ballots(server: Server, voters: readonly ServerName[], radius: number, middle: number, half: "new" | "old"): readonly TemplateResult[] {
  const step = Math.min(24, 130 / voters.length) * Math.sign(middle);
  return voters.map((voter, i) => {
    const angle = ((middle - (i - (voters.length - 1) / 2) * step) * Math.PI) / 180;
    const [x, y] = [(radius - 5.5) * Math.cos(angle), (radius - 5.5) * Math.sin(angle)].map((n) => Math.round(n * 10) / 10);
    return svg`<circle class="ballot" data-vote=${voter} data-half=${half} data-in=${server.votes.includes(voter)} cx=${x} cy=${y} r=${voters.length > 6 ? 2.2 : 3} />`;
  });
}

/** The timer runs down clockwise. Without motion it goes in eighths. */
function timer(server: Server, radius: number, shown: Micros, longest: Micros, motion: boolean): string {
  const running = server.role === "leader" ? server.timers["heartbeat"] : server.timers["election"];
  if (running === undefined) return "";
  const left = timerLeft(running, shown, longest);
  return arc(radius, motion ? left : Math.ceil(left * 8) / 8);
}

/** The ring style of a role beside its colour: a candidate's edge is dashed, a leader's is double. */
function disc(server: Server, radius: number): TemplateResult {
  const cracked = server.status === "crashed" ? svg`<path class="cracks" transform="scale(${radius / 36})" d="M-24-24L24 24M24-24L-24 24" />` : nothing;
  const inner = server.role === "leader" ? svg`<circle class="inner" r=${radius - 4.5} />` : nothing;
  return svg`<circle class="disc" r=${radius} />${inner}${cracked}`;
}

/** What is cut: both ways, a cross; one way, an arrow against a wall, pointing where nothing passes. */
function cutMark(line: Segment, state: LinkState): TemplateResult {
  const { at, degrees } = middle(line);
  const turned = state === "back" ? degrees + 180 : degrees;
  const oneWay = state === "forth" || state === "back";
  const shape = oneWay ? "M-7 0H2M-1.5-3.5L2 0-1.5 3.5M6-6V6" : "M-4-4L4 4M4-4L-4 4";
  return svg`
    <g class="cut" data-anchor transform="translate(${at.x} ${at.y}) rotate(${oneWay ? turned : 0}) scale(${oneWay ? 1.4 : 1})">
      <circle r="11" /><path d=${shape} />
    </g>
  `;
}
