// @ts-check
// The programs of one host.
import { html, useState } from "./ui.js";
import { useGet } from "./api.js";
import { Card, Prose, Refusal, Table, Tag, Unreached, number, optional } from "./parts.js";
import { bytes, percent } from "./words.js";

/** So many of the biggest users of CPU, and of memory, are shown even if they are no servers. */
const BIGGEST = 3;

/** @type {Record<string, (a: any, b: any) => number>} */
const ORDERS = {
  Name: (a, b) => a.name.localeCompare(b.name),
  CPU: (a, b) => (b.cpuCores ?? -1) - (a.cpuCores ?? -1),
  Memory: (a, b) => (b.memoryBytes ?? -1) - (a.memoryBytes ?? -1),
};

/** @param {any} program */
function cellsOf(program) {
  const ports = [...new Set(program.listeners.map((/** @type {any} */ listener) => listener.port || listener.address))].join(", ");
  const queued = program.listeners.reduce((/** @type {number} */ sum, /** @type {any} */ listener) => sum + listener.queued, 0);
  const level = program.problem || program.state === "down" ? "bad" : program.state === "established" ? "ok" : "unknown";
  return [html`<span title=${[program.command, program.unit, program.container, ...program.logs].filter(Boolean).join(" · ")}>${program.name}</span>`,
    html`<${Tag} level=${level}>${program.state.replaceAll("_", " ")}<//> <span class="soft small">${program.watch}</span>`, ports || "–",
    program.cpuCores === undefined ? "–" : percent(program.cpuCores), program.memoryBytes === undefined ? "–" : bytes(Number(program.memoryBytes)),
    program.descriptors === undefined ? "–" : `${program.descriptors} of ${program.descriptorsLimit}`, ports && program.started ? queued : "–", program.restarts];
}

/** One entry for each problem, with the programs that have it. @param {{programs: any[]}} props */
function BlindSpots({ programs }) {
  const spots = programs.flatMap(({ name, blindSpots }) => blindSpots.map((/** @type {any} */ spot) => ({ ...spot, name })));
  return [...new Set(spots.map((spot) => spot.problem))].map((problem) => {
    const same = spots.filter((spot) => spot.problem === problem);
    return html`<details key=${problem} class="small"><summary><b>${same.map((spot) => spot.name).join(", ")}:</b> ${problem}</summary>
      ${[...new Set(same.map((spot) => spot.fix))].map((fix) => html`<p>${fix}</p>`)}</details>`;
  });
}

/** @param {{node: string}} props */
export function Programs({ node }) {
  const [all, setAll] = useState(false);
  const [order, setOrder] = useState("CPU");
  const { data, failure } = useGet("programs", { node, all: true }, { refreshSeconds: 10 });
  /** @type {{programs?: any[], notes?: string[]}} */
  const { programs = [], notes = [] } = data?.hosts[0] ?? {};
  const biggest = [ORDERS.CPU, ORDERS.Memory].flatMap((by) => [...programs].sort(by).slice(0, BIGGEST));
  const main = programs.filter((program) => program.state !== "running" || program.problem || biggest.includes(program));
  const shown = [...(all ? programs : main)].sort((a, b) => Number(!a.problem) - Number(!b.problem) || ORDERS[order](a, b));
  const controls = html`<div class="row"><div class="metrics" role="group" aria-label="Order">${Object.keys(ORDERS).map((name) =>
      html`<button key=${name} data-order=${name} aria-pressed=${String(name === order)} onClick=${() => setOrder(name)}>${name}</button>`)}</div>
    ${main.length < programs.length && html`<button onClick=${() => setAll(!all)}>${all ? "Show fewer" : "Show all"}</button>`}</div>`;
  return html`<${Card} title="Programs" id="programs" aside=${programs.length > 0 && controls}>
    <${Refusal} failure=${failure} /><${Unreached} nodes=${data?.unreached} />
    ${programs.filter((program) => program.problem).map((program) => html`<p class="refused">${program.problem}.</p>`)}
    ${programs.length > 0 && html`<${Table} label="Programs on this host" rows=${shown.map((program) => ({ cells: cellsOf(program) }))}
      columns=${["Program", "State", optional("Ports"), number("CPU"), number("Memory"), number("Files", "optional"), number("Queue", "optional"), number("Restarts", "optional")]} />`}
    <${BlindSpots} programs=${shown} />
    ${notes.map((note) => html`<p class="soft small"><${Prose} text=${note} /></p>`)}<//>`;
}
