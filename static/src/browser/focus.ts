// Which keys are not the page's to act on.

/** focusTakesKey tells keys that belong to what has the focus: a field, an open dialog, a button reached by keyboard that
 *  Space is to press. */
export function focusTakesKey(event: KeyboardEvent, pointed: boolean): boolean {
  if (document.querySelector("dialog[open]:not(.card dialog)") !== null) return true;
  const { target, key } = event;
  if (!(target instanceof Element)) return false;
  // What has just been closed has the focus until the next drawing.
  if (target.closest("dialog:not([open]), [popover]:not(:popover-open)") !== null) return false;
  if (target.matches("textarea, select, [contenteditable], input:not([type=range])")) return true;
  if (target.matches("input[type=range]")) return key.startsWith("Arrow") || (key.startsWith("Page") && target.matches("pg-settings *"));
  // Where the page scrolls, these scroll it.
  if (key.startsWith("Page")) return document.documentElement.scrollHeight > innerHeight;
  if (key.startsWith("Arrow")) {
    // One press too many at a table's edge, or an attempt to reach the next answer, must not turn a lesson's card.
    const isAnswer = !pointed && target.matches(".choice-button, .tried");
    return isAnswer || target.closest("[data-scrolls], [role=grid], [role=menu], [role=radiogroup], pg-settings") !== null;
  }
  return key === " " && !pointed && target.matches("button, a, summary");
}
