// The decoder for the arithmetic coder in internal/export/figure/coder.go, which explains the constants.

const modelsPerContext = 512;
const leadingBits = 3;
const maxSeen = 250;
const even = 1 << 15;

export class Decoder {
  readonly #data: string;
  readonly #models = new Map<number, { one: number; seen: number }>();
  #next = 0;
  #low = 0;
  #high = 2 ** 32 - 1;
  #code = 0;

  constructor(base64: string) {
    this.#data = atob(base64);
    for (let i = 0; i < 4; i++) this.#read();
  }

  get(context: number): number {
    const first = context * modelsPerContext;
    let length = 0;
    while (length < 64 && this.#modeled(first + 8 * length) === 1) length++;
    let value = Math.min(length, 1);
    for (let rest = length - 2; rest >= 0; rest--) {
      value = 2 * value + (value < 1 << leadingBits ? this.#modeled(first + 8 * length + value) : this.#bit(even));
    }
    return value;
  }

  getSigned(context: number): number {
    const value = this.get(context);
    return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
  }

  #modeled(key: number): number {
    let model = this.#models.get(key);
    if (model === undefined) {
      model = { one: even, seen: 0 };
      this.#models.set(key, model);
    }
    const bit = this.#bit(model.one);
    model.one += Math.trunc((2 * (bit * 0xffff - model.one)) / (2 * model.seen + 3));
    model.seen = Math.min(model.seen + 1, maxSeen);
    return bit;
  }

  #bit(one: number): number {
    const middle = this.#low + Math.floor(((this.#high - this.#low) * one) / 0x10000);
    const isOne = this.#code <= middle;
    if (isOne) this.#high = middle;
    else this.#low = middle + 1;
    while (this.#low >>> 24 === this.#high >>> 24) {
      this.#low = (this.#low << 8) >>> 0;
      this.#high = ((this.#high << 8) | 0xff) >>> 0;
      this.#read();
    }
    return isOne ? 1 : 0;
  }

  #read(): void {
    this.#code = ((this.#code << 8) | this.#data.charCodeAt(this.#next++)) >>> 0; // 0 after the end
  }
}
