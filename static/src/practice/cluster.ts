// Turns the servers and messages of an exercise into the data of the playground's ring.

import { html, nothing, type TemplateResult } from "lit-html";

import { type LogEntry, type RingMessage, type RingServer, ring } from "../views/picture/ring";
import type { ServerLook } from "../views/picture/server";
import { ballot, type Key, type Translator } from "../words/i18n";

/** Server in internal/practice/story. With Paxos, `term` is the promise, and `log` has the ballot of `value`. */
export type Server = {
  readonly name: string;
  /** Undefined if the learner can't know it. */
  readonly role?: "follower" | "candidate" | "leader" | "learner" | "crashed" | undefined;
  readonly term?: number | undefined;
  readonly log?: readonly number[];
  readonly commit?: number;
  readonly value?: string;
  /** What each entry writes, where that matters more than its term. */
  readonly values?: readonly string[];
  readonly harmed?: boolean;
  readonly harmedAt?: number | undefined;
};

export type Message = { readonly type: string; readonly from: string; readonly to: string; readonly ok?: boolean };

export type Cluster = {
  readonly servers: readonly Server[];
  /** Each flies once. */
  readonly messages?: readonly Message[] | undefined;
  readonly you?: string | undefined;
  readonly paxos?: boolean | undefined;
};

const raftRoles: Readonly<Record<string, Key>> = {
  follower: "role.follower",
  candidate: "role.candidate",
  leader: "role.leader",
  learner: "role.learner",
  crashed: "ui.practice.be.role.crashed",
};
const paxosRoles: Readonly<Record<string, Key>> = {
  ...raftRoles,
  follower: "ui.practice.be.role.acceptor",
  candidate: "ui.practice.be.role.preparing",
  leader: "ui.practice.be.role.preparing",
};

export function roleName({ role }: Server, isPaxos: boolean, { t }: Translator): string {
  const key = (isPaxos ? paxosRoles : raftRoles)[role ?? ""];
  return key === undefined ? "" : t(key);
}

/** The class that gives a message its family's color. */
export function messageLook(type: string): "vote" | "append" {
  return /Vote|Prepare|Promise/.test(type) ? "vote" : "append";
}

export function serverLook({ name, role, term }: Server, isPaxos: boolean, { t }: Translator): ServerLook {
  if (role === "crashed") return { name, role: "follower", status: role };
  return { name, role, detail: isPaxos || term === undefined ? "" : t("ui.practice.be.term", { term }) };
}

/** Paxos has no terms, so a value gives its entry the color. */
export function valueColor(value: string): number {
  return value.charCodeAt(0) % 16 || 1; // a, A and 1 are the first color
}

function entries(server: Server, isPaxos: boolean, { t }: Translator): readonly (LogEntry & { label: string })[] {
  const { log = [], commit = 0, harmed, harmedAt } = server;
  return log.map((term, i) => {
    const [index, committed, value] = [i + 1, i < commit, server.values?.[i] ?? server.value ?? ""];
    if (isPaxos) {
      const text = t("ui.practice.be.proposal", { value, ballot: term });
      const label = `${t(committed ? "ui.practice.be.chosen" : "ui.practice.be.label.accepted")} ${text}`;
      return { term: valueColor(value), text, committed, marked: harmed, label };
    }
    const label = t(committed ? "ui.practice.be.entry.committed" : "ui.practice.be.entry", { index, term });
    const text = value === "" ? undefined : `x=${value}`;
    return { term, text, committed, marked: index === harmedAt, label: text ? `${label}, ${text}` : label };
  });
}

/** `notes` appear below the server's role. */
export function ringServer(
  server: Server,
  { you, paxos = false }: Pick<Cluster, "you" | "paxos">,
  words: Translator,
  notes: readonly string[] = [],
): RingServer {
  const { t } = words;
  const { name, term = 0, harmed } = server;
  const [look, log, role] = [
    serverLook(server, paxos, words),
    entries(server, paxos, words),
    roleName(server, paxos, words),
  ];
  const captions = [
    `${harmed ? "⚠ " : ""}${name === you ? t("ui.practice.be.youAs", { role }) : role}`,
    ...(paxos && term > 0 ? [`${t("ui.practice.be.label.promised")} ${ballot(term)}`] : []),
    ...notes,
  ];
  const label = [name, look.detail, ...captions, ...log.map((entry) => entry.label)].filter(Boolean).join("; ");
  // Being a follower is the default, and the messages need the room.
  if (server.role === "follower" && captions[0] === role && captions.length > 1) captions.shift();
  return { ...look, label, captions, log, mark: harmed ? "danger" : name === you ? "accent" : undefined };
}

export function ringMessage({ type, from, to, ok }: Message, id: number, { t }: Translator): RingMessage {
  const kind = /Reply|Promise|Accepted/.test(type) ? (ok ? "reply" : "refusal") : "request";
  const text = kind === "request" ? type : t(ok ? "ui.practice.be.yes" : "ui.practice.be.no");
  return { id, from, to, kind, text, family: messageLook(type), label: `${from} → ${to}: ${text}` };
}

/** Says how to read the logs, once there are any. */
export function logKey({ servers, paxos }: Cluster, { t }: Translator): TemplateResult {
  const hasEntries = servers.some(({ log }) => log?.length);
  return html`<p class="figure-key">${hasEntries ? t(paxos ? "ui.practice.be.key.paxos" : "ui.practice.be.key") : nothing}</p>`;
}

const flights = new WeakMap<Message, number>();
let lastFlight = 0;

/** A whole cluster with its logs. The learner's server is at the bottom. */
export function cluster(data: Cluster, words: Translator): TemplateResult {
  const flight = (message: Message): RingMessage => {
    const id = flights.get(message) ?? ++lastFlight;
    flights.set(message, id);
    return { ...ringMessage(message, id, words), flies: true };
  };
  const picture = ring({
    label: words.t("ui.practice.be.cluster"),
    servers: data.servers.map((server) => ringServer(server, data, words)),
    messages: data.messages?.map(flight),
    bottom: data.you,
  });
  return html`<div class="cluster" ?data-paxos=${data.paxos} ?data-crowded=${data.servers.length > 3}>${picture}${logKey(data, words)}</div>`;
}
