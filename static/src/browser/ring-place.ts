// The server draws the ring without the table. So that a reload doesn't move the ring, the tab remembers how much room
// was around it. The playground's arrangement and its Logs panel resize the ring's whole box, so there, the tab remembers
// the ring's place in the window instead. See first-paint.css.

const storageKey = "ring-place";

function view(): string {
  return `${location.pathname} ${innerWidth} ${innerHeight};`;
}

export function rememberRing(property: "--ring-room" | "--ring-place", ring: DOMRect, box: DOMRect): void {
  const room = [ring.top - box.top, box.right - ring.right, box.bottom - ring.bottom, ring.left - box.left];
  try {
    sessionStorage.setItem(storageKey, ring.width > 0 ? `${view()}${property}:${room.join("px ")}px` : "");
  } catch {
    // Without storage, the ring glides to its place.
  }
}

export function restoreRing(): void {
  try {
    const declaration = sessionStorage.getItem(storageKey)?.split(view())[1];
    if (declaration) document.documentElement.style.cssText += declaration;
  } catch {
    // As above.
  }
}

export function releaseRing(): void {
  document.documentElement.style.removeProperty("--ring-place");
}
