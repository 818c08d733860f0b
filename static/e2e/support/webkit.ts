// WebKitGTK on a virtual display. Playwright can drive only a WebKit of its own, so this uses WebDriver.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { Capabilities, WebDriver } from "selenium-webdriver";
import { PATIENCE } from "./stream";

// These are directories, which only CommonJS can import.
const load = createRequire(import.meta.url);

export async function inWebKit(body: (driver: WebDriver) => Promise<void>): Promise<void> {
  const { Executor, HttpClient }: typeof import("selenium-webdriver/http") = load("selenium-webdriver/http");
  const { DriverService }: typeof import("selenium-webdriver/remote") = load("selenium-webdriver/remote");
  const screen = spawn("Xvfb", ["-displayfd", "1", "-screen", "0", "1440x900x24"], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  const [display] = await once(screen.stdout, "data", { signal: AbortSignal.timeout(PATIENCE) });
  const env = {
    ...(process.env as Record<string, string>),
    DISPLAY: `:${String(display).trim()}`,
    GDK_BACKEND: "x11",
    WEBKIT_DISABLE_COMPOSITING_MODE: "1",
  };
  const service = new DriverService.Builder("WebKitWebDriver").setHostname("127.0.0.1").setEnvironment(env).build();
  try {
    const executor = new Executor(new HttpClient(await service.start(PATIENCE)));
    const driver = WebDriver.createSession(executor, new Capabilities());
    await driver.manage().setTimeouts({ implicit: PATIENCE });
    await body(driver).finally(() => driver.quit());
  } finally {
    await service.kill();
    screen.kill();
  }
}
