// @ts-check
// The list of services, and one service's rate, errors, latency, operations and neighbours.
import { html, useMemo } from "../ui.js";
import { useGet } from "../api.js";
import { Chart } from "../chart.js";
import { href } from "../route.js";
import { duration, percent } from "../words.js";
import { ServiceMap } from "./service-map.js";
import { GettingStarted, Outcome, RangeSelect, Service, TraceLink, compact, keepRange, rangeOf, rate, timeAxis, whole, zoomTo } from "./shared.js";

const REFRESH = { refreshSeconds: 30 };

/** @param {import("./shared.js").ViewProps} properties */
export function Services({ query }) {
  const stats = useGet("services", rangeOf(query), REFRESH);
  const graph = useGet("dependencies", rangeOf(query), REFRESH);
  return html`<div class="stack tracing">
    <div class="row apart"><h1>Services</h1><div class="filters"><${RangeSelect} query=${query} /></div></div>
    <${Outcome} of=${graph.failure ? graph : stats} />
    ${stats.data && graph.data && html`<${ServiceMap} dependencies=${graph.data.dependencies} services=${stats.data.services} query=${query} />`}
    ${stats.data && (stats.data.services.length ? html`<${StatsTable} heading="Service" rows=${stats.data.services}
      name=${(/** @type {any} */ row) => html`<${Service} name=${row.service} query=${query} />`} />` : html`<${GettingStarted} signal="requests in this time range" />`)}
  </div>`;
}

/** @param {import("./shared.js").ViewProps} properties */
export function ServicePage({ args: [service], query }) {
  const stats = useGet("services", { ...rangeOf(query), service }, REFRESH);
  const all = useGet("services", rangeOf(query), REFRESH);
  const graph = useGet("dependencies", { ...rangeOf(query), service }, REFRESH);
  const total = stats.data?.services[0];
  const scope = { ...keepRange(query), service };
  return html`<div class="stack tracing">
    <div class="row apart"><h1 class="wrap">${service}</h1><div class="filters">
      ${["Traces", "Logs", "Metrics"].map((view) => html`<a class="button" href=${href(view.toLowerCase(), [], scope)}>${view}</a>`)}<${RangeSelect} query=${query} /></div></div>
    <${Outcome} of=${graph.failure ? graph : stats} />
    ${stats.data && !total && html`<div class="empty"><h2>This service reported no requests in this time range</h2></div>`}
    ${total && html`<div class="figures">${[["Requests", whole(total.count)], ["Rate", rate(total.perSecond)], ["Errors", percent(total.errors / total.count)],
      ["Median", duration(total.p50Seconds)], ["p99", duration(total.p99Seconds)]].map(([label, value]) => html`<div class="card"><span class="soft small">${label}</span><b>${value}</b></div>`)}</div>
      <${History} series=${stats.data.series} step=${stats.data.stepSeconds} end=${Number(query.end) || Date.now() / 1000} />
      <${StatsTable} heading="Operation" rows=${stats.data.operations}
        name=${(/** @type {any} */ row) => html`<a href=${href("traces", [], { ...scope, operation: row.operation })}>${row.operation || "(unnamed)"}</a>`} />`}
    ${all.data && graph.data && html`<${ServiceMap} dependencies=${graph.data.dependencies} services=${all.data.services} query=${query} />`}
  </div>`;
}

/** @param {{series: any[], step: number, end: number}} properties */
function History({ series, step, end }) {
  const points = new Map(series.map((point) => [Date.parse(point.start) / 1000, point]));
  // The axis reaches the last complete step, so a service that has stopped drops to zero.
  /** @type {number[]} */
  const times = useMemo(() => timeAxis([...points.keys(), (Math.floor(end / step) - 1) * step], step), [series]);
  const line = (/** @type {string} */ label, /** @type {string} */ colour, /** @type {(point: any) => number} */ read, /** @type {number | null} */ gap) =>
    ({ label, colour, values: times.map((time) => (points.has(time) ? read(points.get(time)) : gap)) });
  const common = { times, range: [times[0] - step / 5, times[times.length - 1] + step / 5], onZoom: zoomTo };
  return html`<section class="card pair">
    <${Chart} ...${common} title="Requests and errors per second" words=${compact}
      series=${[line("requests", "there", (point) => point.perSecond, 0), line("errors", "bad", (point) => (point.perSecond * point.errors) / point.count, 0)]} />
    <${Chart} ...${common} title="Latency" words=${duration}
      series=${["p50", "p95", "p99"].map((name, index) => line(name, "series" + index, (point) => point[name + "Seconds"], null))} />
  </section>`;
}

/** @param {{heading: string, rows: any[], name: (row: any) => any}} properties */
function StatsTable({ heading, rows, name }) {
  return html`<section class="card scroll"><table id="stats">
    <thead><tr><th>${heading}</th>${["Count", "Rate", "Errors", "p50", "p95", "p99", "Slowest"].map((label) => html`<th class="number">${label}</th>`)}<th>Hosts</th></tr></thead>
    <tbody>${rows.map((row) => html`<tr key=${row.service + "\n" + row.operation}><td class="wrap">${name(row)}</td>
      <td class="number">${whole(row.count)}</td><td class="number">${rate(row.perSecond)}</td>
      <td class="number">${row.errorTraceId ? html`<${TraceLink} id=${row.errorTraceId}><span class="bad">▲ ${percent(row.errors / row.count)}</span><//>` : percent(0)}</td>
      ${[row.p50Seconds, row.p95Seconds, row.p99Seconds].map((seconds) => html`<td class="number">${duration(seconds)}</td>`)}
      <td class="number"><${TraceLink} id=${row.slowestTraceId}>${duration(row.maxSeconds)}<//></td>
      <td class="soft" title=${row.nodes.join(", ")}>${row.nodes.length > 4 ? row.nodes.length + " hosts" : row.nodes.join(", ")}</td></tr>`)}</tbody>
  </table></section>`;
}
