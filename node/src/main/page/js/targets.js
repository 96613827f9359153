// @ts-check
// The Targets view: every probed service, and one target with its results per node and its history.
import { html } from "./ui.js";
import { url, useGet } from "./api.js";
import { alerts } from "./live.js";
import { nowMillis } from "./node-clock.js";
import { href, nodeTo } from "./route.js";
import { Card, Empty, Facts, Filter, Heading, Refusal, Table, Tag, Unreached, number, optional, wrapping } from "./parts.js";
import { RemoveTarget, TargetButton } from "./target-form.js";
import { TargetHistory, Uptime, UptimeBars, useUptime } from "./target-history.js";
import { rangeOf, sinceUntil } from "./time-range.js";
import { about, ago, clock, count, duration, span } from "./words.js";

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
 * @property {string} [certificateStarts]
 * @property {string} [certificateEnds]
 * @property {string} certificateSubject
 *
 * @typedef {object} Target
 * @property {string} name
 * @property {string} url
 * @property {string} from
 * @property {string} verdict
 * @property {string} text
 * @property {string} expectStatus
 * @property {number} everySeconds
 * @property {number} timeoutSeconds
 * @property {boolean} anyCertificate
 * @property {Record<string, string>} labels
 * @property {Record<string, string>} options
 * @property {Vantage[]} vantages
 */

const UP = { text: "up", tone: "ok", rank: 3 };
const DOWN = { text: "down", tone: "bad", rank: 0 };
const UNKNOWN = { text: "unknown", tone: "unknown", rank: 2 };
/** Verdicts of targets and results of single nodes. @type {Record<string, typeof UP>} */
const STATES = { TARGET_ANSWERS: UP, answers: UP, TARGET_DOWN: DOWN, fails: DOWN, TARGET_PARTLY: { text: "partly down", tone: "warn", rank: 1 } };
const PHASES = { lookup: "Lookup", connect: "Connect", proxy: "Proxy", tls: "TLS", first_byte: "First byte", body: "Body" };
const LISTED_MAX = 500;
const EXPIRY_WARNING_DAYS = 14;

/** @param {string} name */
const stateOf = (name) => STATES[name] ?? UNKNOWN;
/** @param {{name: string}} props */
const Status = ({ name }) => html`<${Tag} level=${stateOf(name).tone}>${stateOf(name).text}<//>`;
/** @param {number | undefined} seconds */
const timeText = (seconds) => (seconds === undefined ? "–" : duration(seconds));
/** @param {Target} target */
const labelsOf = (target) => Object.entries(target.labels).map((pair) => pair.join("=")).sort().join(", ");

/** When the failing hosts became a majority; for a target that is partly down, the first failure. @param {Target} target */
function downSince({ name, verdict, vantages }) {
  const failing = vantages.filter((one) => one.reach === "fails" && one.since).map((one) => Date.parse(one.since)).sort((a, b) => a - b);
  if (stateOf(verdict).rank >= UNKNOWN.rank || !failing.length) return undefined;
  const down = verdict === "TARGET_DOWN";
  // A host that restarts forgets when its probes began to fail. The open alert does not.
  /** @type {{rule: string, labels: Record<string, string>, pendingAt: string, resolvedAt?: string}[]} */
  const known = alerts.value;
  const open = known.filter((alert) => alert.rule === (down ? "target_down" : "target_unreachable_from") && alert.labels.target === name && !alert.resolvedAt);
  return Math.min(failing[down ? Math.min(failing.length - 1, vantages.length >> 1) : 0], ...open.map((alert) => Date.parse(alert.pendingAt)));
}

