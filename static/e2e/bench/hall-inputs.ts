// Inputs near the limits of the routes whose cost depends on their input.

export type Input = readonly [path: string, body?: string];

const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i));
const cluster = { version: 1, engine: 4, seed: 7, servers: 9, actions: [] };

/** About as many long writes as fit in an upload. */
const scenario = {
  ...cluster,
  config: { snapshotEvery: 0 },
  until: 45_900_000,
  actions: times(3000, (i) => ({ at: 400_000 + 15_000 * i, do: "write", key: `k${i}`, value: `${i}`.padEnd(64, "v") })),
};

/** The most chapters, each with thousands of messages in flight. */
const story = {
  story: 1,
  chapters: times(40, (i) => ({ until: 3_200_010 + 10 * i })),
  scenario: { ...cluster, config: { latency: 5_000_000, electionTimeout: [100_000, 110_000], heartbeat: 1000 } },
};

const ranges = {
  version: 2,
  seed: 7,
  settings: { servers: 9, ranges: 24, copies: 5, placement: "random" },
  actions: times(100, (i) => ({ at: 1_200_000 * (i + 1), do: "transfer", from: "cash", amount: 1 })),
};

const sessionRoutes = `state start events scenario link why?ask=changes repeat stage.svg logs.svg film.svg spacetime.svg
  figure.html?from=43000000 sequence.mmd shiviz.log porcupine.html beside beside/state`.split(/\s+/);

/** Stores the inputs on a server, and returns the requests that open them, by name. */
export async function largeInputs(server: string): Promise<Record<string, Input>> {
  const post = async (path: string, body: object): Promise<Record<string, string>> => {
    const response = await fetch(server + path, { method: "POST", body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.json();
  };
  const { id, view } = await post("/api/sessions", { scenario });
  const { code } = await post("/api/classes", { session: id });
  const { url = "" } = await post(`/s/${id}/link`, {});
  const { story: ref } = await post("/api/story", story);
  const { pathname } = new URL(url);

  const form = new URLSearchParams({ title: "Elections", lesson: "election" });
  const results = await fetch(`${server}/assignments`, { method: "POST", body: form });
  const join = /\/a\/\w+/.exec(await results.text())?.[0];
  for (let i = 0; i < 600; i++) {
    const body = new URLSearchParams({ name: `Student ${i}`, identifier: `${i}` });
    await (await fetch(server + join, { method: "POST", body, redirect: "manual" })).text();
  }

  return {
    "session page": [`/s/${id}`],
    "view page": [`/v/${view}`],
    "embedded view": [`/embed/v/${view}`],
    "class page": [`/class/${code}`],
    "class socket": [`/class/${code}/stream`],
    ...Object.fromEntries(sessionRoutes.map((route) => [route, [`/v/${view}/${route}`]])),
    "moment page": [pathname],
    "moment embed": [`/embed?scenario=${pathname.replace("/m/", "")}`],
    "story embed": [`/embed?story=${ref}`],
    "story recording": [`/api/story/recording?story=${ref}`],
    "story figure": [`/api/story/figure.html?story=${ref}`],
    "story film": [`/api/story/film.svg?story=${ref}`],
    "story upload": ["/api/story", JSON.stringify(story)],
    ranges: ["/api/ranges", JSON.stringify(ranges)],
    results: [new URL(results.url).pathname],
    "scenario upload": ["/api/sessions", JSON.stringify({ scenario })],
    open: ["/open", `payload=${encodeURIComponent(url)}`],
  };
}
