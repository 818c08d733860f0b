// The page about the playground's own cluster: it asks how that is once a second, updates the picture, and lists what has changed.
// Without this script the picture shows the moment at which the page was opened.

import { teller } from "./replicas/changes";
import type { Replica, State } from "./replicas/state";
import { type Messages, translator } from "./words/i18n";
import { fetch } from "./wire/fetch";

/** The pause between an answer and the next question. */
const pauseMs = 1_000;

/** An answer that takes longer counts as none. */
const patienceMs = 5_000;

/** So many changes stay in the list. */
const most = 100;

const language = document.documentElement.lang;
const words = translator(JSON.parse(document.getElementById("words")?.textContent ?? "{}") as Messages, language);
const news = teller(words);
const clock = new Intl.DateTimeFormat(language, { hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23" });

function write(element: Element | null | undefined, text: string): void {
  if (element && element.textContent !== text) element.textContent = text;
}

function draw(state: State): void {
  const { leader, servers } = state;
  write(document.getElementById("now"), leader === "" ? words.t("ui.cluster.unled") : words.t("ui.cluster.led", { leader, n: servers.length }));
  for (const { name, standing } of servers) {
    const drawn = document.querySelector(`[data-server="${name}"]`);
    drawn?.setAttribute("class", `server ${standing}`);
    write(drawn?.querySelector(".standing"), words.t(`ui.cluster.${standing}`));
  }
  const list = document.getElementById("replicas");
  const empty = document.querySelector<HTMLTemplateElement>("template#replica")?.content.firstElementChild;
  if (!list || !empty) return;
  while (list.children.length > state.replicas.length) list.lastElementChild?.remove();
  while (list.children.length < state.replicas.length) list.append(empty.cloneNode(true));
  state.replicas.forEach((replica, i) => fill(list.children[i], replica));
}

function fill(item: Element | undefined, { name, here = false, sessions, classes }: Replica): void {
  write(item?.querySelector("b"), name);
  write(item?.querySelector('[data-count="sessions"]'), String(sessions));
  write(item?.querySelector('[data-count="classes"]'), String(classes));
  item?.querySelector(".here")?.toggleAttribute("hidden", !here);
}

function list(changes: readonly string[]): void {
  const all = document.querySelector("#changes ol");
  if (!all || changes.length === 0) return;
  document.querySelector("#changes p")?.remove();
  for (const change of changes) {
    const item = document.createElement("li");
    const time = document.createElement("time");
    time.textContent = clock.format(new Date());
    item.append(time, " ", change);
    all.append(item);
  }
  while (all.children.length > most) all.firstElementChild?.remove();
}

let answers = true;

async function ask(): Promise<void> {
  const giveUp = new AbortController();
  const patience = setTimeout(() => giveUp.abort(), patienceMs);
  try {
    const answer = await fetch(`${document.documentElement.dataset["base"] ?? ""}/cluster/state`, { signal: giveUp.signal });
    if (!answer.ok) throw new Error(answer.statusText);
    const state = (await answer.json()) as State;
    // The picture has places for the servers that were known when it was drawn.
    if (state.servers.length > 0 && !document.querySelector("[data-server]")) location.reload();
    if (!answers) list([words.t("ui.cluster.back")]);
    answers = true;
    draw(state);
    list(news(state));
  } catch {
    if (answers) list([words.t("ui.cluster.away")]);
    answers = false;
  } finally {
    clearTimeout(patience);
  }
}

async function follow(): Promise<void> {
  for (;;) {
    if (document.visibilityState === "visible") await ask();
    await new Promise((done) => setTimeout(done, pauseMs));
  }
}

document.getElementById("changes")?.removeAttribute("hidden");
void follow();
