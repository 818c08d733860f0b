// The picture of a story: the playground's own ring and table, drawn for one moment of a recording.

import { isWritten } from "../run/logs";
import type { Past } from "../run/past";
import { Stored } from "../views/log/stored";
import type { Model } from "../views/model";
import "../views/ring/later";
import { Partition } from "../views/ring/partition";
import { Ring } from "../views/ring/ring";
import { staging } from "../views/stage/staging";
import type { Micros } from "../wire/protocol";
import type { Translator } from "../words/i18n";

customElements.define("pg-ring", Ring);
customElements.define("pg-stored", Stored);
staging.partition = () => new Partition();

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
  readonly table = new Stored();
  readonly #past: Past;
  readonly #words: Translator;
  readonly #isAboutRoles: boolean;

  constructor(past: Past, words: Translator) {
    this.#past = past;
    this.#words = words;
    // In a story that is only the first election, the roles are all there is to see.
    const end = past.stateAfter(past.lastSeq);
    this.#isAboutRoles = !isWritten(end) && end.servers.every(({ currentTerm }) => currentTerm <= 1);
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
      roles: this.#isAboutRoles,
    };
    this.table.isMain = show === "logs";
    this.ring.draw(model);
    this.table.draw(model);
  }
}
