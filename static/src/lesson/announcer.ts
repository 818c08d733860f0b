// Announces a lesson's current card to its viewers, and decides which of a teacher's devices presents.

import type { Course } from "../wire/protocol";
import type { Presented } from "./presenter";
import { presented, presenting } from "./presenter";

export type AnnouncerHost = {
  /** Only a teacher can present from several devices. */
  readonly isTeacher: () => boolean;
  /** The end of the trail, to which Explore returns. */
  readonly lastSpot: () => string | undefined;
  /** Resolves to undefined if the connection was lost before the reply. */
  readonly send: (card: string) => Promise<boolean | undefined>;
};

export class Announcer {
  readonly #host: AnnouncerHost;
  #announced = "";
  /** The last card that the server reported. */
  #heard: string | undefined;
  #isPassive = false;
  #isConnected = false;
  #courseWhileOffline: Course | undefined;

  constructor(host: AnnouncerHost) {
    this.#host = host;
  }

  /** Whether another of the teacher's devices presents the class. This page then shows its card, and sends nothing. */
  get isPassive(): boolean {
    return this.#isPassive;
  }

  /** The last card that viewers were told of, or "" if there is none in this step. */
  get announced(): string {
    return this.#announced;
  }

  isNews(card: string): boolean {
    return card !== this.#announced && !this.#isPassive;
  }

  announce(card: string): void {
    this.#announced = card;
    void this.send(card);
  }

  /** Sends a card without counting it as announced. */
  send(card: string): Promise<boolean | undefined> {
    return this.#host.send(this.#host.isTeacher() ? presenting(card, this.#host.lastSpot()) : card);
  }

  /** Forgets the last announcement, so that the next card is sent even if it is the same. */
  reset(): void {
    this.#announced = "";
  }

  takeOver(): void {
    this.#isPassive = false;
    this.reset();
  }

  /** Notes who presents. Returns the card that this page has to move to, if any. */
  hear(card: string | undefined, page: { isOpening: boolean; hasTrail: boolean }): Presented | undefined {
    const heard = presented(card);
    // Frames repeat the previous presenter's card until this page's announcement has arrived.
    if (card !== this.#heard && heard.by !== undefined) this.#isPassive = heard.by === "another tab";
    this.#heard = card;
    const knowsTheCard = heard.by === "this tab" && page.hasTrail;
    if (this.#isPassive) return heard;
    if (!page.isOpening || knowsTheCard) return undefined;
    // A card without a presenter was stored by an earlier version, and may be older than the trail.
    return page.hasTrail ? presented() : heard;
  }

  /** Repeats the card once a lost connection is back, because the class may have missed it. */
  followConnection(isOpen: boolean, course: Course | undefined, maySend: boolean): void {
    if (!isOpen) [this.#isConnected, this.#courseWhileOffline] = [false, course];
    // Another device may have taken over in the meantime, which only the next frame tells.
    const isBack = isOpen && !this.#isConnected && !(this.#host.isTeacher() && course === this.#courseWhileOffline);
    this.#isConnected ||= isBack;
    if (isBack && maySend && !this.#isPassive && this.#announced !== "") void this.send(this.#announced);
  }
}
