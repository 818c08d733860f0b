// A page's first number format loads the browser's locale data, which takes tens of milliseconds.

/** Call it while the page is waiting for its script anyway. The delay lets the page send its requests first. */
export function loadLocaleData(): void {
  setTimeout(() => new Intl.NumberFormat(document.documentElement.lang).format(0), 100);
}
