// Reads the files and ZIP archives that a teacher drops, as cmd/playground/submissions.go does. Nothing is unpacked but code.

import { BlobReader, type Entry, ZipReader } from "@zip.js/zip.js/lib/zip-core-native.js";

import { decodeCode, maxBytes } from "../file";
import { type Item, isCode, withoutCode } from "./students";

/** See docs/guides/build.md. Sizes are in MB. */
export const limits = { archive: 1000, files: 10_000, code: 200, nestedArchive: 20, nestedFiles: 200 } as const;

/** A row has its code, or the end of the catalog key that says why not. */
export type Submission = { readonly name: string; readonly code?: string; readonly obstacle?: string };

/** Returns undefined if the files exceed the limits. */
export async function readClass(files: readonly File[]): Promise<readonly Submission[] | undefined> {
  const reader = new ClassReader();
  for (const file of files) {
    if (file.size > limits.archive * 1e6) return undefined;
    if (isArchive(file.name)) await reader.archive(file.name, file, false);
    else await reader.file(file.name, async (max) => (file.size > max ? "tooLarge" : file));
  }
  if (reader.isFull) return undefined;
  return [...reader.rows, ...withoutCode(reader.items).map((name) => ({ name, obstacle: "noCode" }))];
}

/** Gets a file's contents, or the obstacle. */
type Open = (maxSize: number) => Promise<Blob | string>;

const isArchive = (name: string): boolean => /\.zip$/i.test(name);
const isClutter = (part: string): boolean => /^(\.(?!\.?$)|(__MACOSX|Thumbs\.db|desktop\.ini)$)/.test(part);

class ClassReader {
  readonly rows: Submission[] = [];
  readonly items: Item[] = [];
  #bytes = 0;

  get isFull(): boolean {
    return this.items.length > limits.files || this.#bytes > limits.code * 1e6;
  }

  async file(name: string, open: Open): Promise<void> {
    const blob = isCode(name) || isArchive(name) ? await open(maxBytes) : undefined;
    if (typeof blob === "string") return this.#add({ name, obstacle: blob });
    const code = blob && decodeCode(new Uint8Array(await blob.arrayBuffer()));
    this.#bytes += blob?.size ?? 0;
    if (code === undefined || !(isCode(name, code) || isArchive(name))) this.items.push({ name, isCode: false });
    else this.#add(code.includes("\0") ? { name, obstacle: "notText" } : { name, code });
  }

  async archive(name: string, blob: Blob, isNested: boolean): Promise<void> {
    // Nothing is written to a disk, so no name is unsafe.
    const zip = new ZipReader(new BlobReader(blob), { useWebWorkers: false, strictness: "tolerant", checkCrc32: true });
    const entries: Entry[] = [];
    try {
      for await (const entry of zip.getEntriesGenerator()) {
        if (entries.push(entry) > limits.nestedFiles && isNested) return this.#add({ name, obstacle: "manyFiles" });
        if (entries.length > limits.files) break;
      }
    } catch {
      return this.#add({ name, obstacle: "damaged" });
    }
    if (entries.length > limits.files) this.#bytes = Infinity;
    const hasLegacyNames = entries.some(({ rawFilename }) => decoded("utf-8", rawFilename) === undefined);
    let isEmpty = true;
    for (const entry of entries) {
      const inner = nameOf(entry, hasLegacyNames).replaceAll("\\", "/");
      if (this.isFull) return;
      if (inner.split("/").some(isClutter)) continue;
      isEmpty &&= inner.endsWith("/");
      const path = `${name}/${inner}`;
      if (isNested || !isArchive(inner)) await this.file(path, (max) => unpack(entry, max));
      else {
        const nested = await unpack(entry, limits.nestedArchive * 1e6);
        if (typeof nested === "string") this.#add({ name: path, obstacle: nested });
        else await this.archive(path, nested, true);
      }
    }
    if (isEmpty) this.#add({ name, obstacle: "empty" });
  }

  #add(row: Submission): void {
    this.rows.push(row);
    this.items.push({ name: row.name, isCode: true });
  }
}

async function unpack(entry: Entry, maxSize: number): ReturnType<Open> {
  if (entry.directory) return new Blob();
  if (entry.encrypted) return "password";
  if (entry.uncompressedSize > maxSize) return "tooLarge";
  const chunks: Uint8Array[] = [];
  try {
    // The library stops as soon as an entry exceeds the size that it declares.
    await entry.getData(new WritableStream({ write: (chunk: Uint8Array) => void chunks.push(chunk) }));
    return new Blob(chunks as BlobPart[]);
  } catch {
    return "damaged";
  }
}

function decoded(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Windows writes names in the system's code page. See DecodeName in internal/text/textfile. */
function nameOf({ rawFilename: raw, rawBitFlag = 0, versionMadeBy }: Entry, hasLegacyNames: boolean): string {
  const text = decoded("utf-8", raw);
  const isFromWindows = (rawBitFlag & 0x800) === 0 && (versionMadeBy >> 8 === 0 || hasLegacyNames);
  if (text !== undefined && !(isFromWindows && /[\x80-\u07ff]{2}/.test(text) && !/[\u0800-\uffff]/.test(text)))
    return text;
  // A western word has single letters beyond ASCII, where Chinese has pairs of bytes.
  const runs = Array.from(raw, (byte) => (byte < 0x80 ? " " : "x"))
    .join("")
    .split(" ");
  const isWestern = runs.includes("x") && runs.every(({ length }) => length <= 2);
  return (isWestern ? undefined : decoded("gb18030", raw)) ?? text ?? new TextDecoder("windows-1252").decode(raw);
}
