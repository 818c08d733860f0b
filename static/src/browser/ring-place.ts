// The table's script loads after the ring is drawn. So that a reload doesn't move the ring, the tab remembers how much room
// was around it. See first-paint.css.

const storageKey = "ring-place";

function view(): string {
  return `${location.pathname} ${innerWidth} ${innerHeight};`;
}

export function rememberRing(ring: DOMRect, box: DOMRect): void {
  const room = [ring.top - box.top, box.right - ring.right, box.bottom - ring.bottom, ring.left - box.left];
  try {
    sessionStorage.setItem(storageKey, ring.width > 0 ? `${view()}${room.join("px ")}px` : "");
  } catch {
    // Without storage, the ring glides to its place.
  }
}

export function restoreRing(): void {
  try {
    const room = sessionStorage.getItem(storageKey)?.split(view())[1];
    if (room) document.documentElement.style.setProperty("--ring-room", room);
  } catch {
    // As above.
  }
}
