// Records the tour's first three moves as a GIF for the README.

import { execFileSync } from "node:child_process";
import { mkdtemp, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { State } from "../support/stream";
import { open, type Studio } from "./studio";

const maxBytes = 1_500_000;
/** The cluster time between two frames, in µs. With more frames, ImageMagick exceeds Debian's memory limit. */
const [busyStep, quietStep] = [1_500, 10_000];

/** GIFs measure `delay` in hundredths of a second. */
type Frame = { readonly png: Buffer; readonly delay: number };

export async function recordPlayground(studio: Studio): Promise<void> {
  const page = await open(studio, studio.program.url, { viewport: { width: 1040, height: 660 } });
  const frames: Frame[] = [];
  const rest = async (): Promise<void> => void frames.push({ png: await page.screenshot(), delay: 350 });
  const send = (data: object): Promise<unknown> => page.request.post(`${page.url()}/do`, { data });
  const state = async (): Promise<State> => (await (await page.request.get(`${page.url()}/state`)).json()).state;
  // Seeking from frame to frame gives the same animation on a slow machine.
  const filmUntil = async (selector: string): Promise<void> => {
    while ((await page.locator(selector).count()) === 0) {
      frames.push({ png: await page.screenshot(), delay: 14 });
      const { now, messages } = await state();
      const isElection = (await page.locator('pg-ring [data-role="candidate"]').count()) > 0;
      await send({ do: "seek", at: now + (isElection || messages.length > 0 ? busyStep : quietStep) });
      await page.waitForTimeout(250);
    }
  };

  await page.locator('html[data-connection="open"]').waitFor();
  await send({ do: "speed", x: 0.001 });
  await rest();
  for (const title of ["is the leader", "is committed", "took over"]) {
    await page.locator("pg-tour .main").click();
    await page.locator('pg-tour:not([data-busy]) [data-kind="move"]').waitFor();
    await filmUntil(`pg-tour h2:has-text("${title}")`);
    await send({ do: "seek", at: (await state()).now + 105_000 }); // every server has caught up
    await page.waitForTimeout(900);
    await rest();
  }
  await page.close();
  await writeGif(frames, `${studio.folder}/playground.gif`);
}

async function writeGif(frames: readonly Frame[], file: string): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "animation-"));
  try {
    const inputs: string[] = [];
    for (const [i, { png, delay }] of frames.entries()) {
      const name = join(folder, `${i}.png`);
      await writeFile(name, png);
      inputs.push("-delay", String(delay), name);
    }
    execFileSync("convert", [...inputs, "-loop", "0", "+dither", "+remap", "-layers", "Optimize", file]);
  } finally {
    await rm(folder, { recursive: true });
  }
  const { size } = await stat(file);
  if (size > maxBytes) throw new Error(`${file} has ${size} bytes, but the limit is ${maxBytes}; raise busyStep`);
}
