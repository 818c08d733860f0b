// The place in a lesson's table for requests. The code that draws them loads with the panels, so that the playground's first view
// doesn't pay for it.

import { html } from "lit-html";

import type { Model } from "../model";
import type { Row } from "../picture/log";
import type { Style } from "./cells";

/** The panels set `draw` when they have loaded. It returns undefined if there is no request to show. */
export const requestRow: { draw?: (row: Row, model: Model, style: Style) => Row | undefined } = {};

/** The room stays while it's empty, so that no row moves within a step. */
export function withRequestRoom(rows: readonly Row[], model: Model, style: Style): readonly Row[] {
  const requests = model.scene?.requests;
  if (requests === undefined) return rows;
  const above: Row["above"] = (_, span) =>
    html`<tr class="request-room"><td colspan=${span + 1}>${model.words.t("ui.request.room", requests)}</td></tr>`;
  return rows.map((row) =>
    row.server === requests.to ? (requestRow.draw?.(row, model, style) ?? { ...row, above }) : row,
  );
}
