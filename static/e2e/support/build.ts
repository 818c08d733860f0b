// Drives the page on which a learner builds Raft.

import type { Page } from "playwright-core";

export async function verdict(page: Page): Promise<string> {
  await page.locator('body[data-state="done"]').waitFor();
  return page.locator('#task [role="status"]').innerText();
}

/** Replaces the code, and returns the verdict. */
export async function paste(page: Page, code: string): Promise<string> {
  await page.locator(".cm-content").press("ControlOrMeta+a");
  const checking = page.locator('body[data-state="checking"]');
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.activeElement?.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, code);
  await checking.waitFor({ state: "detached" });
  return verdict(page);
}

export async function openStage(page: Page, stage: number): Promise<string> {
  await page
    .locator("#task nav button")
    .nth(stage - 1)
    .click();
  return verdict(page);
}
