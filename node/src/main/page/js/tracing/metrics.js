// @ts-check
// Application metrics: a list, and a plot of the selected metric's series.
import { html, useMemo } from "../ui.js";
import { useGet } from "../api.js";
import { Chart } from "../chart.js";
import { href, setQuery } from "../route.js";
import { bytes, duration } from "../words.js";
import { Choice, Field, GettingStarted, Outcome, RangeSelect, compact, paletteName, rangeOf, timeAxis, zoomTo } from "./shared.js";

const LINES_MAX = 20;

/** @param {import("./shared.js").ViewProps} properties */
export default function Metrics({ query }) {
  const list = useGet("app-metrics");
  const plot = useGet(query.name ? "app-metrics" : null, { ...rangeOf(query), service: query.service, name: query.name }, { refreshSeconds: 60 });
  /** @type {any[]} */
  const all = list.data?.metrics ?? [];
  const shown = all.filter((metric) => (!query.service || metric.services.includes(query.service)) && metric.name.includes(query.filter || ""));
  return html`<div class="stack tracing"><h1>Application metrics</h1>
    <div class="card filters">
      <${Choice} label="Service" name="service" query=${query} options=${all.flatMap((metric) => metric.services).sort()} />
      <${Field} label="Name contains" name="filter" id="search" wide query=${query} />
      ${query.name && html`<${Field} label="Series contains" name="series" query=${query} />`}<${RangeSelect} query=${query} /></div>
    <${Outcome} of=${query.name ? plot : list} />
    ${plot.data && html`<${Plot} reply=${plot.data} query=${query} />`}
    ${list.data && (all.length === 0 ? html`<${GettingStarted} signal="metrics" />` : html`<section class="card scroll"><table id="app-metrics">
      <thead><tr><th>Metric</th><th>Type</th><th>Unit</th><th class="number">Series</th><th>Services</th><th>Description</th></tr></thead>
      <tbody>${shown.map((metric) => html`<tr key=${metric.name}><td><a href=${href("metrics", [], { ...query, name: metric.name, series: "" })}>${metric.name}</a></td>
        <td>${metric.type}</td><td>${metric.unit}</td><td class="number">${metric.series}</td><td>${metric.services.join(", ")}</td><td class="soft">${metric.description}</td></tr>`)}</tbody>
    </table></section>`)}
  </div>`;
}

/** Names a series by the attributes that tell it from the others. @param {any} series @param {any[]} all */
function labelOf(series, all) {
  const distinct = Object.entries(series.attributes).filter(([key, value]) => all.some((other) => other.attributes[key] !== value));
  return [`${series.service}@${series.node}`, ...distinct.map((pair) => pair.join("="))].join(" ");
}

/** @param {{reply: {series: any[], metrics: any[], stepSeconds: number}, query: import("./shared.js").Query}} properties */
function Plot({ reply: { series, metrics: [metric], stepSeconds }, query }) {
  const statistic = (metric?.type === "histogram" && query.statistic) || "value";
  const seconds = (/** @type {any} */ point) => Date.parse(point.time) / 1000;
  const matching = series.filter((one) => labelOf(one, series).includes(query.series || ""));
  /** @type {number[]} */
  const times = useMemo(() => timeAxis(matching.flatMap((one) => one.points.map(seconds)), stepSeconds), [series, statistic, query.series]);
  if (!times.length) return html`<div class="empty"><h2>No points for ${query.name} in this time range</h2></div>`;
  const lines = matching.slice(0, LINES_MAX).map((one, index) => {
    const values = new Map(one.points.map((/** @type {any} */ point) => [seconds(point), point[statistic]]));
    return { label: labelOf(one, series), colour: paletteName(index), values: times.map((time) => values.get(time) ?? null) };
  });
  const unit = statistic === "count" ? "" : metric.unit;
  const words = (/** @type {number} */ value) => (unit === "s" ? duration(value) : unit === "By" && value >= 1e4 ? bytes(value) : compact(value));
  return html`<section class="card" id="plot"><div class="row apart"><h2>${metric.name}</h2>
    ${metric.type === "histogram" && html`<div class="metrics">${["value", "p50", "p95", "p99", "count"].map((name) =>
      html`<button aria-pressed=${String(name === statistic)} onClick=${() => setQuery({ statistic: name })}>${name === "value" ? "mean" : name}</button>`)}</div>`}</div>
    <${Chart} title=${(metric.description || metric.name) + (metric.type === "counter" ? " (per second)" : "")} times=${times} series=${lines} height=${260}
      range=${[times[0] - stepSeconds / 5, times[times.length - 1] + stepSeconds / 5]} words=${words} onZoom=${zoomTo} />
    ${matching.length > LINES_MAX && html`<p class="soft small">Showing ${LINES_MAX} of ${matching.length} series. Use “Series contains” to choose others.</p>`}
  </section>`;
}
