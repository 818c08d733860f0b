// Fields of a dialog's form.

import { html, type TemplateResult } from "lit-html";

/** numberField is a field for a number between two others; in steps, if it is whole. */
export function numberField(
  name: string,
  label: string,
  value: number,
  least: number,
  most: number,
  step: "1" | "any" = "any",
  first = false,
): TemplateResult {
  return html`<label>${label}<input type="number" name=${name} ?autofocus=${first} required min=${least} max=${most} step=${step} value=${value} inputmode=${step === "any" ? "decimal" : "numeric"} /></label>`;
}

/** entered reads a text field. */
export function entered(form: FormData, name: string): string {
  const value = form.get(name);
  return typeof value === "string" ? value : "";
}
