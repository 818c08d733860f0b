// When the ring is hidden, each row of the logs says what is on its way to or from that server.

import { html, nothing, type TemplateResult } from "lit-html";

import type { Scene } from "../../lesson/scene";
import { connected, reach } from "../../run/reach";
import type { Flight, Server, State } from "../../wire/protocol";
import { entryText } from "../../words/labels";
import type { Model } from "../model";
import { wordFor } from "../ring/message-label";
import { family, glyphOf, isReply, kindOf } from "../shared/glyph";
import { shownMessages } from "./shown-messages";

export function activity(row: Server, model: Model, scene: Scene): TemplateResult | typeof nothing {
  const { state, words } = model;
  // A leader talks to everyone, so a request is shown at its receiver and a reply at its sender.
  const own = shownMessages(model, scene).filter((one) => (isReply(glyphOf(one)) ? one.from : one.to) === row.server);
  const spoken = own.filter((one) => one.dies === undefined && wordFor(one, model) !== "");
  const message = spoken.find((one) => glyphOf(one) !== "heartbeat") ?? spoken[0];
  if (message === undefined) {
    return isCutOff(row, state) ? html`<span class="cut-off">${words.t("ui.stage.cutOff")}</span>` : nothing;
  }
  const glyph = glyphOf(message);
  const reply = isReply(glyph);
  return html`
    <span class="flight ${family(glyph)} ${kindOf(glyph)}">${shortWord(message, model)}</span>
    <span>${reply ? words.t("ui.stage.to", { name: message.to }) : words.t("ui.stage.from", { name: message.from })}</span>
  `;
}

/** Whether the network alone keeps a server from every server that has a majority. A crash isn't a cut. */
export function isCutOff(server: Server, state: State): boolean {
  const running = (one: Server): Server => ({ ...one, status: "up" });
  const revived = { ...state, servers: state.servers.map(running) };
  return !revived.servers.some((one) => connected(revived, running(server), one) && reach(revived, one).reached);
}

/** Next to the logs, a message that carries an entry reads like that entry's cell. */
function shortWord(message: Flight, model: Model): string {
  const [entry] = message.entries ?? [];
  if (glyphOf(message) === "entries" && entry !== undefined) return entryText(entry, model.words);
  if (glyphOf(message) === "clientRedirect" && message.leader === undefined) return model.words.t("ui.says.no");
  if (glyphOf(message) === "snapshotMore") return model.words.t("ui.says.saved");
  return message.type === "InstallSnapshot" ? model.words.t("ui.stage.snapshot") : wordFor(message, model);
}
