// The time in a time bar.

import { html, type TemplateResult } from "lit-html";

/**
 * Screen readers get the time only while it stands still. A change in every frame floods them, and Orca then drops
 * announcements. For the same reason, a time slider keeps its aria-valuenow and aria-valuetext while time moves.
 */
export function clockReadout(time: string, moves: boolean, label: string): TemplateResult {
  return html`<span class="clock" role="timer" aria-live="off" aria-hidden=${moves} aria-label=${label}>${time}</span>`;
}
