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
  /** The entries that were last sent on each link. */
  readonly #lastSent = new Map<string, { readonly about: string; readonly isClaim: boolean }>();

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
   * Whether a message is no more news than a heartbeat. A leader resends entries forever to a follower that it can't
   * reach, and the acknowledgments of its first entry only complete the election.
   */
  isRoutine(message: Message, isHopeless: boolean): boolean {
    const { from, to, type, entries = [], prevLogTerm } = message;
    if (type === "AppendEntriesReply")
      return message.success === true && this.#lastSent.get(`${to} ${from}`)?.isClaim === true;
    if (entries.length === 0 && type !== "InstallSnapshot") return false;
    const [link, about] = [`${from} ${to}`, aboutOf(message)];
    const isRepeat = this.#lastSent.get(link)?.about === about;
    const isClaim = entries.length === 1 && entries[0]?.type === "noop" && entries[0].term !== prevLogTerm;
    this.#lastSent.set(link, { about, isClaim });
    return isRepeat && (isHopeless || isClaim);
  }
}

function aboutOf({ type, term, ballot, entries = [], index, result, leader }: Message): string {
  return [type, term, ballot, entries[0]?.index, entries.at(-1)?.index, index, result, leader].join();
}
