// @ts-check
// The programs of one host.
import { html, useState } from "./ui.js";
import { useGet } from "./api.js";
import { Card, Refusal, Table, Tag, Unreached, number, optional } from "./parts.js";
import { bytes, percent } from "./words.js";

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

/** @param {{node: string}} props */
export function Programs({ node }) {
  const [all, setAll] = useState(false);
  const { data, failure } = useGet("programs", { node, all }, { refreshSeconds: 10 });
  const { programs = [], notes = [] } = data?.hosts[0] ?? {};
  return html`<${Card} title="Programs" id="programs" aside=${programs.length + Number(all) > 0 && html`<button onClick=${() => setAll(!all)}>${all ? "Show only servers" : "Show all"}</button>`}>
    <${Refusal} failure=${failure} /><${Unreached} nodes=${data?.unreached} />
    ${programs.filter((/** @type {any} */ program) => program.problem).map((/** @type {any} */ program) => html`<p class="refused">${program.problem}.</p>`)}
    ${programs.length > 0 && html`<${Table} label="Programs on this host" rows=${programs.map((/** @type {any} */ program) => ({ cells: cellsOf(program) }))}
      columns=${["Program", "State", optional("Ports"), number("CPU"), number("Memory"), number("Files", "optional"), number("Queue", "optional"), number("Restarts", "optional")]} />`}
    ${programs.flatMap((/** @type {any} */ program) => program.blindSpots.map((/** @type {{problem: string, fix: string}} */ spot) =>
      html`<p class="small"><b>${program.name}:</b> ${spot.problem} ${spot.fix}</p>`))}
    ${notes.map((/** @type {string} */ note) => html`<p class="soft small">${note}</p>`)}<//>`;
}
