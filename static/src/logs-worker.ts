// Reads server logs beside the page, and replies with what they show. Nothing leaves the browser.

import { Importer } from "./server-logs/importer";
import { Encoding } from "./trace/parse/encoding";

const chunkSize = 8 << 20;

async function read(files: readonly File[]): Promise<void> {
  const importer = new Importer();
  for (const file of files) {
    importer.open(file.name);
    const encoding = new Encoding();
    for (let start = 0; start < file.size; start += chunkSize) {
      const bytes = new Uint8Array(await file.slice(start, start + chunkSize).arrayBuffer());
      importer.add(encoding.text(bytes, start + chunkSize >= file.size));
    }
  }
  postMessage(importer.finish(true));
}

self.onmessage = ({ data }: MessageEvent<readonly File[]>) => {
  // Only an error that is thrown outside a promise reaches the page.
  read(data).catch((error: unknown) =>
    setTimeout(() => {
      throw error;
    }),
  );
};
