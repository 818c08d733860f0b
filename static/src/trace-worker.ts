// Reads a trace beside the page, so that the page moves meanwhile. Nothing of it leaves the browser.

import { Encoding } from "./trace/parse/encoding";
import { tickMs } from "./trace/host";
import { Reader } from "./trace/reader";
import type { Asked, Told } from "./trace/talk";

/** So much of a file is read at a time. */
const piece = 8 << 20;

/** So long after a file was chosen the page no longer waits for the first fall to be found, and opens with what is known. */
const patienceMs = 2_000;

/** The page is told how far it is this often. */
const newsMs = 250;

const say = (told: Told): void => postMessage(told);
const pause = async (): Promise<void> => new Promise((done) => setTimeout(done));

let reader = newReader();
let live = false;

function newReader(untold = false): Reader {
  return new Reader({
    send: (frames) => say({ kind: "frames", frames: frames.map((frame) => JSON.stringify(frame)) }),
    ...(live ? { pass: (id, command) => say({ kind: "pass", id, command }) } : {}),
  }, untold);
}

async function open(file: Blob, untold?: boolean): Promise<void> {
  live = false;
  const own = (reader = newReader(untold));
  const encoding = new Encoding();
  const begun = performance.now();
  let told = begun;
  for (let start = 0; start < file.size; start += piece) {
    const bytes = new Uint8Array(await file.slice(start, start + piece).arrayBuffer());
    if (own !== reader) return; // another file was opened meanwhile
    own.take(encoding.text(bytes, start + piece >= file.size));
    if (performance.now() - told > newsMs) {
      told = performance.now();
      say({ kind: "summary", summary: own.summary });
    }
  }
  if (own.end()) await goThrough(own, begun);
  else say({ kind: "nothing", read: own.summary.read });
}

async function goThrough(own: Reader, begun: number): Promise<void> {
  let told = performance.now();
  let shown = false;
  const show = (): void => {
    shown = true;
    own.show();
    say({ kind: "summary", summary: own.summary });
  };
  while (!own.done) {
    own.work();
    const now = performance.now();
    if (!shown && now - begun > patienceMs) show();
    if (now - told < newsMs / (shown ? 1 : 2)) continue;
    told = now;
    if (shown) {
      own.grown();
      own.show();
    }
    say({ kind: "summary", summary: own.summary });
    await pause();
    if (own !== reader) return;
  }
  own.show();
  own.grown();
  say({ kind: "summary", summary: own.summary });
}

onmessage = ({ data }: MessageEvent<Asked>) => {
  switch (data.kind) {
    case "open":
      void open(data.file, data.untold);
      break;
    case "live":
      live = true;
      reader = newReader();
      reader.live();
      break;
    case "text":
      reader.take(data.text);
      say({ kind: "summary", summary: reader.summary });
      break;
    case "command":
      reader.hear(data.command);
      break;
    case "again":
      reader.again();
      break;
    case "choose":
      reader.choose(data.cluster, data.at);
      say({ kind: "summary", summary: reader.summary });
      break;
    case "output":
      say({ kind: "output", page: reader.output(data.query) });
      break;
    case "drag":
      reader.drag(data.at, data.rests);
      break;
  }
};

setInterval(() => reader.tick(performance.now()), tickMs);
