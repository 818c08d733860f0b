// A course platform's frame can be taller than the window and start far below its top. Moodle's is at least 680 px high, under the
// course's headings. A lesson has its buttons at the bottom, so the launch page uses only as much height as fits, and scrolls there.

/** How far down the window a platform's fixed header may reach. */
const tallestHeader = 200;

export function fitPlatformWindow(): void {
  const frame = window.frameElement as HTMLElement | null; // null in another site's frame, or in a new window
  if (frame === null) return;
  // Returns how much of the frame's top the platform's fixed header covers.
  const reveal = (): number => {
    frame.scrollIntoView({ block: "start" });
    const { left, width, top } = frame.getBoundingClientRect();
    const isFree = (y: number): boolean => frame.ownerDocument.elementFromPoint(left + width / 2, y) === frame;
    let header = 0;
    while (header < tallestHeader && !isFree(Math.max(top, header) + 1)) header++;
    if (header === tallestHeader) return 0; // something else is in the way, such as a dialog
    frame.style.scrollMarginTop = `${header}px`;
    frame.scrollIntoView({ block: "start" });
    return header;
  };
  const header = frame.getBoundingClientRect().bottom > parent.innerHeight ? reveal() : 0;
  const resize = (): void => {
    document.body.style.maxHeight = `${parent.innerHeight - header}px`;
  };
  resize();
  parent.addEventListener("resize", resize);
  addEventListener("pagehide", () => parent.removeEventListener("resize", resize));
}
