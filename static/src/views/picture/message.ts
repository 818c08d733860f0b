// One message: a pill that says what it asks or answers. A request is filled, a reply is hollow, and a refusal is red,
// with pointed ends and a cross.

import { svg, type TemplateResult } from "lit-html";

import { widthOf } from "../ring/boxes";
import type { Family } from "../shared/glyph";

export type MessageLook = {
  /** A message without text is a dot, or a small heart. */
  readonly text: string;
  readonly family: Family;
  readonly kind?: "request" | "reply" | "refusal" | undefined;
  readonly isHeartbeat?: boolean;
};

/** As in ring.css. */
const wordSize = 13;

export function pillWidth({ text, kind }: MessageLook): number {
  if (text === "") return 8;
  return (text.length === 1 ? 28 : Math.round(widthOf(text, wordSize) * 1.08 + 10)) + (kind === "refusal" ? 12 : 0);
}

export function pill(message: MessageLook): TemplateResult {
  const { text, family, kind } = message;
  const half = pillWidth(message) / 2;
  if (kind === "refusal") {
    // A cross alone would read as a lost message.
    if (text === "") return svg`<path class="hollow violation" d="M-6 0l3-4h6l3 4-3 4h-6z" />`;
    return svg`<g class="refusal violation"><path class="hollow" d="M${-half} 0l7-12.5H${half - 7}l7 12.5-7 12.5H${7 - half}z" /><path class="mark" d="M${8 - half}-3l6 6m0-6l-6 6" /><text class="word answer" x="5" y="4.8">${text}</text></g>`;
  }
  if (text === "" && message.isHeartbeat)
    return svg`<path class="filled" d="M0 6-5 .9A3.4 3.4 0 1 1 0-3.6 3.4 3.4 0 1 1 5 .9z" />`;
  if (text === "") return svg`<circle class="filled" r="4" />`;
  const isReply = kind === "reply";
  return svg`<rect class=${isReply ? "hollow" : "filled"} x=${-half} y="-12.5" width=${2 * half} height="25" rx=${family === "client" ? 4 : 12.5} /><text class="word ${isReply ? "answer" : ""}" y="4.8">${text}</text>`;
}

/** The arrowhead that says where a message that isn't moving will go. */
export function heading(message: MessageLook, degrees: number): TemplateResult {
  const angle = (degrees * Math.PI) / 180;
  const edge = Math.min(pillWidth(message) / 2 / Math.abs(Math.cos(angle)), 15 / Math.abs(Math.sin(angle)));
  return svg`<path class="heading ${message.kind === "refusal" ? "violation" : ""}" transform="rotate(${degrees}) translate(${Math.round(edge)} 0)" d="M3-4.5L8 0 3 4.5" />`;
}
