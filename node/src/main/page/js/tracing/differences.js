// @ts-check
// The attributes that set a selection of spans apart from the others.
import { html } from "../ui.js";
import { percent } from "../words.js";
import { whole } from "./shared.js";

const FIELDS_MAX = 8;
const VALUES_MAX = 2;
/** Smaller differences between the two shares are not shown. */
const SCORE_MIN = 0.1;

/** @param {{comparison: any, onFilter: (condition: string) => void}} props */
export function Differences({ comparison: { selection, baseline, fields }, onFilter }) {
  if (!Number(selection)) return html`<p class="soft">The selection has no spans.</p>`;
  if (!Number(baseline)) return html`<p class="soft">Every matching span is selected, so there is nothing to compare with.</p>`;
  const telling = fields.filter((/** @type {any} */ one) => one.score >= SCORE_MIN).slice(0, FIELDS_MAX);
  const bar = (/** @type {string} */ style, /** @type {number} */ share) => html`<span><i class=${style} style=${{ width: share * 100 + "%" }}></i></span><span class="number soft">${percent(share)}</span>`;
  return html`${telling.length ? html`<div class="differences">${telling.map((/** @type {any} */ { field, values }) => html`<div key=${field}><h3><code>${field}</code></h3>
      ${values.slice(0, VALUES_MAX).map((/** @type {any} */ one) => html`<div class="share">
        <button class="value" disabled=${!one.value.literal} title="Add to the query" onClick=${() => onFilter(`${field} = ${one.value.literal}`)}>${one.value.text || "(empty)"}</button>
        ${bar("inside", one.selection / selection)}${bar("outside", one.baseline / baseline)}</div>`)}</div>`)}</div>`
    : html`<p class="soft">No attribute sets these spans apart.</p>`}
    <div class="legend"><span><i class="swatch inside"></i>Share of ${whole(selection)} selected spans</span><span><i class="swatch outside"></i>Share of ${whole(baseline)} others</span></div>`;
}
