// @ts-check
// The filter by deployment that services, traces, logs and metrics share.
import { html } from "../ui.js";
import { Choice } from "./shared.js";

const LABELS = { environment: "Environment", namespace: "Namespace", version: "Version", zone: "Zone" };

/**
 * Shows the filters that are set, and offers those that would change the result.
 * @param {{query: import("../views.js").Query, values?: Record<string, string[]>, resets?: import("../views.js").Query}} props
 */
export function DeploymentChoices({ query, values, resets }) {
  return Object.entries(LABELS).filter(([name]) => query[name] || values?.[name + "s"].length > 1)
    .map(([name, label]) => html`<${Choice} key=${name} label=${label} name=${name} query=${query} options=${values?.[name + "s"]} resets=${resets} />`);
}
