// The columns that students of the course print for dslogs.py: `012345 VOTE S1 text`, in tenths of a millisecond. Each line is a note of its
// server; what the usual words say of roles, terms and votes is taken from them.

import type { Row } from "./row";

const line = /^(\d{4,9}) ([A-Z][A-Z0-9]{2,4}) (?:\[?S(\d+)\b[\]:]? ?)?(.*)$/;

export type Columns = { readonly t: number; readonly topic: string; readonly server: number | undefined; readonly text: string };

/** splitColumns splits such a line; undefined if it is none. */
export function splitColumns(text: string): Columns | undefined {
  const match = line.exec(text);
  if (match === null) return undefined;
  const server = match[3] === undefined ? undefined : Number(match[3]);
  return { t: Number(match[1]) * 100, topic: match[2] ?? "", server, text: match[4] ?? "" };
}

/** columnsOf reads such a line as a trace line; undefined if it is none. */
export function columnsOf(text: string): Row | undefined {
  const columns = splitColumns(text);
  if (columns === undefined) return undefined;
  const { t, topic, server } = columns;
  const note = `${topic} ${columns.text}`.trim();
  if (server === undefined) return { t, note };
  let state = states.get(note);
  if (state === undefined) {
    const mayTell = topic === "TERM" || topic === "PERS" || topic === "TIMR" || keywords.test(columns.text);
    state = mayTell && !negated.test(columns.text) ? stateIn(topic, columns.text) : {};
    if (states.size < maxStates) states.set(note, state);
  }
  return { t, note, server, ...state };
}

/** What each wording says about a server. Programs print the same few over and over. */
const states = new Map<string, Row>();
const maxStates = 10_000;

/** Most lines have none of these words, and needn't be searched further. */
const keywords = /leader|candidate|follower|election|vote|VF/i;

/** "Not granting vote to S2" and "S2 became leader" say nothing about the server that prints them. */
const negated = /(?:\b(?:not|never|cannot|no|refus\w*|fail\w*)|n't|\bS\d+(?: has| is)?)(?: to)? (?:grant|becom|became|convert|start|turn|step)/i;

function stateIn(topic: string, said: string): Row {
  const role = roleIn(said);
  const vote = /\bgrant(?:ing|ed|s)? (?:my )?vote (?:to|for) S(\d+)/i.exec(said) ?? /\bVF: ?(-?\d+)/.exec(said);
  const isState = role !== undefined || vote !== null || topic === "TERM" || topic === "PERS";
  // Of several terms in a line the last is the one that counts from then on: "T1 -> T2".
  const term = isState ? [...said.matchAll(/\bT(?:erm)?:? ?(\d+)/gi)].at(-1)?.[1] : undefined;
  return {
    ...(role === undefined ? {} : { role }),
    // The term may have changed in a line whose wording wasn't recognized.
    ...(term === undefined ? { termUnsure: true } : { term: Number(term) }),
    ...(vote === null ? {} : { votedFor: Number(vote[1]) }),
    ...(topic === "TIMR" && /reset+ing (?:ELT|election)/i.test(said) ? { timer: true } : {}),
  };
}

function roleIn(said: string): string | undefined {
  const [, named] = /\b(?:convert(?:ing|ed|s)?|becom(?:ing|es?)|became|turn(?:ing|ed|s)?|step(?:ping|ped|s)? down)(?: back| in)?(?: to| into)?(?: an?| the)? (leader|candidate|follower)\b/i.exec(said) ?? [];
  if (named !== undefined) return named.toLowerCase();
  if (/\bstart(?:ing|ed|s)?(?: an?| new| the)* election\b/i.test(said)) return "candidate";
  return undefined;
}
