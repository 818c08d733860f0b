// Downloads of files whose names change with their content, so that any cached copy is good, whatever the host says.

declare const DecompressionStream: new (format: "gzip") => TransformStream<Uint8Array, Uint8Array>;

type Locks = {
  request(name: string, held: () => Promise<void>): Promise<void>;
  request(name: string, options: { ifAvailable: true }, held: (lock: object | null) => unknown): Promise<void>;
};

/** Browsers have these only over HTTPS. */
export const { locks } = navigator as { locks?: Locks };

export async function get(url: string): Promise<Response> {
  const cached = await fetch(url, { cache: "force-cache" });
  // The cache may hold an error from the time when the site was still being published.
  const response = cached.ok ? cached : await fetch(url, { cache: "reload" });
  if (!response.ok) throw new Error(`${url}: status ${response.status}`);
  return response;
}

/**
 * Like get, but frames that ask at the same time share one download, even if the file is too large for the HTTP cache.
 * Over plain HTTP, browsers have neither locks nor cache storage, so only the HTTP cache helps there.
 */
export async function getOnce(url: string): Promise<Response> {
  const cache = await cacheFor(url);
  if (locks === undefined || cache === undefined) return get(url);
  return new Promise((resolve, reject) => {
    const download = async (): Promise<void> => {
      const cached = await cache.match(url);
      if (cached !== undefined) return resolve(cached);
      const response = await get(url);
      resolve(response.clone());
      for (const outdated of await cache.keys()) await cache.delete(outdated);
      await cache.put(url, response);
    };
    locks.request(url, download).catch(reject);
  });
}

export async function gunzip(url: string): Promise<Uint8Array> {
  const read = async ({ body }: Response): Promise<Uint8Array> =>
    new Uint8Array(await new Response(body?.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer());
  // The cache may hold the login page of a hotel's network.
  return read(await get(url)).catch(async () => read(await fetch(url, { cache: "reload" })));
}

/** Removes a file that turned out to be damaged. */
export async function forget(url: string): Promise<void> {
  const cache = await cacheFor(url);
  // The download holds the lock until it has stored the file.
  if (cache !== undefined) await locks?.request(url, async () => void (await cache.delete(url)));
}

async function cacheFor(url: string): Promise<Cache | undefined> {
  try {
    return await caches.open(`raft-playground ${url.replace(/[^/]*$/, "")}`);
  } catch {
    return undefined;
  }
}
