// Fails on CSS that browsers of late 2021 lack, the oldest that are supported, unless it stands in an @supports. Their
// fallback is what stands before it, or outside.

import css from "@eslint/css";

/** The year of these browsers. */
export const OLDEST = 2021;

/** esbuild writes it as they read it: see bundle.ts. */
const lowered = { selectors: ["nesting"], properties: ["appearance", "print-color-adjust", "user-select"] };

/** Without it the page is whole and readable. */
const spared = {
  // How things scroll, wrap and are selected; what the system chooses; the colour of a slider.
  properties: ["accent-color", "color-scheme", "forced-color-adjust", "overscroll-behavior", "overscroll-behavior-x", "resize", "scrollbar-width", "text-wrap", "zoom"],
  mediaConditions: ["prefers-contrast", "forced-colors"],
  // The paper size of a certificate; rows of a panel that are rearranged to fit its size, and wrap otherwise.
  atRules: ["page", "container"],
  // It stands after hidden.
  propertyValues: { overflow: ["clip"] },
  // older.css has something for them.
  selectors: ["backdrop", "focus-visible"],
};

/** They have it, but for a special case that the page doesn't need. */
export const had = {
  properties: ["outline", "paint-order"],
  propertyValues: { "align-self": ["start", "end"], "overflow-wrap": ["anywhere"] },
};

export default [
  {
    files: ["css/*.css"],
    language: "css/css",
    plugins: { css },
    rules: {
      "css/use-baseline": [
        "error",
        {
          available: OLDEST,
          allowAtRules: spared.atRules,
          allowSelectors: [...lowered.selectors, ...spared.selectors],
          allowProperties: [...lowered.properties, ...spared.properties, ...had.properties],
          allowMediaConditions: spared.mediaConditions,
          allowPropertyValues: { ...spared.propertyValues, ...had.propertyValues },
        },
      ],
    },
  },
];
