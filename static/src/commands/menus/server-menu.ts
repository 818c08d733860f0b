// A server's menu: the actions that people use most. Its last item opens the palette, which has the rest.

import type { Command, ServerName } from "../../wire/protocol";
import type { Context } from "../context";
import { type Action, type Group, serverGroups } from "./menus";

export function serverMenu(server: ServerName, now: Context): readonly Group[] {
  const { t } = now.words;
  const all = serverGroups(server, now).flatMap(({ actions }) => actions);
  const commands = (...names: readonly Command["do"][]): readonly Action[] =>
    all.filter(({ intent }) => intent.kind === "command" && names.includes(intent.command.do));
  const rest: Action = {
    label: t("ui.menu.rest", { server }),
    verb: "",
    intent: { kind: "dialog", dialog: "palette", server },
    why: undefined,
  };
  return [
    all.filter(({ intent }) => intent.kind === "panel" || intent.kind === "viewpoint"),
    commands("timeout", "beat", "crash", "restart", "freeze", "thaw", "wipe"),
    [
      ...all.filter(({ intent }) => intent.kind === "dialog" && intent.dialog === "client"),
      ...commands("transfer", "promote", "addServer", "removeServer"),
    ],
    [rest],
  ].map((actions) => ({ title: "", actions }));
}
