// @ts-check
// Draws a page's Mermaid diagrams. The library is large, so only a page with a diagram loads it.
// A diagram that cannot be drawn stays as its source text.

/** @typedef {{ initialize(options: object): void, render(id: string, source: string): Promise<{ svg: string }> }} Mermaid */

/** @type {(mermaid: Mermaid, blocks: Element[]) => Promise<void>} */
async function drawDiagrams(mermaid, blocks) {
  mermaid.initialize({ startOnLoad: false, suppressErrorRendering: true, theme: "neutral", sequence: { wrap: true, width: 200, mirrorActors: false } });
  await Promise.all(blocks.map(async (block, index) => {
    const figure = document.createElement("figure");
    figure.className = "diagram";
    figure.innerHTML = (await mermaid.render(`diagram-${index}`, block.textContent ?? "")).svg;
    block.closest("pre")?.replaceWith(figure);
  }));
}

const diagramBlocks = [...document.querySelectorAll("code.language-mermaid")];
if (diagramBlocks.length > 0 && document.currentScript instanceof HTMLScriptElement) {
  const library = document.createElement("script");
  library.src = new URL("mermaid/mermaid.tiny.js", document.currentScript.src).href;
  library.addEventListener("load", () => drawDiagrams(Reflect.get(window, "mermaid"), diagramBlocks));
  document.head.append(library);
}
