// @ts-check
// A PromQL query over the shared time range, as a chart and a table.
import { html, useState } from "../ui.js";
import { useGet } from "../api.js";
import { Card, Empty, Refusal, Table } from "../parts.js";
import { href, setQuery } from "../route.js";
import { TimeChart } from "../time-chart.js";
import { rangeOf, startEnd, useRanged } from "../time-range.js";
import { QueryBox } from "../tracing/query-box.js";
import { Outcome, compact, paletteName } from "../tracing/shared.js";
import { bytes, clock, span } from "../words.js";
import { PROMQL, useMetricNames } from "./completion.js";
import { AGGREGATIONS, around, grouped, metricsOf, splitLabels } from "./language.js";

/** @typedef {import("../views.js").Query} Query */
/** @typedef {import("../time-range.js").Range} Range */

const ROUTE = "run-prom-ql";
const POINTS = 240;
/** A step shows a series only if it has a sample this recent. */
const LOOKBACK_SECONDS = 300;
const LINES_MAX = 10;
const ROWS_MAX = 200;
const EXAMPLES = {
  "CPU of each host": "gossamer_host_cpu_busy_ratio",
  "Round-trip time of each link": "gossamer_link_rtt_p50_seconds",
  "Requests per second of each service": "sum by (service) (rate(gossamer_service_requests_total[5m]))",
  "Programs and nodes that are down": "up == 0",
};

/** @param {import("../views.js").ViewProps} properties */
export default function PromQl({ query }) {
  const [round, setRound] = useState(0);
  const range = rangeOf(query);
  const run = (/** @type {string} */ q) => {
    setQuery(q === query.q ? {} : { q, by: "", aggregate: "" }, { undoable: q !== query.q });
    setRound(round + 1);
  };
  // Whole hours, so that the lists are not read again at each key.
  const period = { start: Math.floor(range.start / 3600) * 3600, end: range.live ? undefined : range.end };
  return html`<div class="stack tracing"><h1>PromQL</h1>
    <${Card}><${QueryBox} language=${PROMQL} query=${query.q ?? ""} period=${period} onRun=${run} />
      ${query.q && html`<${Grouping} query=${query} range=${range} />`}<//>
    ${query.q ? html`<${Result} key=${round} query=${query} range=${range} />` : html`<${Card} title="Examples">${Object.entries(EXAMPLES).map(([title, q]) =>
      html`<div key=${q} class="example-query"><a href=${href("promql", [], { q })}>${title}</a><code class="soft small">${q}</code></div>`)}<//>`}
  </div>`;
}

/** @param {Query} query */
const labelsOf = (query) => (query.by ? query.by.split(",").map((name) => name.replaceAll("%2C", ",")) : []);

/** Offers the labels of a sample of the series, since the whole result may be too large before it is grouped. @param {{query: Query, range: Range}} properties */
function Grouping({ query, range }) {
  const sample = useGet(ROUTE, { query: around("limitk(100, ", query.q), ...startEnd(range), step_seconds: Math.ceil((range.end - range.start) / 4) });
  const chosen = labelsOf(query);
  const found = (sample.data?.series ?? []).flatMap((/** @type {any} */ series) => Object.keys(series.labels));
  const names = [...new Set([...chosen, ...found])].filter((name) => name !== "__name__").sort();
  const toggle = (/** @type {string} */ name) => {
    const labels = chosen.includes(name) ? chosen.filter((other) => other !== name) : [...chosen, name];
    setQuery({ by: labels.map((one) => one.replaceAll(",", "%2C")).join(","), aggregate: query.aggregate || "sum" });
  };
  return (names.length > 0 || query.aggregate) && html`<div class="grouping" id="grouping" role="group" aria-label="Grouping">
    <select aria-label="Aggregation" value=${query.aggregate ?? ""} onChange=${(/** @type {any} */ event) => setQuery({ aggregate: event.target.value, by: event.target.value && query.by })}>
      <option value="">No grouping</option>${AGGREGATIONS.map((name) => html`<option key=${name} value=${name}>${name}</option>`)}</select>
    <span class="soft">by</span>
    ${names.map((name) => html`<button key=${name} data-label=${name} aria-pressed=${String(chosen.includes(name))} onClick=${() => toggle(name)}>${name}</button>`)}
  </div>`;
}

/** JSON has NaN and the infinities as text. @param {{value?: number | string, histogram: string}} point */
const valueText = ({ value, histogram }) => (typeof value === "number" ? value.toLocaleString("en-US", { maximumSignificantDigits: 6 }) : (value ?? histogram));

/** Says why, as far as that can be told. @param {{names: string[], step: number, partial: boolean}} properties `names` are the query's metrics */
function NoSeries({ names, step, partial }) {
  const stored = useMetricNames(names.length && !partial ? { start: 0 } : null);
  const unknown = names.find((name) => stored && !stored.includes(name));
  if (partial) return html`<${Empty} title="No series on the hosts that answered" />`;
  if (unknown) return html`<${Empty} title=${`No metric is named “${unknown}”`}>Type a part of its name to see those that exist.<//>`;
  return html`<${Empty} title="No matching series">${step > LOOKBACK_SECONDS
    ? `This range is read in steps of ${span(step)}, which miss a series that lasted less. Choose a shorter time range, or remove a condition.`
    : "Remove a condition or choose a longer time range."}<//>`;
}

