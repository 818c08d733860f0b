// The parts of a session's page that load separately: see src/bundles.

import { loadScript } from "../browser/load-script";
import type { Dialog } from "../commands/intent";
import type { Model } from "../views/model";
import type { Room } from "../wire/class";
import type { RenderLoop } from "./render-loop";

type Classroom = { readonly told: (before: Room | undefined, frame: unknown) => Room | undefined };

export class Extras {
  readonly #loop: RenderLoop;
  readonly #failed: () => void;
  readonly #loaded = new Set<string>();
  #neededPanels = false;
  /** The class that this page belongs to. */
  room: Room | undefined;

  constructor(loop: RenderLoop, failed: () => void) {
    this.#loop = loop;
    this.#failed = failed;
  }

  /** Fetches the panels and dialogs before anybody asks. A failure is reported only once they are needed. */
  prefetch(): void {
    const load = (): void => void this.#load("panels.js").catch(() => undefined);
    if (typeof requestIdleCallback === "function") requestIdleCallback(load, { timeout: 1000 });
    else setTimeout(load);
  }

  /** Fetches the panels at once if a model shows one of them, one of their banners, or a lesson's requests. */
  follow({ panels, scene, state: { manual, workload, broken, violations } }: Model): void {
    if (this.#loaded.has("panels.js")) return;
    const isOpen =
      panels.length > 0 || scene?.requests !== undefined || document.querySelector("pg-table:not([hidden])") !== null;
    const needs = isOpen || manual === true || workload !== undefined || broken.length + violations.length > 0;
    if (needs && !this.#neededPanels) void this.#need("panels.js");
    this.#neededPanels = needs;
  }

  /** Resolves once a menu, or the given dialog, can open. */
  async prepare(dialog?: Dialog): Promise<void> {
    if (dialog && !customElements.get(`pg-${dialog}`)) await this.#need(dialog === "share" ? "share.js" : "panels.js");
  }

  async hearClass(frame: unknown): Promise<void> {
    const classroom = await this.#load<Classroom>("class.js").catch(this.#failed);
    if (!classroom) return;
    const isFirst = this.room === undefined;
    this.room = classroom.told(this.room, frame);
    if (isFirst) this.#loop.now();
    this.#loop.wake();
  }

  async #need(name: string): Promise<void> {
    document.documentElement.toggleAttribute("data-fetching", true);
    await this.#load(name).catch(this.#failed);
    document.documentElement.removeAttribute("data-fetching");
  }

  async #load<Module>(name: string): Promise<Module> {
    const module = await loadScript<Module>(name);
    if (!this.#loaded.has(name)) {
      this.#loaded.add(name);
      this.#loop.now();
    }
    return module;
  }
}
