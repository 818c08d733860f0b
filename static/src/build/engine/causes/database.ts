// Why a client got a wrong answer, or none (§8). The learner's data can't be inspected, so these rules compare each
// answer with the log of the server that gave it.

import { messageFields } from "../api";
import { labelOf } from "../data";
import type { Fields, Problem } from "../failure";
import { type Snapshot, type Transition, termAt } from "../transition";
import { blame, type Cause, type Rule } from "./cause";

function labels({ log }: Snapshot, upTo = Infinity): readonly string[] {
  return log.slice(0, upTo).map(({ data }) => data?.value ?? "");
}

/** False if the code keeps its writes in a format that the checker can't read. */
export function showsWrites(steps: readonly Transition[]): boolean {
  return steps.some(({ after }) => labels(after).some((label) => /^[xy]=\d+$/.test(label)));
}

export const answersAfterCommit: Rule = (step) => {
  const { after, answers } = step;
  for (const { request, result } of answers) {
    const isRead = request.value === undefined;
    const label = isRead ? `${request.key}=${result}` : labelOf(request);
    if (result === "null" || labels(after, after.commitIndex).includes(label)) continue;
    const code = isRead ? "readUncommitted" : labels(after).includes(label) ? "answeredEarly" : "answeredOther";
    return blame(step, code, { client: request.client, label });
  }
  return undefined;
};

/** Explains the read that the run ends with. */
export function whyStale(steps: readonly Transition[], { fields }: Problem): Cause | undefined {
  const step = steps.at(-1) as Transition;
  const { after, before, server } = step;
  const read = `${fields["key"]}=${fields["result"]}`;
  const applied = labels(after, after.applied);
  const latest = [...new Set(applied.filter((label) => label.startsWith(`${fields["key"]}=`)))].at(-1);
  const all = steps.filter((one) => one.server === server);
  const own = all.slice(all.map(({ handler }) => handler).lastIndexOf("onStart"));
  const isRead = ({ input }: Transition): boolean =>
    step.answers.some(({ request }) => request === input && request.client === fields["client"]);
  const arrival = own.find(isRead) ?? step;
  const applying = (i: number): Transition => own.filter((one) => one.applies.includes(i)).at(-1) ?? step;
  const [index, again] = [applied.indexOf(latest ?? "?") + 1, applied.lastIndexOf(read) + 1];
  const isOutdated = latest !== undefined && latest !== read;
  if (isOutdated && again > index)
    return blame(applying(again), "appliedTwice", { label: read, index: applied.indexOf(read) + 1, again });
  // A former leader may answer a read whose own entry has been committed.
  const { last } = arrival.after;
  const isInLog = last > arrival.before.last && termAt(after, last) === arrival.after.term;
  if (arrival.after.role === "leader" && after.role !== "leader" && !isInLog)
    return blame(step, "readSteppedDown", { ...fields, old: arrival.after.term });
  // A read that was waiting for this entry may have been answered from the data before it.
  if (isOutdated && arrival.at < applying(index).at)
    return blame(step, "readTooSoon", { ...fields, label: latest, index });
  if (isOutdated)
    return blame(applying(index), "notExecuted", { result: fields["result"] ?? "", label: latest, index });
  if (before.role !== "leader") return blame(step, "readAtFollower");
  const successor = steps.find((one) => one.after.role === "leader" && one.after.term > before.term);
  const about = { client: fields["client"] ?? "", other: successor?.server ?? "", higher: successor?.after.term ?? 0 };
  const unconfirmed = successor && whyUnconfirmed(own, arrival, about);
  if (unconfirmed) return unconfirmed;
  const earlier = own.filter((one) => one.after.role === "leader" && one.after.term < after.term).at(-1);
  return earlier && termAt(after, after.applied) !== after.term
    ? blame(step, "readBehindAgain", { old: earlier.after.term })
    : blame(step, "readBehind", { index: after.applied });
}

/** Which condition for confirming a read with a majority failed. `own` are the leader's steps since it started. */
function whyUnconfirmed(own: readonly Transition[], arrival: Transition, about: Fields): Cause | undefined {
  const step = own.at(-1) as Transition;
  const { request, after, peers } = step;
  const sent = new Set(own.flatMap(({ at, sends }) => (at < arrival.at ? [] : sends.map(({ body }) => body))));
  const replies = own.filter(({ handler }) => handler === "onAppendEntriesReply");
  const fresh = replies.filter((one) => one.request && sent.has(one.request) && one.message?.term === after.term);
  const [count, size] = [1 + new Set(fresh.map(({ message }) => message?.from)).size, peers.length + 1];
  if (2 * count > size) return undefined;
  for (const old of replies.filter((one) => (one.request?.term ?? Infinity) < after.term).reverse()) {
    const name = restartedCounter(old.request, request ?? [...sent][0]);
    if (name)
      return blame(step, "readOldTerm", { ...about, name, peer: old.message?.from ?? "", old: old.request?.term ?? 0 });
  }
  if (replies.includes(step) && !fresh.includes(step)) return blame(step, "readOldReply", about);
  return blame(step, count > 1 ? "readMinority" : "readUnconfirmed", { ...about, count, size });
}

/** A number of the learner's own that is lower in a later request. */
function restartedCounter(earlier: object | undefined, later: object | undefined): string | undefined {
  const now = new Map(Object.entries(later ?? {}));
  const standard: readonly string[] = messageFields.AppendEntries;
  return Object.entries(earlier ?? {}).find(
    ([name, value]) => !standard.includes(name) && typeof value === "number" && value > now.get(name),
  )?.[0];
}

export function whyUnanswered(steps: readonly Transition[], { code, fields }: Problem): Cause | undefined {
  const own = steps.filter(({ server }) => server === fields["server"]);
  const isRequest = (input: unknown): boolean =>
    ["client", "seq"].every((name) => (input as Problem["fields"] | undefined)?.[name] === fields[name]);
  const asked = own.filter(({ input }) => isRequest(input)).at(-1);
  const end = own.at(-1)?.after;
  if (asked === undefined || end === undefined) return undefined;
  const label = `${fields["key"]}=${fields["value"]}`;
  const about = { client: fields["client"] ?? "", label };
  const isWrite = code === "writeUnanswered";
  const { returned } = asked;
  if (isWrite ? returned === "OK" : asked.after.last === asked.before.last && typeof returned === "number")
    return blame(asked, "returnedAnswer", { value: JSON.stringify(returned) });
  if (isWrite && labels(asked.before, asked.before.applied).includes(label))
    return blame(asked, "retryUnanswered", about);
  if (isWrite && !labels(end).includes(label)) return blame(asked, "writeDropped", about);
  if (isWrite && labels(asked.before).includes(label) && labels(end, end.applied).includes(label))
    return blame(asked, "retryForgotten", about);
  return end.commitIndex < end.last && termAt(end, end.last) !== end.term ? blame(asked, "needsOwnEntry") : undefined;
}
