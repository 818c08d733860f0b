// What the page asks of its cluster: which commands are on their way, and what there is to say about them.

import type { ClassCommand } from "../wire/class";
import type { Command, Refused, State } from "../wire/protocol";
import type { Translator } from "../words/i18n";
import { refusal } from "../words/refusal";
import { noSuchMoment, obstacle } from "./obstacles";
import type { Standing } from "./obstacles";

/** Notice is what the page says of a command that it could not carry out, or of something else that stands in the way. */
export type Notice = {
  readonly text: string;
  /** The server's own words, in English. */
  readonly detail?: string;
  /** What could not be done: the server can be asked why. */
  readonly refused?: Command;
  /** The cluster can't grow any further. */
  readonly isLimit?: boolean;
};

export type Line = {
  /** Sends a command and gives its id; undefined if there is nobody to send it to. */
  readonly send: (command: Command | ClassCommand) => number | undefined;
  readonly state: () => State;
  readonly standing: () => Standing;
};

export class Sender {
  readonly #line: Line;
  readonly #words: Translator;
  /** What was sent and is not answered yet; undefined for what the class was told. */
  readonly #sent = new Map<number, Command | undefined>();
  /** The latest unanswered class command of each kind that is safe to send twice. */
  readonly #unconfirmed = new Map<string, { readonly id: number | undefined; readonly command: ClassCommand }>();
  readonly #attempts = new Set<number | undefined>();
  #pending: readonly Command[] = [];
  #last = 0;
  /** The ID of the last command that the server accepted. */
  accepted = 0;
  #notice: Notice | undefined;
  /** The command sent last when the notice was put up: only what was sent later makes it out of date. */
  #noticedAt = 0;
  #limit: string | undefined;

  constructor(line: Line, words: Translator) {
    this.#line = line;
    this.#words = words;
  }

  get notice(): Notice | undefined {
    return this.#notice;
  }

  /** The commands that aren't answered yet. It is the same array until they change. */
  get pending(): readonly Command[] {
    const now = [...this.#sent.values()].flatMap((command) => command ?? []);
    if (now.length !== this.#pending.length || now.at(-1) !== this.#pending.at(-1)) this.#pending = now;
    return this.#pending;
  }

  notify(notice: Notice): void {
    this.#notice = notice;
    this.#noticedAt = this.#last;
  }

  dismiss(): void {
    this.#notice = undefined;
  }

  /** Says once why the server has stopped the clock. A replay ends by itself, and so does its notice. */
  stoppedBy(limit: string | undefined): void {
    if (limit === this.#limit) return;
    this.#limit = limit;
    if (this.#notice?.text === this.#words.t("ui.refused.resuming")) this.dismiss();
    const text = this.#words.first([`ui.refused.${limit}`], {});
    if (text !== undefined) this.notify({ text, isLimit: limit !== "resuming" });
  }

  /** can tells whether a command is possible now. */
  can(command: Command): boolean {
    return this.#obstacle(command) === undefined;
  }

  /** may is can; if not, the page says why. The command may lack what it needs: it asks whether any such is possible. */
  may(command: Command): boolean {
    return this.#may(command, {});
  }

  /** send sends a command, if it is possible. */
  send(command: Command): number | undefined {
    return this.#may(command, { refused: command }) ? this.put(command) : undefined;
  }

  /** put sends a command without asking whether it is possible. */
  put(command: Command): number | undefined {
    return this.#put(this.#line.send(command), command);
  }

  /** attempt sends a command of the page's own. If the server refuses it, the page says nothing. */
  attempt(command: Command): void {
    const id = this.put(command);
    if (id !== undefined) this.#attempts.add(id);
  }

  /** tell sends a command to the class, or says that there is no line to it. */
  tell(command: ClassCommand): void {
    const id = this.#put(this.#line.send(command), undefined);
    if (["name", "answer", "present"].includes(command.do)) this.#unconfirmed.set(command.do, { id, command });
    if (id === undefined) this.#notConnected();
  }

  /** Only the first can be told to be possible: the others are, once those before them took effect. */
  sequence([first, ...others]: readonly [Command, ...Command[]]): void {
    if (!this.#may(first, { refused: first })) return;
    for (const command of [first, ...others]) this.put(command);
  }

  /** The speed that was asked for last and not answered yet: keys are faster than the server. */
  get speedAsked(): number | undefined {
    return [...this.#sent.values()].flatMap((command) => (command?.do === "speed" ? [command.x] : [])).at(-1);
  }

  /** Returns the command that the server accepted, unless it was for the class. */
  answered(id: number): Command | undefined {
    const command = this.#sent.get(id);
    this.accepted = id;
    this.#attempts.delete(id);
    this.#confirm(id);
    if (this.#sent.delete(id) && id > this.#noticedAt) this.#notice = undefined;
    return command;
  }

  refused(frame: Refused): void {
    const { id, code, reason } = frame;
    const command = id === undefined ? undefined : this.#sent.get(id);
    if (id !== undefined) this.#sent.delete(id);
    this.#confirm(id);
    if (this.#attempts.delete(id) && code === "impossible") return;
    const own = command !== undefined && code === "impossible" ? noSuchMoment(command, this.#words, this.#line.state().manual) : undefined;
    const refused = command === undefined || code !== "impossible" ? {} : { refused: command };
    // The reason is in English, so it is shown only if the translated text doesn't explain the refusal.
    const detail = (own ?? frame.cause) === undefined || code === "badCommand" ? { detail: reason } : {};
    const limit = code === "tooLarge" || code === "memory" ? { isLimit: true } : {};
    this.notify({ text: own ?? refusal(frame, this.#words), ...detail, ...refused, ...limit });
  }

  /** A line that is gone answers nothing more: whoever waits for an answer is told. */
  cut(): void {
    if (this.#sent.size > 0) this.#notConnected();
    this.#sent.clear();
  }

  /** Withdraws the notice about the connection, and repeats what the class may have missed. */
  reconnected(): void {
    if (this.#notice?.text === this.#words.t("ui.why.notConnected")) this.dismiss();
    for (const { id = 0, command } of this.#unconfirmed.values()) if (!this.#sent.has(id)) this.tell(command);
  }

  #confirm(id: number | undefined): void {
    for (const [kind, sent] of this.#unconfirmed) if (sent.id === id) this.#unconfirmed.delete(kind);
  }

  #put(id: number | undefined, command: Command | undefined): number | undefined {
    if (id === undefined) return undefined;
    this.#sent.set(id, command);
    this.#last = id;
    return id;
  }

  #notConnected(): void {
    this.notify({ text: this.#words.t("ui.why.notConnected") });
  }

  #may(command: Command, more: Partial<Notice>): boolean {
    const why = this.#obstacle(command);
    if (why !== undefined) this.notify({ text: why, ...more });
    return why === undefined;
  }

  #obstacle(command: Command): string | undefined {
    return obstacle(command, this.#line.state(), this.#line.standing(), this.#words);
  }
}
