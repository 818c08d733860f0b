// What a session tells beside its stream, read when it is asked for.

import { address } from "./address";
import { fetch } from "./fetch";

/** Reads what is at a path beside the session's stream; undefined if it can't be had. */
export type Read = (name: string) => Promise<string | undefined>;

/** readBy reads what a session tells beside its stream. */
export function readBy(path: string, ask = fresh): Read {
  return async (name) => {
    try {
      const answer = await ask(path.replace(/stream$/, name));
      const text = await answer.text();
      return answer.ok ? text : undefined;
    } catch {
      return undefined;
    }
  };
}

function fresh(path: string): Promise<Response> {
  return fetch(address(path), { cache: "no-store" });
}

/** The URL of the session that has this stream. */
export function sessionUrl(stream = ""): string {
  return address(stream.replace(/\/stream$/, ""));
}