/** @param {import("./views.js").ViewProps} props */
export default function Targets({ args: [name], query }) {
  const { data, failure, reload } = useGet("targets", name ? { name } : { limit: LISTED_MAX }, { refreshSeconds: 5 });
  const range = rangeOf(query);
  return html`<div class="stack targets">
    ${!data && html`<h1>Targets</h1>`}
    ${data && !name && html`<${TargetList} targets=${data.targets} total=${data.total} answering=${data.answering} ...${{ query, range, reload }} />`}
    ${name && data?.targets[0] && html`<${TargetDetail} target=${data.targets[0]} ...${{ query, range, reload }} />`}
    <${Refusal} failure=${failure} /><${Unreached} nodes=${data?.unreached} />
  </div>`;
}

/** @typedef {{query: Record<string, string>, range: import("./time-range.js").Range, reload: () => void}} Context */

/** @param {{targets: Target[], total?: number, answering?: number} & Context} props */
function TargetList({ targets, total = 0, answering = 0, query, range, reload }) {
  const cut = total > targets.length;
  const found = useGet(cut && query.q ? "targets" : null, { limit: LISTED_MAX, search: query.q }, { refreshSeconds: 5 });
  /** @type {Target[]} */
  const listed = found.data?.targets ?? targets;
  const matching = found.data?.total ?? total;
  const uptime = useUptime(targets.length > 0, range);
  const shown = listed
    .filter((target) => [target.name, target.url, labelsOf(target)].join(" ").toLowerCase().includes((query.q ?? "").toLowerCase()))
    .sort((a, b) => stateOf(a.verdict).rank - stateOf(b.verdict).rank);
  const rows = shown.map((target) => {
    const times = target.vantages.flatMap((one) => responseTime(one) ?? []).sort((a, b) => a - b);
    const certificate = firstToExpire(target), since = downSince(target);
    return { key: target.name, cells: [
      html`<a href=${href("targets", [target.name])}><b>${target.name}</b></a> <span class="soft small">${labelsOf(target)}</span>${target.url !== target.name && html`<div class="small soft">${target.url}</div>`}`,
      html`<${Status} name=${target.verdict} />${since && html`<span class="small nowrap">since ${clock(since)}</span>`}<div class="small soft">${target.vantages.length ? target.vantages.find((one) => one.error)?.error : target.text}</div>`,
      html`<${UptimeBars} uptime=${uptime} name=${target.name} />`, html`<${Uptime} uptime=${uptime} name=${target.name} />`,
      timeText(times[(times.length - 1) >> 1]), certificate && html`<${Expiry} starts=${certificate.certificateStarts} ends=${certificate.certificateEnds} />`] };
  });
  const up = cut ? answering : targets.filter((target) => stateOf(target.verdict) === UP).length;
  return html`<${Heading} title="Targets" note=${targets.length > 0 && `${up} of ${Math.max(total, targets.length)} up${matching > LISTED_MAX ? `; the worst ${LISTED_MAX} are listed` : ""}`}>
      <${Filter} label="Name, URL or label" name="q" query=${query} /><${TargetButton} onChange=${reload} /><//>
    ${rows.length > 0 ? html`<${Card}><${Table} label="Targets" rows=${rows}
        columns=${[wrapping("Target"), "State", { label: "History", class: "optional uptime-column" }, number("Uptime"), number("Response", "optional"), optional("Certificate")]} /><//>`
      : targets.length > 0 ? html`<${Empty} title="No target matches" />`
        : html`<${Empty} title="No targets yet">A target is a URL, port or DNS name that several hosts probe. Choose “Add a target”, or run <code>gossamer target add URL</code>.<//>`}
    <${Refusal} failure=${found.failure ?? uptime.failure} />`;
}

/** The latest probe, which the phases describe too; for kinds without a total, the recent median. @param {Vantage} vantage */
function responseTime(vantage) {
  return vantage.reach === "answers" ? (vantage.phaseSeconds.whole ?? vantage.rttSecondsP50) : undefined;
}

/** @param {Target} target @returns {Vantage | undefined} */
function firstToExpire(target) {
  return target.vantages.filter((one) => one.certificateEnds).sort((a, b) => Date.parse(a.certificateEnds ?? "") - Date.parse(b.certificateEnds ?? ""))[0];
}

/** @param {{starts?: string, ends: string}} props */
function Expiry({ starts = "1970-01-01", ends }) {
  const left = (Date.parse(ends) - nowMillis()) / 1000;
  if (left < 0) return html`<span class="bad" title=${clock(ends)}>expired ${about(-left)} ago</span>`;
  const lifetime = (Date.parse(ends) - Date.parse(starts)) / 1000;
  const warning = Math.min(EXPIRY_WARNING_DAYS * 86400, lifetime > 30 * 86400 ? Infinity : lifetime / 3);
  return html`<span class=${left < warning ? "warn" : ""} title=${clock(ends)}>expires in ${about(left)}</span>`;
}

/** @param {{target: Target} & Context} props */
function TargetDetail({ target, query, range, reload }) {
  const uptime = useUptime(true, range, target.name);
  const certificate = firstToExpire(target), since = downSince(target), state = stateOf(target.verdict);
  const phases = Object.entries(PHASES).filter(([phase]) => target.vantages.some((one) => phase in one.phaseSeconds));
  const rows = target.vantages.map((one) => ({ key: one.node.id, cells: [
    html`<a class="nowrap" href=${nodeTo(one.node.name)}>${one.node.name}</a> <span class="small soft">${one.zone}</span>`,
    html`<${Status} name=${one.reach} />${one.selfImpaired && " (host overloaded)"}`, one.since && clock(one.since), timeText(responseTime(one)),
    ...phases.map(([phase]) => timeText(one.reach === "answers" ? one.phaseSeconds[phase] : undefined)), one.error || one.note] }));
  return html`<${Heading} title=${target.name} note=${target.url !== target.name && html`<span class="wrap">${target.url}</span>`}>
      ${!/[=,]/.test(target.name) && html`<a class="button" href=${url("report", { ...sinceUntil(range), to: target.name })} target="_blank" rel="noopener">Report</a>`}
      <${TargetButton} target=${target} onChange=${reload} /><${RemoveTarget} target=${target} /><//>
    <section class=${"card stack banner is-" + state.tone} id="target-state">
      <div class="bar apart"><h2><${Status} name=${target.verdict} /> ${since && html`${state === DOWN ? "Down" : "Failing"} since ${clock(since)} <span class="soft">(${ago(since)})</span>`}</h2>
        <p><strong><${Uptime} uptime=${uptime} name=${target.name} /></strong> uptime from ${count(target.vantages.length, "host")}</p></div>
      <p class="soft wrap">${target.text}</p>
      <${UptimeBars} uptime=${uptime} name=${target.name} tall />
      <div class="bar apart soft small"><span>${clock(range.start * 1000)}</span><span>${range.live ? "now" : clock(range.end * 1000)}</span></div>
    </section>
    <${Card} title="Latest probes"><${Table} label="Results by host" rows=${rows}
      columns=${["Host", "State", optional("Since"), number("Response"), ...phases.map(([, label]) => number(label, "optional")), "Error"]} /><//>
    ${target.vantages.length > 0 && html`<${TargetHistory} target=${target} query=${query} range=${range} />`}
    <${Card} title="Settings"><${Facts} list=${[
      ["Probed from", `${target.from.replace(/^1 +any$/, "any host").replace(/^(\d+) +any$/, "any $1 hosts")}, every ${span(target.everySeconds)}, timeout ${duration(target.timeoutSeconds)}`],
      ["Certificate", certificate && html`${certificate.certificateSubject}${" "}<${Expiry} starts=${certificate.certificateStarts} ends=${certificate.certificateEnds} />${target.anyCertificate && " (not verified)"}`],
      ["Expected status", target.expectStatus],
      ["Labels", labelsOf(target)],
      ...Object.entries(target.options).sort(),
    ]} /><//>`;
}
