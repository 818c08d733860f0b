// The Teach page's dialog that offers a private link before the browser forgets it. Links open it with the fragment
// #forget-class=NAME or #forget-assignment=ID. The private link stays hidden, because the page may be projected.

import { copy } from "../../browser/clipboard";
import { type Remembered, rememberedAssignment, rememberedClass } from "../../class/forget";

const doneFragment = "#forgotten";

function setFragment(fragment: string): void {
  history.replaceState(history.state, "", location.pathname + location.search + fragment);
}

/** Shows one of the messages that a status line has in its data attributes. */
function report(status: HTMLElement, message: string): void {
  status.textContent = status.dataset[message] ?? "";
}

function ask(dialog: HTMLDialogElement, { label = "", privateLink, forget }: Remembered): void {
  const part = (selector: string): HTMLElement => dialog.querySelector(selector) as HTMLElement;
  const field = part("input") as HTMLInputElement;
  const status = part("[role=status]");
  part(".label").textContent = label;
  status.textContent = "";
  field.value = privateLink;
  part(".copy").onclick = async () => report(status, (await copy(privateLink, field)) ? "copied" : "selected");
  part(".forget").onclick = async () => {
    try {
      await forget();
      setFragment(doneFragment);
      location.reload();
    } catch {
      report(status, "failed");
    }
  };
  dialog.showModal();
}

export async function openLinkedForgetDialog(): Promise<void> {
  const fragment = location.hash;
  const [, kind, id = ""] = /^#forget-(class|assignment)=(\w+)$/.exec(fragment) ?? [];
  if (kind === undefined && fragment !== doneFragment) return;
  setFragment("");
  const outcome = document.querySelector("#forget-outcome") as HTMLElement;
  if (kind === undefined) return report(outcome, "done");
  outcome.textContent = "";
  const label = document.querySelector<HTMLElement>(`[href$="${fragment}"]`)?.dataset["label"];
  try {
    const found = kind === "class" ? await rememberedClass(id, label) : rememberedAssignment(id);
    if (found === undefined) report(outcome, "done");
    else ask(document.querySelector("#forget") as HTMLDialogElement, found);
  } catch {
    report(outcome, "failed");
  }
}
