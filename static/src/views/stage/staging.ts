// Where code that is loaded later plugs into the ring and the logs. This keeps the front page's first picture small.

import type { TemplateResult } from "lit-html";

import type { Scene } from "../../lesson/scene";
import type { Condition } from "../../run/condition";
import type { Entry, Server, ServerName, State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import type { Model } from "../model";
import type { Cell, Column, Extra, Row } from "../picture/log";
import type { Box, Point, Seats, Size, Stage } from "../ring/geometry";
import type { Stack } from "../ring/message-stacks";

export type { Size };

/** What has just happened to a server, and the entries that it lost. */
export type TurningPoint = { readonly caption: string; readonly struck?: readonly Entry[] };

/** A server and everything that the ring says about it. */
export type Standing = {
  readonly server: Server;
  readonly at: Point;
  readonly condition: Condition;
  readonly caption: string;
  readonly turn: TurningPoint | undefined;
  /** Whether it still thinks it's the leader although a later term has one. */
  readonly stale: boolean;
};

export type Annotations = {
  /** The captions and highlights that go under the messages. */
  readonly under: unknown;
  /** The labels that go over everything. */
  readonly over: unknown;
  readonly messages: readonly Stack[];
};

export type RingFitter = {
  stage(
    servers: readonly ServerName[],
    clients: readonly string[],
    seats: Seats | undefined,
    size: Size,
    scene: Scene,
  ): Stage;
  /** The term on a server's disc, as far as it fits. It's empty if the scene hides terms. */
  term(server: Server, model: Model, scene: Scene, on: Stage): string;
  /** What the scene adds to a server, for screen readers. */
  describe(server: Server, model: Model, scene: Scene): readonly string[];
  annotate(model: Model, scene: Scene, on: Stage, servers: readonly Standing[]): Annotations;
};

/** How the log table is laid out for a scene. It fits its box, so it never scrolls. */
export type LogLayout = {
  readonly columns: readonly Column[];
  readonly extras: readonly Extra[];
  /** Rows for the servers that a card introduces before they exist. */
  readonly absent: readonly Row[];
  readonly legend: TemplateResult;
  row(server: Server): Pick<Row, "head" | "extras">;
  content(entry: Entry): Pick<Cell, "above" | "text">;
  /** Sets sizes and places labels once the table is in the document. */
  finish(host: HTMLElement): void;
};

export type PartitionDrawer = {
  /** Names are separated by spaces. Without a complete partition, the servers keep their usual seats. */
  seats(names: string, cuts: State["cuts"]): Seats | undefined;
  /** Moves the servers smoothly when the network splits or heals. Without a stage to start from, they jump. */
  glide(from: Stage | undefined, to: Stage, cuts: State["cuts"], redraw: () => void): Stage;
  /** With heal, the crack is a button. */
  draw(on: Stage, cuts: State["cuts"], words: Translator, heal: (() => void) | undefined): TemplateResult;
};

export type MessageDrawer = {
  /** `taken` is where labels must not go. A scene passes the places that it has `settled` on. */
  draw(group: Element, on: Stage, model: Model, taken: readonly Box[], settled?: readonly Stack[]): void;
};

/** The applied values and the reason. */
export type Argument = {
  readonly values: unknown;
  readonly bands?: unknown;
  readonly labels?: unknown;
  /** Where captions must not go. */
  readonly taken: readonly Box[];
  /** The indexes that the small logs must show. */
  readonly pinned: readonly number[];
};

export type Arguer = { draw(model: Model, on: Stage, servers: readonly Standing[], hasLogs: boolean): Argument };

export const staging: {
  argument?: () => Arguer;
  viewpoint?: (model: Model, size: Size, isLarge: boolean) => TemplateResult | undefined;
  partition?: () => PartitionDrawer;
  badges?: (server: ServerName, condition: Condition, at: Point, on: Stage) => unknown;
  logTails?: (servers: readonly Standing[], on: Stage, words: Translator, pinned?: readonly number[]) => unknown;
  turningPoints?: (model: Model) => ReadonlyMap<ServerName, TurningPoint>;
  flights?: () => MessageDrawer;
  ring?: () => RingFitter;
  /** The entry at the focused index stays in view, for keyboard users. */
  logs?: (model: Model, scene: Scene, size: Size, focused: number | undefined) => LogLayout;
  /** The scene of a page that has a stage but no lesson. */
  scene?: Scene;
  /** With two algorithms side by side, the last index in any log of either, so that their columns line up. */
  sharedEnd?: number;
} = {};

/** Lessons explain their own pictures, and another program's run may not follow Raft's reasoning. */
export function isArgued(model: Model): boolean {
  return model.hasStory === true && !model.only?.length && sceneOf(model) === undefined;
}

export function sceneOf(model: Model): Scene | undefined {
  return staging.ring && (model.scene ?? staging.scene);
}
