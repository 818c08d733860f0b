// The timeline's words: results on the lanes, and one label for each fan of arrows. No DOM: a picture in, pills out.

import { isRepair } from "../../run/category";
import type { Event, State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { settingName } from "../../words/setting-name";
import { settingValue } from "../../words/story";
import { spoken } from "../ring/message-label";
import { entryCount, family, glyphOf, isReply, kindOf } from "../shared/glyph";
import { ArrowRoom, captionHeight, type Spot, spotsFor } from "./arrow-room";
import type { Mark } from "./chart";
import type { Fan } from "./fans";
import type { Failed } from "./folds";
import type { Colour } from "./palette";
import {
  type DrawnArrow,
  type DrawnBar,
  type DrawnMark,
  type DrawnOutage,
  foot,
  gutter,
  head,
  type Picture,
} from "./picture";

/** A filled pill is a result on a lane, and a hollow one labels arrows. `mark` is the symbol that it replaces. */
export type Caption = {
  readonly text: string;
  readonly color: Colour;
  readonly isFilled: boolean;
  readonly left: number;
  readonly right: number;
  readonly y: number;
  /** Where the thing that it names begins. */
  readonly since: number;
  readonly mark?: DrawnMark;
  /** It names a fault that began out of view, and stays at the left edge while the picture moves. */
  readonly isPinned?: boolean;
  /** It names a band of failed elections. */
  readonly isBand?: boolean;
};

const padding = 6;

/** A result's pill begins this far before its instant, to cover the arrowheads that end there. */
const lead = 5;

/** With more in view than this, a picture is about the pattern, and words would hide it. */
const [mostArrows, mostResults] = [160, 30];

export type Wording = { readonly words: Translator; readonly widthOf: (text: string) => number };

/** No two captions overlap, and only a result or a band's label covers a symbol. Results choose their places first. */
export function captionsOf(picture: Picture, { words, widthOf }: Wording): readonly Caption[] {
  const placed: Caption[] = [];
  const symbols = new Set(picture.marks.filter(({ mark }) => mark.kind !== "learned"));
  const news = picture.arrows.filter(({ faint }) => !faint);
  const labeled = news.length > mostArrows ? [] : news;
  const room = new ArrowRoom(labeled);
  /** Takes the first of the left edges at which there is room. */
  const place = (caption: Omit<Caption, "left" | "right" | "y">, spots: (width: number) => readonly Spot[]): void => {
    const width = widthOf(caption.text) + 2 * padding;
    for (const [left, y] of spots(width)) {
      const right = left + width;
      const touches = (from: number, to: number, at: number, reach: number): boolean =>
        left < to && from < right && Math.abs(at - y) < reach;
      if (left < gutter - lead || right > picture.size.width || y > picture.size.height - foot - 5) continue;
      if (placed.some((one) => touches(one.left - 1, one.right + 1, one.y, captionHeight + 1))) continue;
      const under = [...symbols].filter((one) => one !== caption.mark && touches(one.x - 5, one.x + 5, one.y, 13));
      if (under.some((one) => !(caption.mark || caption.isBand) || !isSideEffect(one))) continue;
      if (!caption.isFilled && !room.allows({ left, right, y })) continue;
      room.take({ left, right, y });
      placed.push({ ...caption, left, right, y });
      if (caption.mark) symbols.delete(caption.mark);
      return;
    }
  };

  const marks = [...picture.marks].sort((a, b) => Number(isSideEffect(a)) - Number(isSideEffect(b)));
  const results = marks.flatMap((mark) => {
    const result = resultOf(mark.mark, words);
    if (result === undefined) return [];
    const text = mark.more ? words.t("ui.spacetime.andMore", { what: result.text, n: mark.more }) : result.text;
    return { ...result, text, mark, since: mark.x, isFilled: true };
  });
  for (const result of results.length > mostResults ? [] : results) {
    const { x, y } = result.mark;
    const after = placed.filter((one) => one.y === y && one.left <= x && x <= one.right).map(({ right }) => right + 2);
    place(result, (width) => [x - lead, x - width / 2, x + lead - width, ...after].map((left) => [left, y]));
  }

  // Zoomed out, not every band has room for a label, so the longest choose first.
  const lasted = ({ fold }: Picture["bands"][number]): number => fold.end - fold.start;
  for (const { fold, x1, x2 } of [...picture.bands].sort((a, b) => lasted(b) - lasted(a))) {
    if (fold.failed === undefined || x2 < gutter + 2 * lead) continue;
    const middle = (Math.max(gutter, x1) + x2) / 2;
    const lanes = picture.lanes.filter(({ name }) => fold.failed?.servers.includes(name)).map(({ y }) => y);
    const ys = [lanes[lanes.length >> 1] ?? 0, ...lanes, head / 2];
    const text = failedText(fold.failed, words);
    place({ text, color: "candidate", isFilled: true, isBand: true, since: x1 }, (width) =>
      ys.map((y) => [Math.max(gutter, Math.min(picture.size.width - width, middle - width / 2)), y]),
    );
  }

  // The chevron keeps a pin from reading as a new fault.
  for (const { text, x2, y } of lastingFaults(picture, words))
    place({ text: `‹ ${text}`, color: "danger", isFilled: true, isPinned: true, since: gutter }, (width) =>
      gutter + width / 2 <= x2 ? [[gutter, y]] : [],
    );

  const contested = competing(picture.bars);
  for (const { bar, x1, x2, y } of contested.length > mostResults ? [] : contested) {
    if (bar.hasWon || bar.votes === undefined) continue;
    const text = words.t("ui.ring.votesOf", { votes: bar.votes, voters: bar.voters ?? picture.servers });
    place({ text, color: "candidate", isFilled: true, since: x1 }, (width) =>
      [Math.min(x1 + 1.5 * picture.hop, x2 - width - 8), x1 + 8].filter((left) => left >= x1).map((left) => [left, y]),
    );
  }

  // What a server was sent matters more than the replies.
  const rank = ({ message }: Fan): number => Number(isReply(glyphOf(message)));
  for (const [fan, arrows] of [...byFan(labeled)].sort(([a], [b]) => rank(a) - rank(b))) {
    const glyph = glyphOf(fan.message);
    const candidate = isReply(glyph) ? arrows[0]?.y2 : arrows[0]?.y1;
    const isContested = contested.some(
      ({ bar, y }) => y === candidate && bar.start <= fan.start && fan.start <= bar.end,
    );
    const word = family(glyph) === "vote" && isContested ? "" : wordOf(fan, words);
    // A backlog that is lost again with each write would bury the write's own label.
    const isBacklog = entryCount(fan.message) > 1 && arrows.every(({ arrow }) => arrow.fate === "lost");
    if (word === "" || isBacklog) continue;
    const text = fan.peers.length > 1 ? `${word} ×${fan.peers.length}` : word;
    const color = kindOf(glyph) === "refusal" ? "danger" : familyColors[family(glyph)];
    place({ text, color, isFilled: false, since: arrows[0]?.x1 ?? 0 }, (width) => spotsFor(arrows, width, picture));
  }
  return placed;
}

/** The lane's own look shows these too, or they follow from another result at the same instant. */
function isSideEffect({ mark }: DrawnMark): boolean {
  return (
    mark.kind === "stepDown" || mark.kind === "timeout" || mark.kind === "caughtUp" || mark.event.kind === "installed"
  );
}

export const familyColors = { vote: "candidate", append: "leader", client: "client" } as const;

/** The candidacies that overlap in time with another server's. */
function competing(bars: readonly DrawnBar[]): readonly DrawnBar[] {
  const running = bars.filter(({ bar }) => bar.look === "candidate" || bar.look === "preCandidate");
  if (running.length > 4 * mostResults) return running;
  // The loser of a split vote stays a candidate until it hears of the next term, but doesn't compete in that term.
  const competes = ({ bar: a }: DrawnBar, { bar: b }: DrawnBar): boolean =>
    a !== b && a.start < b.end && b.start < a.end && (a.term === b.term || a.isBallot === true);
  return running.filter((one) => running.some((other) => competes(one, other)));
}

function byFan(arrows: readonly DrawnArrow[]): ReadonlyMap<Fan, readonly DrawnArrow[]> {
  const fans = new Map<Fan, DrawnArrow[]>();
  for (const one of arrows) {
    const { fan } = one.arrow;
    if (fan && !fans.get(fan)?.push(one)) fans.set(fan, [one]);
  }
  return fans;
}

function failedText({ terms }: Failed, { t }: Translator): string {
  if (terms === undefined) return t("ui.spacetime.failedElection");
  const [from, to] = terms;
  return from === to ? t("ui.spacetime.failedTerm", { term: from }) : t("ui.spacetime.failedTerms", { from, to });
}

/** The faults that began before the picture's left edge, and where they end. */
function lastingFaults(
  { outages, bars, marks }: Picture,
  words: Translator,
): readonly { readonly text: string; readonly x2: number; readonly y: number }[] {
  const hasScrolledAway = (x1: number, y: number): boolean =>
    x1 < gutter + 0.5 && !marks.some((mark) => mark.y === y && mark.x < gutter + 0.5);
  const cuts = outages.filter(({ x1 }) => hasScrolledAway(x1, head / 2));
  return [
    ...cuts.map((one) => ({ text: outageText(one, words), x2: one.x2, y: head / 2 })),
    ...bars.flatMap(({ bar: { look }, x1, x2, y }) =>
      (look === "crashed" || look === "frozen") && hasScrolledAway(x1, y)
        ? { text: words.t(`ui.status.${look}`), x2, y }
        : [],
    ),
  ];
}

function outageText({ sides, outage: { cuts } }: DrawnOutage, words: Translator): string {
  if (sides.length > 0) return partitionText(sides, words);
  const isCut = (from: string, to: string): boolean => cuts.some(([a, b]) => a === from && b === to);
  const [[from, to] = ["", ""], ...more] = cuts.filter(([a, b]) => a < b || !isCut(b, a));
  const what = words.t(isCut(to, from) ? "ui.fault.linkCut" : "ui.fault.linkCutOneWay", { from, to });
  return more.length > 0 ? words.t("ui.spacetime.andMore", { what, n: more.length }) : what;
}

function partitionText(groups: DrawnOutage["sides"], { t }: Translator): string {
  return t("ui.fault.partition", { groups: groups.map((group) => group.join(" ")).join(" | ") });
}

/** The ring leaves out what the picture of a moment makes redundant. A timeline has no such moment. */
const noMoment = { servers: [], messages: [] } as unknown as State;

function wordOf({ message }: Fan, words: Translator): string {
  return message.type === "AppendEntriesReply" && message.success
    ? words.t("ui.says.saved")
    : spoken(message, { state: noMoment, words });
}

function resultOf(
  { kind, event, writes, changes: [change, ...more] = [] }: Mark,
  words: Translator,
): Pick<Caption, "text" | "color"> | undefined {
  const { t, first } = words;
  const what =
    writes && (writes.length > 2 ? t("ui.story.many", { what: writes[0], n: writes.length - 1 }) : writes.join(", "));
  if (kind === "commit") return what ? { text: t("ui.spacetime.committed", { what }), color: "leader" } : undefined;
  if (kind === "truncate") return what ? { text: t("ui.spacetime.overwritten", { what }), color: "danger" } : undefined;
  if (kind === "caughtUp") return { text: t("ui.mark.caughtUp"), color: "ok" };
  if (change) {
    const text = settingName(change[0], words) + t("ui.colon") + settingValue(change, words);
    return {
      text: more.length > 0 ? t("ui.spacetime.andMore", { what: text, n: more.length }) : text,
      color: "accent",
    };
  }
  if (kind === "stepDown") return { text: t("ui.mark.stepDown"), color: "follower" };
  if (event.kind === "role") return { text: t("ui.spacetime.leader", { term: event.term }), color: "leader" };
  if (event.kind === "crashed" || event.kind === "frozen")
    return { text: t(`ui.status.${event.kind}`), color: "danger" };
  const text = kind === "network" ? networkText(event, words) : first([`ui.fault.${event.kind}`], event);
  return text ? { text, color: isRepair(event) ? "ok" : "danger" } : undefined;
}

function networkText(event: Event, words: Translator): string {
  const { t } = words;
  if (event.kind === "link")
    return t(`ui.fault.${isRepair(event) ? "linkRestored" : event.both ? "linkCut" : "linkCutOneWay"}`, event);
  if (event.kind === "network" && event.groups) return partitionText(event.groups, words);
  return t(event.reason === "healed" ? "ui.fault.healed" : "ui.mark.network");
}
