// One server goes by several names: hashicorp/raft prints an ID here and an address there, and Consul a node name.

import type { Entry } from "./fact";

const uuid = /^[0-9a-f]{8}-[0-9a-f-]{27}$/;

export class Names {
  /** From an address to its ID, and from a name to its address. Null if the logs give it more than one. */
  readonly #ids = new Map<string, string | null>();
  readonly #addresses = new Map<string, string | null>();
  readonly #names = new Map<string, string>();

  constructor(entries: readonly Entry[]) {
    const link = (links: Map<string, string | null>, from: string, to: string): void => {
      links.set(from, links.has(from) && links.get(from) !== to ? null : to);
    };
    const members = entries.filter(({ fact }) => fact?.members).flatMap(({ fact }) => fact?.members ?? []);
    for (const { id, address } of members) if (id && address) link(this.#ids, address, id);
    // A pod keeps its name when it restarts, but gets another address.
    const firstAddresses = new Map<string, string>();
    for (const { name, address } of members) {
      if (!name || !address) continue;
      if (!firstAddresses.has(name) || this.#ids.get(address)) firstAddresses.set(name, this.idOf(address));
    }
    for (const { name, address } of members) {
      if (!name || !address) continue;
      const id = this.#ids.get(address) ?? firstAddresses.get(name) ?? address;
      link(this.#addresses, name, id);
      if (!this.#ids.get(address)) link(this.#ids, address, id);
      this.#names.set(id, name);
    }
    for (const { id, address } of members) {
      if (id && address && uuid.test(id) && !this.#names.has(id)) this.#names.set(id, address);
    }
  }

  /** idOf returns the same ID for every way to refer to a server. */
  idOf(reference: string): string {
    return this.#ids.get(reference) ?? this.#addresses.get(reference) ?? reference;
  }

  /** nameOf returns something more readable than an ID, if the logs have it. */
  nameOf(id: string): string | undefined {
    return this.#names.get(id);
  }
}
