// The picture of a story: the playground's own ring and log table, drawn for one moment of a recording.

import type { Scene } from "../lesson/scene";
import type { Past } from "../run/past";
import { Logs } from "../views/log/logs";
import type { Model } from "../views/model";
import "../views/ring/later";
import "../views/ring/later-argument";
import { Partition } from "../views/ring/partition";
import { Ring } from "../views/ring/ring";
import { fitLogs } from "../views/stage/log-layout";
import { RingNotes } from "../views/stage/ring-notes";
import { staging } from "../views/stage/staging";
import type { Micros } from "../wire/protocol";
import type { Translator } from "../words/i18n";

customElements.define("pg-ring", Ring);
customElements.define("pg-logs", Logs);
staging.partition = () => new Partition();
staging.ring = () => new RingNotes();
staging.logs = (model, scene, size) => fitLogs(model, scene, size, undefined, false);

const logsScene: Scene = { main: "logs", logs: true, terms: true, values: true, members: false, pointers: [] };

/** The parts of a model that are about a live session. */
const withoutSession = {
  looking: false,
  travel: {},
  status: "open",
  control: false,
  sections: {},
  told: undefined,
  landmark: "election",
  refusal: undefined,
  speed: 0.025,
  pace: true,
  selected: "",
  selectedMessage: undefined,
  contradiction: undefined,
  properties: [],
  paxosProperties: [],
  marked: (texts: readonly string[]) => texts,
  lesson: undefined,
  course: undefined,
  room: undefined,
  narration: undefined,
  toldFor: 0,
  notice: undefined,
  pending: [],
  panels: [],
  detailed: false,
} as const;

export class Picture {
  readonly ring = new Ring();
  readonly logs = new Logs();
  readonly #past: Past;
  readonly #words: Translator;

  constructor(past: Past, words: Translator) {
    this.#past = past;
    this.#words = words;
  }

  draw(at: Micros, isMoving: boolean, show = "reason"): void {
    const state = this.#past.stateAt(at);
    const model: Model = {
      ...withoutSession,
      state,
      seq: this.#past.reached(at),
      hasStory: true,
      shown: at,
      present: at,
      past: this.#past,
      words: this.#words,
      playing: isMoving,
      motion: isMoving,
      viewpoint: state.servers.find(({ server }) => server === show)?.server,
      plain: show === "ring",
    };
    [this.ring.hidden, this.logs.hidden] = [show === "logs", show !== "logs"];
    this.ring.draw(model);
    this.logs.draw({ ...model, scene: logsScene });
  }
}
