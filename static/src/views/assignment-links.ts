// Connects the course's pages with the assignments that this browser's student has joined.

import { enrollmentFor, enrollments } from "../lesson/enrollments";
import { address } from "../wire/address";

/** Makes the forms that start a lesson start it in its assignment. */
export function startInAssignment(lesson: string): void {
  const enrollment = enrollmentFor(lesson);
  const code = enrollment === undefined || enrollment.revoked ? "" : enrollment.code;
  for (const field of document.querySelectorAll<HTMLInputElement>("input[name=learner]")) field.value = code;
}

/** Lists the student's assignments on the course map. */
export function listAssignments(): void {
  const section = document.querySelector<HTMLElement>(".assigned");
  const links = enrollments()
    .filter(({ revoked, title }) => !revoked && title !== "")
    .map(({ group, code, title, name }) => {
      const href = address(`/a/${group}/${code}`);
      return Object.assign(document.createElement("a"), { href, className: "chip", textContent: `${title} · ${name}` });
    });
  section?.querySelector("div")?.replaceChildren(...links);
  section?.toggleAttribute("hidden", links.length === 0);
}
