// @ts-check
// A link's or target's RTT with its baseline, change points and forecast.
import { html, useMemo } from "./ui.js";
import { Chart } from "./chart.js";
import { clock, duration, span } from "./words.js";

/** @typedef {{metric: string, kind: string, onset: string, text: string, beforeSeconds?: number}} Change */
/** @typedef {{at: string, rttSeconds: number, lowSeconds: number, highSeconds: number}} Point */
/** @typedef {{points: Point[], thresholdSeconds: number, secondsToThreshold?: number}} Forecast */
/** @typedef {{baselineSeconds: number, seasonalSeconds?: number, anomalyScore?: number, changes: Change[], forecast: Forecast}} Reply */
/** @typedef {{start: string, measures?: {rttP50Seconds?: number}}} Window */

const CHANGES_SHOWN = 6;

/** @param {string} time */
const seconds = (time) => Date.parse(time) / 1000;

/** @param {{from: string, to: string, windows: Window[], reply?: Reply}} props */
export function Outlook({ from, to, windows, reply }) {
  const chart = useMemo(() => reply?.forecast && chartOf(reply, windows), [reply, windows]);
  if (!reply) return null;
  return html`<section class="card stack" id="outlook">
    <h2>Baseline and forecast <span class="soft">${from} ⇄ ${to}</span></h2>
    <p class="small">${chart ? summaryOf(reply) : "No baseline: it takes a minute of replies."}</p>
    ${chart && html`<div class="charts"><${Chart} ...${chart} title="RTT p50; ▲ and ▼ mark change points" words=${duration} height=${170} /></div>`}
    ${reply.changes.slice(-CHANGES_SHOWN).reverse().map((change) => html`<p class="small" key=${change.onset + change.text}>
      <span class="soft">${clock(Date.parse(change.onset))}</span> ${change.text}</p>`)}
  </section>`;
}

/** @param {Reply} reply */
function summaryOf({ baselineSeconds, seasonalSeconds, anomalyScore, forecast }) {
  return [
    "Baseline " + duration(baselineSeconds),
    seasonalSeconds && "usually " + duration(seasonalSeconds) + " at this hour",
    anomalyScore && "anomaly score " + anomalyScore.toFixed(1),
    forecast.secondsToThreshold && "will reach " + duration(forecast.thresholdSeconds) + " in about " + span(forecast.secondsToThreshold),
  ].filter(Boolean).join(" · ");
}

/**
 * @param {Reply} reply
 * @param {Window[]} windows
 */
function chartOf(reply, windows) {
  const measured = new Map(windows.map((one) => [seconds(one.start), one.measures?.rttP50Seconds]));
  const now = seconds(reply.forecast.points[0].at);
  // The forecast takes no more room than the past, but at least five minutes.
  const end = now + Math.max(300, now - Math.min(now, ...measured.keys()));
  const future = new Map(reply.forecast.points.filter((point) => seconds(point.at) <= end).map((point) => [seconds(point.at), point]));
  const times = [...new Set([...measured.keys(), ...future.keys()])].sort((a, b) => a - b);
  const changes = reply.changes.filter((change) => change.metric === "rtt");
  const line = (/** @type {string} */ label, /** @type {(time: number) => number | undefined} */ valueAt, /** @type {object} */ style) =>
    ({ label, values: times.map((time) => valueAt(time) ?? null), colour: "back", continuous: true, ...style });
  const series = [
    line("measured", (time) => measured.get(time), { colour: "there", continuous: false }),
    line("baseline", (time) => changes.find((change) => change.kind === "baseline" && seconds(change.onset) > time)?.beforeSeconds ?? reply.baselineSeconds, { colour: "soft", dash: [2, 4] }),
    line("forecast", (time) => future.get(time)?.rttSeconds, { dash: [6, 3] }),
    line("low", (time) => future.get(time)?.lowSeconds, { width: 0.5 }),
    line("high", (time) => future.get(time)?.highSeconds, { width: 0.5 }),
  ];
  if (reply.forecast.secondsToThreshold) series.push(line("threshold", () => reply.forecast.thresholdSeconds, { colour: "bad", width: 1 }));
  const marks = changes.filter((change) => ["up", "down", "drift"].includes(change.kind))
    .map((change) => ({ time: seconds(change.onset), shape: change.kind === "down" ? "▼" : "▲", level: change.kind === "down" ? "ok" : "warn" }));
  return { times, series, marks, bands: [[4, 3, "back"]], range: [times[0], times[times.length - 1]] };
}
