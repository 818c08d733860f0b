// The only uncompressed script of an exported figure: it unpacks and starts the rest (see internal/export/figure). If a
// browser can't do that, the figure's still image stays.

type Payload = { readonly style: string; readonly script: string };

async function unpack(): Promise<void> {
  const packed = document.getElementById("payload");
  const views = document.querySelector<HTMLTemplateElement>("template#views");
  const still = document.getElementById("still");
  if (packed === null || views === null || still === null || !("DecompressionStream" in window)) return;
  const { DecompressionStream } = window as unknown as {
    DecompressionStream: new (format: "gzip") => TransformStream<Uint8Array, Uint8Array>;
  };
  still.hidden = true;
  try {
    const bytes = Uint8Array.from(atob(packed.textContent ?? ""), (c) => c.charCodeAt(0));
    const stream = new Response(bytes).body?.pipeThrough(new DecompressionStream("gzip"));
    const text = await new Response(stream).text();
    const { style, script } = JSON.parse(text) as Payload;
    packed.textContent = text; // the script reads the run from here
    document.head.append(Object.assign(document.createElement("style"), { textContent: style }));
    still.replaceWith(views.content);
    document.body.append(Object.assign(document.createElement("script"), { textContent: script }));
  } finally {
    still.hidden = false;
  }
}

void unpack();

export {};
