// Downloads a file with fetch. A plain download link gives the page no way to explain why the server refused.

import { fetch } from "../wire/fetch";
import { type Download, failureOf, saveBlob } from "./download";

/** Downloads a URL. Without a name, the file gets the one that the server suggests. */
export async function download(url: string, name: string): Promise<Download> {
  try {
    const response = await fetch(url, { cache: "no-store" });
    if (!response.ok) return failureOf(response);
    const suggested = /filename="(.+)"/.exec(response.headers.get("Content-Disposition") ?? "")?.[1];
    saveBlob(await response.blob(), name || (suggested ?? ""));
    return "saved";
  } catch {
    return "failed";
  }
}
