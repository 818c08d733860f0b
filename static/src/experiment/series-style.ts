// Each series has its own symbol and dash pattern as well as its own color.

export type SeriesStyle = {
  /** The name of a CSS custom property. */
  readonly color: string;
  readonly dash: readonly number[];
  /** An SVG path around the origin, in CSS pixels. */
  readonly symbol: string;
};

const styles: readonly [SeriesStyle, ...SeriesStyle[]] = [
  { color: "--accent", dash: [], symbol: "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0z" },
  { color: "--candidate", dash: [7, 4], symbol: "M-3.6-3.6h7.2v7.2h-7.2z" },
  { color: "--leader", dash: [2, 3], symbol: "M0-5L5 4H-5z" },
  { color: "--term-2", dash: [9, 3, 2, 3], symbol: "M0-5.2L5.2 0L0 5.2L-5.2 0z" },
  { color: "--follower", dash: [4, 4], symbol: "M0 5L5-4H-5z" },
  { color: "--client", dash: [13, 4], symbol: "M-1.5-5h3v3.5h3.5v3h-3.5v3.5h-3v-3.5h-3.5v-3h3.5z" },
];

export function styleOf(series: number): SeriesStyle {
  return styles[series % styles.length] ?? styles[0];
}
