// Puts a run of a learner's code into words. The playground's story gives Raft's reasons for what happens. This code
// may not be Raft, so these sentences only say what each server received and did.

import type { Micros } from "../wire/protocol";
import type { Args, Translator } from "../words/i18n";
import type { Problem } from "./engine/failure";
import type { Call, Step } from "./engine/recorder";
import type { Change } from "./engine/replica";

export type StoryLine = { readonly at: Micros; readonly text: string; readonly look: string };

/** A longer story loses its middle. */
const maxLines = 40;

function say({ first }: Translator, key: string, args: Args = {}): string {
  return first([`build.${key}`], args) ?? key;
}

export function headline({ kind, code, fields }: Problem, words: Translator): string {
  if (kind !== "safety") return say(words, `${kind}.${code}`, fields);
  return words.first([`build.safety.${code}`, `contradiction.${code}`], fields) ?? code;
}

export function requirement(scenario: string | undefined, { t, first }: Translator): string | undefined {
  const rule = first([`build.required.${scenario}`, `lab.rule.${scenario}.required`], {});
  return rule && t("build.required", { rule });
}

/** Where to look, for a failure that isn't about one scenario's rule. */
export function advice({ code, fields }: Problem, source: string, { first }: Translator): string | undefined {
  const message = String(fields["message"]);
  const cause = /not defined|undeclared|find variable/.test(message) ? "name" : /undefined/.test(message) && "index";
  const sortsText = code === "leaderLacks" && source.includes(".sort()");
  return first([`build.advice.${sortsText ? "sort" : cause || code}`], {});
}

/** Leaves out the steps that change nothing, except the last one of a failure. */
export function story(steps: readonly Step[], problem: Problem | undefined, words: Translator): readonly StoryLine[] {
  const lines: StoryLine[] = [];
  // These failures are about something that never happened.
  const endsBadly = problem && problem.kind !== "stall" && !["wrongLog", "wrongApplied"].includes(problem.code);
  let timeouts = 0;
  for (const [i, step] of steps.entries()) {
    const { at } = step;
    const next = steps[i + 1];
    if ("note" in step) {
      const isBroken = step.note === "broken";
      const key = isBroken ? `rule.${step.fields["code"]}` : `note.${step.note}`;
      lines.push({ at, text: say(words, key, step.fields), look: isBroken ? "violation" : "fault" });
      continue;
    }
    const { handler, server, message } = step;
    if (handler === "onElectionTimeout") timeouts++;
    if (timeouts > 0 && next && "handler" in next && next.handler === handler && next.server === server) continue;
    const deeds = deedsOf(step, words);
    const isCause = message === undefined && handler !== "onHeartbeatTimeout" && at > 0;
    const isCounted = message?.type === "RequestVoteReply" && step.state.includes('role: "candidate"');
    const isOdd = step.isDuplicate || (step.isLate && endsBadly) || (message?.term ?? Infinity) < step.term;
    const isLast = endsBadly && (next === undefined || next.at === at) && at > 0;
    if (deeds.length > 0 || isCause || isCounted || isOdd || isLast) {
      const text = sentence([triggerOf(step, timeouts, words), ...deeds], words);
      const look = handler === "onClientRequest" ? "client" : /Vote|Election/.test(handler) ? "vote" : "append";
      if (!lines.slice(-4).some((line) => line.text === text) || endsBadly) lines.push({ at, text, look });
    }
    timeouts = 0;
  }
  const cut = lines[maxLines / 2];
  const n = lines.length - maxLines;
  if (cut && n > 1) lines.splice(maxLines / 2, n, { at: cut.at, text: say(words, "note.skipped", { n }), look: "" });
  return lines;
}

function sentence(clauses: readonly string[], { t }: Translator): string {
  const [start, end] = [clauses.slice(0, -1).join(t("build.story.comma")), clauses.at(-1)];
  return t(start === "" ? "build.story.one" : "build.story.several", { start, end });
}

function triggerOf(call: Call, n: number, words: Translator): string {
  const { handler, server, message, isDuplicate, inputs } = call;
  if (message === undefined) return say(words, `story.${handler}`, { server, n, command: inputs[0]?.slice(1, -1) });
  const { type, voteGranted, success, entries } = message;
  const kind = entries?.length === 0 ? "heartbeat" : (voteGranted ?? success) === false ? `${type}.no` : type;
  const what = say(words, `story.${kind}`, message);
  return say(words, isDuplicate ? "story.gotAgain" : call.isLate ? "story.gotLate" : "story.got", { server, what });
}

function deedsOf({ events, message, agrees, bookkeeping, term, handler }: Call, words: Translator): readonly string[] {
  const changesRole = events.some(({ kind }) => kind === "role");
  const names = (entries: readonly { readonly data?: { readonly value?: string } }[]): string =>
    entries.map(({ data }) => data?.value ?? words.t("ui.log.noop")).join(", ");
  const deed = (event: Change): readonly string[] => {
    switch (event.kind) {
      case "term":
        // A server that votes is evidently in the candidate's term.
        return changesRole || (agrees && event.to === message?.term) ? [] : [say(words, "story.term", event)];
      case "role":
        return [say(words, `story.${event.to}`, event)];
      case "truncate":
      case "commit":
        return [say(words, `story.${event.kind}`, event)];
      case "append":
        return [say(words, "story.append", { ...event, what: names(event.entries) })];
      default:
        return [];
    }
  };
  // What simply follows from an acknowledgment would double the story's length.
  const confirmed = message?.success && message.term === term ? (message.matchIndex ?? 0) : Number.POSITIVE_INFINITY;
  const routine: Args = { matchIndex: `${confirmed}`, nextIndex: `${confirmed + 1}` };
  const deeds = Object.entries(bookkeeping)
    .filter(([field, value]) => value !== routine[field])
    .map(([field, value]) =>
      say(words, "story.set", { name: field === "votedFor" ? field : `${field}[${message?.from}]`, value }),
    )
    .concat(events.flatMap(deed));
  const applied = events.flatMap((event) => (event.kind === "apply" ? [event] : []));
  if (applied.length > 0) deeds.push(say(words, "story.apply", { what: names(applied) }));
  if (handler === "onClientRequest" && deeds.length === 0) deeds.push(say(words, "story.ignored"));
  if (agrees === false) deeds.push(say(words, "story.refused"));
  else if (agrees && message?.type === "RequestVote") deeds.push(say(words, "story.voted", message));
  return deeds;
}
