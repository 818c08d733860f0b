// The small signs at a server's edge: what is not yet on its disk, a slow disk, a clock that is off, messages that
// wait for it, and that it joins or leaves.

import { nothing, svg } from "lit-html";
import type { TemplateResult } from "lit-html";

import type { Condition } from "../../run/condition";
import type { Membership } from "../../run/membership";
import type { ServerName } from "../../wire/protocol";
import type { Box, Point, Stage } from "./geometry";
import { isSmall } from "./geometry";
import { boxAround, kept, widthOf } from "./boxes";

type Badge = { readonly kind: string; readonly icon: string; readonly text: string; readonly x: number; readonly y: number };

/** badges draws them over a server; its label says the same. */
export function badges(server: ServerName, condition: Condition, at: Point, on: Stage): readonly TemplateResult[] {
  return placed(condition, at, on).map(({ kind, icon, text, x, y, width }) => {
    return svg`
      <g class="badge" data-badge=${kind} data-of=${server} transform="translate(${x} ${y})">
        <rect x=${-width / 2} y="-9" width=${width} height="18" rx="9" />
        ${icon === "" ? nothing : svg`<path transform="translate(${10 - width / 2} 0)" d=${icon} />`}
        <text x=${icon === "" ? 0 : 8} y="4">${text}</text>
      </g>
    `;
  });
}

/** badgeBoxes is the room that they take, other than the one for unsaved data, which is gone in an instant. */
export function badgeBoxes(condition: Condition, at: Point, on: Stage): readonly Box[] {
  return placed(condition, at, on).flatMap((badge) => (badge.kind === "unsaved" ? [] : [boxAround(badge, badge.width, 18)]));
}

function placed(condition: Condition, at: Point, on: Stage): readonly (Badge & { readonly width: number })[] {
  return listed(condition).map((badge) => {
    const width = (badge.icon === "" ? 8 : 21) + (badge.text === "" ? 0 : widthOf(badge.text, 12.5));
    // A wide badge grows outward, clear of the server's text.
    const [x, y] = [badge.x * (0.6 * on.radius + width / 2), (isSmall(on) ? 1.22 : 1) * badge.y * on.radius];
    const inside = kept(at.x + x, width / 2 + 2, on.box);
    // Pushed in from the edge, a badge would cover the server's term.
    const isPushed = Math.abs(inside - at.x - x) > 2 && badge.y > 0;
    return { ...badge, width, x: inside, y: Math.max(on.box.y + 9, at.y + (isPushed ? -on.radius : y)) };
  });
}

function listed({ membership, unsaved, slow, rate, inbox, handsTo }: Condition): readonly Badge[] {
  const waiting = unsaved.entries > 0 ? `+${unsaved.entries}` : unsaved.vote ? "…" : "";
  const all: readonly (Badge | undefined)[] = [
    waiting === "" && slow === undefined
      ? undefined
      : { kind: slow === undefined ? "unsaved" : "disk", icon: barrel, text: [waiting, slow === undefined ? "" : `${slow / 1000} ms`].filter(Boolean).join(" · "), x: 1.1, y: 0.2 },
    rate === undefined ? undefined : { kind: "clock", icon: clock, text: `×${rate}`, x: 0.8, y: -0.78 },
    inbox === 0 ? undefined : { kind: "inbox", icon: envelope, text: String(inbox), x: -0.8, y: -0.78 },
    handsTo === undefined ? undefined : { kind: "transfer", icon: arrow, text: handsTo, x: 0, y: -1.02 },
    signs[membership] === undefined ? undefined : { kind: membership, icon: "", text: signs[membership], x: -1.1, y: 0.2 },
  ];
  return all.filter((badge) => badge !== undefined);
}

const signs: Readonly<Partial<Record<Membership, string>>> = { joining: "+", leaving: "−" };

const arrow = "M-5 0H4M0-4L4.5 0 0 4";
const barrel = "M-4-3.5C-4-6 4-6 4-3.5V3.5C4 6-4 6-4 3.5zM-4-3.5C-4-1.5 4-1.5 4-3.5";
const clock = "M0-5A5 5 0 1 1-.01-5zM0-2.6V0L2 1.5";
const envelope = "M-5.5-4H5.5V4H-5.5zM-5.5-4L0 .8 5.5-4";
