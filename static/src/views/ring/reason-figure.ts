// Draws a reason on the ring: a band through each group of servers, and a label next to it.

import { nothing, svg, type TemplateResult } from "lit-html";

import type { Reason } from "../../run/reason";
import type { ServerName } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { entryText } from "../../words/labels";
import { centerOf, circle, depth, nearest, type Placed, place, type Shape } from "../stage/placement";
import { outline } from "./areas";
import { clipped, widthOf } from "./boxes";
import { type Box, between, isSmall, type Point, type Size, type Stage } from "./geometry";

export type Group = {
  readonly look: "stored" | "voted" | "both" | "short";
  readonly text: string;
  readonly servers: readonly ServerName[];
};

export type Label = Group & { readonly lines: readonly string[]; readonly box: Placed; readonly target: Point };

type Spot = { readonly label: Label; readonly cost: number };

export function groupsOf(reason: Reason, words: Translator): readonly Group[] {
  const { t } = words;
  switch (reason.kind) {
    case "overlap": {
      const { stored, voted, leader } = reason;
      const text = clipped(entryText(reason.entry, words), 12, 62);
      return [
        { look: "both", text: t("ui.ring.reason.both"), servers: stored.filter((name) => voted.includes(name)) },
        { look: "stored", text: t("ui.ring.reason.stored", { text }), servers: stored },
        { look: "voted", text: t("ui.ring.reason.voted", { leader }), servers: voted },
      ];
    }
    case "minority":
      return [{ look: "short", text: t("ui.ring.reason.minority", reason), servers: reason.side }];
    case "logs": {
      // The lengths matter only if the last terms are equal (§5.4.1).
      const key = reason.own.term === reason.offered.term ? "ui.ring.reason.lastIndex" : "ui.ring.reason.lastTerm";
      return [
        {
          look: "stored",
          text: t("ui.ring.reason.denies", { server: reason.voter, end: t(key, reason.own) }),
          servers: [reason.voter],
        },
        {
          look: "short",
          text: t("ui.ring.reason.behind", { server: reason.candidate, end: t(key, reason.offered) }),
          servers: [reason.candidate],
        },
      ];
    }
  }
}

/** The indexes that the small logs must show. */
export function indexesOf(reason: Reason | undefined): readonly number[] {
  if (reason?.kind === "logs") return [reason.own.index, reason.offered.index];
  return reason?.kind === "overlap" ? [reason.entry.index] : [];
}

/** Each label goes next to the member that has the most room, preferring those that are in no other group. */
export function placeLabels(groups: readonly Group[], on: Stage, fixed: readonly Shape[]): readonly Label[] {
  const taken = [...fixed];
  const shared = groups.find(({ look }) => look === "both")?.servers ?? [];
  const room = { ...on.box, x: on.box.x + 2, width: on.box.width - 4 };
  return groups.flatMap((group) => {
    const members = [...on.servers].filter(([name]) => group.servers.includes(name));
    const strangers = [...on.servers].flatMap(([name, at]) =>
      group.servers.includes(name) ? [] : [circle(at, on.radius + 16)],
    );
    const spotsWithin = (distance: number, avoided: readonly Shape[]): Spot[] =>
      wrappings(group.text).flatMap((lines) =>
        members.map(([name, target]) => {
          const disc = circle(target, on.radius + 9);
          const box = place(sizeOf(lines, on), disc, Math.atan2(target.y, target.x), avoided, room, distance);
          const covered = taken.reduce((sum, shape) => sum + depth(box, shape), 0);
          // Messages fly inside the ring.
          const isInside = Math.hypot(centerOf(box).x, centerOf(box).y) < Math.hypot(target.x, target.y);
          const cost =
            box.gap + 50 * covered + 8 * lines.length + (shared.includes(name) ? 50 : 0) + (isInside ? 15 : 0);
          return {
            label: { ...group, lines, box, target },
            cost: cost + (group.servers.includes(nearestServer(box, on)) ? 0 : 300),
          };
        }),
      );
    const near = spotsWithin(12, [...taken, ...strangers]);
    const spots = near.some(({ cost }) => cost < 100) ? near : [...near, ...spotsWithin(85, taken)];
    const label = spots.sort((a, b) => a.cost - b.cost)[0]?.label;
    if (label === undefined) return [];
    taken.push({ ...label.box, y: label.box.y - 2, height: label.box.height + 4 });
    return [label];
  });
}

