// @ts-check
// The Targets view: every probed service, and one target with its results per node and its history.
import { html } from "./ui.js";
import { useGet } from "./api.js";
import { href, nodeTo, setQuery } from "./route.js";
import { Facts, Refusal } from "./parts.js";
import { TargetHistory } from "./target-history.js";
import { clock, count, duration, span } from "./words.js";

/**
 * @typedef {object} Vantage One node's result.
 * @property {{id: string, name: string}} node
 * @property {string} zone
 * @property {string} reach
 * @property {string} error
 * @property {string} note
 * @property {boolean} selfImpaired
 * @property {string} [since]
 * @property {number} [rttSecondsP50]
 * @property {Record<string, number>} phaseSeconds
 * @property {string} [certificateEnds]
 * @property {string} certificateSubject
 *
 * @typedef {object} Target
 * @property {string} name
 * @property {string} url
 * @property {string} from
 * @property {string} verdict
 * @property {string} expectStatus
 * @property {number} everySeconds
 * @property {number} timeoutSeconds
 * @property {boolean} anyCertificate
 * @property {Record<string, string>} labels
 * @property {Record<string, string>} options
 * @property {Vantage[]} vantages
 */

const UP = { text: "● up", tone: "ok", rank: 3 };
const DOWN = { text: "✗ down", tone: "bad", rank: 0 };
const UNKNOWN = { text: "? unknown", tone: "soft", rank: 2 };
/** Verdicts of targets and results of single nodes. @type {Record<string, typeof UP>} */
const STATES = { TARGET_ANSWERS: UP, answers: UP, TARGET_DOWN: DOWN, fails: DOWN, TARGET_PARTLY: { text: "◐ partial", tone: "warn", rank: 1 } };
const PHASES = { lookup: "Lookup", connect: "Connect", proxy: "Proxy", tls: "TLS", first_byte: "First byte", body: "Body" };
const EXPIRY_WARNING_DAYS = 14;

/** @param {string} name */
const stateOf = (name) => STATES[name] ?? UNKNOWN;
/** @param {{name: string}} props */
const Status = ({ name }) => html`<span class=${"target-state " + stateOf(name).tone}>${stateOf(name).text}</span>`;
/** @param {number | undefined} seconds */
const timeCell = (seconds) => html`<td class="number">${seconds === undefined ? "–" : duration(seconds)}</td>`;
/** @param {Target} target */
const labelsOf = (target) => Object.entries(target.labels).map((pair) => pair.join("=")).sort().join(", ");

/** @param {{args: string[], query: Record<string, string>}} props */
export default function Targets({ args: [name], query }) {
  const { data, failure } = useGet("targets", { name }, { refreshSeconds: 5 });
  return html`<div class="stack targets">
    <${Refusal} failure=${failure} />
    ${data?.unreached.map((/** @type {any} */ one) => html`<p class="small warn">${one.node.name} did not respond, so results may be incomplete: ${one.reason}</p>`)}
    ${data && !name && html`<${TargetList} targets=${data.targets} filter=${query.q ?? ""} />`}
    ${name && data?.targets[0] && html`<${TargetDetail} target=${data.targets[0]} query=${query} />`}
  </div>`;
}

/** @param {{targets: Target[], filter: string}} props */
function TargetList({ targets, filter }) {
  const shown = targets
    .filter((target) => [target.name, target.url, labelsOf(target)].join(" ").toLowerCase().includes(filter.toLowerCase()))
    .sort((a, b) => stateOf(a.verdict).rank - stateOf(b.verdict).rank);
  const failing = targets.filter((target) => stateOf(target.verdict).rank < UNKNOWN.rank).length;
  return html`<section class="card stack">
    <div class="bar"><h1>Targets</h1>
      <input type="search" aria-label="Filter targets" placeholder="Name, URL or label" value=${filter}
        onInput=${(/** @type {{target: HTMLInputElement}} */ event) => setQuery({ q: event.target.value })} />
      <span class="soft">${count(targets.length, "target")}, ${failing} failing</span>
    </div>
    ${targets.length === 0 && html`<p>No targets yet. Add one with <code>gossamer target add URL</code>.</p>`}
    ${targets.length > 0 && shown.length === 0 && html`<p>No target matches the filter.</p>`}
    ${shown.length > 0 && html`<div class="scroll" tabindex="0" role="region" aria-label="Targets"><table>
      <thead><tr><th>Target</th><th>State</th><th class="number">Up from</th><th class="number">Response</th><th>Certificate</th><th>Labels</th><th>Error</th></tr></thead>
      <tbody>${shown.map((target) => html`<${TargetRow} key=${target.name} target=${target} />`)}</tbody>
    </table></div>`}
  </section>`;
}