/** @param {{query: Query, range: Range, route?: string}} properties */
export function Result({ query, range, route = ROUTE }) {
  const text = grouped(query.q, query.aggregate, labelsOf(query));
  const step = Math.max(5, Math.ceil((range.end - range.start) / POINTS));
  const { data, failure, loading, earlier } = useRanged(route, { query: text, step_seconds: step }, range);
  if (!data) return html`<${Outcome} of=${{ data, failure, loading }} />`;
  const notes = [...data.unreached.map((/** @type {any} */ one) => `The series of ${one.node.name} are missing (${one.reason}).`), ...data.warnings, ...data.infos];
  const { shared, own } = splitLabels(data.series.map((/** @type {any} */ series) => series.labels));
  const peak = (/** @type {any[]} */ points) => points.reduce((most, point) => Math.max(most, Math.abs(point.value) || 0), 0);
  /** @type {any[]} */
  const all = data.series.map((/** @type {any} */ series, /** @type {number} */ at) => ({ ...series, name: own[at] || (own.length > 1 ? "(none)" : "value"), peak: peak(series.points) }));
  const highest = new Set([...all].sort((a, b) => b.peak - a.peak).slice(0, LINES_MAX));
  const key = (/** @type {any} */ series) => JSON.stringify(Object.entries(series.labels).sort());
  // The chart draws a row at the end of its step.
  const rows = (/** @type {any} */ series) => series?.points.map((/** @type {any} */ point) => ({ value: point.value, time: new Date(Date.parse(point.time) - step * 1000).toISOString() }));
  const lines = [...all].filter((series) => highest.has(series)).map((series, at) => ({
    label: series.name, colour: paletteName(at), value: (/** @type {any} */ row) => row.value,
    rows: rows(series), earlier: rows(earlier?.series.find((/** @type {any} */ other) => key(other) === key(series))),
  }));
  const inBytes = all.every((series) => series.labels.__name__?.endsWith("_bytes"));
  const format = (/** @type {number} */ value) => (inBytes && value >= 1e4 ? bytes(value) : compact(value));
  const histograms = all.some((series) => series.points.at(-1).histogram);
  return html`<${Refusal} failure=${failure} />
    ${notes.length > 0 && html`<div class="partial" role="status">${notes.map((note) => html`<p key=${note}>◐ ${note}</p>`)}</div>`}
    ${all.length === 0 ? html`<${NoSeries} names=${route === ROUTE ? metricsOf(query.q) : []} step=${step} partial=${data.unreached.length > 0} />`
    : html`<${Card} id="plot"><${TimeChart} title=${shared || text} lines=${lines} height=${260} range=${range} step=${step} format=${format} />
        ${all.length > LINES_MAX && html`<p class="soft small">Showing the ${LINES_MAX} highest of ${all.length} series. Group them to see the rest.</p>`}
        ${histograms && html`<p class="soft small">Native histograms are not drawn. Use histogram_quantile or histogram_count.</p>`}<//>
      <${Card}><${Table} id="series" label="Series" columns=${["Series", { label: "Last value", class: "number" }, { label: "At", class: "number nowrap" }]}
          rows=${all.slice(0, ROWS_MAX).map((series) => ({ key: key(series), cells: [all.length > 1 ? series.name : shared || "value", valueText(series.points.at(-1)), clock(series.points.at(-1).time)] }))} />
        ${all.length > ROWS_MAX && html`<p class="soft small">Showing ${ROWS_MAX} of ${all.length} series.</p>`}<//>`}`;
}
