// A figure's Embed button opens a cluster only because Share needs one, so closing Share returns to the figure.

const marker = "&embed";

function cameToEmbed(): boolean {
  return location.hash.endsWith(marker) && document.referrer.startsWith(`${location.origin}/`);
}

/** Anyone who edits the story or shares the cluster has a use for this page. */
export function stayOnClose(): void {
  if (cameToEmbed()) history.replaceState(history.state, "", location.href.slice(0, -marker.length));
}

export function returnOnClose(): void {
  const closed = ({ target }: Event): void => {
    if (target instanceof Element && target.matches("pg-share > dialog") && cameToEmbed()) history.back();
  };
  document.addEventListener("close", closed, { capture: true });
}
