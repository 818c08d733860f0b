// Reads a trace as it comes, chooses what to show of it, and goes through the rest while somebody looks.

import type { Micros } from "../wire/protocol";
import { Host, mostWhole } from "./host";
import type { Answers } from "./host";
import { Lines } from "./parse/lines";
import { LiveOrder } from "./parse/order";
import { Output } from "./output";
import type { OutputPage, OutputQuery } from "./output";
import { partsOf } from "./parts";
import type { Part } from "./parts";
import { Recording } from "./recording";
import type { Run } from "./parse/runs";
import { marksOf } from "./summary";
import type { Summary } from "./summary";
import { openingFocus, isFailing, verdictOf } from "./verdict";
import type { Verdict } from "./verdict";

/** So many lines are gone through at a time. */
const stretch = 2_500;

/** Of so few lines a server a run has no election yet. */
const fewLines = 5;

export class Reader {
  readonly #lines = new Lines();
  readonly #answers: Answers;
  readonly #untold: boolean;
  #parts: readonly Part[] = [];
  #host: Host | undefined;
  #shown = 0;
  /** The parts that are still to be checked, the next one last. */
  #unchecked: Part[] = [];
  /** Whether the user has chosen a cluster or moved in time. From then on, a new finding doesn't take them elsewhere. */
  #steered = false;
  /** The part and instant that `show` opened last. */
  #opened = "";
  #output: { readonly of: Recording; readonly rows: Output } | undefined;
  #order: LiveOrder | undefined;

  /** untold: whoever looks at the run is to find by themselves what is wrong in it. */
  constructor(answers: Answers, untold = false) {
    this.#answers = answers;
    this.#untold = untold;
  }

  get done(): boolean {
    return this.#unchecked.length === 0;
  }

  get summary(): Summary {
    const { recording } = this.#parts[this.#shown] ?? {};
    return {
      ...{ read: this.#lines.read, lines: this.#lines.count, done: this.done, live: this.#order !== undefined, shown: this.#shown },
      verdict: this.#verdict,
      unknown: recording?.unknown ?? [],
      ...{ end: recording?.end ?? 0, servers: recording?.servers ?? [], found: recording?.found ?? [], untold: recording?.untold ?? [], inferred: recording?.inferred ?? 0, events: recording?.seq ?? 0 },
      whole: (recording?.seq ?? 0) <= mostWhole,
      extent: recording?.extent,
      leaders: recording === undefined ? [] : marksOf(recording),
    };
  }

  get #verdict(): Verdict {
    return verdictOf(this.#parts, this.#lines.runs.tests.all, this.#order !== undefined);
  }

  /** output returns the program's own log lines for the cluster that is shown. */
  output(query: OutputQuery): OutputPage | undefined {
    const part = this.#parts[this.#shown];
    if (part === undefined) return undefined;
    if (this.#output?.of !== part.recording) this.#output = { of: part.recording, rows: new Output(this.#lines, part) };
    return this.#output.rows.page(query);
  }

  /** take reads more of the text. */
  take(text: string): void {
    this.#lines.add(text);
    if (this.#order !== undefined) this.#follow();
  }

  /** end is for a file that has been read. It tells whether there is a trace in it. */
  end(): boolean {
    this.#lines.end();
    if (this.#order === undefined) {
      this.#parts = partsOf(this.#lines, { untold: this.#untold });
      // Failed tests are checked first, because one of them is probably what the page will open.
      const failed = ({ test }: Part): number => Number(test?.result === "failed");
      this.#unchecked = [...this.#parts].reverse().sort((a, b) => failed(a) - failed(b));
    }
    return this.#parts.length > 0;
  }

  /** live follows a trace that goes on while it is read. */
  live(): void {
    this.#order = new LiveOrder(this.#lines);
  }

  /** work goes through some more of the trace. */
  work(): void {
    const part = this.#unchecked.at(-1);
    if (part === undefined) return;
    part.recording.advance(stretch);
    if (!part.recording.done) return;
    part.recording.conclude();
    this.#unchecked.pop();
  }

  /** show opens the first failing test at its first finding, or else the first cluster in which anything happens, at its end. It can be
   *  called again as checking goes on. */
  show(): void {
    if (this.#steered && this.#host !== undefined) return;
    const failing = this.#verdict.entries.find((entry) => isFailing(entry) && entry.part !== undefined)?.part;
    const busy = this.#parts.findIndex(({ lines, recording }) => lines > fewLines * recording.servers.length);
    const part = this.#untold ? 0 : (failing ?? Math.max(0, busy));
    // The end of a run is only known once all of it has been checked.
    const recording = this.#parts[part]?.recording;
    const at = this.#untold ? 0 : (this.#findingAt(part) ?? (recording?.done ? recording.rest : undefined));
    if (this.#opened === `${part} ${at}`) return;
    this.#opened = `${part} ${at}`;
    this.#open(part, at);
  }

  /** choose shows a cluster, at an instant of it or where it begins to matter. */
  choose(part: number, at?: Micros): void {
    this.#steered = true;
    // Checking a part is also what makes it playable, so it goes to the front of the queue.
    const chosen = this.#parts[part];
    this.#unchecked.sort((a, b) => Number(a === chosen) - Number(b === chosen));
    if (chosen !== undefined && this.#unchecked.includes(chosen)) this.work();
    this.#open(part, at ?? this.#findingAt(part));
  }

  #findingAt(part: number): Micros | undefined {
    return openingFocus(this.#parts[part]?.recording.found ?? [])?.at;
  }

  #open(part: number, at: Micros | undefined): void {
    const recording = this.#parts[part]?.recording;
    if (recording === undefined) return;
    this.#shown = part;
    this.#host ??= new Host(this.#answers, recording);
    this.#host.open(recording, at ?? recording.rest);
  }

  /** grown tells the page that more of the run is known than before. */
  grown(): void {
    this.#host?.grown();
  }

  /** again shows the present moment once more, with all that is around it. */
  again(): void {
    if (this.#host !== undefined) this.#host.drag(this.#host.now, true);
  }

  hear(command: string): void {
    this.#steered = true;
    this.#host?.hear(command);
  }

  drag(at: Micros, rests: boolean): void {
    this.#steered = true;
    this.#host?.drag(at, rests);
  }

  tick(wall: number): void {
    this.#host?.tick(wall);
  }

  /** follow tells what has come of a live trace; who has not gone elsewhere sees it at once. */
  #follow(): void {
    const order = this.#order;
    if (order === undefined || !order.grow()) return;
    const { runs } = this.#lines;
    const servers = runs.serversOf(runs.all[0] as Run);
    const known = this.#parts[0]?.recording;
    // Whoever was not heard before, or did not say as much, makes it another run, told from its beginning.
    const same = known !== undefined && known.servers.length === servers.length && servers.every((server, i) => this.#lines.saysOf(server) === known.says[i]);
    const recording = known !== undefined && same ? known : new Recording(this.#lines, order, servers);
    recording.advance(Infinity);
    this.#parts = [{ name: "", lines: this.#lines.count, recording, order, test: undefined, span: [0, 0] }];
    if (same) this.#host?.grown();
    else this.#open(0, recording.end);
  }
}
