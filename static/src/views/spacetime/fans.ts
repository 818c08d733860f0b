// Groups the messages that the timeline labels together: the requests that a server sends at once, and their replies.

import type { Message, Micros } from "../../wire/protocol";
import { glyphOf, isReply } from "../shared/glyph";

/** `message` stands for all of them. `peers` are the receivers of requests, or the senders of replies. */
export type Fan = { readonly message: Message; readonly start: Micros; readonly peers: string[] };

/** Replies to one fan of requests leave within this many hops of each other. */
const replyWindow = 2;

export class Fans {
  /** The latest fan of each server and kind of message, with what its messages are about. */
  readonly #latest = new Map<string, { readonly about: string; readonly fan: Fan }>();
  /** The entries that were last sent on each link, and whether that copy gets through. */
  readonly #lastSent = new Map<string, { readonly about: string; readonly isClaim: boolean; arrives: boolean }>();
  /** When each link last carried a rejection that was news. */
  readonly #rejected = new Map<string, Micros>();
  /** The links whose snapshot was news, and hasn't been acknowledged yet. */
  readonly #installing = new Set<string>();

  of(message: Message, at: Micros, hop: Micros): Fan {
    const glyph = glyphOf(message);
    const [hub, peer] = isReply(glyph) ? [message.to, message.from] : [message.from, message.to];
    const [key, about] = [`${hub} ${glyph}`, aboutOf(message)];
    const latest = this.#latest.get(key);
    const window = isReply(glyph) ? replyWindow * hop : 0;
    const joins = latest?.about === about && at - latest.fan.start <= window && !latest.fan.peers.includes(peer);
    const fan = joins ? latest.fan : { message, start: at, peers: [] };
    fan.peers.push(peer);
    this.#latest.set(key, { about, fan });
    return fan;
  }

  /**
   * Whether a message is no more news than a heartbeat. A leader resends entries until they are acknowledged, which
   * matters only if this copy gets through and the last one didn't. The acknowledgments of its first entry only complete
   * the election. Rejections within a hop of each other all say the same, and so do the replies to copies of a snapshot.
   */
  isRoutine(message: Message, isHopeless: boolean, at: Micros, hop: Micros): boolean {
    const { from, to, type, entries = [], prevLogTerm } = message;
    const [link, about] = [`${from} ${to}`, aboutOf(message)];
    if (type === "AppendEntriesReply") {
      if (message.success) return this.#lastSent.get(`${to} ${from}`)?.isClaim === true;
      if (at - (this.#rejected.get(link) ?? -Infinity) < hop) return true;
      this.#rejected.set(link, at);
    }
    if (type === "InstallSnapshotReply" && message.success) return !this.#installing.delete(`${to} ${from}`);
    if (entries.length === 0 && type !== "InstallSnapshot") return false;
    const last = this.#lastSent.get(link);
    const isClaim = entries.length === 1 && entries[0]?.type === "noop" && entries[0].term !== prevLogTerm;
    this.#lastSent.set(link, { about, isClaim, arrives: !isHopeless });
    const isRepeat = last?.about === about && (isHopeless || last.arrives);
    if (type === "InstallSnapshot" && !isRepeat) this.#installing.add(link);
    return isRepeat;
  }

  /** Entries that seemed to get through were lost on their way. */
  lost(from: string, to: string): void {
    const last = this.#lastSent.get(`${from} ${to}`);
    if (last) last.arrives = false;
  }
}

function aboutOf({ type, term, ballot, entries = [], index, offset, result, leader }: Message): string {
  return [type, term, ballot, entries[0]?.index, entries.at(-1)?.index, index, offset, result, leader].join();
}
