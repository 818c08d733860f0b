// Prints a lesson's handout once its charts are drawn.

import { loadScript } from "../browser/load-script";

export async function printHandout(): Promise<void> {
  const charts = [...document.querySelectorAll<HTMLElement>("pg-experiment")];
  if (charts.length > 0) {
    // A chart is a canvas, so it would keep the dark theme's colors on paper.
    document.documentElement.dataset["theme"] = "light";
    await Promise.all([...charts.map(settled), loadScript("experiment.js")]);
  }
  print();
}

/** A chart that failed says so, and doesn't keep the rest from printing. */
function settled(chart: HTMLElement): Promise<void> {
  return new Promise((done) => {
    const observer = new MutationObserver(() => {
      if (chart.dataset["state"] === "running") return;
      observer.disconnect();
      done();
    });
    observer.observe(chart, { attributeFilter: ["data-state"] });
  });
}
