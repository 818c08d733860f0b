import assert from "node:assert/strict";
import { afterEach, test } from "node:test";

import { defaultWay, urlAt } from "./class-url";

function openPage(origin: string, url?: string): void {
  const dataset = { base: "/raft", url };
  Object.assign(globalThis, { document: { documentElement: { dataset } }, location: { origin } });
}

afterEach(() => {
  for (const name of ["document", "location"]) Reflect.deleteProperty(globalThis, name);
});

const privateLink = (frameUrl: string): string => urlAt(defaultWay({ url: frameUrl }), "/teach/key");

test("a class's URLs have the base path, also on the local network", () => {
  openPage("http://laptop.local:8080");
  const asked = { url: "http://laptop.local:8080/raft/class/CODE", kind: "asked" };
  assert.equal(urlAt(asked, "/class"), "http://laptop.local:8080/raft/class");
  const wifi = { url: "http://192.168.1.20:8080/raft/class/CODE", kind: "wifi" };
  assert.equal(urlAt(wifi, "/class"), "http://192.168.1.20:8080/raft/class");
});

test("the private link ignores the origin in the class's frame, unless the page's own is localhost", () => {
  openPage("https://example.edu");
  assert.equal(privateLink("http://example.edu/raft/class/CODE"), "https://example.edu/raft/teach/key");
  openPage("https://localhost:8443");
  assert.equal(privateLink("http://localhost:8080/raft/class/CODE"), "https://localhost:8443/raft/teach/key");
  openPage("http://localhost:8080");
  assert.equal(privateLink("http://192.168.1.20:8080/raft/class/CODE"), "http://192.168.1.20:8080/raft/teach/key");
  openPage("http://localhost:8080", "https://example.edu/raft");
  assert.equal(privateLink("https://example.edu/raft/class/CODE"), "https://example.edu/raft/teach/key");
});
