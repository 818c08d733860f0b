// The page that opens a link to a moment: what the link holds stands in the address's fragment, which no server has seen, or in
// the form already. It is sent at once, unless the visitor came back here.

import { backupOf, ownSession, restore } from "./run/backup";

const [navigation] = performance.getEntriesByType("navigation");
const back = navigation instanceof PerformanceNavigationTiming && navigation.type === "back_forward";
const form = document.getElementById("open");
const field = form?.querySelector("textarea");
const said = form?.querySelector('[role="status"]');

if (form instanceof HTMLFormElement && field instanceof HTMLTextAreaElement) {
  // The session opens with the link's panels.
  const panels = new URLSearchParams(location.search).get("panels");
  if (panels !== null) form.append(Object.assign(document.createElement("input"), { type: "hidden", name: "panels", value: panels }));
  const held = location.hash.slice(1);
  if (held !== "") field.value = held;
  form.addEventListener("submit", () => {
    if (said instanceof HTMLElement) said.textContent = form.dataset["wait"] ?? "";
  });
  // Safari 15 has no requestSubmit.
  if (field.value !== "" && !back) form.querySelector("button")?.click();
}

// The error page of a lost session runs this script too, because the browser may have a copy of the run.
const lost = ownSession();
if (lost !== undefined && backupOf(lost) !== undefined && !back) void restore(lost);
