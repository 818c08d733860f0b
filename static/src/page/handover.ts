// A trace that is dropped on any page opens on the page for traces: the browser itself hands the file over, and no server sees it.

import { keep } from "../browser/upgrade";
import { address } from "../wire/address";

const store = "files";

async function opened(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const asked = indexedDB.open("playground-trace", 1);
    asked.onupgradeneeded = () => asked.result.createObjectStore(store);
    asked.onsuccess = () => resolve(asked.result);
    asked.onerror = () => reject(asked.error);
  });
}

async function done<T>(asked: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    asked.onsuccess = () => resolve(asked.result);
    asked.onerror = () => reject(asked.error);
  });
}

async function put(files: readonly File[]): Promise<void> {
  const database = await opened();
  const transaction = database.transaction(store, "readwrite");
  transaction.objectStore(store).put(files, "trace");
  await new Promise((resolve, reject) => Object.assign(transaction, { oncomplete: resolve, onabort: reject }));
  database.close();
}

/** Hands the open files to this page itself if it reloads after an upgrade. */
export function keepFiles(files: readonly File[]): void {
  keep("files", () => put(files).then(() => true));
}

/** handOver opens files on the page for traces. Where the browser keeps nothing, that page asks for them once more. */
export async function handOver(files: readonly File[], query = ""): Promise<void> {
  try {
    await put(files);
  } finally {
    location.assign(address("/trace") + query);
  }
}

/** handedOver are the files that were handed to this page, once. */
export async function handedOver(): Promise<readonly File[] | undefined> {
  try {
    const database = await opened();
    const files = database.transaction(store, "readwrite").objectStore(store);
    const file = await done(files.get("trace") as IDBRequest<readonly File[] | undefined>);
    await done(files.clear());
    database.close();
    return file;
  } catch {
    return undefined;
  }
}

/** takeDrops hears of files that are dropped anywhere on the page. */
export function takeDrops(take: (dropped: DataTransfer) => void): void {
  const carriesFile = (event: DragEvent): boolean => event.dataTransfer?.types.includes("Files") === true;
  addEventListener("dragover", (event) => {
    if (carriesFile(event)) event.preventDefault(); // or the browser would show the file in place of the page
  });
  addEventListener("drop", (event) => {
    if (!carriesFile(event)) return;
    event.preventDefault();
    take(event.dataTransfer as DataTransfer);
  });
}
