// The logs as the main picture: large cells, each server's role and term in its row header, and a legend.

import { html, nothing, type TemplateResult } from "lit-html";

import type { Scene } from "../../lesson/scene";
import { entryAt } from "../../run/entries";
import { ineffective } from "../../run/ineffective";
import { baseOf, conflicts } from "../../run/logs";
import { membership, ofCluster } from "../../run/membership";
import type { Entry, Server } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { entryLines, entryText, termColour } from "../../words/labels";
import type { Model } from "../model";
import { widthOf } from "../ring/boxes";
import { opener } from "../shared/menu-opener";
import { activity } from "./log-activity";
import { fitColumns, fullCell } from "./log-columns";
import { pointIntoLogs } from "./log-pointers";
import { shownRole, tallies, values, violationOf, voterLines } from "./server-facts";
import { shownMessages } from "./shown-messages";
import { type LogLayout, type Size, staging } from "./staging";

/** In CSS pixels, as in lesson-stage.css. */
const headerHeight = 18;
const legendLine = 16;
const target = 44;
const alarmHeight = 22;
const textSize = 12;
const largeText = 15;
/** From this width on, the logs can have large cells. */
const largeFrom = 420;

/** fitLogs lays out the logs for a box. If they are `alone`, they also show what the hidden ring would. */
export function fitLogs(
  model: Model,
  scene: Scene,
  size: Size,
  focused: number | undefined,
  alone: boolean,
): LogLayout {
  const { state, words } = model;
  const { servers } = state;
  const { t } = words;
  const inPaxos = state.algorithm !== undefined;
  const config = ofCluster(state);
  const roleOf = (one: Server): string =>
    one.status === "up" ? shownRole(one, membership(config, one.server), state, words) : t(`ui.status.${one.status}`);
  const termOf = ({ currentTerm: term }: Server): string => (scene.terms ? t("ui.ring.term", { term }) : "");

  // A card may introduce a server that is yet to be added.
  const absent = scene.pointers.flatMap((one) =>
    one.kind === "server" && !servers.some(({ server }) => server === one.server) ? [one.server] : [],
  );
  const rows = servers.length + absent.length;
  // A step that hides terms comes before the safety properties have names.
  const violation = alone && scene.terms ? violationOf(state, words) : undefined;
  const height = size.height - headerHeight - (violation === undefined ? 0 : alarmHeight);
  const spare = height - rows * target;
  const legendLines = spare < 0 ? Number(height >= 212) : Math.min(2, Math.floor(spare / legendLine));
  // A large table also has room for a label above its legend.
  const large = size.width >= largeFrom && height - 80 >= 54 * rows;
  const below = large ? 80 : legendLines * legendLine;
  const rowHeight = Math.floor(Math.min(large ? 84 : 52, (height - below) / rows));
  const { sharedEnd } = staging;
  const scale = large ? largeText / textSize : 1;

  const heads = servers.flatMap((one) => [widthOf(roleOf(one), 11), 23 + widthOf(termOf(one), 11)]);
  const headWidth = Math.ceil(scale * Math.max(sharedEnd === undefined ? 66 : 92, ...heads) + 2);
  const extras = [...(alone && scene.values ? ["values"] : []), ...(alone ? ["activity"] : [])];
  const extraWidth = inPaxos || sharedEnd !== undefined ? 64 * scale : 56 * scale;

  const pointed = scene.pointers.flatMap((pointer) => (pointer.kind === "entry" ? [pointer.index] : []));
  const needs = (index: number): number => {
    if (servers.some((one) => baseOf(one) === index) && servers.every((one) => baseOf(one) >= index)) return 70 * scale;
    const lines = servers.flatMap((one) => commandOf(entryAt(one, index), words));
    return Math.min(112, Math.max(0, ...lines.map((line) => widthOf(line, 12.5)))) * scale + 12;
  };
  const room = size.width - 4 - headWidth - extras.length * extraWidth;
  const columns = fitColumns(
    state,
    Math.max(fullCell, room),
    focused === undefined ? pointed : [...pointed, focused],
    needs,
    sharedEnd,
  );
  const termsOnly = columns.some(({ width }) => width < target);
  const skips = (i: number): boolean => {
    const index = columns[i]?.index ?? 0;
    return index > (columns[i - 1]?.index ?? Math.min(...servers.map(baseOf))) + 1;
  };
  const heading = (index: number, i: number): string => {
    if (servers.every((one) => baseOf(one) >= index)) return `≤ ${index}`;
    if (skips(i)) return `… ${index}`;
    return columns.every((one) => one.width >= 56 * scale)
      ? t(inPaxos ? "ui.stage.slot" : "ui.stage.entry", { index })
      : String(index);
  };

  const sampled = Math.max(1, ...servers.map((one) => entryAt(one, columns[0]?.index ?? 1)?.term ?? 0));
  const joint =
    alone && !scene.hides?.includes("counts")
      ? servers.flatMap((one) => tallies(one, state, words).map((line) => ({ ...line, of: one.server }))).slice(0, 2)
      : [];
  const isIdle = shownMessages(model, scene).length === 0;
  const spellsTerm = (width: number): boolean => widthOf(t("ui.ring.term", { term: sampled }), 11) * scale + 6 <= width;
  const hasNumbers = termsOnly || (scene.terms && !columns.every(({ width }) => spellsTerm(width)));
  const termKey = t(inPaxos ? "ui.stage.ballotKey" : hasNumbers ? "ui.stage.numberKey" : "ui.stage.termKey");
  const isVoid = servers.some((one) => ineffective(one, state, model.past).length > 0);
  const keys: Key[] = [
    ...joint.map(({ text, kind, of }) => ({ text: `${of} ${text}`, kind })),
    ...(hasNumbers ? [{ text: termKey }] : []),
    { mark: html`<i class="solid"></i>`, text: t(inPaxos ? "ui.stage.knownChosen" : "ui.stage.known") },
    { mark: html`<i class="dashed"></i>`, text: t("ui.stage.notKnown") },
    ...(conflicts(state).size > 0 ? [{ mark: html`<b class="differs">≠</b>`, text: t("ui.log.conflict") }] : []),
    ...(isVoid ? [{ mark: html`<s>x=1</s>`, text: t("ui.log.noEffect") }] : []),
    ...(scene.terms && !hasNumbers ? [{ text: termKey }] : []),
  ];

  return {
    columns: columns.map(({ index, width }, i) => ({
      index,
      width,
      head: html`<span data-pointed=${pointed.includes(index) ? "column" : nothing}>${heading(index, i)}</span>`,
      look: skips(i) && i > 0 ? "skips" : undefined,
    })),
    extras: extras.map((extra) => ({
      width: extraWidth,
      look: extra === "values" ? "applied-values" : "activity",
      head: html`<span class=${extra === "activity" && isIdle ? "unseen" : nothing}>${t(extra === "values" ? "ui.log.applied" : "ui.stage.inFlight")}</span>`,
    })),
    absent: absent.map((server) => ({
      server,
      look: "absent",
      head: html`<div class="head" data-pointed="server"><b>${server}</b> <span class="role">${t("ui.stage.absent")}</span></div>`,
      cell: () => undefined,
    })),
    row: (server) => {
      const menu = opener({ kind: "server", server: server.server });
      const isPointed = scene.pointers.some((one) => one.kind === "server" && one.server === server.server);
      const mark = isPointed ? "server" : nothing;
      const text = html`<span><b>${server.server}</b> <span class="own-term">${termOf(server)}</span></span> <span class="role">${roleOf(server)}</span>`;
      // A row that is too low for a finger is no target. The server's menu is also on the ring.
      const head =
        alone && rowHeight < target
          ? html`<div class="head" data-pointed=${mark}>${text}</div>`
          : html`<button class="head" type="button" aria-haspopup="menu" data-pointed=${mark} @click=${menu} @contextmenu=${menu}>${text}</button>`;
      const applied = values(server, rowHeight >= target ? 3 : 2).map((text) => html`<span>${text}</span>`);
      return { head, extras: extras.map((extra) => (extra === "values" ? applied : activity(server, model, scene))) };
    },
    content: (entry) => {
      if (entry.type === "gap") return { above: entryText(entry, words), text: "" };
      const { term } = entry;
      const number = t("ui.log.number", { term });
      if (termsOnly) return { text: number };
      if (rowHeight < 28) return { text: entryText(entry, words) };
      const whole = t("ui.ring.term", { term });
      const width = columns.find(({ index }) => index === entry.index)?.width ?? 0;
      const lines = commandOf(entry, words).slice(0, rowHeight >= target || entry.type === "cas" ? 2 : 1);
      // A narrow cell has room for a short write, but not for the word no-op.
      if (entry.type === "noop" && scene.terms && width < needs(entry.index) - 5) return { text: number };
      // In a low row, a compare-and-set's condition takes the term's line.
      const hasRoom = rowHeight >= target || lines.length === 1;
      const above = widthOf(whole, 11) * scale + 6 <= width ? whole : number;
      return { above: scene.terms && hasRoom ? above : undefined, text: lines.join("\n") };
    },
    legend: html`
      <p class="log-legend ${termColour(sampled)}" ?hidden=${legendLines === 0}>
        ${(large ? keys : fitting(keys, size.width, legendLines)).map(({ text, mark, kind }) => (kind === undefined ? html`<span>${mark}${text}</span>` : html`<b class=${kind}>${text}</b>`))}
      </p>
      ${violation && html`<p class="log-alarm">${violation.text}</p>`}
      <div class="log-pointers" aria-hidden="true"></div>
    `,
    finish: (host) => {
      const width = headWidth + columns.reduce((sum, one) => sum + one.width, 0) + extras.length * extraWidth;
      host.style.setProperty("--table", `${width}px`);
      host.style.setProperty("--row", `${rowHeight}px`);
      host.style.setProperty("--legend-lines", String(legendLines));
      host.toggleAttribute("data-large", large);
      host.toggleAttribute("data-low", rowHeight < 40);
      host.toggleAttribute("data-one-line", rowHeight < 28);
      host.toggleAttribute("data-terms-only", termsOnly);
      host.toggleAttribute("data-small-cells", termsOnly || rowHeight < target);
      pointIntoLogs(host, scene, model, alone);
    },
  };
}

/** An item of the legend. */
type Key = { readonly text: string; readonly mark?: TemplateResult; readonly kind?: string };

/** Returns the first keys, as many as fit in some lines of a width. */
function fitting(keys: readonly Key[], width: number, lines: number): readonly Key[] {
  let [line, used] = [1, 0];
  return keys.filter(({ text, mark }) => {
    const needed = widthOf(text, 11) + (mark === undefined ? 8 : 30);
    [line, used] = used > 0 && used + needed > width ? [line + 1, needed] : [line, used + needed];
    return line <= lines;
  });
}

/** commandOf is the text of a cell below its term. A configuration lists its voters. */
function commandOf(entry: Entry | undefined, words: Translator): readonly string[] {
  if (entry === undefined) return [];
  if (entry.type !== "config") return entryLines(entry, words);
  const { voters = [], votersOutgoing = [], learners = [] } = entry.data ?? {};
  return voterLines({ voters, votersOutgoing, learners }, words);
}
