// The timeline's words: results on the lanes, and one label for each fan of arrows. No DOM: a picture in, pills out.

import { isRepair } from "../../run/category";
import type { Event, State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { spoken } from "../ring/message-label";
import { family, glyphOf, isReply, kindOf } from "../shared/glyph";
import type { Mark } from "./chart";
import type { Fan } from "./fans";
import type { Colour } from "./palette";
import { type DrawnArrow, type DrawnBar, type DrawnMark, gutter, type Picture } from "./picture";

/** A filled pill is a result on a lane, and a hollow one labels arrows. `mark` is the symbol that it replaces. */
export type Caption = {
  readonly text: string;
  readonly color: Colour;
  readonly isFilled: boolean;
  readonly left: number;
  readonly right: number;
  readonly y: number;
  readonly mark?: DrawnMark;
};

export const captionHeight = 16;
const padding = 6;

/** A result's pill begins this far before its instant, to cover the arrowheads that end there. */
const lead = 5;

/** With more in view than this, a picture is about the pattern, and words would hide it. */
const [mostArrows, mostResults] = [160, 30];

export type Wording = { readonly words: Translator; readonly widthOf: (text: string) => number };

/** No two captions overlap, and only a result covers a symbol. Results choose their places first. */
export function captionsOf(picture: Picture, { words, widthOf }: Wording): readonly Caption[] {
  const placed: Caption[] = [];
  const symbols = new Set(picture.marks.filter(({ mark }) => mark.kind !== "learned"));
  /** Takes the first of the left edges at which there is room. */
  const place = (
    caption: Omit<Caption, "left" | "right" | "y">,
    spots: (width: number) => readonly (readonly [number, number])[],
  ): void => {
    const width = widthOf(caption.text) + 2 * padding;
    for (const [left, y] of spots(width)) {
      const right = left + width;
      const touches = (from: number, to: number, at: number, reach: number): boolean =>
        left < to && from < right && Math.abs(at - y) < reach;
      if (left < gutter - lead || right > picture.size.width) continue;
      if (placed.some((one) => touches(one.left - 1, one.right + 1, one.y, captionHeight + 1))) continue;
      const under = [...symbols].filter((one) => one !== caption.mark && touches(one.x - 5, one.x + 5, one.y, 13));
      if (under.some((one) => !caption.mark || !isSideEffect(one))) continue;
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
    return { ...result, text, mark, isFilled: true };
  });
  for (const result of results.length > mostResults ? [] : results) {
    const { x, y } = result.mark;
    place(result, (width) => [x - lead, x - width / 2, x + lead - width].map((left) => [left, y]));
  }

  const contested = competing(picture.bars);
  for (const { bar, x1, x2, y } of contested.length > mostResults ? [] : contested) {
    if (bar.hasWon || bar.votes === undefined) continue;
    const text = words.t("ui.ring.votesOf", { votes: bar.votes, voters: bar.voters ?? picture.servers });
    place({ text, color: "candidate", isFilled: true }, (width) =>
      [Math.min(x1 + 1.5 * picture.hop, x2 - width - 8), x1 + 8].filter((left) => left >= x1).map((left) => [left, y]),
    );
  }

  const news = picture.arrows.filter(({ faint }) => !faint);
  for (const [fan, arrows] of news.length > mostArrows ? [] : byFan(news)) {
    const glyph = glyphOf(fan.message);
    const candidate = isReply(glyph) ? arrows[0]?.y2 : arrows[0]?.y1;
    const isContested = contested.some(
      ({ bar, y }) => y === candidate && bar.start <= fan.start && fan.start <= bar.end,
    );
    const word = family(glyph) === "vote" && isContested ? "" : wordOf(fan, words);
    if (word === "") continue;
    const text = fan.peers.length > 1 ? `${word} ×${fan.peers.length}` : word;
    const color = kindOf(glyph) === "refusal" ? "danger" : familyColors[family(glyph)];
    place({ text, color, isFilled: false }, (width) => spotsOn(arrows, width));
  }
  return placed;
}

/** The lane's own look shows these too. */
function isSideEffect({ mark }: DrawnMark): boolean {
  return mark.kind === "stepDown" || mark.kind === "timeout";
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

/** Places on the fan's arrows, best on the longest one and away from where they meet. */
function spotsOn(arrows: readonly DrawnArrow[], width: number): readonly (readonly [number, number])[] {
  const longestFirst = [...arrows].sort((a, b) => Math.abs(b.y2 - b.y1) - Math.abs(a.y2 - a.y1));
  return longestFirst
    .slice(0, 3)
    .flatMap(({ x1, y1, x2, y2 }) =>
      [0.5, 0.7, 0.3, 0.85, 0.15].map(
        (part) => [x1 + part * (x2 - x1) - width / 2, Math.round(y1 + part * (y2 - y1))] as const,
      ),
    );
}

/** The ring leaves out what the picture of a moment makes redundant. A timeline has no such moment. */
const noMoment = { servers: [], messages: [] } as unknown as State;

function wordOf({ message }: Fan, words: Translator): string {
  return message.type === "AppendEntriesReply" && message.success
    ? words.t("ui.says.saved")
    : spoken(message, { state: noMoment, words });
}

function resultOf({ kind, event, writes }: Mark, words: Translator): Pick<Caption, "text" | "color"> | undefined {
  const { t, first } = words;
  const what =
    writes && (writes.length > 2 ? t("ui.story.many", { what: writes[0], n: writes.length - 1 }) : writes.join(", "));
  if (kind === "commit") return what ? { text: t("ui.spacetime.committed", { what }), color: "leader" } : undefined;
  if (kind === "truncate") return what ? { text: t("ui.spacetime.overwritten", { what }), color: "danger" } : undefined;
  if (kind === "stepDown") return { text: t("ui.mark.stepDown"), color: "follower" };
  if (event.kind === "role") return { text: t("ui.spacetime.leader", { term: event.term }), color: "leader" };
  if (event.kind === "crashed" || event.kind === "frozen")
    return { text: t(`ui.status.${event.kind}`), color: "danger" };
  const text = kind === "network" ? networkText(event, words) : first([`ui.fault.${event.kind}`], event);
  return text ? { text, color: isRepair(event) ? "ok" : "danger" } : undefined;
}

function networkText(event: Event, { t }: Translator): string {
  if (event.kind === "link")
    return t(`ui.fault.${isRepair(event) ? "linkRestored" : event.both ? "linkCut" : "linkCutOneWay"}`, event);
  if (event.kind === "network" && event.groups)
    return t("ui.fault.partition", { groups: event.groups.map((group) => group.join(" ")).join(" | ") });
  return t(event.reason === "healed" ? "ui.fault.healed" : "ui.mark.network");
}
