// The card's titles while the learner drives the cluster: what became of their latest request.

import type { Micros } from "../wire/protocol";
import type { Translator } from "../words/i18n";
import type { Action, Replay } from "./engine/replay";

/** A title holds until the next one. Without a text, the playground's headline applies. */
export type Title = { readonly at: Micros; readonly text?: string };

export function requestTitles({ events, steps }: Replay, actions: readonly Action[], { t }: Translator): Title[] {
  const titles: Title[] = actions.filter(({ command }) => command.do !== "play").map(({ at }) => ({ at }));
  const start = titles[0]?.at ?? Infinity;
  for (const event of events) {
    if (event.at < start || (event.kind !== "invoke" && event.kind !== "return")) continue;
    const result = ("result" in event && event.result) || "null";
    const op = event.op === "read" ? "read" : "write";
    titles.push({ at: event.at, text: t(`build.play.${op}.${event.kind}`, { ...event, result }) });
  }
  // Before the stage about clients, a command gets no answer.
  const unapplied = new Set<string | undefined>();
  for (const step of steps.filter(({ at }) => at >= start)) {
    if ("note" in step) {
      if (step.note === "busy") titles.push({ at: step.at, text: t("build.play.busy") });
      continue;
    }
    const { at, server } = step;
    if (step.handler === "onClientRequest") {
      const command = step.inputs[0]?.slice(1, -1);
      unapplied.add(command);
      titles.push({ at, text: t("build.story.onClientRequest", { server, command }) });
    }
    for (const event of step.events)
      if (event.kind === "apply" && unapplied.delete(event.data?.value))
        titles.push({ at, text: t("build.play.applied", { server, command: event.data?.value }) });
  }
  return titles.sort((a, b) => a.at - b.at);
}

export function titleAt(titles: readonly Title[] | undefined, time: Micros): string | undefined {
  return titles?.filter(({ at }) => at <= time).at(-1)?.text;
}
