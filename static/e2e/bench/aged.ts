// Fills a server of each size in the manual's sizing table with watched clusters, and ages them by a day of classes.
// Then it fills the server to its default limits, restarts it, and lets every viewer return. Run by `make bench-aged`.

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import type { Duplex } from "node:stream";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { Playground } from "../support/playground";
import { cpuMs, peakMegabytes, socketHeaders } from "./hall-server";

const second = 1_000_000;
/** Eight hours at Auto, which shows a heartbeat interval of 50 ms in 1.2 s. */
const clusterMinutes = 20;
const rewinds = 200;
const playMs = 15_000;
const opsAddress = process.env["OPS_ADDR"] ?? "127.0.0.1:9190";
const writes = { do: "workload", clients: 3, rate: 5 }; // the dialog's defaults
const mostWriteMinutes = 20;
/** A viewer that is still refused after this time counts as locked out. */
const patienceMs = 15 * 60_000;
const latecomers = 3;

/** Every server crashes once, so the leader does too. */
const tour = [
  [{ do: "write", key: "x", value: "1" }],
  ...[["S1", "S2"], ["S3", "S4"], ["S5"]].flatMap((servers) => [
    servers.map((server) => ({ do: "crash", server })),
    [{ do: "write", key: "x", value: servers[0] }, ...servers.map((server) => ({ do: "restart", server }))],
  ]),
  [{ do: "partition", groups: ["S1 S2", "S3 S4 S5"].map((group) => group.split(" ")) }],
  [{ do: "healAll" }],
].flatMap((commands, i) => [{ do: "seek", at: (i + 1) * second }, ...commands]);

/** Skips a WebSocket's frames, and answers its pings. */
function drain(socket: Duplex, head: Buffer): void {
  let data = head;
  socket.on("error", () => {});
  socket.on("data", (chunk: Buffer) => {
    data = Buffer.concat([data, chunk]);
    while (data.length >= 2) {
      const short = data.readUInt8(1);
      const start = { 126: 4, 127: 10 }[short] ?? 2;
      if (data.length < start) return;
      const end = start + (start === 2 ? short : start === 4 ? data.readUInt16BE(2) : data.readUInt32BE(6));
      if (data.length < end) return;
      if (data[0] === 0x89) socket.write(Buffer.from([0x8a, 0x80 | short, 0, 0, 0, 0, ...data.subarray(start, end)]));
      data = data.subarray(end);
    }
  });
}

/** Connects a viewer. Resolves to 0, or to the seconds after which a refused viewer should retry. */
function watch(url: string): Promise<number> {
  return new Promise((resolve, reject) =>
    request(`${url}/stream?ahead=1`, { headers: socketHeaders, agent: false })
      .on("upgrade", (_, socket, head) => {
        drain(socket.unref(), head);
        resolve(0);
      })
      .on("response", (response) => {
        const seconds = Number(response.resume().headers["retry-after"]);
        if (seconds > 0) resolve(seconds);
        else reject(new Error(`a viewer got status ${response.statusCode}`));
      })
      .on("error", reject)
      .end(),
  );
}

class Hall {
  readonly clusters: string[] = [];
  readonly refused: Record<string, number> = {};

  async post(url: string, body: object): Promise<string | undefined> {
    const reply = await new Promise<string>((resolve, reject) =>
      request(url, { method: "POST" }, (response) => resolve(text(response)))
        .on("error", reject)
        .end(JSON.stringify(body)),
    );
    const { id, code } = JSON.parse(reply);
    if (code !== undefined) this.refused[code] = (this.refused[code] ?? 0) + 1;
    return id;
  }

  async join(server: Playground): Promise<void> {
    const id = await this.post(`${server.url}/api/sessions`, { seed: this.clusters.length + 1 });
    if (id === undefined) return;
    const url = `${server.url}/s/${id}`;
    await this.post(`${url}/do`, { do: "pause" });
    if ((await watch(url)) > 0) throw new Error("a new viewer was refused");
    this.clusters.push(`${url}/do`);
  }

