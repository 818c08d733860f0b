// Converts a run, line by line, to the events of docs/reference/events.md. A copy resumes from the same line.

import type { Micros, ServerName, State } from "../../wire/protocol";
import type { Told } from "../judge/judge";
import { begins } from "../parse/inference";
import type { Lines } from "../parse/lines";
import type { Order } from "../parse/order";
import type { Row } from "../parse/row";
import { isRow, nameOf, partOf, shown } from "../parse/row";
import { emitClient } from "./client-events";
import type { Falls } from "./emitter";
import { Emitter } from "./emitter";
import { emitApply } from "./log-events";
import { serverOf } from "./replica";
import { emitProcess, emitState, savedOf, startServer } from "./server-events";
import { emitCuts, Traffic } from "./traffic";
import { without } from "./withdrawn";

export class Telling {
  #out: Emitter;
  #traffic: Traffic;
  readonly #withdrawn: number;

  /** `withdrawn` is the state that is ignored wherever a line logs it: see withdrawn.ts. */
  constructor(lines: Lines, order: Order, servers: readonly ServerName[], withdrawn = 0) {
    this.#withdrawn = withdrawn;
    this.#out = new Emitter(lines, order, servers, withdrawn);
    this.#traffic = new Traffic(this.#out);
  }

  /** copy returns an independent Telling that continues from here. */
  copy(): Telling {
    const copy = new Telling(this.#out.lines, this.#out.order, [], this.#withdrawn);
    copy.#out = this.#out.copy();
    copy.#traffic = this.#traffic.copy(copy.#out);
    return copy;
  }

  /** The seq of the last event. */
  get seq(): number {
    return this.#out.seq;
  }

  get now(): Micros {
    return this.#out.now;
  }

  /** How many lines have been converted. */
  get told(): number {
    return this.#out.next;
  }

  get done(): boolean {
    return this.#out.next >= this.#out.order.lines.length;
  }

  /** tell returns the events of the next `count` lines. */
  tell(count: number, falls: Falls): readonly Told[] {
    const out = this.#out;
    const { lines, order } = out;
    out.told = [];
    out.falls = falls;
    const end = Math.min(out.next + count, order.lines.length);
    while (out.next < end) {
      const i = out.next++;
      const at = order.at[i] ?? 0;
      if (this.#traffic.ends.length > 0) this.#traffic.settle(at);
      if (at > out.now) out.now = at;
      const index = order.lines[i] ?? 0;
      out.line = lines.numberOf(index);
      out.inferred = false;
      this.#say(this.#withdrawn === 0 ? lines.row(index) : without(lines.row(index), this.#withdrawn), index);
    }
    return out.told;
  }

  /** snapshotOf is the last index in a server's snapshot, or 0. */
  snapshotOf(server: ServerName): number {
    return this.#out.replicas.get(server)?.compacted ?? 0;
  }

  /** state returns the cluster's current state, as in a keyframe. */
  state(): State {
    const { rest, now, replicas } = this.#out;
    const servers = [...replicas.values()].map((one) => serverOf(one, rest.founders));
    return { ...rest, now, servers, messages: this.#traffic.flights };
  }

  #say(row: Row, index: number): void {
    const out = this.#out;
    if ("client" in row) {
      emitClient(out, this.#traffic, row, index);
      return;
    }
    const one = out.replicas.get(nameOf(row["server"]) ?? "");
    const { send, receive, lost, apply } = row;
    if (one !== undefined) {
      if (row["saved"] !== undefined) one.saved = savedOf(row["saved"]);
      out.saved = one.saved;
      // A server that never logs `start` has restarted by the time it logs anything else.
      if (!one.up && (one.says & begins) === 0 && !("crash" in row || "note" in row))
        out.infer(() => startServer(out, one));
      // Calls are slow in the command line's interpreter, and most lines need neither of these.
      if (
        row["timer"] !== undefined ||
        row["start"] !== undefined ||
        row["crash"] !== undefined ||
        row["freeze"] !== undefined ||
        row["thaw"] !== undefined
      )
        emitProcess(out, one, row);
      if (
        row["term"] !== undefined ||
        row["role"] !== undefined ||
        row["log"] !== undefined ||
        row["commit"] !== undefined ||
        row["votedFor"] !== undefined ||
        row["applied"] !== undefined ||
        row["nextIndex"] !== undefined ||
        row["matchIndex"] !== undefined
      ) {
        out.guess = "termUnsure" in row;
        emitState(out, one, row);
        out.guess = false;
      }
      if (apply !== undefined) emitApply(out, one, partOf(apply));
      if (send !== undefined) {
        out.locked = row["locked"] === true;
        this.#traffic.send(one, partOf(send), index);
        out.locked = false;
      }
      if (receive !== undefined) this.#traffic.receive(one, partOf(receive), index);
    }
    if (lost !== undefined) this.#traffic.lost(partOf(lost), index);
    const { cuts, network, workload, note } = row;
    if ((cuts ?? network ?? workload ?? note) === undefined) return;
    if (Array.isArray(cuts)) emitCuts(out, cuts);
    if (isRow(network))
      out.keep({ kind: "network", cuts: out.rest.cuts, ...out.rest.network, ...network, reason: "changed" });
    if (isRow(workload))
      out.keep({
        kind: "workload",
        clients: 0,
        ...workload,
        reason: workload["clients"] === 0 ? "stopped" : "started",
      });
    if (note !== undefined)
      out.happen({ kind: "note", text: shown(note, 300), ...(one === undefined ? {} : { server: one.name }) });
  }
}
