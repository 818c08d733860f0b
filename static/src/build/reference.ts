// The API, as the page lists it and the editor completes it.

import type { CompletionSource } from "@codemirror/autocomplete";
import { html, type TemplateResult } from "lit-html";

import type { Translator } from "../words/i18n";
import { handlers, messageFields } from "./engine/api";

/** The members of `server`, in rows that share a description. */
const members = [
  ["id", "peers", "clusterSize"],
  ["role"],
  ["currentTerm", "votedFor"],
  ["log"],
  ["commitIndex", "lastApplied"],
  ["nextIndex", "matchIndex"],
  ["send(peer, request)"],
  ["resetElectionTimer()"],
  ["apply(index)"],
  ["save(data)"],
  ["respond(request, result)"],
] as const;

function nameOf(member: string): string {
  return member.replace(/\(.*/, "");
}

/** A catalog text with `code` in it. */
export function prose(text = ""): unknown {
  return text.split("`").map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`));
}

export function reference({ t, first }: Translator): TemplateResult {
  const row = (term: string, text: string | undefined): TemplateResult =>
    html`<dt><code>${term}</code></dt><dd>${prose(text)}</dd>`;
  const about = (name: string): string | undefined => first([`build.api.${nameOf(name)}`], {});
  return html`
    <dl>${members.map((names) => row(`server.${names.join(", .")}`, about(names[0])))}</dl>
    <dl>${Object.entries(handlers).map(([name, rest]) => row(`${name}(${["server", ...rest].join(", ")})`, about(name)))}</dl>
    <dl>${Object.entries(messageFields).map(([type, fields]) => row(type, `\`{ ${type.endsWith("Reply") ? "" : "type, "}${fields.join(", ")} }\``))}${row(t("build.api.clientRequest"), t("build.api.clientRequest.fields"))}</dl>
    <p>${prose(t("build.api.notes"))}</p>`;
}

export function completions({ first }: Translator): CompletionSource {
  const about = (name: string): string => (first([`build.api.${nameOf(name)}`], {}) ?? "").replaceAll("`", "");
  const fields = (...names: readonly string[]): { label: string }[] => [...new Set(names)].map((label) => ({ label }));
  const { RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply } = messageFields;
  const options = {
    server: members.flatMap((row) =>
      row.map((member) => ({ label: nameOf(member), detail: member.replace(/^\w+/, ""), info: about(row[0]) })),
    ),
    request: fields("from", ...RequestVote, ...AppendEntries, "client", "seq", "key", "value"),
    reply: fields("from", ...RequestVoteReply, ...AppendEntriesReply),
  };
  return (context) => {
    const match = context.matchBefore(/\b(server|request|reply)\.\w*/);
    if (match === null) return null;
    const owner = match.text.split(".")[0] as keyof typeof options;
    return { from: match.from + owner.length + 1, options: options[owner], validFor: /^\w*$/ };
  };
}
