// Saves a file, and names the ways in which a download can end.

export type Download = "saved" | "overBudget" | "failed";

/** The status with which the server refuses a request that needs too much work. */
const overBudget = 422;

/** Saves a blob under a file name. */
export function saveBlob(blob: Blob, name: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/** Classifies a response that is not OK. */
export function failureOf(response: Response): Download {
  return response.status === overBudget ? "overBudget" : "failed";
}
