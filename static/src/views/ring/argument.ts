// What the ring adds to a simulated run: the applied values, and the reason at a turning point. Each part is laid out again
// only when what it shows has changed.

import { guard } from "lit-html/directives/guard.js";

import { type Reason, reasonAt } from "../../run/reason";
import type { State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import type { Model } from "../model";
import type { Argument, Standing } from "../stage/staging";
import { last, same } from "../view";
import { placeCaptions, weight } from "./caption-layout";
import type { Box, Stage } from "./geometry";
import { drawBands, drawLabel, groupsOf, indexesOf, placeLabels } from "./reason-figure";
import { tailColumns } from "./tail-columns";
import { drawValue, placeTags, shownKey, tagWidth, type Value, valuesOf } from "./values";

export class ArgumentDrawer {
  #applied: { readonly inputs: readonly unknown[]; readonly values: readonly Value[] } = { inputs: [], values: [] };
  #figure: (Omit<Argument, "values"> & { readonly inputs: readonly unknown[] }) | undefined;
  readonly #reason = last((past: Model["past"], _lineage: number, seq: number, state: State) =>
    reasonAt(past, seq, state),
  );
  readonly #width = last(tagWidth);
  /** In steps, so that the labels don't move with every entry. */
  readonly #logWidth = last((on: Stage, reason: Reason, words: Translator, ...servers: readonly Standing[]) =>
    on.logs ? 20 * Math.ceil(tailColumns(servers, on.logs, words, indexesOf(reason)).width / 20) : 0,
  );
  readonly #tags = last(placeTags);

  draw(model: Model, on: Stage, servers: readonly Standing[], hasLogs: boolean): Argument {
    const { past, state, words } = model;
    const values = this.#values(state);
    const tags = values.length === 0 ? undefined : this.#tags(on, this.#width(values));
    // Labels would jump around while the servers move.
    const reason = model.plain || on.moving ? undefined : this.#reason(past, past.lineage, model.seq, state);
    const logs = reason && hasLogs ? this.#logWidth(on, reason, words, ...servers) : 0;
    const inputs = [on, tags, reason, words, logs, ...(reason ? servers.map(weight) : [])];
    if (this.#figure === undefined || !same(inputs, this.#figure.inputs)) {
      this.#figure = { inputs, ...figure(reason, on, servers, logs, [...(tags?.values() ?? [])], words) };
    }
    const tag = (one: Value): unknown =>
      guard([tags, one.server, one.text, one.look], () => drawValue(one, tags?.get(one.server)));
    return { ...this.#figure, values: guard([values, tags], () => values.map(tag)) };
  }

  #values(state: State): readonly Value[] {
    const inputs: unknown[] = [state.operations];
    for (const { machine, lastApplied, status } of state.servers) inputs.push(machine, lastApplied, status);
    if (!same(inputs, this.#applied.inputs)) {
      this.#applied = { inputs, values: valuesOf(state, shownKey(state)) };
    }
    return this.#applied.values;
  }
}

function figure(
  reason: Reason | undefined,
  on: Stage,
  servers: readonly Standing[],
  logWidth: number,
  tags: readonly Box[],
  words: Translator,
): Omit<Argument, "values"> {
  if (reason === undefined) return { taken: tags, pinned: [] };
  // A label may take the place of "follower", but not of "leader" or "crashed".
  const notable = servers.map((one) => (weight(one) > 0 ? one : { ...one, caption: "" }));
  const groups = groupsOf(reason, words);
  const logs = on.logs && { ...on.logs, width: Math.min(on.logs.width, logWidth) };
  const labels = placeLabels(groups, on, placeCaptions(notable, { ...on, logs }, logWidth > 0, "", tags).taken);
  return {
    taken: [...tags, ...labels.map(({ box }) => box)],
    pinned: indexesOf(reason),
    bands: guard([labels], () => drawBands(reason, labels, on)),
    labels: guard([labels], () => labels.map((label) => drawLabel(label, words))),
  };
}
