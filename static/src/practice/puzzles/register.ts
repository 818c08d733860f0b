// What the register x holds if each operation takes effect at a given point. It drives the picture; the server does the marking.

export type Operation = {
  readonly client: string;
  readonly op: "read" | "write";
  readonly value: number;
  readonly start: number;
  readonly end: number;
  readonly pending?: boolean;
};

export type Effect = {
  /** The operation's position in the history. */
  readonly position: number;
  readonly operation: Operation;
  readonly point: number;
  /** The value of x right after the point. */
  readonly value: number;
};

export function midpoints(operations: readonly Operation[]): readonly number[] {
  return operations.map(({ start, end }) => (start + end) / 2);
}

/** The operations in the order of their points. Equal points keep the history's order, as they do on the server. */
export function effects(operations: readonly Operation[], points: readonly number[]): readonly Effect[] {
  let value = 0;
  return operations
    .map((operation, position) => ({ operation, position, point: points[position] ?? operation.start }))
    .sort((a, b) => a.point - b.point)
    .map((one) => {
      if (one.operation.op === "write") value = one.operation.value;
      return { ...one, value };
    });
}

/** The stretches of time in which x has one value. */
export function stretches(
  all: readonly Effect[],
  span: number,
): readonly { readonly from: number; readonly to: number; readonly value: number }[] {
  const changes = [{ point: 0, value: 0 }, ...all.filter(({ operation }) => operation.op === "write")];
  return changes
    .map(({ point, value }, i) => ({ from: point, to: changes[i + 1]?.point ?? span, value }))
    .filter(({ from, to }) => to > from);
}
