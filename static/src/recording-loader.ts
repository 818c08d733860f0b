// Starts the story player. An embed downloads it once the frame is in view, and an offline figure unpacks it from its own
// file (see internal/export/figure). If that fails, the chapters appear as stills.

import { followTheme } from "./embed/page-theme";

const root = document.documentElement;
const { player, source } = document.currentScript?.dataset ?? {};

const showStills = (): void => root.removeAttribute("data-script");

function run(script: Partial<HTMLScriptElement>, recording: Promise<unknown>): void {
  recording.catch(showStills);
  document.head.append(Object.assign(document.createElement("script"), script, { recording, onerror: showStills }));
}

function downloadInView(src: string, url: string): void {
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    observer.disconnect();
    const recording = fetch(url).then((response) => (response.ok ? response.json() : Promise.reject(response.status)));
    run({ src }, recording);
  });
  addEventListener("DOMContentLoaded", () => observer.observe(document.body));
  parent.postMessage({ type: "raft.server", reachable: true }, "*");
}

async function unpack(): Promise<void> {
  const { DecompressionStream } = window as unknown as {
    DecompressionStream: new (format: "gzip") => TransformStream<Uint8Array, Uint8Array>;
  };
  const bytes = Uint8Array.from(atob(document.getElementById("payload")?.textContent ?? ""), (c) => c.charCodeAt(0));
  const stream = new Response(bytes).body?.pipeThrough(new DecompressionStream("gzip"));
  const { script, recording } = (await new Response(stream).json()) as { script: string; recording: unknown };
  run({ textContent: script }, Promise.resolve(recording));
}

root.dataset["script"] = "";
root.toggleAttribute("data-framed", parent !== window);
followTheme();
if (player && source) downloadInView(player, source);
else unpack().catch(showStills);
