// @ts-check
// Charts of one target's response time and failures, as one probing node recorded them.
import { html, useMemo } from "./ui.js";
import { useGet } from "./api.js";
import { setQuery } from "./route.js";
import { Refusal } from "./parts.js";
import { Chart } from "./chart.js";
import { Outlook } from "./outlook.js";
import { count, duration, percent } from "./words.js";

/** @typedef {{start: string, measures: Record<string, number>}} Point */

/** @type {Record<string, number>} */
const RANGES = { "15m": 900, "1h": 3600, "6h": 21600, "24h": 86400, "7d": 604800, "30d": 2592000 };

/** @param {{name: string, nodes: {id: string, name: string}[], query: Record<string, string>}} props */
export function TargetHistory({ name, nodes, query }) {
  const from = query.from || nodes[0].id;
  const zoomed = Number(query.end) > Number(query.start);
  const range = query.range in RANGES ? query.range : "1h";
  const period = zoomed ? { start: query.start, end: query.end } : { start: range };
  const { data, failure } = useGet("history", { target: name, from, ...period }, { refreshSeconds: zoomed ? 0 : Math.max(10, RANGES[range] / 360) });
  const { data: outlook } = useGet("outlook", { from, to: name }, { refreshSeconds: 10 });
  const now = Date.now() / 1000;
  return html`<section class="card stack" id="target-history">
    <div class="bar"><h2>History</h2>
      <select aria-label="Probing node" value=${from} onChange=${(/** @type {{target: HTMLSelectElement}} */ event) => setQuery({ from: event.target.value })}>
        ${nodes.map((node) => html`<option key=${node.id} value=${node.id}>from ${node.name}</option>`)}
      </select>
      <div class="metrics" role="group" aria-label="Time range">${Object.keys(RANGES).map((each) => html`<button key=${each}
        aria-pressed=${!zoomed && each === range} onClick=${() => setQuery({ range: each, start: "", end: "" })}>${each}</button>`)}</div>
      <span class="soft small">Drag over a chart to zoom</span>
    </div>
    <${Refusal} failure=${failure} />
    ${data?.unreached.map((/** @type {any} */ one) => html`<p class="small warn">${one.node.name} stores this history and did not respond: ${one.reason}</p>`)}
    ${data && html`<${Charts} history=${data} range=${zoomed ? [Number(query.start), Number(query.end)] : [now - RANGES[range], now]} />`}
  </section>
  ${data && !zoomed && !outlook?.unanswered && html`<${Outlook} from=${nodes.find((node) => node.id === from)?.name ?? from} to=${name} windows=${data.points} reply=${outlook} />`}`;
}

/**
 * Breaks the line where the node recorded nothing, but not at steps that merely fall between two probes.
 * @param {{points: Point[], stepSeconds: number}} history
 */
function columns({ points, stepSeconds }) {
  /** @type {{time: number, measures: Record<string, number>}[]} */
  const rows = [];
  let expected = Infinity;
  for (const { start, measures } of points) {
    const time = Date.parse(start) / 1000;
    if (time > expected + stepSeconds) rows.push({ time: expected, measures: {} });
    if (measures.sent > 0) rows.push({ time, measures });
    expected = time + stepSeconds;
  }
  const column = (/** @type {string} */ field) => rows.map((row) => row.measures[field] ?? null);
  const sum = (/** @type {string} */ field) => column(field).reduce((total, value) => total + Number(value), 0);
  return { times: rows.map((row) => row.time), median: column("rttP50Seconds"), max: column("rttMaxSeconds"), failed: column("lossRatio"), sent: sum("sent"), received: sum("received") };
}

/** @param {{history: {points: Point[], stepSeconds: number}, range: number[]}} props */
function Charts({ history, range }) {
  const { times, median, max, failed, sent, received } = useMemo(() => columns(history), [history]);
  if (sent === 0) return html`<p class="soft">No probes were recorded in this period.</p>`;
  const onZoom = (/** @type {number} */ start, /** @type {number} */ end) => setQuery({ start: Math.floor(start), end: Math.ceil(end) });
  return html`<p><strong>${Math.floor((received / sent) * 1e5) / 1e3}% available</strong>: ${sent - received} of ${count(sent, "probe")} failed</p>
    <${Chart} ...${{ times, range, onZoom }} title="Response time" words=${duration} smoke=${failed} bands=${[[1, 0, "there"]]}
      series=${[{ label: "median", values: median, colour: "there" }, { label: "maximum", values: max, colour: "there", width: 0.6 }]} />
    <${Chart} ...${{ times, range, onZoom }} title="Failed probes" words=${percent} height=${130} series=${[{ label: "failed", values: failed, colour: "back" }]} />`;
}
