// Converts a client's lines to events: its operations and its messages.

import type { Row } from "../parse/row";
import { nameOf, number, partOf, shown } from "../parse/row";
import type { Emitter } from "./emitter";
import type { Traffic } from "./traffic";

export function emitClient(out: Emitter, traffic: Traffic, row: Row, index: number): void {
  const client = nameOf(row["client"], "C") ?? "";
  const [invoke, returned, send, receive] = [
    partOf(row["invoke"]),
    partOf(row["return"]),
    partOf(row["send"]),
    partOf(row["receive"]),
  ];
  if (invoke !== undefined) {
    const id = number(invoke["id"]) ?? index;
    const { op, expect } = invoke;
    out.keep({
      kind: "invoke",
      client,
      id: index + 1,
      serial: id,
      op: String(op),
      key: shown(invoke["key"] ?? ""),
      value: shown(invoke["value"] ?? ""),
      ...(expect === undefined ? {} : { expect: shown(expect) }),
    });
  }
  if (returned !== undefined) {
    const id = number(returned["id"]);
    const asked = [...out.rest.operations]
      .reverse()
      .find((one) => one.client === client && one.returned === undefined && (id === undefined || one.serial === id));
    if (asked === undefined) return;
    const { result, outcome } = returned;
    out.keep({
      kind: "return",
      client,
      id: asked.id,
      op: asked.op,
      key: asked.key,
      value: asked.value,
      reason: String(outcome ?? "ok"),
      ...(asked.expect === undefined ? {} : { expect: asked.expect }),
      ...(result === undefined || result === null ? {} : { result: shown(result) }),
    });
  }
  if (send !== undefined) traffic.clientSend(client, nameOf(send["to"]) ?? "", send, index);
  if (receive !== undefined) traffic.clientReceive(nameOf(receive["from"]) ?? "", client, receive, index);
}
