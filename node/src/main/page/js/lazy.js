// @ts-check
// Loads registered views and panels on first use.
import { html, useEffect, useErrorBoundary, useState } from "./ui.js";

/** @typedef {import("./views.js").Part} Part */

/** @type {Map<Part, Function>} */
const components = new Map();

/** @param {{part: Part, props?: object}} properties */
export function Lazy({ part, props = {} }) {
  const [outcome, setOutcome] = useState(null);
  const [crash] = useErrorBoundary((/** @type {Error} */ error) => console.error(error));
  useEffect(() => {
    if (components.has(part)) return;
    part.load().then(
      (module) => {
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
  if (component && !crash) return html`<${component} ...${props} />`;
  if (!crash && outcome?.failed !== part) return null;
  return html`<div class="refused" role="alert">${crash ? "Failed to draw this view: " + crash.message : "Failed to load this view from the node"}. <button onClick=${() => location.reload()}>Reload</button></div>`;
}
