/** Defines the element pg-experiment. Its script includes the plotting library, so only pages that show an experiment load it. */
export async function loadExperiment(): Promise<void> {
  await import(new URL("experiment.js", import.meta.url).href);
}
