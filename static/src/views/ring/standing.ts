// What the ring shows of one server.

import type { Condition } from "../../run/condition";
import type { Server } from "../../wire/protocol";
import type { ServerLabel } from "../picture/server";
import type { Point } from "./geometry";

/** The ways to say one thing, longest first. The last one fits in `shortLabel`. */
export type Wordings = readonly [string, ...string[]];

export type Standing = {
  readonly server: Server;
  readonly at: Point;
  readonly condition: Condition;
  readonly label: ServerLabel | undefined;
  /** What has just happened to it. */
  readonly turn: Wordings | undefined;
  /** Whether it still thinks it's the leader although a later term has one. */
  readonly stale: boolean;
};
