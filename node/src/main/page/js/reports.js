// @ts-check
// Availability over a past period, with links to the report and the exports of the same selection.
import { html, useState } from "./ui.js";
import { get, url, useGet } from "./api.js";
import { Heading, Refusal, Table, Unreached, number } from "./parts.js";
import { setQuery } from "./route.js";
import { Term } from "./terms.js";
import { rangeOf, sinceUntil } from "./time-range.js";
import { duration } from "./words.js";

/** @typedef {Record<string, string>} Query */

const GROUPS = { zone: "Zone", site: "Site", region: "Region", node: "Node" };
const FORMATS = { csv: "CSV", jsonl: "JSON Lines", parquet: "Parquet" };
const ROWS_MAX = 200;

/**
 * A drop-down that is bound to a query parameter.
 * @param {{label: string, name: string, value: string, options: Query}} props
 */
export function Choice({ label, name, value, options }) {
  const all = value in options ? options : { ...options, [value]: value };
  return html`<label>${label + " "}<select name=${name} value=${value} onChange=${(/** @type {any} */ event) => setQuery({ [name]: event.target.value, until: "" })}>
    ${Object.entries(all).map(([key, text]) => html`<option key=${key} value=${key}>${text}</option>`)}
  </select></label>`;
}

/**
 * A percentage that never rounds a fault away to 0% or 100%.
 * @param {number | undefined} ratio
 * @param {number} decimals
 */
export function share(ratio, decimals) {
  if (ratio === undefined) return "no data";
  if (ratio === 0 || ratio === 1) return ratio * 100 + "%";
  const scale = 10 ** decimals;
  const units = Math.floor(ratio * 100 * scale + 1e-9);
  return (units ? "" : "<") + (Math.max(1, units) / scale).toFixed(decimals) + "%";
}

/** @param {{groups: any[]}} props */
function Groups({ groups }) {
  if (!groups.length) return html`<p class="soft">No measurements match in this period.</p>`;
  const worst = [...groups].sort((a, b) => (a.total.availabilityRatio ?? 0) - (b.total.availabilityRatio ?? 0)).slice(0, ROWS_MAX);
  const figures = ["Links", "Availability", "Loss", html`<${Term} name="RTT" /> p50`, "RTT p99", html`<${Term} name="coverage">Coverage<//>`];
  return html`<${Table} id="availability" label="Availability" columns=${["From", "To", ...figures.map((label) => number(label))]}
    rows=${worst.map(({ from, to, links, total }) => ({ key: from + " " + to, cells: [from, to, links, share(total.availabilityRatio, 3),
      share(total.lossRatio, 3), duration(total.rttP50Seconds), duration(total.rttP99Seconds), share(total.coverageRatio, 1)] }))} />
  <p class="soft small">Lowest availability first${groups.length > ROWS_MAX ? `, ${ROWS_MAX} of ${groups.length}` : ""}. Time without measurements lowers coverage and never counts as uptime.</p>`;
}

/** @param {{query: Query}} props */
export default function Reports({ query }) {
  const period = { ...sinceUntil(rangeOf(query)), ...(query.until && { until: query.until }) };
  const selection = { ...period, from: query.from, to: query.to };
  const { data, failure, loading } = useGet("aggregate", { ...selection, by: query.by }, { timeoutSeconds: 300 });
  const [refused, setRefused] = useState(null);
  const hosts = { from: query.from, to: query.to }, key = JSON.stringify(hosts);
  // A browser would save the node's refusal as the file. Reading the whole period can take minutes, so a short one is tried.
  const follow = (/** @type {any} */ event) => {
    if (data || !/[?&](from|to)=/.test(event.currentTarget.href)) return;
    event.preventDefault();
    const link = event.currentTarget.cloneNode();
    get("aggregate", { ...hosts, since: "10s" }, 30).then(() => link.click(), (reason) => {
      setRefused({ key, reason });
      scrollTo(0, 0);
    });
  };
  const tables = { Links: selection, Targets: selection, Alerts: period, Spans: period };
  return html`<div class="stack">
    <${Heading} title="Reports" note="Availability of links">
      <a class="button" href=${url("report", selection)} target="_blank" rel="noopener" onClick=${follow}>Open full report</a>
      <a class="button" href=${url("report", { ...selection, format: "pdf" })} download="" onClick=${follow}>Download PDF</a>
    <//>
    <section class="card stack">
      <div class="filters">
        <${Choice} label="Group by" name="by" value=${query.by || "zone"} options=${GROUPS} />
        ${Object.entries({ from: "From ", to: "To " }).map(([name, label]) => html`<label>${label}<input type="text" name=${name} key=${query[name]} defaultValue=${query[name] || ""}
          placeholder="zone=eu, tag=role=db" onChange=${(/** @type {any} */ event) => setQuery({ [name]: event.target.value })} /></label>`)}
      </div>
      <${Refusal} failure=${failure ?? (!data && refused?.key === key ? refused.reason : null)} />
      ${loading && html`<p class="soft" role="status">Reading history…</p>`}
      ${data && !failure && html`<${Unreached} nodes=${data.unreached} /><${Groups} groups=${data.groups || []} />`}
    </section>
    <section class="card stack">
      <h2>Export this period</h2>
      <${Table} label="Exports" columns=${["Data", ...Object.values(FORMATS)]} rows=${Object.entries(tables).map(([table, parameters]) => ({ cells: [
        table, ...Object.entries(FORMATS).map(([extension, text]) => html`
          <a href=${url(`export/${table.toLowerCase()}.${extension}`, parameters)} download="" onClick=${follow} aria-label=${`${table} as ${text}`}>${text}</a>`)] }))} />
    </section>
  </div>`;
}
