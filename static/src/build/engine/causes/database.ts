// Why a client got a wrong answer, or none (§8). The learner's data can't be inspected, so these rules compare each
// answer with the log of the server that gave it.

import { labelOf } from "../data";
import type { Problem } from "../failure";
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
  if (latest !== undefined && latest !== read) {
    const [index, again] = [applied.indexOf(latest) + 1, applied.lastIndexOf(read) + 1];
    const applying = (i: number): Transition =>
      steps.filter((one) => one.server === server && one.applies.includes(i)).at(-1) ?? step;
    if (again > index)
      return blame(applying(again), "appliedTwice", { label: read, index: applied.indexOf(read) + 1, again });
    // A read that was waiting for this entry may have been answered from the data before it.
    const arrival = steps.filter(
      (one) => one.server === server && step.answers.some(({ request }) => request === one.input),
    )[0];
    if (arrival && arrival.at < applying(index).at)
      return blame(step, "readTooSoon", { ...fields, label: latest, index });
    return blame(applying(index), "notExecuted", { result: fields["result"] ?? "", label: latest, index });
  }
  if (before.role !== "leader") return blame(step, "readAtFollower");
  const successor = steps.find((one) => one.after.role === "leader" && one.after.term > before.term);
  if (successor) return blame(step, "readDeposed", { other: successor.server, higher: successor.after.term });
  return blame(step, "readBehind", { index: after.applied });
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
  if (isWrite && labels(asked.before, asked.before.applied).includes(label))
    return blame(asked, "retryUnanswered", about);
  if (isWrite && !labels(end).includes(label)) return blame(asked, "writeDropped", about);
  if (isWrite && labels(asked.before).includes(label) && labels(end, end.applied).includes(label))
    return blame(asked, "retryForgotten", about);
  return end.commitIndex < end.last && termAt(end, end.last) !== end.term ? blame(asked, "needsOwnEntry") : undefined;
}
