// The pictures of an answer: the chart of where the time went, and the marks on the cluster.

import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";

import type { Answer, Cause, TimeBar } from "../../commands/questions/answer";

/** The longest wait is drawn as a fault only if the answer blames one. */
export function timeBar({ timeBar: bar, causes = [] }: Answer): TemplateResult | typeof nothing {
  if (bar === undefined) return nothing;
  const { title, rows, without } = bar;
  return html`
    <figure class="time-bar" ?data-blames=${causes.length > 0}>
      <figcaption>${title}</figcaption>
      <ol class="stages">
        ${rows.map((stage) => row(stage, stage.longest ? "longest" : ""))}
        ${without ? row(without, "without") : nothing}
      </ol>
    </figure>
  `;
}

function row({ label, time, start, share }: TimeBar["rows"][number], look: string): TemplateResult {
  return html`
    <li class=${look}>
      <span>${label}</span> <span>${time}</span>
      <span class="track"><i .style=${`margin-left: ${100 * start}%; width: ${100 * share}%`}></i></span>
    </li>
  `;
}

/** Causes that affect every link unless they name some. */
const ofTheNetwork = ["slow", "loss", "lossy", "disorder"];

/** Marks the servers and links that the causes are at, and no others. */
export function highlight(causes: readonly Cause[]): void {
  const places = causes.flatMap(({ server = "", servers = [], links = [] }) => [
    server,
    ...servers,
    ...links.flatMap(([a, b]) => [`${a}-${b}`, `${b}-${a}`]),
  ]);
  const isEverywhere = causes.some(({ code, links }) => ofTheNetwork.includes(code) && links === undefined);
  for (const drawn of document.querySelectorAll<SVGElement>("pg-ring .server, pg-ring .link")) {
    const { server, link } = drawn.dataset;
    drawn.toggleAttribute("data-cause", places.includes(server ?? link ?? "?") || (isEverywhere && link !== undefined));
  }
}
