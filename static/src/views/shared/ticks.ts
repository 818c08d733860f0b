import { html, type TemplateResult } from "lit-html";

import type { ServerName } from "../../wire/protocol";
import { turned } from "../dialogs/dialog";

/** A checkbox for each server. */
export function ticks(
  label: string,
  servers: readonly ServerName[],
  ticked: ReadonlySet<ServerName>,
  choose: (ticked: ReadonlySet<ServerName>) => void,
): TemplateResult {
  const box = (server: ServerName): TemplateResult =>
    html`<label class="switch"><input type="checkbox" .checked=${ticked.has(server)} @change=${() => choose(turned(ticked, server))} />${server}</label>`;
  return html`<div class="ticks" role="group" aria-label=${label}>${servers.map(box)}</div>`;
}
