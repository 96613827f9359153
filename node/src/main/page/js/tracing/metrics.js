// @ts-check
// Application metrics: a list, and a plot of the selected metric's series.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { Empty, Table, number } from "../parts.js";
import { TimeChart } from "../time-chart.js";
import { rangeOf, useRanged } from "../time-range.js";
import { href, setQuery } from "../route.js";
import { bytes, duration } from "../words.js";
import { DeploymentChoices } from "./deployment.js";
import { Choice, Field, GettingStarted, Outcome, compact, paletteName, unavailable, useInView } from "./shared.js";

const LINES_MAX = 20;
/** How often SDKs export by default; points this far apart are still joined. */
const EXPORT_SECONDS = 60;

/** In any case. @param {string} text @param {string} [part] */
const contains = (text, part = "") => text.toLowerCase().includes(part.toLowerCase());

/** @param {import("./shared.js").ViewProps} properties */
export default function Metrics({ query }) {
  // Metrics are stored without their version and zone.
  const deployment = { environment: query.environment, namespace: query.namespace };
  const list = useGet("app-metrics", deployment);
  const range = rangeOf(query);
  const plot = useRanged(query.name ? "app-metrics" : null, { ...deployment, service: query.service, name: query.name }, range);
  const result = useInView(plot.data && query.name);
  const filtered = query.service || query.filter || Object.values(deployment).some(Boolean);
  /** @type {any[]} */
  const all = list.data?.metrics ?? [];
  const shown = all.filter((metric) => (!query.service || metric.services.includes(query.service)) && contains(metric.name, query.filter));
  return html`<div class="stack tracing"><h1>Application metrics</h1>
    <div class="card filters">
      <${Choice} label="Service" name="service" query=${query} options=${all.flatMap((metric) => metric.services).sort()} />
      <${DeploymentChoices} query=${deployment} />
      <${Field} label="Name contains" name="filter" id="search" wide query=${query} />
      ${query.name && html`<${Field} label="Series contains" name="series" query=${query} />`}</div>
    ${(query.version || query.zone) && html`<p class="partial" role="status">◐ Metrics have no version or zone, so these are of all.</p>`}
    <${Outcome} of=${query.name ? plot : list} />
    ${plot.data && html`<div class="in-view" ref=${result}><${Plot} reply=${plot.data} earlier=${plot.earlier?.series ?? []} range=${range} query=${query} /></div>`}
    ${list.data && (shown.length === 0 ? (filtered ? html`<${Empty} title="No matching metrics">Remove a condition.<//>` : html`<${GettingStarted} signal="metrics" />`) : html`<section class="card">
      <${Table} id="app-metrics" label="Application metrics" columns=${["Metric", "Type", "Unit", number("Series"), "Services", { label: "Description", class: "soft" }]}
        rows=${shown.map((metric) => ({ key: metric.name, cells: [html`<a href=${href("metrics", [], { ...query, name: metric.name, series: "" })}>${metric.name}</a>`,
          metric.type, metric.unit, metric.series, metric.services.join(", "), metric.description] }))} /></section>`)}
  </div>`;
}

/** Names a series by the attributes that tell it from the others. @param {any} series @param {any[]} all */
function labelOf(series, all) {
  const distinct = Object.entries(series.attributes).filter(([key, value]) => all.some((other) => other.attributes[key] !== value));
  return [`${series.service}@${series.node}`, ...distinct.map((pair) => pair.join("="))].join(" ");
}

/** @param {{reply: {series: any[], metrics: any[], stepSeconds: number, coverage: any}, earlier: any[], range: import("../time-range.js").Range, query: import("./shared.js").Query}} properties */
function Plot({ reply: { series, metrics: [metric], stepSeconds, coverage }, earlier, range, query }) {
  const statistic = (metric?.type === "histogram" && query.statistic) || "value";
  const matching = series.filter((one) => contains(labelOf(one, series), query.series));
  if (!matching.length) return (!series.length && unavailable(coverage)) || html`<div class="empty"><h2>No points for ${query.name} in this time range</h2></div>`;
  const value = (/** @type {any} */ point) => point[statistic];
  const lines = matching.slice(0, LINES_MAX).map((one, index) => {
    const label = labelOf(one, series);
    return { label, colour: paletteName(index), rows: one.points, earlier: earlier.find((other) => labelOf(other, series) === label)?.points, value };
  });
  const unit = statistic === "count" ? "" : metric.unit;
  const words = (/** @type {number} */ value) => (unit === "s" ? duration(value) : unit === "By" && value >= 1e4 ? bytes(value) : compact(value));
  return html`<section class="card" id="plot"><div class="row apart"><h2>${metric.name}</h2>
    ${metric.type === "histogram" && html`<div class="metrics">${["value", "p50", "p95", "p99", "count"].map((name) =>
      html`<button aria-pressed=${String(name === statistic)} onClick=${() => setQuery({ statistic: name })}>${name === "value" ? "mean" : name}</button>`)}</div>`}</div>
    <${TimeChart} title=${(metric.description || metric.name) + (metric.type === "counter" ? " (per second)" : "")} lines=${lines} height=${260}
      range=${range} step=${Math.max(stepSeconds, EXPORT_SECONDS)} format=${words} />
    ${matching.length > LINES_MAX && html`<p class="soft small">Showing ${LINES_MAX} of ${matching.length} series. Use “Series contains” to choose others.</p>`}
  </section>`;
}
