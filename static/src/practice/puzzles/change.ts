// The puzzle "safe-change": the rule next to its changed form, and the cluster that it is about.

import { html, nothing } from "lit-html";

import { serverIcon } from "../../views/picture/server";
import { serverName } from "../logs";
import type { View } from "../view";
import { diff } from "./diff";

type Change = {
  readonly servers: number;
  readonly leader?: string;
  readonly down?: readonly string[];
  readonly cutOff?: readonly string[];
};

export const safeChange: View = ({ question, words }) => {
  const { t } = words;
  const { servers, leader, down = [], cutOff = [] } = question.data as Change;
  const { before, after, code } = question.labels ?? {};
  const change = html`<div class="rule-change">
    <p class="before"><b>${t("ui.practice.change.before")}</b>${before}</p>
    <i aria-hidden="true">↓</i>
    <p class="after"><b>${t("ui.practice.change.after")}</b>${after}</p>
  </div>`;
  const names = Array.from({ length: servers }, (_, i) => serverName(i));
  const server = (name: string): unknown => {
    const role = down.includes(name) ? t("ui.practice.change.down") : name === leader ? t("role.leader") : nothing;
    const icon = serverIcon({
      name,
      role: name === leader ? "leader" : "follower",
      status: down.includes(name) ? "crashed" : "up",
      mark: (after ?? question.prompt).includes(name) ? "accent" : undefined,
    });
    return html`<span>${icon}${role}</span>`;
  };
  // The text says all of this too.
  const cluster = html`<div class="server-row" aria-hidden="true">
    ${cutOff.length === 0 ? nothing : html`${cutOff.map(server)}<i>${t("ui.practice.change.cut")}</i>`}
    ${names.filter((name) => !cutOff.includes(name)).map(server)}
  </div>`;
  return { figure: html`${code && diff(code.split("\n"), words)}${before === undefined ? nothing : change}${cluster}` };
};
