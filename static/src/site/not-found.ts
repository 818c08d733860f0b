// The script of 404.html, which a host serves at any depth. It links to the site, which is in one of the URL's directories.

async function findBase(siteFile: string): Promise<string | undefined> {
  const directories = location.pathname.split("/").slice(0, -1);
  const bases = directories.map((_, i) => location.origin + directories.slice(0, i + 1).join("/"));
  // The top comes first, because the site is seldom more than one directory deep.
  for (const base of bases) {
    const response = await fetch(base + siteFile, { method: "HEAD" }).catch(() => undefined);
    // Some hosts answer any path with a page.
    if (response?.ok && !response.headers.get("content-type")?.includes("html")) return base;
  }
  return undefined;
}

void findBase(document.documentElement.dataset["siteFile"] ?? "").then((base = location.origin) => {
  for (const link of document.querySelectorAll("a")) {
    link.href = base + link.dataset["path"];
    link.parentElement?.removeAttribute("hidden");
  }
});
