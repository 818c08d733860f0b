/** post submits a form, and leaves this page for the response. */
export function post(url: string, fields: Readonly<Record<string, string>> = {}): void {
  const form = Object.assign(document.createElement("form"), { method: "post", action: url, hidden: true });
  for (const [name, value] of Object.entries(fields)) {
    form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
  }
  document.body.append(form);
  form.submit();
}