/** A label reads as belonging to this server. */
export function nearestServer(box: Box, { servers }: Stage): ServerName {
  const distance = (at: Point): number => Math.hypot(nearest(box, at).x - at.x, nearest(box, at).y - at.y);
  return [...servers].reduce((a, b) => (distance(b[1]) < distance(a[1]) ? b : a))[0];
}

/** A label takes one line, or breaks after its colon or before its last word. */
function wrappings(text: string): readonly (readonly string[])[] {
  const parts = /^(.+?[:：]) ?(.+)$/.exec(text) ?? /^(.{3,}) (.+)$/.exec(text);
  return parts === null ? [[text]] : [[text], parts.slice(1)];
}

/** The font sizes are those of ring-argument.css. */
function sizeOf(lines: readonly string[], on: Stage): Size {
  const font = isSmall(on) ? 12 : 15;
  // The estimate is generous for long English text.
  const widths = lines.map((line) => widthOf(line, font) + (/^[ -~]{15}/.test(line) ? 2 : 8));
  return { width: Math.max(...widths), height: (1.15 * lines.length + 0.45) * font };
}

/** Each group also has its own kind of outline, so that color isn't the only difference. */
export function drawBands(reason: Reason, labels: readonly Label[], on: Stage): TemplateResult {
  const step = isSmall(on) ? 4.5 : 7;
  const bands = [...labels].reverse().map(({ look, servers, box, target }) => {
    const radius = on.radius + (look === "stored" || look === "both" ? step : 2 * step);
    const inner = { x: box.x + 6, y: box.y + 6, width: box.width - 12, height: box.height - 12 };
    const { from, to } = between(nearest(inner, target), target, 0, radius);
    const places = servers.flatMap((name) => on.servers.get(name) ?? []);
    return svg`
        <g data-look=${look} data-servers=${servers.join(" ")}>
          <g class="band">${look === "both" ? nothing : band(servers, on, radius)}</g>
          <path d="M${from.x} ${from.y}L${to.x} ${to.y}" />
          ${places.map(({ x, y }) => svg`<circle class="outline" cx=${x} cy=${y} r=${radius} />`)}
        </g>`;
  });
  return svg`<g class="ring-reason" data-reason=${reason.kind} aria-hidden="true">${bands}</g>`;
}

/** A band narrows where it passes a server that isn't a member, and leaves out the longest way around. */
function band(servers: readonly ServerName[], on: Stage, radius: number): readonly TemplateResult[] {
  const pieces = outline(servers, on);
  const legs = pieces.slice(1).map(({ to, via }, i) => {
    const from = pieces[i]?.to ?? to;
    return { from, to, via, length: Math.hypot(to.x - from.x, to.y - from.y) };
  });
  return legs
    .sort((a, b) => b.length - a.length)
    .map(({ from, to, via }, i) => {
      const path = `M${from.x} ${from.y}${via ? `Q${via.x} ${via.y} ` : "L"}${to.x} ${to.y}`;
      const leg = i === 0 ? nothing : svg`<path d=${path} stroke-width=${via ? 0.9 * radius : 2 * radius} />`;
      return svg`<circle cx=${to.x} cy=${to.y} r=${radius} />${leg}`;
    });
}

export function drawLabel({ look, text, servers, lines, box }: Label, words: Translator): TemplateResult {
  const { x, y } = centerOf(box);
  return svg`
    <g class="reason-label" data-look=${look} role="img" aria-label=${words.t("ui.stage.labelOf", { name: words.list(servers), label: text })}>
      <rect x=${box.x} y=${box.y} width=${box.width} height=${box.height} rx="6" />
      ${lines.map((line, i) => svg`<text x=${x} y=${y} dy="${0.35 + 1.15 * (i - (lines.length - 1) / 2)}em">${line}</text>`)}
    </g>`;
}
