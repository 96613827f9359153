// @ts-check
// Lists silences, and ends one.
import { html } from "./ui.js";
import { post } from "./api.js";
import { DialogButton, FormDialog } from "./forms.js";
import { maintenanceScope } from "./maintenance.js";
import { clock, count } from "./words.js";

/** @param {Record<string, string>} matchers */
export const matchersText = (matchers) => Object.entries(matchers).map((pair) => pair.join("=")).sort().join(", ");

/** @param {any} silence */
function scopeOf(silence) {
  if (maintenanceScope(silence)) return "Maintenance of " + maintenanceScope(silence);
  const others = silence.alternatives.length ? ` and ${count(silence.alternatives.length, "other alert")}` : "";
  return (silence.expressions.length ? silence.expressions.join(", ") : matchersText(silence.matchers)) + others;
}

/** @param {any} silence */
const termsOf = ({ startsAt, endsAt, createdBy, comment }) =>
  `From ${clock(startsAt)} until ${clock(endsAt)}${createdBy && ", by " + createdBy}${comment && ": " + comment}`;

/** @param {{list: any[], onChange?: () => void}} props */
export function SilenceList({ list, onChange }) {
  return html`<ul class="list silences">${list.map((one) => html`<li key=${one.id} data-silence=${one.id}>
    <div class="wrap">${scopeOf(one)}<div class="soft small">${termsOf(one)}</div></div>
    <${DialogButton} role="operator" label="End silence" dialog=${(/** @type {() => void} */ close) => html`<${EndSilence} silence=${one} onChange=${onChange} close=${close} />`} /></li>`)}</ul>`;
}

/** @param {{silence: any, onChange?: () => void, close: () => void}} props */
function EndSilence({ silence, onChange, close }) {
  return html`<${FormDialog} title="End this silence?" action="End silence" danger send=${() => post("expire-silence", { id: silence.id }).then(onChange)} close=${close}>
    <p class="wrap"><b>${scopeOf(silence)}</b></p><p class="soft wrap">${termsOf(silence)}</p>
    ${silence.alternatives.map((/** @type {any} */ { matchers }) => html`<p class="soft small wrap">Also ${matchersText(matchers)}</p>`)}
    <p>What still fails is then sent.</p><//>`;
}
