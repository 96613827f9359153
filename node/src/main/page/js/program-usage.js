// @ts-check
// What one host's programs have used in the shared range.
import { html, useState } from "./ui.js";
import { useGet } from "./api.js";
import { Card, Refusal, Table, Unreached, number, wrapping } from "./parts.js";
import { TimeChart } from "./time-chart.js";
import { refreshOf, sinceUntil } from "./time-range.js";
import { bytes, percent } from "./words.js";

const CHARTED = 5;
const LISTED = 8;

/** @param {any} sample */
const io = (sample) => Number(sample.readBytes) + Number(sample.writtenBytes);
/** @param {any} sample */
const memory = (sample) => Number(sample.memoryBytes);

/**
 * Each has the figure of a whole range that orders the programs, and that of one step for the chart. An unknown figure is NaN.
 * @type {Record<string, {total: (row: any) => number, text: (total: number) => string, title: string, step: (sample: any, seconds: number) => number, format: (value: number) => string}>}
 */
const FIGURES = {
  CPU: { total: (row) => row.cpuCores, text: percent, title: "CPU; one core is 100%", step: (sample, seconds) => sample.cpuSeconds / seconds, format: percent },
  Memory: { total: (row) => memory(row.sum), text: bytes, title: "Memory", step: memory, format: bytes },
  Growth: { total: (row) => Number(row.memoryGrowthBytes), text: (n) => (Math.abs(n) < 1e6 ? "0" : (n > 0 ? "+" : "−") + bytes(Math.abs(n))), title: "Memory of those that grew most", step: memory, format: bytes },
  Disk: { total: (row) => io(row.sum), text: bytes, title: "Read and written per second", step: (sample, seconds) => io(sample) / seconds, format: bytes },
  Files: { total: (row) => Number(row.sum.descriptors), text: String, title: "Open files", step: (sample) => sample.descriptors, format: String },
  Restarts: { total: (row) => row.sum.restarts, text: String, title: "Restarts", step: (sample) => sample.restarts, format: String },
};

/** @param {{node: string, range: import("./time-range.js").Range, marks?: object[]}} props */
export function ProgramUsage({ node, range, marks }) {
  const [chosen, choose] = useState("CPU");
  const [all, setAll] = useState(false);
  const { data, failure } = useGet("program-usage", { node, steps: true, ...sinceUntil(range) }, { refreshSeconds: 3 * refreshOf(range).refreshSeconds });
  /** @type {{programs?: any[], steps?: any[], copyOn?: string}} */
  const { programs = [], steps = [], copyOn } = data?.hosts[0] ?? {};
  const figure = FIGURES[chosen];
  const rank = (/** @type {any} */ row) => (Number.isNaN(figure.total(row)) ? -Number.MAX_VALUE : figure.total(row));
  const ranked = programs.toSorted((a, b) => rank(b) - rank(a));
  const lines = ranked.slice(0, CHARTED).filter((row, at) => at === 0 || rank(row) > 0).map(({ sum: { name } }, at) => ({ label: name, colour: "series" + at,
    value: (/** @type {any} */ step) => figure.step(step.programs.find((/** @type {any} */ one) => one.name === name) ?? { cpuSeconds: 0, restarts: 0 }, step.seconds) }));
  const controls = html`<div class="metrics" role="group" aria-label="Resource">${Object.keys(FIGURES).map((name) =>
    html`<button key=${name} data-figure=${name} aria-pressed=${String(name === chosen)} onClick=${() => choose(name)}>${name}</button>`)}</div>`;
  return html`<${Card} title="What programs have used" id="usage" aside=${programs.length > 0 && controls}>
    <${Refusal} failure=${failure} /><${Unreached} nodes=${data?.unreached} />
    ${copyOn && html`<p class="soft small">This is the host's copy on ${copyOn}.</p>`}
    ${programs.length > 0 ? html`<${TimeChart} title=${figure.title} range=${range} step=${data.stepSeconds} rows=${steps} lines=${lines} format=${figure.format} marks=${marks} height=${170} />
      <${Table} label="What programs have used" columns=${[wrapping("Program"), ...Object.keys(FIGURES).map((name, at) => number(name, name === chosen || at < 2 ? "" : "optional"))]}
        rows=${ranked.slice(0, all ? undefined : LISTED).map((row) => ({ key: row.sum.name,
          cells: [row.sum.name, ...Object.values(FIGURES).map(({ total, text }) => (Number.isNaN(total(row)) ? "–" : text(total(row))))] }))} />
      ${programs.length > LISTED && html`<div><button onClick=${() => setAll(!all)}>${all ? "Show fewer" : "Show all"}</button></div>`}`
      : data?.hosts.length > 0 && html`<p class="soft small">No samples in this time range. A watched host takes one each minute.</p>`}<//>`;
}
