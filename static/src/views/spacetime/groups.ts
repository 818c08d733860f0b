// What happens to several servers at one instant is one event of that group, on the timeline and on the playback bar.

import type { Spans } from "../../run/spans";
import type { Micros, ServerName } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import type { Mark } from "./chart";
import type { Wordings } from "./wordings";

/** A server that crashes and restarts at one instant is `bounced`. It is down for no time, so no bar shows that. */
type Fate = "crashed" | "restarted" | "bounced" | "frozen" | "thawed" | "timedOut" | "wiped" | "configured";

export type Group = { readonly fate: Fate; readonly servers: readonly ServerName[]; readonly marks: readonly Mark[] };

function fateOf({ event, kind }: Mark): Fate | undefined {
  switch (event.kind) {
    case "timerFired":
      return event.reason === "forced" ? "timedOut" : undefined;
    case "serverOptions":
      return "configured";
    case "crashed":
      return kind === "crash" ? "crashed" : undefined;
    case "restarted":
    case "frozen":
    case "thawed":
    case "wiped":
      return event.kind;
    default:
      return undefined;
  }
}

export function canJoinGroup(mark: Mark): boolean {
  return fateOf(mark) !== undefined;
}

export function marksAt(marks: Spans<Mark>, at: Micros): readonly Mark[] {
  const found: Mark[] = [];
  marks.visit(at, at, (mark) => {
    if (mark.start === at) found.push(mark);
  });
  return found;
}

/** Takes the marks of one instant. A single server is a group only if it bounced, because its own marks tell the rest. */
export function groupsOf(marks: readonly Mark[]): readonly Group[] {
  const groups = new Map<Fate, Mark[]>();
  for (const mark of marks) {
    const fate = fateAmong(
      mark,
      marks.filter(({ lane }) => lane === mark.lane),
    );
    if (fate) groups.set(fate, [...(groups.get(fate) ?? []), mark]);
  }
  return [...groups]
    .map(([fate, own]) => ({ fate, servers: [...new Set(own.flatMap(({ lane }) => lane ?? []))].sort(), marks: own }))
    .filter(({ fate, servers }) => servers.length > 1 || fate === "bounced");
}

/** `own` are all the marks of that server at that instant. */
function fateAmong(mark: Mark, own: readonly Mark[]): Fate | undefined {
  const fate = fateOf(mark);
  if (fate !== "crashed" && fate !== "restarted") return fate;
  // Wiping a disk and forcing a new cluster stop the server first, which isn't an action of its own.
  if (own.some(({ event }) => event.kind === "forced")) return undefined;
  const changes = own.map(fateOf).filter((one) => one === "crashed" || one === "restarted");
  if (changes[0] === "crashed" && changes.at(-1) === "restarted") return "bounced";
  return fate === "crashed" && own.some(({ event }) => event.kind === "wiped") ? undefined : fate;
}

const colors = {
  crashed: "danger",
  bounced: "danger",
  frozen: "danger",
  wiped: "danger",
  restarted: "muted",
  thawed: "muted",
  timedOut: "muted",
  configured: "accent",
} as const;

/** No wording names only some of the servers. */
export function groupWordings({ fate, servers }: Group, { t }: Translator): Wordings {
  const subjects = [servers.join(", "), ...(servers.length > 1 ? [t("ui.group.count", { n: servers.length })] : [])];
  const forms = fate === "bounced" ? (["bounced", "restarted"] as const) : [fate];
  // Chinese has a space after a server's name, but not between two characters.
  const said = (form: Fate, subject: string): string =>
    t(`ui.group.${form}`, { servers: subject }).replace(/(\p{Script=Han}) (?=\p{Script=Han})/u, "$1");
  const texts = forms.flatMap((form) => subjects.map((subject) => said(form, subject)));
  return { texts, color: colors[fate] };
}
