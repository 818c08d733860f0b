// Reads the files and ZIP archives that a teacher drops, as cmd/playground/submissions.go does. Nothing is unpacked but text.

import { BlobReader, type Entry, ZipReader } from "@zip.js/zip.js/lib/zip-core-native.js";

import { decodeCode } from "../file";
import { clutter, type Item, sizeLimit } from "./files";

/** See docs/reference/build-grading.md. Sizes are in MB. */
export const limits = { archive: 1000, files: 10_000, code: 200, nestedArchive: 20, nestedFiles: 200 } as const;

/** A platform's archive may have one for each student, which holds the student's own. */
const maxNesting = 2;

/** Returns undefined if the files exceed the limits. */
export async function readClass(files: readonly File[]): Promise<readonly Item[] | undefined> {
  const reader = new ClassReader();
  for (const file of files) {
    if (file.size > limits.archive * 1e6 || reader.isFull) return undefined;
    const item = { path: file.name, time: Math.floor(file.lastModified / 1000) };
    if (isArchive(file.name)) await reader.archive(item, file, 0);
    else await reader.file(item, async (max) => (file.size > max ? "tooLarge" : file));
  }
  return reader.isFull ? undefined : reader.items;
}

/** Gets a file's contents, or the obstacle. */
type Open = (maxSize: number) => Promise<Blob | string>;

const isArchive = (name: string): boolean => /\.zip$/i.test(name);

/** Cuts a path off before its clutter. The folder around the clutter may be all that a student handed in. */
function withoutClutter(path: string): string {
  const parts = path.split(/[/\\]/);
  const end = parts.findIndex((part) => clutter.test(part));
  return (end < 0 ? parts : [...parts.slice(0, end), ""]).join("/");
}

const isFolder = (path: string): boolean => path === "" || path.endsWith("/");

class ClassReader {
  readonly items: Item[] = [];
  #bytes = 0;

  get isFull(): boolean {
    return this.items.length > limits.files || this.#bytes > limits.code * 1e6;
  }

  async file(item: Item, open: Open): Promise<void> {
    const limit = sizeLimit(item.path);
    if (limit === 0) return void this.items.push(item);
    const blob = await open(limit);
    const bytes = typeof blob === "string" ? blob : await blob.arrayBuffer().catch(() => "unreadable");
    if (typeof bytes === "string") return this.#refuse(item, bytes);
    this.#bytes += bytes.byteLength;
    this.items.push({ ...item, text: decodeCode(new Uint8Array(bytes)) });
  }

  async archive(item: Item, blob: Blob, depth: number): Promise<void> {
    const entries = await entriesOf(blob, depth > 0 ? limits.nestedFiles : limits.files);
    if (entries === "manyFiles" && depth === 0) this.#bytes = Infinity;
    if (typeof entries === "string") return this.#refuse(item, entries);
    if (entries.every(([inner]) => isFolder(inner))) {
      this.#refuse(item, "empty");
      if (depth > 0) return;
    }
    // The archives inside a student's archive share its limit.
    let room = limits.nestedArchive * 1e6;
    for (const [inner, entry] of entries) {
      if (this.isFull) return;
      const one = { path: `${item.path}/${inner}`, time: Math.floor(Number(entry.lastModDate) / 1000) || 0 };
      if (!isArchive(inner)) await this.file(one, (max) => unpack(entry, max));
      else {
        const nested = depth < maxNesting ? await unpack(entry, room) : "tooDeep";
        if (typeof nested === "string") this.#refuse(one, nested);
        else await this.archive(one, nested, depth + 1);
        if (typeof nested !== "string" && depth > 0) room -= nested.size;
      }
    }
  }

  #refuse(item: Item, obstacle: string): void {
    this.items.push({ ...item, obstacle });
  }
}

/** Returns an archive's files and folders with their names, or the obstacle. */
async function entriesOf(blob: Blob, most: number): Promise<(readonly [string, Entry])[] | string> {
  // Nothing is written to a disk, so no name is unsafe.
  const zip = new ZipReader(new BlobReader(blob), { useWebWorkers: false, strictness: "tolerant", checkCrc32: true });
  const entries: Entry[] = [];
  const folders = new Set([""]);
  try {
    for await (const entry of zip.getEntriesGenerator()) {
      const name = withoutClutter(nameOf(entry, false));
      if (folders.has(name)) continue;
      if (isFolder(name)) folders.add(name);
      if (entries.push(entry) > most) return "manyFiles";
    }
  } catch {
    return "damaged";
  }
  const hasLegacyNames = entries.some(({ rawFilename }) => decoded("utf-8", rawFilename) === undefined);
  return entries.map((entry) => [withoutClutter(nameOf(entry, hasLegacyNames)), entry]);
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
function nameOf(entry: Entry, hasLegacyNames: boolean): string {
  // The library's name comes from the Unicode Path field, or else is UTF-8 or code page 437.
  const { filename, rawFilename: raw, rawBitFlag = 0, versionMadeBy } = entry;
  if (entry.extraFieldUnicodePath?.valid) return filename;
  const text = decoded("utf-8", raw);
  const isFromWindows = (rawBitFlag & 0x800) === 0 && (versionMadeBy >> 8 === 0 || hasLegacyNames);
  if (text !== undefined && !(isFromWindows && /[\x80-\u07ff]{2}/.test(text) && !/[\u0800-\uffff]/.test(text)))
    return text;
  // A western word has single letters beyond ASCII, where Chinese has pairs of bytes.
  const runs = Array.from(raw, (byte) => (byte < 0x80 ? " " : "x"))
    .join("")
    .split(" ");
  const isWestern = runs.includes("x") && runs.every(({ length }) => length <= 2);
  return (isWestern ? undefined : decoded("gb18030", raw)) ?? text ?? filename;
}
