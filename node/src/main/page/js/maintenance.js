// @ts-check
// Muting a host and the outages that it explains, or the whole mesh, for a time.
import { html, useSignals } from "./ui.js";
import { post } from "./api.js";
import { DURATIONS, DialogButton, FormDialog, Input, Select } from "./forms.js";
import { refresh, silences } from "./live.js";
import { userName } from "./login.js";
import { clock } from "./words.js";

/** The only matcher of a silence that is a maintenance. Its value is a host's name, or a star. */
const LABEL = "(maintenance)";

/** @param {any} silence @returns {string} empty for an ordinary silence */
export const maintenanceScope = (silence) => (silence.matchers[LABEL] === "*" ? "the whole mesh" : silence.matchers[LABEL] ?? "");

/** @param {string} node */
const currentOf = (node) => silences.value.find((/** @type {any} */ one) => one.matchers[LABEL] === (node || "*"));

/** @param {{node?: string}} props a host's name; none for the whole mesh */
export function MaintenanceButton({ node = "" }) {
  useSignals(silences);
  const label = currentOf(node) ? "End maintenance" : "Maintenance";
  return html`<${DialogButton} role="operator" id="maintenance" label=${label} dialog=${(/** @type {() => void} */ close) => html`
    <${MaintenanceDialog} node=${node} ends=${Boolean(currentOf(node))} close=${close} />`} />`;
}

/** @param {{node: string, ends: boolean, close: () => void}} props */
function MaintenanceDialog({ node, ends, close }) {
  const send = (/** @type {import("./forms.js").Fields} */ { seconds, comment }) =>
    post("maintenance", { node, forSeconds: Number(seconds ?? 0), by: userName(), comment }).then(() => refresh());
  const action = ends ? "End maintenance" : "Begin maintenance";
  return html`<${FormDialog} title=${`${action}: ${node || "the whole mesh"}`} action=${action} send=${send} close=${close}>
    <p class="soft">${node ? "The alerts of this host, and the outages that it explains, are" : "Alerts are"} not sent during a maintenance. What still fails at its end pages.</p>
    ${!ends && html`<${Select} label="For" name="seconds" value="900" options=${DURATIONS} /><${Input} label="Comment (optional)" name="comment" maxlength="256" />`}<//>`;
}

/** @param {{node?: string}} props without a host, every maintenance is shown */
export function MaintenanceNotice({ node }) {
  useSignals(silences);
  return silences.value.filter((/** @type {any} */ one) => maintenanceScope(one) && (!node || ["*", node].includes(one.matchers[LABEL])))
    .map((/** @type {any} */ one) => html`<p class="partial maintenance" key=${one.id}>
      Maintenance of ${maintenanceScope(one)} until ${clock(one.endsAt)}${one.comment && ": " + one.comment}</p>`);
}
