// Encodes an animation as GIF (with gifenc) or as WebM (with the browser's own encoder).

import { applyPalette, GIFEncoder, type Palette, quantize } from "gifenc/dist/gifenc.esm.js";

import { type Download, failureOf, saveBlob } from "../../browser/download";
import { fetch } from "../../wire/fetch";
import { type Film, type Frame, readFilm } from "./film-frames";

/** Called with the fraction that is done. It throws to cancel. */
type Progress = (done: number) => void;

const webmType = "video/webm";

export function canEncodeWebm(): boolean {
  return "MediaRecorder" in window && MediaRecorder.isTypeSupported(webmType);
}

function penFor(width: number, height: number, options: object = {}): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const pen = canvas.getContext("2d", options);
  if (!(pen instanceof CanvasRenderingContext2D)) throw new Error("no canvas");
  return pen;
}

/** The palette index of pixels that are the same as in the frame before. Most are, which keeps the file small. */
const unchanged = 255;

async function encodeGif(film: Film, progress: Progress): Promise<Blob> {
  const { width, height, frames } = film;
  const pen = penFor(width, height, { willReadFrequently: true });
  const pixels = async (frame: Frame): Promise<Uint8ClampedArray> => {
    pen.drawImage(await film.image(frame), 0, 0);
    return pen.getImageData(0, 0, width, height).data;
  };
  const palette = await paletteOf(frames, pixels);
  const gif = GIFEncoder();
  let before: Uint8Array | undefined;
  for (const [i, frame] of frames.entries()) {
    progress(i / frames.length);
    const indexes = applyPalette(await pixels(frame), palette);
    const changes = indexes.slice();
    for (let p = 0; before !== undefined && p < indexes.length; p++) {
      if (indexes[p] === before[p]) changes[p] = unchanged;
    }
    const first = { palette: Array.from({ length: 256 }, (_, c) => palette[c] ?? [0, 0, 0]) };
    const later = { transparent: true, transparentIndex: unchanged };
    gif.writeFrame(changes, width, height, { delay: frame.ms, dispose: 1, ...(i === 0 ? first : later) });
    before = indexes;
  }
  gif.finish();
  return new Blob([gif.bytes()], { type: "image/gif" });
}

/** Chooses one palette for the whole film, from a sample of its frames. */
async function paletteOf(
  frames: readonly Frame[],
  pixels: (frame: Frame) => Promise<Uint8ClampedArray>,
): Promise<Palette> {
  const every = Math.ceil(frames.length / 6);
  const samples = [];
  for (const frame of frames.filter((_, i) => (frames.length - 1 - i) % every === 0)) samples.push(await pixels(frame));
  const all = new Uint8ClampedArray(samples.reduce((sum, sample) => sum + sample.length, 0));
  for (const [i, sample] of samples.entries()) all.set(sample, i * sample.length);
  return quantize(all, unchanged);
}

/** How many frames Chromium's encoder can be behind. */
const encoderQueue = 10;

/** Limits the wait for a browser that delivers its data in few, large chunks. */
const maxHoldMs = 5000;

/** MediaRecorder works in real time, so this takes as long as the film. */
async function encodeWebm(film: Film, progress: Progress): Promise<Blob> {
  const even = (size: number): number => size - (size % 2); // some players need that
  const pen = penFor(even(film.width), even(film.height));
  const images = await Promise.all(film.frames.map(film.image));
  const stream = pen.canvas.captureStream();
  const recorder = new MediaRecorder(stream, { mimeType: webmType, videoBitsPerSecond: 2_500_000 });
  const chunks: Blob[] = [];
  recorder.ondataavailable = ({ data }) => data.size > 0 && chunks.push(data);
  const stopped = new Promise((done) => recorder.addEventListener("stop", done));
  // A hidden tab doesn't draw, so the recording waits for it.
  const whileVisible = async (): Promise<void> => {
    if (!document.hidden) return;
    recorder.pause();
    await new Promise((done) => document.addEventListener("visibilitychange", done, { once: true }));
    recorder.resume();
  };
  const [total, repaintMs] = [film.frames.reduce((sum, { ms }) => sum + ms, 0), 100];
  const paint = async (image: CanvasImageSource, ms: number): Promise<void> => {
    await whileVisible();
    const waited = new Promise((done) => setTimeout(done, ms));
    pen.drawImage(image, 0, 0);
    progress(played / total);
    await waited;
  };
  // On a busy machine the encoder starts late and lags behind, and stopping discards the frames that it still holds.
  const holdFor = async (image: CanvasImageSource | undefined, moreChunks: number): Promise<void> => {
    const enough = chunks.length + moreChunks;
    for (let held = 0; image !== undefined && chunks.length < enough && held < maxHoldMs; held += repaintMs) {
      await paint(image, repaintMs);
    }
  };
  let played = 0;
  try {
    recorder.start(repaintMs / 2);
    await holdFor(images[0], 1);
    for (const [i, image] of images.entries()) {
      // A long frame is painted again and again: the recorder takes a frame only when the canvas changes.
      for (let left = film.frames[i]?.ms ?? 0; left > 0; left -= repaintMs) {
        const step = Math.min(left, repaintMs);
        await paint(image, step);
        played += step;
      }
    }
    await holdFor(images[images.length - 1], encoderQueue);
  } finally {
    if (recorder.state !== "inactive") recorder.stop();
    for (const track of stream.getTracks()) track.stop();
  }
  await stopped;
  return new Blob(chunks, { type: webmType });
}

export async function saveFilm(
  url: string,
  name: string,
  format: "gif" | "webm",
  progress: Progress,
): Promise<Download> {
  try {
    const response = await fetch(url, { cache: "no-store" });
    if (!response.ok) return failureOf(response);
    const encode = format === "gif" ? encodeGif : encodeWebm;
    saveBlob(await encode(readFilm(await response.text()), progress), name);
    return "saved";
  } catch {
    return "failed";
  }
}
