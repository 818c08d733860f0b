// Ties each row of a table to its server on the ring, so that the row reads as that server's own disk.

/** How long a server and its row stay lit, in milliseconds of wall time. */
const litMs = 700;

export class RowLinks {
  readonly #parts: readonly [ring: Element, table: Element];
  readonly #timers = new Map<string, ReturnType<typeof setTimeout>>();
  #pointed: string | undefined;

  constructor(ring: Element, table: Element) {
    this.#parts = [ring, table];
    for (const part of new Set(this.#parts)) {
      for (const type of ["pointerover", "focusin"]) part.addEventListener(type, ({ target }) => this.#point(target));
      for (const type of ["pointerleave", "focusout"]) part.addEventListener(type, () => this.#point(null));
    }
  }

  /** Lights up a server and its row together. */
  light(server: string): void {
    if (!this.#timers.has(server)) this.#mark(server, "data-lit", true);
    clearTimeout(this.#timers.get(server));
    const end = (): void => {
      this.#timers.delete(server);
      this.#mark(server, "data-lit", false);
    };
    this.#timers.set(server, setTimeout(end, litMs));
  }

  #point(target: EventTarget | null): void {
    const part = target instanceof Element ? target.closest("[data-row], [data-server]") : null;
    const server = part?.getAttribute("data-row") ?? part?.getAttribute("data-server") ?? undefined;
    if (server === this.#pointed) return;
    if (this.#pointed !== undefined) this.#mark(this.#pointed, "data-linked", false);
    if (server !== undefined) this.#mark(server, "data-linked", true);
    this.#pointed = server;
  }

  #mark(server: string, attribute: string, isOn: boolean): void {
    const [ring, table] = this.#parts;
    const row = table.querySelector(`tr[data-row="${server}"]`);
    if (isOn && row === null) return;
    row?.toggleAttribute(attribute, isOn);
    ring.querySelector(`.server[data-server="${server}"]`)?.toggleAttribute(attribute, isOn);
  }
}
