// The script of an exported figure: the page's own views, playing a recorded run. It loads nothing else.

import "./views/ring/later";
import "./views/ring/later-argument";

import { type Opening, raise } from "./commands/intent";
import { followTheme } from "./embed/page-theme";
import { PlaybackLine } from "./exported-figure/playback-line";
import { type ExportedRun, playback } from "./exported-figure/run";
import type { Loaders } from "./page/lazy-scripts";
import { start } from "./page/start";
import { Events } from "./views/events/events";
import { Inspector } from "./views/inspector/inspector";
import { MessageFacts } from "./views/inspector/message";
import { Logs } from "./views/log/logs";
import { Announcements } from "./views/notices/announcements";
import { StandingMarks } from "./views/notices/standing-conditions";
import { Partition } from "./views/ring/partition";
import { ViolationBanner } from "./views/rules/violation-banner";
import { Spacetime } from "./views/spacetime/diagram";
import { Signs } from "./views/spacetime/legend";
import { Track } from "./views/spacetime/track";
import { staging } from "./views/stage/staging";
import { storyteller } from "./words/story";

const root = document.documentElement;

/** A recording can't be changed, so a click that would open a menu shows the details instead. */
function inspect(asked: Opening): void {
  if (asked.kind !== "menu") return;
  const { subject } = asked;
  if (subject.kind === "link" || subject.kind === "cluster" || subject.kind === "move") return;
  if (subject.kind !== "messages") raise(root, { kind: "select", server: subject.server });
  raise(root, { kind: "selectMessage", message: subject.kind === "messages" ? subject.messages[0] : undefined });
  raise(root, { kind: "panel", panel: "state" });
}

function loaders(line: PlaybackLine): Loaders {
  const absent = (): Promise<never> => Promise.reject(new Error("not part of a figure"));
  const loaded = (): Promise<void> => Promise.resolve();
  return {
    line: line.open,
    deferred: async () => ({
      open: (_views, asked) => inspect(asked),
      explain: async () => (texts) => texts,
      readBy: () => async () => undefined,
      storyteller,
      backfill: async () => false,
    }),
    lesson: absent,
    beside: absent,
    class: absent,
    repeat: absent,
    share: absent,
    embedded: absent,
    late: {
      argument: loaded,
      dialogs: loaded,
      rule: loaded,
      split: loaded,
      table: loaded,
      logs: loaded,
      timeline: loaded,
      events: loaded,
      state: loaded,
      rules: loaded,
    },
  };
}

const views = {
  "pg-logs": Logs,
  "pg-spacetime": Spacetime,
  "pg-track": Track,
  "pg-signs": Signs,
  "pg-standing": StandingMarks,
  "pg-events": Events,
  "pg-message": MessageFacts,
  "pg-violation": ViolationBanner,
  "pg-announcer": Announcements,
  "pg-inspector": Inspector,
};
for (const [name, view] of Object.entries(views)) customElements.define(name, view);
staging.partition = () => new Partition();

root.dataset["script"] = "";
followTheme();

const { boot, run } = JSON.parse(document.getElementById("payload")?.textContent ?? "") as {
  readonly boot: object;
  readonly run: ExportedRun;
};
const keyframe = { kind: "keyframe", epoch: "start", seq: run.seq, playing: false, speed: 0.05, state: run.state };
start(loaders(new PlaybackLine(playback(run))), { ...boot, only: [], keyframe });
