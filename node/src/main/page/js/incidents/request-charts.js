// @ts-check
// A service's charts in steps of seconds. Service statistics have one point a minute, which is longer than a short incident.
import { html } from "../ui.js";
import { nowMillis } from "../node-clock.js";
import { useRanged } from "../time-range.js";
import { SeriesCharts, ServiceCharts } from "../tracing/service-charts.js";

const STEP_SECONDS = [2, 5, 10, 15];
const POINTS_MAX = 180;

/** SDKs send spans in batches, so newer steps are incomplete. */
const EXPORT_DELAY_SECONDS = 6;

/** Joins two TraceQL replies into the shape of service statistics. @param {any} counts by status @param {any} quantiles */
function asStatistics({ series, stepSeconds, coverage }, quantiles) {
  const rows = new Map();
  for (const { labels, points } of series) {
    for (const { time, value } of points) {
      const { count = 0, errors = 0 } = rows.get(time) ?? {};
      rows.set(time, { start: time, count: count + value, perSecond: (count + value) / stepSeconds, errors: errors + (labels[0].text === "error" ? value : 0) });
    }
  }
  for (const { labels, points } of quantiles?.series ?? []) {
    for (const { time, value } of points) Object.assign(rows.get(time) ?? {}, { [`p${Math.round(100 * labels[0].text)}Seconds`]: value });
  }
  const complete = nowMillis() - 1000 * (stepSeconds + EXPORT_DELAY_SECONDS);
  // An empty step is no zero while a node's spans are missing.
  return { stepSeconds, coverage, series: [...rows.values()].filter((row) => Date.parse(row.start) <= complete && (row.count || !coverage.missing.length)) };
}

/** Long ranges, and those whose spans cannot all be read, use the statistics. @param {{service: string, range: import("../time-range.js").Range, marks?: object[]}} props */
export function RequestCharts({ service, range, marks }) {
  const step = STEP_SECONDS.find((seconds) => range.end - range.start <= seconds * POINTS_MAX);
  const path = step ? "traceql" : null;
  const requests = `{ resource.service.name = ${JSON.stringify(service)} && (kind = server || kind = consumer || span:parentID = nil) }`;
  const options = { step_seconds: step, exemplars: 0 };
  const counts = useRanged(path, { q: requests + " | count_over_time() by (status)", ...options }, range);
  const quantiles = useRanged(path, { q: requests + " | quantile_over_time(duration, .5, .95, .99)", ...options }, range);
  if (!step || counts.failure || quantiles.failure || counts.data?.series.length === 0 || counts.data?.coverage.warnings.length) return html`<${ServiceCharts} ...${{ service, range, marks }} />`;
  if (!counts.data || !quantiles.data) return html`<p class="chart-space soft">Loading…</p>`;
  const result = { data: asStatistics(counts.data, quantiles.data), earlier: counts.earlier && asStatistics(counts.earlier, quantiles.earlier) };
  return html`<${SeriesCharts} ...${{ result, range, marks }} />`;
}
