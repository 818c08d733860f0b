// Fills a server of each size in the manual's sizing table with watched clusters, and ages them by a day of classes.
// Run by `make bench-aged`.

import { readFileSync } from "node:fs";
import { request } from "node:http";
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
const opsAddress = "127.0.0.1:9190";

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
    await new Promise((resolve, reject) =>
      request(`${url}/stream?ahead=1`, { headers: socketHeaders, agent: false })
        .on("upgrade", (_, socket, head) => resolve(drain(socket.unref(), head)))
        .on("response", ({ statusCode }) => reject(new Error(`a viewer got status ${statusCode}`)))
        .on("error", reject)
        .end(),
    );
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
    const writes = { do: "workload", clients: 3, rate: 5 }; // the dialog's defaults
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

async function measure(server: Playground, count: number): Promise<object> {
  const [hall, empty] = [new Hall(), await liveHeap()];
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
  const [used, max] = await Promise.all(["used", "max"].map((of) => metric(`playground_limit_${of}{limit="memory"}`)));
  const heapKiBPerCluster = Math.round(((await liveHeap()) - empty) / count / 1024);
  const times = await hall.rewind(server);
  const memory = { heapKiBPerCluster, clustersMB: `${used} of ${max}`, peakMB: peakMegabytes(server) };
  return { refused: hall.refused, playing, newcomer, ...memory, cores, agingCpuMsPerCluster, ...times };
}

const manual = readFileSync("../docs/operating/deploying.md", "utf8");
for (const [, clusters = "", cpus, size, unit] of manual.matchAll(/^\| ([\d,]+) \| (\d+) \| (\d+) ([MG]iB) \|/gm)) {
  const count = clusters.replace(",", "");
  if (!new RegExp(process.env["ONLY"] ?? "").test(count)) continue;
  Object.assign(process.env, { GOMEMLIMIT: `${size}${unit}`, GOMAXPROCS: cpus });
  const flags = `-log-level error -ops-addr ${opsAddress} -max-sessions-per-address 100000`;
  const server = await Playground.start(...flags.split(" "));
  try {
    console.log(`${clusters} clusters in ${size} ${unit}: ${JSON.stringify(await measure(server, Number(count)))}`);
  } finally {
    await server.stop();
  }
}
