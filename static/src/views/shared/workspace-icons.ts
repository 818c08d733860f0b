// Icons that only the panels use. A file of their own keeps them out of the first download.

import { svg } from "lit-html";

import { icon } from "./icons";

export const branchIcon = icon(svg`<path d="M3 14h14M6 14c4 0 3-8 7-8h3M13.5 3.5L16.5 6l-3 2.5" />`);
export const jumpIcon = icon(svg`<path d="M3 5l5 5-5 5M9 5l5 5-5 5M17 4v12" />`);
export const jumpBackIcon = icon(svg`<path d="M17 5l-5 5 5 5M11 5l-5 5 5 5M3 4v12" />`);
export const zoomInIcon = icon(svg`<circle cx="9" cy="9" r="5.5" /><path d="M13 13l4 4M6.5 9h5M9 6.5v5" />`);
export const zoomOutIcon = icon(svg`<circle cx="9" cy="9" r="5.5" /><path d="M13 13l4 4M6.5 9h5" />`);
export const fitIcon = icon(svg`<path d="M3 5v10M17 5v10M6 10h8M8 7.5L5.5 10 8 12.5M12 7.5l2.5 2.5-2.5 2.5" />`);
export const followIcon = icon(svg`<path d="M13 4v12M3 10h7M7.5 7l3 3-3 3" /><path class="solid" d="M11 3h4l-2 3z" />`);
export const linksIcon = icon(
  svg`<circle cx="4.5" cy="10" r="2" /><circle cx="15.5" cy="10" r="2" /><path d="M6.5 10h1.5M12 10h1.5M8.8 7.8l2.4 4.4M11.2 7.8l-2.4 4.4" />`,
);
export const timeoutIcon = icon(svg`<circle cx="10" cy="11" r="6" /><path d="M10 11V7.5M8 2.8h4" />`);
export const crashIcon = icon(svg`<path class="solid" d="M11.2 2.5L4.8 11h4.4l-.6 6.5L15.2 9h-4.6z" />`);
export const restartIcon = icon(svg`<path d="M15.5 10a5.5 5.5 0 1 1-1.7-4M14.5 2.8v3.6h-3.6" />`);
