// Code that exhausts the memory can crash the whole tab. A file gets a strike while it runs, so after a reload, the strikes
// that are left show which files to suspect.

const prefix = "pg-build-strikes-";

export class Strikes {
  readonly #running = new Set<string>();

  constructor() {
    // Leaving the page isn't a crash.
    addEventListener("pagehide", () => {
      for (const name of this.#running) this.#set(name, 0);
    });
  }

  of(name: string): number {
    try {
      return Number(sessionStorage.getItem(prefix + name));
    } catch {
      return 0;
    }
  }

  async during<T>(name: string, work: () => Promise<T>): Promise<T> {
    this.#set(name, this.of(name) + 1);
    this.#running.add(name);
    const result = await work();
    this.#running.delete(name);
    this.#set(name, 0);
    return result;
  }

  #set(name: string, strikes: number): void {
    try {
      if (strikes === 0) sessionStorage.removeItem(prefix + name);
      else sessionStorage.setItem(prefix + name, String(strikes));
    } catch {
      // Without storage, every file is tried.
    }
  }
}
