// What the page's script uses though the browsers of late 2021, whose types it is checked with, may lack it.

// src/browser/builtins.ts and polyfills.ts give it to them.

interface ObjectConstructor {
  hasOwn(object: object, key: PropertyKey): boolean;
}

interface Array<T> {
  at(index: number): T | undefined;
}

interface ReadonlyArray<T> {
  at(index: number): T | undefined;
}

interface HTMLDialogElement {
  open: boolean;
  show(): void;
  showModal(): void;
  close(returnValue?: string): void;
}

// Whoever calls it has another way.

declare function structuredClone<T>(value: T): T;

// It does no harm where it does nothing.

interface ErrorOptions {
  cause?: unknown;
}

interface HTMLIFrameElement {
  loading: "eager" | "lazy";
}