/** @param {{target: Target}} props */
function TargetRow({ target }) {
  const times = target.vantages.flatMap((one) => responseTime(one) ?? []).sort((a, b) => a - b);
  const certificate = firstToExpire(target);
  return html`<tr>
    <td class="target-text"><a href=${href("targets", [target.name])}>${target.name}</a>${target.url !== target.name && html`<div class="small soft">${target.url}</div>`}</td>
    <td><${Status} name=${target.verdict} /></td>
    <td class="number">${target.vantages.filter((one) => one.reach === "answers").length} of ${target.vantages.length}</td>
    ${timeCell(times[(times.length - 1) >> 1])}
    <td>${certificate && html`<${Expiry} ends=${certificate.certificateEnds} />`}</td>
    <td class="small">${labelsOf(target)}</td>
    <td class="target-text">${target.vantages.find((one) => one.error)?.error}</td>
  </tr>`;
}

/** The latest probe, which the phases describe too; for kinds without a total, the recent median. @param {Vantage} vantage */
function responseTime(vantage) {
  return vantage.reach === "answers" ? (vantage.phaseSeconds.whole ?? vantage.rttSecondsP50) : undefined;
}

/** @param {Target} target @returns {Vantage | undefined} */
function firstToExpire(target) {
  return target.vantages.filter((one) => one.certificateEnds).sort((a, b) => Date.parse(a.certificateEnds ?? "") - Date.parse(b.certificateEnds ?? ""))[0];
}

/** @param {{ends: string}} props */
function Expiry({ ends }) {
  const left = (Date.parse(ends) - Date.now()) / 1000;
  if (left < 0) return html`<span class="bad" title=${ends}>expired ${span(-left)} ago</span>`;
  return html`<span class=${left < EXPIRY_WARNING_DAYS * 86400 ? "warn" : ""} title=${ends}>expires in ${span(left)}</span>`;
}

/** @param {{target: Target, query: Record<string, string>}} props */
function TargetDetail({ target, query }) {
  const certificate = firstToExpire(target);
  const phases = Object.entries(PHASES).filter(([phase]) => target.vantages.some((one) => phase in one.phaseSeconds));
  return html`<section class="card stack">
      <div class="bar"><h1 class="target-text"><a href=${href("targets")}>Targets</a> / ${target.name}</h1><${Status} name=${target.verdict} /></div>
      <${Facts} list=${[
        ["URL", target.url],
        ["Probed from", `${target.from.replace(/^1 +any$/, "any node").replace(/^(\d+) +any$/, "any $1 nodes")}, every ${span(target.everySeconds)}, timeout ${duration(target.timeoutSeconds)}`],
        ["Certificate", certificate && html`${certificate.certificateSubject}${" "}<${Expiry} ends=${certificate.certificateEnds} />${target.anyCertificate && " (not verified)"}`],
        ["Expected status", target.expectStatus],
        ["Labels", labelsOf(target)],
        ...Object.entries(target.options).sort(),
      ]} />
      <div class="scroll" tabindex="0" role="region" aria-label="Results by node"><table>
        <thead><tr><th>Node</th><th>State</th><th>Since</th><th class="number">Response</th>${phases.map(([, label]) => html`<th class="number">${label}</th>`)}<th>Error</th></tr></thead>
        <tbody>${target.vantages.map((one) => html`<tr key=${one.node.id}>
          <td><a href=${nodeTo(one.node.name)}>${one.node.name}</a> <span class="small soft">${one.zone}</span></td>
          <td><${Status} name=${one.reach} />${one.selfImpaired && " (node overloaded)"}</td>
          <td>${one.since && clock(one.since)}</td>
          ${timeCell(responseTime(one))}${phases.map(([phase]) => timeCell(one.reach === "answers" ? one.phaseSeconds[phase] : undefined))}
          <td class="target-text">${one.error || one.note}</td>
        </tr>`)}</tbody>
      </table></div>
    </section>
    ${target.vantages.length > 0 && html`<${TargetHistory} name=${target.name} nodes=${target.vantages.map((one) => one.node)} query=${query} />`}`;
}
