// Where code that is loaded later plugs into the ring. This keeps the front page's first picture small.

import type { TemplateResult } from "lit-html";

import type { Scene } from "../../lesson/scene";
import type { Condition } from "../../run/condition";
import type { Server, ServerName, State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import type { Model } from "../model";
import type { ServerLabel } from "../picture/server";
import type { Point, Seats, Size, Stage } from "../ring/geometry";
import type { Stack } from "../ring/message-stacks";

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

export type Annotations = {
  /** The highlights that go under the messages. */
  readonly under: unknown;
  /** The labels that go over everything. */
  readonly over: unknown;
  readonly messages: readonly Stack[];
};

export type Annotator = { annotate(model: Model, scene: Scene, on: Stage, servers: readonly Standing[]): Annotations };

export type PartitionDrawer = {
  /** Names are separated by spaces. Without a complete partition, the servers keep their usual seats. */
  seats(names: string, cuts: State["cuts"]): Seats | undefined;
  /** Moves the servers smoothly when the network splits or heals. Without a stage to start from, they jump. */
  glide(from: Stage | undefined, to: Stage, cuts: State["cuts"], redraw: () => void): Stage;
  /** With heal, the crack is a button. */
  draw(on: Stage, cuts: State["cuts"], words: Translator, heal: (() => void) | undefined): TemplateResult;
};

export type MessageDrawer = {
  /** A scene passes the places that it has `settled` on. */
  draw(group: Element, on: Stage, model: Model, servers: readonly Standing[], settled?: readonly Stack[]): void;
};

export const staging: {
  viewpoint?: (model: Model, size: Size, isLarge: boolean) => TemplateResult | undefined;
  partition?: () => PartitionDrawer;
  badges?: (server: ServerName, condition: Condition, at: Point, on: Stage) => unknown;
  turningPoints?: (model: Model) => ReadonlyMap<ServerName, Wordings>;
  flights?: () => MessageDrawer;
  ring?: () => Annotator;
  /** The scene of a page that has a stage but no lesson. */
  scene?: Scene;
  /** While the ring makes room for the table, the picture's clock waits. */
  isGliding?: boolean;
} = {};

export function sceneOf(model: Model): Scene | undefined {
  return staging.ring && (model.scene ?? staging.scene);
}

/** Counts of votes and copies would answer the question that a card is asking. */
export function hidesCounts(scene: Scene | undefined): boolean {
  return scene?.asks === true || scene?.hides?.includes("counts") === true;
}
