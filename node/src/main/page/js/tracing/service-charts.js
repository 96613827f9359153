// @ts-check
// A service's requests, errors and latency over time.
import { html } from "../ui.js";
import { nowMillis } from "../node-clock.js";
import { Refusal } from "../parts.js";
import { TimeChart, secondsAt } from "../time-chart.js";
import { useRanged } from "../time-range.js";
import { duration } from "../words.js";
import { accuracyMark, compact } from "./shared.js";

/** @typedef {import("../time-range.js").Range} Range */

/** SDKs send spans in batches. */
const EXPORT_DELAY_SECONDS = 15;

/** Adds empty steps up to the last complete one, so that a service that has stopped drops to zero. @param {any} reply @param {number} end */
function withIdleSteps({ series, stepSeconds, coverage }, end) {
  const known = new Set(series.map(secondsAt));
  const idle = [];
  // Packets come with their idle steps, and a step that is absent was not measured.
  if (coverage.missing.length || series[0]?.measuredBy) return series;
  for (let time = Math.min(...known); time + stepSeconds <= Math.min(end, nowMillis() / 1000 - EXPORT_DELAY_SECONDS); time += stepSeconds) {
    if (!known.has(time)) idle.push({ start: new Date(time * 1000).toISOString(), perSecond: 0, errors: 0 });
  }
  return [...series, ...idle];
}

/** @param {{service: string, range: Range, marks?: object[]}} props */
export function ServiceCharts({ service, range, marks }) {
  const result = useRanged("services", { service }, range);
  return html`<${Refusal} failure=${result.failure} />${result.data ? html`<${SeriesCharts} result=${result} range=${range} marks=${marks} />` : !result.failure && html`<p class="chart-space soft">Loading…</p>`}`;
}

/**
 * Draws a service's statistics or a dependency's history. The data needs only `series`, `stepSeconds` and `coverage`.
 * @param {{result: {data: any, earlier: any}, range: Range, marks?: object[], noun?: string}} props
 */
export function SeriesCharts({ result: { data, earlier }, range, marks, noun = "Requests" }) {
  const common = { range, marks, step: data.stepSeconds || 60, rows: withIdleSteps(data, range.end), earlier: earlier?.series };
  const inexact = [data, ...(data.services ?? [])].find(accuracyMark)?.accuracy;
  const quantile = (/** @type {string} */ label, /** @type {string} */ colour) => ({ label, colour, fill: label === "p95", value: (/** @type {any} */ point) => (point.untimed ? undefined : point[label + "Seconds"]) });
  const has = (/** @type {string} */ field) => data.series.some((/** @type {any} */ point) => point[field] !== undefined);
  const line = (/** @type {string} */ label, /** @type {string} */ colour, /** @type {string} */ field) => ({ label, colour, fill: true, value: (/** @type {any} */ point) => point[field] });
  return html`<div class="pair">
    <${TimeChart} ...${common} title=${noun + " and errors per second" + (inexact ? ` (${inexact})` : "")} format=${compact} lines=${[
      { label: noun.toLowerCase(), colour: "there", fill: true, value: (/** @type {any} */ point) => point.perSecond },
      { label: "errors", colour: "bad", fill: true, value: (/** @type {any} */ point) => (point.perSecond * point.errors) / point.count || 0 }]} />
    <${TimeChart} ...${common} title="Latency" format=${duration} lines=${[quantile("p50", "series1"), quantile("p95", "series2"), quantile("p99", "series9")]} />
    ${has("waitedPerSecond") && html`<${TimeChart} ...${common} title="Time waited per second" format=${duration} lines=${[line("waited", "series2", "waitedPerSecond")]} />`}
    ${has("messagesInPerSecond") && html`<${TimeChart} ...${common} title="Messages per second" format=${compact}
      lines=${[line("in", "series1", "messagesInPerSecond"), line("out", "series2", "messagesOutPerSecond")]} />`}</div>`;
}
