// The script of the page with many Raft groups.

import { html, render } from "lit-html";

import { give } from "./browser/polyfills";
import { keep, reloadAfterUpgrade, takeKept } from "./browser/upgrade";
import { type Boot, replay } from "./ranges/api";
import { Page } from "./ranges/page";
import { type Place, Player } from "./ranges/player";
import { button, card } from "./views/card";
import { voiceCards } from "./views/card-voice";
import { fetchConditions } from "./wire/conditions";
import { translator } from "./words/i18n";

const main = document.querySelector("main") as HTMLElement;
const boot = JSON.parse(document.getElementById("ranges-boot")?.textContent ?? "") as Boot;
const words = translator(boot.words, document.documentElement.lang);
const kept = takeKept<Place>("ranges");

async function start(): Promise<void> {
  const { t } = words;
  const say = (text: string, footer?: unknown): unknown =>
    render(
      html`<div class="frame">${card({ title: t("ranges.title"), body: html`<p role="status">${text}</p>`, footer })}</div>`,
      main,
    );
  say(t("ranges.about"));
  const query = new URLSearchParams(location.search);
  // A lesson links to a step of the tour by its name, such as #transfer.
  const step = query.has("run") ? undefined : boot.tour.find(({ move }) => `#${move}` === location.hash);
  const asked = await replay(kept?.run ?? query.get("run") ?? (step ?? boot.tour[0]).run, 0);
  const recording = asked === "refused" ? await replay(boot.tour[0].run, 0) : asked;
  if (typeof recording === "string") {
    say(t("ranges.error.failed"), button({ label: t("ranges.retry"), press: start }, "main"));
    return;
  }
  const player = new Player(recording, replay, boot.limits);
  const experiment = query.get("experiment");
  const page = new Page(main, player, boot, words, experiment ? await fetchConditions(experiment) : undefined);
  const at = Number.parseInt(query.get("at") ?? "", 10);
  if (asked === "refused") player.error = "link";
  player.onChange = () => page.draw();
  keep("ranges", () => player.place);
  if (kept !== undefined && asked !== "refused") player.resume(kept);
  else player.seek(at >= 0 ? at : (step?.pause ?? recording.end));
  voiceCards(words);
}

if (!("popover" in HTMLElement.prototype)) await give();
reloadAfterUpgrade(import.meta.url);
await start();
