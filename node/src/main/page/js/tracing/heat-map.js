// @ts-check
// Span durations over the whole time range. Dragging selects a region of time and duration.
import { html, useMemo, useState } from "../ui.js";
import { secondsAt } from "../time-chart.js";
import { clock, duration } from "../words.js";
import { useWidth, whole } from "./shared.js";

/** @typedef {{start: number, end: number, low: number, high: number}} Region Unix seconds, and durations as powers of two nanoseconds */

const PLOT = { left: 58, top: 8, height: 168 };
const ROWS_MIN = 6;

/** @param {number} power */
export const secondsOfPower = (power) => 2 ** power / 1e9;

/** The cells that have spans. A cell holds durations above 2^(power-1) ns, up to 2^power. @param {any} reply */
export function cellsOf(reply) {
  return reply.series.flatMap((/** @type {any} */ { labels, points }) => {
    const power = Math.round(Math.log2(Math.max(1, Number(labels.at(-1).text) * 1e9)));
    return points.filter((/** @type {any} */ point) => point.value > 0).map((/** @type {any} */ point) => ({ power, time: secondsAt(point), spans: point.value }));
  });
}

/** @param {{cells: any[], step: number, range: import("../time-range.js").Range, selected?: Region, onSelect: (region: Region) => void}} props */
export function HeatMap({ cells, step, range, selected, onSelect }) {
  const [ref, width] = useWidth();
  const [drag, setDrag] = useState(null);
  const powers = cells.map((cell) => cell.power), most = Math.max(...cells.map((cell) => cell.spans));
  const top = Math.max(...powers) + 1, bottom = Math.min(Math.min(...powers) - 1, top - ROWS_MIN);
  const first = Math.floor(range.start / step) * step, last = Math.ceil(range.end / step) * step;
  const x = (/** @type {number} */ time) => PLOT.left + ((Math.max(first, Math.min(last, time)) - first) / (last - first)) * (width - PLOT.left);
  const y = (/** @type {number} */ power) => PLOT.top + ((top - Math.max(bottom, Math.min(top, power))) / (top - bottom)) * PLOT.height;
  const box = (/** @type {Region} */ { start, end, low, high }, gap = 0) => ({ x: x(start), y: y(high), width: Math.max(1, x(end) - x(start) - gap), height: Math.max(1, y(low) - y(high) - gap) });

  const cellAt = (/** @type {PointerEvent} */ event) => {
    const origin = ref.current.getBoundingClientRect();
    const share = (/** @type {number} */ value) => Math.max(0, Math.min(0.9999, value));
    return {
      time: first + Math.floor((share((event.clientX - origin.left - PLOT.left) / (width - PLOT.left)) * (last - first)) / step) * step,
      power: top - Math.floor(share((event.clientY - origin.top - PLOT.top) / PLOT.height) * (top - bottom)),
    };
  };
  const between = (/** @type {any} */ a, /** @type {any} */ b) =>
    ({ start: Math.min(a.time, b.time), end: Math.max(a.time, b.time) + step, low: Math.min(a.power, b.power) - 1, high: Math.max(a.power, b.power) });
  const begin = (/** @type {any} */ event) => {
    event.currentTarget.setPointerCapture(event.pointerId);
    setDrag({ from: cellAt(event), to: cellAt(event) });
  };
  const finish = (/** @type {PointerEvent} */ event) => {
    if (drag) onSelect(between(drag.from, cellAt(event)));
    setDrag(null);
  };

  const drawn = useMemo(() => cells.map((cell) => html`<rect class="cell" ...${box(between(cell, cell), width > 700 ? 1 : 0)} opacity=${0.14 + 0.86 * Math.sqrt(cell.spans / most)}>
    <title>${clock(cell.time * 1000)}: ${whole(cell.spans)} of up to ${duration(secondsOfPower(cell.power))}</title></rect>`), [cells, width, first, last]);
  const stride = Math.ceil((top - bottom) / 6), ticks = width > 700 ? 6 : 2;
  const region = drag ? between(drag.from, drag.to) : selected;
  return html`<div class="heat-map" ref=${ref}>
    <svg id="heat-map" width="100%" height=${PLOT.top + PLOT.height + 20} role="img" aria-label="Heat map of span durations over time"
      onPointerDown=${begin} onPointerMove=${(/** @type {PointerEvent} */ event) => drag && setDrag({ ...drag, to: cellAt(event) })} onPointerUp=${finish} onPointerCancel=${() => setDrag(null)}>
      ${Array.from({ length: Math.floor((top - bottom) / stride) + 1 }, (_, at) => bottom + at * stride).map((power) => html`
        <line x1=${PLOT.left} x2=${width} y1=${y(power)} y2=${y(power)} /><text x=${PLOT.left - 8} y=${y(power) + 4} text-anchor="end">${duration(secondsOfPower(power))}</text>`)}
      ${Array.from({ length: ticks + 1 }, (_, at) => first + ((last - first) * at) / ticks).map((time, at) => html`
        <text x=${x(time)} y=${PLOT.top + PLOT.height + 17} text-anchor=${at === 0 ? "start" : at === ticks ? "end" : "middle"}>${clock(time * 1000)}</text>`)}
      <g>${drawn}</g>
      ${region && html`<rect class="selection" ...${box(region)} />`}
    </svg>
    <div class="legend"><span>1<i class="swatch ramp"></i>${whole(most)} spans</span><span>Drag over a region to see what sets it apart</span></div></div>`;
}
