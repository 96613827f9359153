// @ts-check
// Loss and round-trip time of one link, one target or the whole mesh.
import { html } from "./ui.js";
import { Refusal, Unreached } from "./parts.js";
import { Term } from "./terms.js";
import { TimeChart } from "./time-chart.js";
import { sinceUntil, useRanged } from "./time-range.js";
import { duration, percent } from "./words.js";

/** @typedef {import("./time-range.js").Range} Range */

const POINTS = 360;
const STEP_SECONDS_MAX = 366 * 86400;

/** Whole minutes and hours are read from rollups. @param {Range} range */
export function stepOf({ start, end }, points = POINTS) {
  const wanted = (end - start) / points;
  const unit = wanted > 1800 ? 3600 : wanted > 60 ? 60 : 10;
  return Math.min(STEP_SECONDS_MAX, Math.max(10, Math.ceil(wanted / unit) * unit));
}

/** @param {{from?: string, to?: string, target?: string} | null} subject @param {Range} range */
export const useHistory = (subject, range) => useRanged(subject && "history", { ...subject, step_seconds: stepOf(range), limit: 2 * POINTS }, range);

/** @param {any} point */
export const lossOf = ({ measures }) => measures?.lossRatio ?? (measures?.sent ? measures.lost / measures.sent : undefined);

/** A link in an unknown state keeps its last figures, which would read as healthy. @param {any} link */
export const currentMeasures = (link) => (link?.state === "LINK_UNKNOWN" ? undefined : link?.measures);

/** @param {{from?: string, to?: string, target?: string, range: Range, marks?: object[]}} props */
export function LinkCharts({ from, to, target, range, marks }) {
  return html`<${HistoryCharts} result=${useHistory({ from, to, target }, range)} ...${{ target, range, marks }} />`;
}

/** @param {{result: any, target?: string, step?: number, range: Range, marks?: object[]}} props `step` is the least time between two probes */
export function HistoryCharts({ result: { data, earlier, failure }, target, step = 0, range, marks }) {
  if (!data) return html`<${Refusal} failure=${failure} />`;
  const common = { range, marks, step: Math.max(step, data.stepSeconds), rows: data.points, earlier: earlier?.points };
  return html`<${Unreached} nodes=${data.unreached} /><div class="pair">
    <${TimeChart} ...${common} title=${target ? "Failed probes" : "Packet loss"} format=${percent} lines=${[{ label: target ? "failed" : "loss", colour: "bad", fill: true, value: lossOf }]} />
    <${TimeChart} ...${common} title=${target ? "Response time" : html`<${Term} name="RTT" />`} format=${duration} lines=${[
      { label: "median", colour: "there", fill: true, value: (/** @type {any} */ point) => point.measures?.rttP50Seconds },
      { label: "maximum", colour: "series9", value: (/** @type {any} */ point) => point.measures?.rttMaxSeconds }]} /></div>`;
}

/** @param {{range: Range, marks?: object[]}} props */
export function MeshCharts({ range, marks }) {
  const step = Math.max(60, stepOf(range, 120));
  const { data, earlier, failure } = useRanged("aggregate", { by: "all", step: step + "s" }, range, sinceUntil);
  if (!data) return html`<${Refusal} failure=${failure} />`;
  const common = { range, marks, step, rows: data.groups[0]?.points, earlier: earlier?.groups[0]?.points };
  return html`<${Unreached} nodes=${data.unreached} /><div class="pair">
    <${TimeChart} ...${common} title="Packet loss" format=${percent} lines=${[{ label: "loss", colour: "bad", fill: true, value: (/** @type {any} */ point) => point.lossRatio }]} />
    <${TimeChart} ...${common} title=${html`<${Term} name="RTT" />`} format=${duration} lines=${[
      { label: "median", colour: "there", fill: true, value: (/** @type {any} */ point) => point.rttP50Seconds },
      { label: "p99", colour: "series9", value: (/** @type {any} */ point) => point.rttP99Seconds }]} /></div>`;
}
