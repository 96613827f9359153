// @ts-check
// Loads registered views and panels on first use.
import { html, useEffect, useState } from "./ui.js";
import { PANELS } from "./views.js";

/** @typedef {import("./views.js").Part} Part */

/** @type {Map<string, Promise<unknown>>} */
const sheets = new Map();
/** @type {Map<Part, Function>} */
const components = new Map();

/** @param {string} name relative to index.html */
function loadStyle(name) {
  if (!sheets.has(name)) {
    const sheet = document.createElement("link");
    sheet.rel = "stylesheet";
    sheet.href = new URL("../" + name, import.meta.url).href;
    sheets.set(name, new Promise((resolve, reject) => Object.assign(sheet, { onload: resolve, onerror: reject })));
    document.head.append(sheet);
  }
  return sheets.get(name);
}

/** @param {{part: Part, props?: object}} properties */
export function Lazy({ part, props = {} }) {
  const [outcome, setOutcome] = useState(null);
  useEffect(() => {
    if (components.has(part)) return;
    Promise.all([part.load?.(), part.css && loadStyle(part.css)]).then(
      ([module]) => {
        components.set(part, module[part.component || "default"]);
        setOutcome({});
      },
      (cause) => {
        console.error(cause);
        setOutcome({ failed: part });
      },
    );
  }, [part]);
  const component = components.get(part);
  if (component) return html`<${component} ...${props} />`;
  if (outcome?.failed !== part) return null;
  return html`<div class="refused" role="alert">Failed to load this view from the node. <button onClick=${() => location.reload()}>Reload</button></div>`;
}

/** @param {{slot: string, props?: object}} properties */
export function Panels({ slot, props }) {
  return PANELS.filter((panel) => panel.slot === slot).map((part, index) => html`<${Lazy} key=${slot + index} part=${part} props=${props} />`);
}