  /** Sends commands to every nth cluster. */
  async send(commands: readonly object[], nth = 1): Promise<void> {
    const queue = this.clusters.filter((_, i) => i % nth === 0).values();
    const work = async (): Promise<void> => {
      for (const url of queue) for (const command of commands) await this.post(url, command);
    };
    await Promise.all([work(), work(), work()]);
  }

  async age(): Promise<void> {
    const minutes = Array.from({ length: clusterMinutes }, (_, i) => ({ do: "seek", at: (i + 1) * 60 * second }));
    await this.send([...tour, ...minutes.splice(0, 1)]);
    await this.send([writes, ...minutes.slice(0, 1), { do: "workload", clients: 0 }], 10);
    while (minutes.length > 0) await this.send(minutes.splice(0, 5));
  }

  /** Rewinds different clusters to moments all over their past. The CPU time is that of the whole server. */
  async rewind(server: Playground): Promise<object> {
    const elapsed: number[] = [];
    const cpu: number[] = [];
    for (const [i, url] of this.clusters.slice(0, rewinds).entries()) {
      const [used, start] = [cpuMs(server), performance.now()];
      await this.post(url, { do: "seek", at: Math.round(((i + 0.5) / rewinds) * clusterMinutes * 60 * second) });
      elapsed.push(performance.now() - start);
      cpu.push(cpuMs(server) - used);
    }
    return { rewindMs: spread(elapsed), rewindCpuMs: spread(cpu) };
  }
}

function spread(times: readonly number[]): object {
  const sorted = times.map(Math.round).sort((a, b) => a - b);
  return { median: sorted[rewinds / 2], p95: sorted[rewinds * 0.95], longest: sorted.at(-1) };
}

async function metric(name: string): Promise<number> {
  const all = await (await fetch(`http://${opsAddress}/metrics`)).text();
  return Number.parseFloat(all.split(`\n${name} `)[1] ?? "");
}

async function liveHeap(): Promise<number> {
  await (await fetch(`http://${opsAddress}/debug/pprof/heap?gc=1`)).arrayBuffer();
  return metric("go_memstats_heap_alloc_bytes");
}

async function clustersMB(): Promise<string> {
  const both = await Promise.all(["used", "max"].map((of) => metric(`playground_limit_${of}{limit="memory"}`)));
  return both.join(" of ");
}

async function age(server: Playground, hall: Hall, count: number): Promise<object> {
  const empty = await liveHeap();
  for (let i = 0; i < count; i++) await hall.join(server);
  await hall.age();
  const agingCpuMsPerCluster = Math.round(cpuMs(server) / count);
  await hall.send([{ do: "write", key: "y", value: "1" }, { do: "pace" }, { do: "play" }]);
  await sleep(playMs); // until that write is committed
  const beforePlay = cpuMs(server);
  await sleep(playMs);
  const cores = Number(((cpuMs(server) - beforePlay) / playMs).toFixed(2));
  const playing = await metric('playground_clusters{state="playing"}');
  const newcomer = (await fetch(server.url)).status;
  const used = await clustersMB();
  const heapKiBPerCluster = Math.round(((await liveHeap()) - empty) / count / 1024);
  const times = await hall.rewind(server);
  const memory = { heapKiBPerCluster, clustersMB: used, peakMB: peakMegabytes(server) };
  return { refused: hall.refused, playing, newcomer, ...memory, cores, agingCpuMsPerCluster, ...times };
}

/** Adds young clusters up to the default limit, and runs background writes in the old ones until they may not grow. */
async function fill(server: Playground, old: Hall): Promise<[all: string[], figures: object]> {
  const young = new Hall();
  await old.send([{ do: "pause" }, { do: "seek", at: (clusterMinutes + 1) * 60 * second }, writes]);
  const room = (await metric('playground_limit_max{limit="sessions"}')) - old.clusters.length;
  for (let i = 0; i < room; i++) await young.join(server);
  await young.send(tour);
  const [before, last] = [old.refused["memory"] ?? 0, clusterMinutes + 1 + mostWriteMinutes];
  for (let minute = clusterMinutes + 2; minute <= last && (old.refused["memory"] ?? 0) === before; minute++) {
    await old.send([{ do: "seek", at: minute * 60 * second }]);
  }
  const all = [...old.clusters, ...young.clusters].map((url) => url.slice(server.url.length, -"/do".length));
  return [all, { clusters: all.length, refusedYoung: young.refused, clustersMB: await clustersMB() }];
}

