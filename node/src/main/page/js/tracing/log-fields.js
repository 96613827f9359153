// @ts-check
// The most common values of a field in all matching logs. A click adds a value to the search.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { Card } from "../parts.js";
import { href, setQuery } from "../route.js";
import { Outcome, whole } from "./shared.js";

const USUAL = ["service_name", "node", "level"];

/** @param {string} key */
export const labelName = (key) => key.replace(/\W/g, "_").replace(/^(?=\d)/, "_");

/** The fields on offer are those of the lines shown. @param {{logs: any[], filter: Record<string, unknown>, query: import("./shared.js").Query}} properties */
export function LogFields({ logs, filter, query }) {
  const field = query.field || USUAL[0];
  const top = useGet("log-values", { ...filter, field });
  const found = logs.flatMap((log) => Object.keys({ ...log.resource, ...log.attributes, ...log.extracted })).map(labelName).sort();
  const narrowed = (/** @type {string} */ operator, /** @type {string} */ value) =>
    href("logs", [], { ...query, q: `${query.q ?? ""} | ${top.data.label}${operator}${JSON.stringify(value)}`.trim() });
  const { values = [], recordsWithField, distinctValues } = top.data ?? {};
  return html`<${Card} id="log-fields">
    <label class="field">Top values of<select name="field" value=${field} onChange=${(/** @type {any} */ event) => setQuery({ field: event.target.value })}>
      ${[...new Set([...USUAL, ...found, field])].map((name) => html`<option key=${name} value=${name}>${name}</option>`)}</select></label>
    <${Outcome} of=${top} />
    <ul>${values.map((/** @type {any} */ one) => html`<li key=${one.value} style=${{ backgroundSize: `${(100 * one.records) / recordsWithField}% 2px` }}>
      <a href=${narrowed("=", one.value)} title=${"Only " + one.value}>${one.value}</a><span class="soft">${whole(one.records)}</span>
      <a href=${narrowed("!=", one.value)} title="Exclude" aria-label=${"Exclude " + one.value}>−</a></li>`)}</ul>
    ${distinctValues === 0 && html`<p class="soft small">No matching record has this field.</p>`}
    ${distinctValues > values.length && html`<p class="soft small">Showing ${values.length} of ${whole(distinctValues)} values.</p>`}<//>`;
}
