// The place in a lesson's table for requests.

import { html } from "lit-html";

import type { Model } from "../model";
import type { Row } from "../picture/log";
import { requestDrawings } from "../request/drawings";
import type { Style } from "./cells";

/** The room stays while it's empty, so that no row moves within a step. */
export function withRequestRoom(rows: readonly Row[], model: Model, style: Style): readonly Row[] {
  const requests = model.scene?.requests;
  if (requests === undefined) return rows;
  const above: Row["above"] = (_, span) =>
    html`<tr class="request-room"><td colspan=${span + 1}>${model.words.t("ui.request.room", requests)}</td></tr>`;
  return rows.map((row) =>
    row.server === requests.to ? (requestDrawings.inLesson?.(row, model, style) ?? { ...row, above }) : row,
  );
}
