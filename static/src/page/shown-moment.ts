// Which moment the page shows: the cluster's own present, or one of the past that this page alone looks at until
// the cluster is taken there.

import { isTravel } from "../commands/obstacles";
import type { Sender } from "../commands/sender";
import type { Past } from "../run/past";
import { after, before, within } from "../run/playhead";
import type { Command, Micros } from "../wire/protocol";
import type { Translator } from "../words/i18n";
import { narrate, toldAt } from "../words/narration";
import type { Sentence } from "../words/narration";

/** What is known, and up to which instant the present is shown. */
export type Known = { readonly past: Past; readonly present: Micros };

export class ShownMoment {
  readonly #known: () => Known;
  readonly #sender: Pick<Sender, "can" | "send">;
  #at: Micros | undefined;
  #told: number | undefined;
  /** Whether somebody has asked for the event that is told; if not, it goes with its moment. */
  #chosen = false;
  /** The command that takes the cluster to the moment looked at, until it is answered. */
  #seeking: number | undefined;

  constructor(known: () => Known, sender: Pick<Sender, "can" | "send">) {
    this.#known = known;
    this.#sender = sender;
  }

  /** The moment of the past that is shown, while the cluster stays where it is. */
  get at(): Micros | undefined {
    return this.#at;
  }

  /** The seq of the event that was asked for by pointing at it. */
  get told(): number | undefined {
    return this.#told;
  }

  look(at: Micros, seq?: number): void {
    const { past, present } = this.#known();
    this.#at = within(past, present, at);
    this.#tell(seq);
  }

  now(): void {
    this.#at = undefined;
    this.#tell(undefined);
  }

  /** go takes the cluster to the moment looked at. Where that can't be, the page alone goes on looking. */
  go(at = this.#at): void {
    if (at === undefined || this.#seeking !== undefined) return;
    const command: Command = { do: "seek", at };
    if (this.#sender.can(command)) this.command(command);
  }

  /** While a moment of the past is looked at, steps lead from there, and play goes on from there. */
  command(command: Command): void {
    if (this.#at !== undefined && command.do === "step") {
      this.look(after(this.#known().past, this.#at) ?? Infinity);
      return;
    }
    const leaves = isTravel(command);
    if (leaves && (this.#at === undefined || command.do !== "seek")) this.#tell(undefined);
    if (this.#at !== undefined && (command.do === "play" || (leaves && !["seek", "switch"].includes(command.do)))) this.go();
    const id = this.#sender.send(command);
    if (leaves) this.#seeking = id;
  }

  back(): void {
    const command: Command = { do: "stepBack" };
    const { past, present } = this.#known();
    if (this.#at === undefined && this.#sender.can(command)) this.#sender.send(command);
    else this.look(before(past, this.#at ?? present));
  }

  /** tell chooses the event to tell of a moment. */
  tell(seq: number): void {
    this.#tell(seq);
  }

  /** answered is for a command that took effect: the cluster itself is shown again, which now is where the page looked. */
  answered(id: number): void {
    if (id === this.#seeking) this.#arrive();
  }

  refused(id: number | undefined): void {
    if (id === this.#seeking) this.#seeking = undefined;
  }

  cut(): void {
    this.#seeking = undefined;
  }

  /** replaced is for a run that goes on from another moment: what is to be told of it, unless that was chosen. */
  replaced(moved: boolean, seq: number, words: Translator, plainly = false): void {
    if (this.#seeking !== undefined) this.#arrive();
    if (moved && this.#at === undefined && !this.#chosen) this.#told = toldAt(this.#known().past, seq, words, plainly)?.seq;
  }

  /** wentOn is for events that the present went on by. */
  wentOn(): void {
    if (this.#at === undefined) this.#tell(undefined);
  }

  /** The sentence of the moment: what was pointed at, or what happened at the moment looked at; or else what the cluster
   *  has just done, or what was last before a page was opened. */
  sentence(justDone: Sentence | undefined, words: Translator, plainly = false): Sentence | undefined {
    const { past, present } = this.#known();
    const told = this.#told === undefined ? undefined : past.event(this.#told);
    if (told !== undefined) return narrate(told, words, undefined, plainly) ?? justDone;
    return (this.#at === undefined ? justDone : undefined) ?? toldAt(past, past.reached(this.#at ?? present), words, plainly);
  }

  #tell(seq: number | undefined): void {
    this.#told = seq;
    this.#chosen = seq !== undefined;
  }

  #arrive(): void {
    this.#at = this.#seeking = undefined;
  }
}
