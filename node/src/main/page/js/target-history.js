// @ts-check
// A target's past: uptime over all its probing hosts, and the charts of one of them.
import { html } from "./ui.js";
import { useGet } from "./api.js";
import { HistoryCharts, stepOf, useHistory } from "./link-charts.js";
import { Outlook } from "./outlook.js";
import { Card } from "./parts.js";
import { share } from "./reports.js";
import { setQuery } from "./route.js";
import { useTargetSums } from "./target-sums.js";
import { secondsAt } from "./time-chart.js";
import { clock } from "./words.js";

/** @typedef {import("./time-range.js").Range} Range */
/** @typedef {ReturnType<typeof useUptime>} Uptimes */

const BARS = 60;

/** Probe counts by target and step, summed over the probing hosts. @param {boolean} wanted @param {Range} range @param {string} [name] */
export function useUptime(wanted, range, name) {
  const { data, failure, step } = useTargetSums(wanted, range, stepOf(range, BARS), name);
  /** @type {Map<string, Map<number, {sent: number, lost: number}>>} */
  const targets = new Map();
  for (const { to, points } of data?.groups ?? []) {
    if (!targets.has(to)) targets.set(to, new Map());
    for (const point of points) {
      const index = Math.floor(secondsAt(point) / step);
      const sum = targets.get(to).get(index) ?? { sent: 0, lost: 0 };
      targets.get(to).set(index, { sent: sum.sent + Number(point.sent), lost: sum.lost + Number(point.lost) });
    }
  }
  return { targets, step, range, failure };
}

/** The share of probes that succeeded. @param {{uptime: Uptimes, name: string}} props */
export function Uptime({ uptime, name }) {
  const steps = [...(uptime.targets.get(name)?.values() ?? [])];
  const sum = (/** @type {"sent" | "lost"} */ field) => steps.reduce((total, one) => total + one[field], 0);
  return sum("sent") ? share(1 - sum("lost") / sum("sent"), 2) : "–";
}

/** Height repeats what the colour says. @param {{uptime: Uptimes, name: string, tall?: boolean}} props */
export function UptimeBars({ uptime: { targets, step, range }, name, tall }) {
  const first = Math.floor(range.start / step);
  const bars = Array.from({ length: Math.min(2 * BARS, Math.ceil(range.end / step) - first) }, (_, at) => {
    const { sent = 0, lost = 0 } = targets.get(name)?.get(first + at) ?? {};
    const level = !sent ? "unknown" : !lost ? "ok" : lost < sent / 2 ? "warn" : "bad";
    return { level, title: `${clock((first + at) * step * 1000)}: ${sent ? `${lost} of ${sent} probes failed` : "no data"}` };
  });
  const failing = bars.filter(({ level }) => level === "warn" || level === "bad").length;
  return html`<div class=${tall ? "uptime tall" : "uptime"} role="img" aria-label=${`Probes failed in ${failing} of ${bars.length} periods`}>
    ${bars.map(({ level, title }) => html`<i class=${"is-" + level} title=${title}></i>`)}</div>`;
}

/** @param {{target: any, query: Record<string, string>, range: Range}} props */
export function TargetHistory({ target, query, range }) {
  /** @type {{id: string, name: string}[]} */
  const nodes = target.vantages.map((/** @type {any} */ one) => one.node);
  const from = query.from || nodes[0].id;
  const history = useHistory({ from, target: target.name }, range);
  const { data: outlook } = useGet(range.live ? "outlook" : null, { from, to: target.name }, { refreshSeconds: 10 });
  const picker = html`<select aria-label="Probing host" value=${from} onChange=${(/** @type {any} */ event) => setQuery({ from: event.target.value })}>
    ${nodes.map((node) => html`<option key=${node.id} value=${node.id}>from ${node.name}</option>`)}</select>`;
  return html`<${Card} title="History" id="target-history" aside=${picker}><${HistoryCharts} result=${history} target=${target.name} step=${target.everySeconds} range=${range} /><//>
    ${history.data && !outlook?.unanswered && html`<${Outlook} from=${nodes.find((node) => node.id === from)?.name ?? from} to=${target.name} windows=${history.data.points} reply=${outlook} />`}`;
}
