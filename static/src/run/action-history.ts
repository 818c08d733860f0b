// The actions of the current branch, from the scenarios that the server returns. A scenario ends at the moment that
// the cluster is at, so the longest one is kept too.

import { checked, list, number, type Of, record, text } from "../wire/json";
import type { Deed, Micros, Travel } from "../wire/protocol";

const isScenario = record({ until: number }, { actions: list(record({ at: number, do: text })) });

export class ActionHistory {
  #travel: Travel = {};
  #present: Of<typeof isScenario> = { until: 0 };
  /** Every known action of the branch, including those after the cluster's moment. */
  all: readonly Deed[] = [];
  /** The action that was undone, until the next action or branch. */
  undone: Deed | undefined;

  /** update takes a scenario, and returns its number of actions, or undefined if the text isn't one. */
  update(scenario: string | undefined, travel: Travel): number | undefined {
    const present = checked(scenario, isScenario);
    if (present === undefined) return undefined;
    const { actions = [] } = present;
    if (travel.branch !== this.#travel.branch) {
      const branch = travel.branches?.find(({ id }) => id === travel.branch);
      const isNew = this.#travel.branches?.every(({ id }) => id !== travel.branch);
      const left = this.all[actions.length];
      this.undone = isNew && branch?.first === undefined && left?.at === branch?.at ? left : undefined;
      this.all = actions;
    } else if (actions.length > this.all.length) {
      this.undone = undefined;
      this.all = actions;
    }
    this.#travel = travel;
    this.#present = present;
    return actions.length;
  }

  /** lastAt is what Undo would undo. Several actions can share an instant, and the cluster can be between them. */
  lastAt(shown: Micros): Deed | undefined {
    if (shown === this.#present.until) return this.#present.actions?.at(-1);
    return this.all.filter(({ at }) => at <= shown).at(-1);
  }
}
