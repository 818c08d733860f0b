// What must never happen during a visit, whatever the test is about: a request to another host or beside the playground, an error or
// a warning on the console (a breach of the content security policy is one), an exception nobody caught.

import type { BrowserContext, ConsoleMessage, Page, Request, WebError, WebSocket } from "playwright-core";

export class Watch {
  readonly #host: string;
  readonly #program: URL;
  readonly #troubles: string[] = [];
  readonly #expected: RegExp[] = [];

  readonly #context: BrowserContext;
  readonly #heard = {
    request: (request: Request): void => this.#requested(request.url()),
    console: (message: ConsoleMessage): void => {
      if (message.type() === "error" || message.type() === "warning") {
        this.#note(`console ${message.type()}: ${message.text()}`);
      }
    },
    weberror: (error: WebError): void => this.#note(`uncaught: ${error.error().stack ?? error.error().message}`),
    page: (page: Page): void => void page.on("websocket", this.#opened),
  };
  readonly #opened = (socket: WebSocket): void => this.#requested(socket.url());

  private constructor(page: Page, url: string, program: string) {
    this.#host = new URL(url).host;
    this.#program = new URL(program);
    this.#context = page.context();
    this.#context.on("request", this.#heard.request);
    this.#context.on("console", this.#heard.console);
    this.#context.on("weberror", this.#heard.weberror);
    this.#context.on("page", this.#heard.page);
    this.#heard.page(page);
  }

  /** over watches the context of a page, whose pages may talk to the host of url only, and there, if the program is served below a path, only below that. */
  static over(page: Page, url: string, program: string): Watch {
    return new Watch(page, url, program);
  }

  /** end stops watching. */
  end(): void {
    this.#context.off("request", this.#heard.request);
    this.#context.off("console", this.#heard.console);
    this.#context.off("weberror", this.#heard.weberror);
    this.#context.off("page", this.#heard.page);
    for (const page of this.#context.pages()) page.off("websocket", this.#opened);
  }

  /** expect says which troubles the test is about to cause itself. */
  expect(...troubles: readonly RegExp[]): void {
    this.#expected.push(...troubles);
  }

  /** troubles is what happened and was not expected. */
  get troubles(): readonly string[] {
    return this.#troubles.filter((trouble) => !this.#expected.some((expected) => expected.test(trouble)));
  }

  #requested(url: string): void {
    const { host, protocol, pathname } = new URL(url);
    if (host !== this.#host && protocol !== "data:" && protocol !== "blob:") {
      this.#note(`request to another host: ${url}`);
    }
    if (host === this.#program.host && !`${pathname}/`.startsWith(this.#program.pathname.replace(/\/?$/, "/"))) {
      this.#note(`request beside the playground: ${url}`);
    }
  }

  #note(trouble: string): void {
    this.#troubles.push(trouble);
  }
}
