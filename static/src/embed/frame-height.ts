// Some sites, such as Astro Starlight, give iframes `height: auto`, which overrides the height attribute. An inline style would
// win, but React rejects one in MDX. So an embed that shares its page's origin sets that style itself.

/** What an iframe measures without a height. */
const defaultHeight = 150;

/** Restores the frame's height attribute if the frame has collapsed. Any other height is the page's own choice. */
export function keepFrameHeight(): void {
  const frame = frameElement as HTMLElement | null; // null in another site's frame
  const height = /^(\d+)(px)?$/.exec(frame?.getAttribute("height") ?? "")?.[1];
  if (frame === null || height === undefined) return;
  const restore = (): void => {
    if (frame.clientHeight === defaultHeight && frame.style.height === "") frame.style.height = `${height}px`;
  };
  restore();
  // A frame in a closed tab or <details> has no size yet.
  addEventListener("resize", restore);
}
