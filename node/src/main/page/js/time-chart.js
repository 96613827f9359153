// @ts-check
// A chart of timestamped rows over the shared range, with the earlier period as dashed lines.
import { html } from "./ui.js";
import { Chart } from "./chart.js";

/**
 * @typedef {object} Line
 * @property {string} label
 * @property {string} colour name of a CSS variable, or a colour function
 * @property {(row: any) => number | undefined} value
 * @property {any[]} [rows] instead of the chart's
 * @property {any[]} [earlier] goes with its own rows
 * @property {boolean} [fill]
 */

/** @param {{start?: string, time?: string}} row */
export const secondsAt = (row) => Date.parse(row.start ?? row.time ?? "") / 1000;

/**
 * A row is drawn at the end of its step, or a rise would seem to come before its onset. A line breaks where rows are more than two steps apart.
 * @param {{title: any, range: import("./time-range.js").Range, step: number, rows?: any[], earlier?: any[], lines: Line[],
 *   format: (value: number) => string, marks?: object[], height?: number}} props
 */
export function TimeChart({ title, range, step, rows = [], earlier, lines, format, marks, height }) {
  const column = (/** @type {Line} */ line, /** @type {any[]} */ source, shift = 0) =>
    new Map(source.flatMap((row) => (Number.isFinite(line.value(row)) ? [[Math.min(range.end, secondsAt(row) + shift + step), line.value(row)]] : [])));
  const before = (/** @type {Line} */ line) => (line.rows ? line.earlier : earlier);
  const columns = [
    ...lines.map((line) => ({ label: line.label, colour: line.colour, fill: line.fill, points: column(line, line.rows ?? rows) })),
    ...lines.filter(before).map((line) => ({ label: line.label + ", earlier", colour: line.colour, dash: [3, 4], width: 1.1, points: column(line, before(line), range.offset) }))
      .filter(({ points }) => points.size),
  ];
  for (const { points } of columns) {
    const known = [...points.keys()].sort((a, b) => a - b);
    known.forEach((time, at) => known[at + 1] > time + 2 * step && points.set(time + step, null));
  }
  const times = [...new Set(columns.flatMap(({ points }) => [...points.keys()]))].sort((a, b) => a - b);
  if (!columns.some(({ points }) => points.size)) return html`<figure class="chart"><figcaption class="title">${title}</figcaption><p class="empty soft small">No data in this time range</p></figure>`;
  // uPlot draws through undefined and breaks at null.
  const series = columns.map(({ points, ...line }) => ({ ...line, values: times.map((time) => points.get(time)) }));
  return html`<${Chart} ...${{ title, times, series, marks, height }} range=${[range.start, range.end]} words=${format} />`;
}