/** Stops a server, which saves all clusters at once. A busy one may run out of time for that, which loses nothing. */
async function stop(server: Playground): Promise<{ peakMB: number; savedAll: boolean }> {
  let peakMB = peakMegabytes(server);
  const sampling = setInterval(() => {
    peakMB = Math.max(peakMB, peakMegabytes(server));
  }, 10);
  const savedAll = await server.stop().then(
    () => true,
    () => false,
  );
  clearInterval(sampling);
  return { peakMB, savedAll };
}

/** The viewers come back at once, and retry as they are told. The latecomers find all other clusters loaded. */
async function comeBack(server: Playground, paths: readonly string[]): Promise<{ lockedOut: number }> {
  const start = performance.now();
  const elapsedSeconds = (): number => Math.round((performance.now() - start) / 1000);
  let [retries, lockedOut] = [0, 0];
  const reconnect = async (path: string): Promise<void> => {
    for (const since = performance.now(); performance.now() - since < patienceMs; retries++) {
      const seconds = await watch(server.url + path);
      if (seconds === 0) return;
      await sleep(seconds * 1000 * (1 + Math.random()));
    }
    lockedOut++;
  };
  const replays = async (): Promise<void> => {
    while ((await metric('playground_clusters{state="resuming"}')) > 0) await sleep(250);
  };
  await Promise.all(paths.slice(latecomers).map(reconnect));
  const shownSeconds = elapsedSeconds();
  await replays();
  await Promise.all(paths.slice(0, latecomers).map(reconnect));
  await replays();
  const figures = {
    lockedOut,
    retries,
    shownSeconds,
    lastClusterSeconds: elapsedSeconds(),
    cpuSeconds: Math.round(cpuMs(server) / 1000),
    loaded: await metric('playground_clusters{state="paused"}'),
    clustersMB: await clustersMB(),
  };
  return figures;
}

const manual = readFileSync("../docs/operating/deploying.md", "utf8");
for (const [, clusters = "", cpus, size, unit] of manual.matchAll(/^\| ([\d,]+) \| (\d+) \| (\d+) ([MG]iB) \|/gm)) {
  const count = clusters.replace(",", "");
  if (!new RegExp(process.env["ONLY"] ?? "").test(count)) continue;
  Object.assign(process.env, { GOMEMLIMIT: `${size}${unit}`, GOMAXPROCS: cpus });
  const data = mkdtempSync(`${tmpdir()}/aged-`);
  const flags = `-log-level error -ops-addr ${opsAddress} -max-sessions-per-address 100000`.split(" ");
  const report = (phase: string, figures: object): void =>
    console.log(`${clusters} clusters in ${size} ${unit}, ${phase}: ${JSON.stringify(figures)}`);
  let server = await Playground.start(...flags, "-data", data);
  try {
    const hall = new Hall();
    report("aged", await age(server, hall, Number(count)));
    const [paths, full] = await fill(server, hall);
    const stopped = await stop(server);
    report("full", { ...full, ...stopped });
    server = await Playground.start(...flags, "-data", data);
    const back = { ...(await comeBack(server, paths)), peakMB: peakMegabytes(server) };
    report("restarted", back);
    const limitMB = Number(size) * (unit === "GiB" ? 1024 : 1);
    if (back.lockedOut > 0 || Math.max(stopped.peakMB, back.peakMB) >= limitMB) process.exitCode = 1;
  } finally {
    await stop(server).catch(() => {}); // it may have stopped already
    rmSync(data, { recursive: true });
  }
}
