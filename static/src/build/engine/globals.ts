// The globals that a learner's code sees. They are read-only, so servers can't share state through them.
// Keeping the code away from the network and the page is the job of ../sandbox.ts.

const builtIns = [
  ...["Object", "Array", "Set", "Map", "WeakSet", "WeakMap", "Number", "String", "Boolean", "BigInt", "Symbol"],
  ...["JSON", "Error", "TypeError", "RangeError", "isNaN", "isFinite", "parseInt", "parseFloat", "structuredClone"],
  ...["Int32Array", "Uint8Array", "Uint32Array", "undefined", "NaN", "Infinity", "eval"],
];

export type Surroundings = { now(): number; random(): number; log(values: readonly unknown[]): void };

/** Returns what replaces each global that isn't a harmless built-in. Most become undefined. */
export function replacedGlobals(outside: Surroundings): Record<string, unknown> {
  const replaced: Record<string, unknown> = Object.create(null);
  for (let scope = globalThis; scope !== Object.prototype; scope = Object.getPrototypeOf(scope)) {
    for (const name of Object.getOwnPropertyNames(scope))
      if (/^[a-z]\w*$/i.test(name) && !builtIns.includes(name)) replaced[name] = undefined;
  }
  const now = (): number => outside.now();
  const log = (...values: readonly unknown[]): void => outside.log(values);
  const math = { ...Object.getOwnPropertyDescriptors(Math), random: { value: (): number => outside.random() } };
  class SimulatedDate extends Number {
    constructor(ms = now()) {
      super(ms);
    }
    getTime(): number {
      return this.valueOf();
    }
  }
  return Object.assign(replaced, {
    Math: freeze(Object.create(null, math)),
    Date: freeze(Object.assign(SimulatedDate, { now })),
    performance: freeze({ now }),
    console: freeze({ log, info: log, debug: log, warn: log, error: log }),
  });
}

/** Changes the whole realm, so only the worker calls it. */
export function freezeBuiltIns(): void {
  // A function's constructor compiles code that would see the real globals.
  for (const kind of [(): void => {}, function* (): Generator {}])
    freeze(Object.defineProperty(Object.getPrototypeOf(kind), "constructor", { value: undefined }));
  for (const name of [...builtIns, "RegExp"]) freeze((globalThis as Record<string, unknown>)[name]);
}

function freeze<T>(value: T): T {
  if (Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const { value: part } of Object.values(Object.getOwnPropertyDescriptors(value))) freeze(part);
  return value;
}
