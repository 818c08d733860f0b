// The text of a file, however its system saved it: UTF-8, or UTF-16 as PowerShell writes what is redirected.

export class Encoding {
  #decoder: TextDecoder | undefined;
  /** Whether lines end as on very old systems, with a CR alone. */
  #returns: boolean | undefined;

  /** text decodes the next bytes; the last ones end it. */
  text(bytes: Uint8Array, last = false): string {
    this.#decoder ??= new TextDecoder(encodingOf(bytes));
    const text = this.#decoder.decode(bytes, { stream: !last });
    if (text === "") return text;
    this.#returns ??= text.includes("\r") && !text.includes("\n");
    return this.#returns ? text.replace(/\r/g, "\n") : text;
  }
}

/** Of two bytes a letter one is 0 in what a program prints; the decoder itself removes a mark at the beginning. */
function encodingOf(bytes: Uint8Array): string {
  const [first = 1, second = 1, third = 1, fourth = 1] = bytes;
  if ((first === 0xfe && second === 0xff) || (first === 0 && third === 0)) return "utf-16be";
  if ((first === 0xff && second === 0xfe) || (second === 0 && fourth === 0)) return "utf-16le";
  return "utf-8";
}
