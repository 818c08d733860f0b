// A figure's Embed button opens a cluster only because Share needs one, so closing Share returns to the figure.

const marker = "&embed";

/** Whether one of Share's two dialogs is closing only to make room for the other. */
let isSwapping = false;

function cameToEmbed(): boolean {
  return location.hash.endsWith(marker) && document.referrer.startsWith(`${location.origin}/`);
}

export function noteTabChange(from: string, to: string): void {
  isSwapping = from === "embed" || to === "embed";
  // Anyone who edits the story or shares the cluster has a use for this page.
  if ((to === "story" || to === "link") && cameToEmbed())
    history.replaceState(history.state, "", location.href.slice(0, -marker.length));
}

export function returnOnClose(): void {
  const closed = ({ target }: Event): void => {
    if (!(target instanceof Element) || !target.matches(":is(pg-share, pg-embed) > dialog")) return;
    if (!isSwapping && cameToEmbed()) history.back();
    isSwapping = false;
  };
  document.addEventListener("close", closed, { capture: true });
}
