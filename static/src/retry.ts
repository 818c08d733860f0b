// Repeats the request behind an error page, if the server refused it only because it was overloaded.

const form = document.querySelector("form#retry") as HTMLFormElement;
const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];

function retry(): void {
  if (form.hasAttribute("method")) HTMLFormElement.prototype.submit.call(form);
  else location.reload();
}

// After Back, a form has probably been accepted already.
if (navigation?.type !== "back_forward" || !form.hasAttribute("method")) {
  form.querySelector("p")?.removeAttribute("hidden");
  // The jitter keeps a lecture hall from coming back all at once.
  setTimeout(retry, Number(form.dataset["seconds"]) * 1000 * (1 + Math.random()));
}

export {};
