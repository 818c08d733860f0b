// Splits a file into its clusters, each with the test that it belongs to.

import type { Lines } from "./parse/lines";
import type { Order } from "./parse/order";
import { orderOf } from "./parse/order";
import type { Test } from "./parse/tests";
import type { RecordingOptions } from "./recording";
import { Recording } from "./recording";

/** Part is one cluster of a trace. */
export type Part = {
  readonly name: string;
  readonly lines: number;
  readonly recording: Recording;
  readonly order: Order;
  /** The test whose result describes this cluster. Of a test's several clusters, a failure describes only the last. */
  readonly test: Test | undefined;
  /** The line numbers of the file that hold its output: from the first up to, but not including, the second. */
  readonly span: readonly [number, number];
};

/** partsOf lists the clusters of a trace in the order in which they began. */
export function partsOf(lines: Lines, options: Omit<RecordingOptions, "test"> = {}): readonly Part[] {
  const runs = lines.runs.all.map((run, id) => ({ run, id, ...lines.rangeOf(id) }));
  const traced = runs.filter(({ run }) => run.servers.size > 0);
  const lastOfTest = new Map(traced.map(({ run }) => [run.test, run]));
  const starts = traced.map(({ run, from }, i) => {
    const isFirst = traced[i - 1]?.run.test !== run.test;
    return Math.min(lines.numberOf(from), (isFirst ? run.test?.line : undefined) ?? (i === 0 ? 0 : Infinity));
  });
  const boundaries = [...starts, ...lines.runs.tests.all.flatMap(({ line }) => line ?? [])].sort((a, b) => a - b);
  const names = new Map<string, number>();
  return traced.map(({ run, id, from, to }, i) => {
    const name = run.name === "" || run.test?.name.startsWith("Test") ? (run.test?.name ?? "") : run.name;
    const times = (names.get(name) ?? 0) + 1;
    names.set(name, times);
    const test = run.test?.result === "failed" && lastOfTest.get(run.test) !== run ? undefined : run.test;
    const order = orderOf(lines, id, from, to);
    const last = lines.numberOf(to - 1);
    return {
      name: times === 1 ? name : `${name} ${times}`.trim(),
      lines: run.lines,
      recording: new Recording(lines, order, lines.runs.serversOf(run), { ...options, test }),
      order,
      test,
      span: [starts[i] ?? 0, boundaries.find((line) => line > last) ?? Infinity],
    };
  });
}
