// The functions that Safari gained in 15.4. bundle.ts adds this file to our classic scripts and workers. One of those, theme.js,
// runs before a page's modules.

function at<T>(this: ArrayLike<T>, index: number): T | undefined {
  const whole = Math.trunc(index) || 0;
  return this[whole < 0 ? this.length + whole : whole];
}

function define(object: object, name: string, value: unknown): void {
  if (!(name in object)) Object.defineProperty(object, name, { value, configurable: true, writable: true });
}

define(Object, "hasOwn", (object: object, key: PropertyKey) => !!Object.getOwnPropertyDescriptor(object, key));
for (const list of [Array, String, Object.getPrototypeOf(Uint8Array)]) define(list.prototype, "at", at);

export {};
