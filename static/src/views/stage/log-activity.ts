// When the ring is hidden, each row of the logs says what is on its way to or from that server.

import { html, nothing, type TemplateResult } from "lit-html";

import type { Scene } from "../../lesson/scene";
import type { Flight, Server } from "../../wire/protocol";
import { entryText } from "../../words/labels";
import type { Model } from "../model";
import { wordFor } from "../ring/message-label";
import { sidesOf } from "../ring/sides";
import { family, glyphOf, isReply, kindOf } from "../shared/glyph";
import { shownMessages } from "./shown-messages";

export function activity({ server }: Server, model: Model, scene: Scene): TemplateResult | typeof nothing {
  const { state, words } = model;
  // A leader talks to everyone, so a request is shown at its receiver and a reply at its sender.
  const own = shownMessages(model, scene).filter((one) => (isReply(glyphOf(one)) ? one.from : one.to) === server);
  const spoken = own.filter((one) => one.dies === undefined && wordFor(one, model) !== "");
  const message = spoken.find((one) => glyphOf(one) !== "heartbeat") ?? spoken[0];
  if (message === undefined) {
    const sides = sidesOf(
      state.servers.map((one) => one.server),
      state.cuts,
    );
    const side = sides.find((names) => names.includes(server));
    const isCutOff = side !== undefined && 2 * side.length <= state.servers.length;
    return isCutOff ? html`<span class="cut-off">${words.t("ui.stage.cutOff")}</span>` : nothing;
  }
  const glyph = glyphOf(message);
  const reply = isReply(glyph);
  return html`
    <span class="flight ${family(glyph)} ${kindOf(glyph)}">${shortWord(message, model)}</span>
    <span>${reply ? words.t("ui.stage.to", { name: message.to }) : words.t("ui.stage.from", { name: message.from })}</span>
  `;
}

/** Next to the logs, a message that carries an entry reads like that entry's cell. */
function shortWord(message: Flight, model: Model): string {
  const [entry] = message.entries ?? [];
  if (glyphOf(message) === "entries" && entry !== undefined) return entryText(entry, model.words);
  if (glyphOf(message) === "clientRedirect" && message.leader === undefined) return model.words.t("ui.says.no");
  if (glyphOf(message) === "snapshotMore") return model.words.t("ui.says.saved");
  return message.type === "InstallSnapshot" ? model.words.t("ui.stage.snapshot") : wordFor(message, model);
}
