// The course's pages: how far this browser's learner is in each lesson, and a session that begins is told of it. Who opens a lesson
// is in its first step at once; with a fragment, such as #text, its page is there to be read. A script of its own: without it the
// pages can be read, and each lesson begins from there.

import { recall } from "./browser/storage";
import { clusterOf } from "./lesson/clusters";
import { standingIn } from "./lesson/course-map";
import { enrollments, refreshEnrollments } from "./lesson/enrollments";
import { readProgress, told } from "./lesson/progress";
import { localCode, syncAll } from "./lesson/saved";
import { backupOf, ownSession } from "./run/backup";
import { listAssignments, startInAssignment } from "./views/assignment-links";
import { newLesson, showProgress } from "./views/course-map";
import { printHandout } from "./views/handout";
import { connectSavedPage } from "./views/saved-page";
import { linkToParagraphs } from "./views/search-results";

function show(): void {
  const progress = readProgress(recall("pg-lessons"));
  showProgress(progress);
  const lesson = document.querySelector<HTMLElement>("main[data-lesson]")?.dataset["lesson"] ?? "";
  for (const field of document.querySelectorAll<HTMLInputElement>('input[name="reached"]')) field.value = told(progress, lesson);
  startInAssignment(lesson);
  listAssignments();
}

/** begin starts the lesson of this page for whoever has come to take it, and looks at it: not where somebody goes back, or a browser only
 *  loads it in advance. One that was begun goes on where it was left. */
function begin(): void {
  const form = document.querySelector<HTMLFormElement>("form[data-begins]");
  const [visit] = performance.getEntriesByType("navigation");
  if (form === null || location.hash !== "" || (visit instanceof PerformanceNavigationTiming && visit.type === "back_forward")) return;
  if (document.visibilityState === "visible") {
    const { lesson = "", tasks = "" } = document.querySelector<HTMLElement>("main[data-lesson]")?.dataset ?? {};
    const add = (name: string, value: string): void => form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
    // A link such as /lessons/election?step=majority opens that step, wherever the learner left off.
    const linked = new URLSearchParams(location.search).get("step") ?? "";
    const hasStep = (id: string): boolean => tasks.split(" ").some((task) => task.startsWith(`${id}:`));
    const isLinked = hasStep(linked);
    if (isLinked) add("step", linked);
    // The server knows where a student continues an assignment.
    if (startInAssignment(lesson) || isLinked) return form.submit();
    const begun = clusterOf(lesson);
    if (begun !== undefined) {
      form.action = begun;
      add("lesson", lesson);
    }
    // If the lesson's cluster is gone, a new one starts at the same step, or else at the first step that isn't done.
    const { done, next } = standingIn(readProgress(recall("pg-lessons")), { name: lesson, tasks });
    const left = backupOf(ownSession(begun ?? ""))?.step?.step;
    if (left !== undefined && hasStep(left)) add("step", left);
    else if (done > 0 && next !== undefined) add("step", next);
    form.submit();
  } else document.addEventListener("visibilitychange", begin, { once: true });
}

show();
linkToParagraphs();
// The learner may have made progress on another device.
if (document.querySelector(".to-saved") !== null && localCode() !== undefined) void syncAll().then(show);
const savedPage = document.querySelector<HTMLElement>("body.saved main");
if (savedPage !== null) void connectSavedPage(savedPage);
// The playground and the essay don't know the course, so their links come here to be forwarded.
const resume = document.querySelector<HTMLAnchorElement>(".resume a");
if (location.hash === "#continue" && resume !== null) location.replace(resume.href);
const fresh = location.hash === "#new" ? newLesson(readProgress(recall("pg-lessons"))) : undefined;
if (fresh !== undefined) location.replace(fresh);
const printButton = document.querySelector<HTMLElement>("[data-prints]");
printButton?.removeAttribute("hidden");
printButton?.addEventListener("click", () => print());
for (const other of document.querySelectorAll<HTMLAnchorElement>("a[hreflang]")) other.hash = location.hash;
if (document.querySelector("main[data-print]") !== null) addEventListener("load", () => void printHandout());
else if (enrollments().length === 0) begin();
else void refreshEnrollments().then(show).then(begin); // the teacher may have added this lesson since
addEventListener("pageshow", show); // also where the page comes back from the browser's memory
