// @ts-check
// One incident: its cause and evidence, charts around the onset, impact, example traces and timeline. Notifications link here.
import { html, useState } from "../ui.js";
import { AlertLine } from "../alerts.js";
import { DialogButton } from "../forms.js";
import { nowMillis } from "../node-clock.js";
import { Card, Facts, Refusal, Snippet, Table, Tag, When, copyText, number, wrapping } from "../parts.js";
import { href, nodeTo } from "../route.js";
import { SilenceList } from "../silences.js";
import { Term } from "../terms.js";
import { isFixed, presetOf, rangeOf } from "../time-range.js";
import { Service, rate } from "../tracing/shared.js";
import { clock, count, duration, percent } from "../words.js";
import { Actions } from "./actions.js";
import { Briefing, Seen } from "./briefing.js";
import { Chain } from "./chain.js";
import { servicesOf, useIncidentChanges } from "./changes.js";
import { OnsetCharts } from "./charts.js";
import { Examples } from "./examples.js";
import { useIncident } from "./load.js";
import { markdownOf } from "./markdown.js";
import { Reasoning } from "./reasoning.js";
import { SilenceDialog, SilencedBadge } from "./silence.js";
import { Affected, Severity, alertTitle, lasted, levelOf, readable, reasonOf, titleOf } from "./summary.js";
import { Timeline, useTimeline } from "./timeline.js";

/** @typedef {import("../time-range.js").Range} Range */

const MARGIN_SECONDS = { min: 600, max: 1800 };
const SHORT_MARGIN_SECONDS = [60, 150, 300];
const AFTER_ONSET_SECONDS_MAX = 3 * 3600;
const LIST_MAX = 20;
const SIGNALS = { self_time: "Own time", transit: "Transit", dependency: "Dependency", errors: "Errors", calls: "Calls", logs: "Logs", attribute: "Attribute", silence: "No spans", host: "Host", network: "Network", pool: "Pool",
  sockets: "Sockets", program: "Program", series: "Metrics",
  change: "Change", load: "Load", loss: "Impact", saturation: "Saturation", guess: "Unconfirmed" };

/** The URL's range if it has one, otherwise the time around the onset. @param {any} incident @param {import("../views.js").Query} query @returns {Range} */
function rangeAround({ onset, resolvedAt }, query) {
  if (isFixed(query) || presetOf(query) !== "onset") return rangeOf(query);
  const now = Math.ceil(nowMillis() / 10000) * 10;
  const began = Math.floor(Date.parse(onset) / 60000) * 60;
  const ended = resolvedAt ? Date.parse(resolvedAt) / 1000 : now;
  const margin = Math.min(MARGIN_SECONDS.max, Math.max(1, Math.floor((ended - began) / MARGIN_SECONDS.min)) * MARGIN_SECONDS.min);
  const start = began - margin;
  const end = Math.ceil(Math.min(ended + margin, began + AFTER_ONSET_SECONDS_MAX) / 300) * 300;
  return { ...rangeOf({ ...query, start: String(start), end: String(end) }), end: Math.min(end, now), growing: end > now };
}

/**
 * The part of the range in which a short incident can be made out, with the last change before it.
 * @param {any} incident @param {any[]} changes @param {Range} range @param {import("../views.js").Query} query @returns {Range}
 */
function chartRange({ onset, resolvedAt }, changes, range, query) {
  const began = Date.parse(onset) / 1000;
  const ended = (resolvedAt ? Date.parse(resolvedAt) : nowMillis()) / 1000;
  const margin = SHORT_MARGIN_SECONDS.find((seconds) => ended - began <= 2 * seconds);
  if (!margin || isFixed(query) || presetOf(query) !== "onset") return range;
  const earlier = changes.map(({ at }) => Date.parse(at) / 1000).filter((time) => time > range.start && time < began);
  const start = Math.floor(Math.min(began - margin, earlier.length ? Math.max(...earlier) : began) / 30) * 30;
  const end = Math.ceil((ended + margin) / 30) * 30;
  return end < range.end ? { ...range, start, end, growing: false } : { ...range, start };
}

/** @param {import("../views.js").ViewProps} props */
export default function IncidentPage({ args: [id = ""], query }) {
  const { incident, failure, reload } = useIncident(id);
  if (!incident) {
    return html`<h1>Incident</h1>${failure ? html`<${Refusal} failure=${failure} />
      ${failure.status === 404 && html`<p class="soft">A pending alert that ends before it fires pages nobody, and leaves no record.</p>`}
      <p><a href=${href("incidents")}>All incidents</a></p>` : html`<p class="soft">Loading…</p>`}`;
  }
  return html`<${Incident} incident=${incident} query=${query} failure=${failure} reload=${reload} />`;
}

/** @param {{incident: any, query: import("../views.js").Query, failure?: Error, reload: () => void}} props */
function Incident({ incident, query, failure, reload }) {
  const range = rangeAround(incident, query);
  const changes = useIncidentChanges(incident, range);
  const entries = useTimeline(incident, range, changes);
  const time = range.live ? {} : { range: "", start: range.start, end: range.growing ? range.end + MARGIN_SECONDS.min : range.end };
  return html`<${Head} incident=${incident} time=${time} entries=${entries} onChange=${reload} />
    ${failure && html`<p class="partial" role="status">◐ Not up to date: ${failure.message}</p>`}
    ${incident.silences.length > 0 && html`<${Card} title="Silences" id="silences"><${SilenceList} list=${incident.silences} onChange=${reload} /><//>`}
    <div class="glance">
      <div class="stack">
        <${OnsetCharts} incident=${incident} changes=${changes} range=${chartRange(incident, changes, range, query)} time=${time} />
        <${Seen} page=${incident.cause?.page} />
        <${Evidence} incident=${incident} time=${time} />
        <${Briefing} onset=${incident.onset} />
        <${Reasoning} reasoning=${incident.cause?.reasoning} />
        <${Examples} incident=${incident} time=${time} />
      </div>
      <div class="stack">
        <${Chain} cause=${incident.cause} services=${servicesOf(incident)} time=${time} />
        <${Impact} rows=${incident.cause?.impact ?? []} time=${time} />
        <${Timeline} incident=${incident} entries=${entries} onChange=${reload} />
        <${Alerts} incident=${incident} onChange=${reload} />
      </div>
    </div>`;
}

/** If the browser refuses to copy the summary, it is shown. @param {{markdown: () => string}} props */
function CopySummary({ markdown }) {
  const [state, setState] = useState({});
  const copy = async () => {
    const text = markdown(), copied = await copyText(text);
    setState(copied ? { copied } : { text });
    if (copied) setTimeout(() => setState({}), 3000);
  };
  return html`<button id="copy-summary" onClick=${copy} aria-live="polite">${state.copied ? "✓ Copied" : "Copy as Markdown"}</button>
    ${state.text && html`<${Snippet} text=${state.text} />`}`;
}

/** @param {{incident: any, time: object, entries: import("./timeline.js").Entry[], onChange: () => void}} props */
function Head({ incident, time, entries, onChange }) {
  const { cause, alerts, resolvedAt, severity, onset, silences } = incident;
  const [lead] = alerts;
  const services = servicesOf(incident);
  const answer = (/** @type {any} */ label, /** @type {any} */ value) => value && html`<div><dt class="label">${label}</dt><dd>${value}</dd></div>`;
  const hosts = cause?.nodes.slice(0, 4).map((/** @type {string} */ name) => html`<a href=${nodeTo(name, time)}>${name}</a>${" "}`);
  return html`<section class=${"card banner incident-head is-" + (resolvedAt && !lead.lapsed ? "ok" : levelOf(severity))} id="incident">
    <div class="row small"><${Severity} severity=${severity} />
      ${resolvedAt ? html`<${Tag} level=${lead.lapsed ? levelOf("warning") : "ok"}>${lead.lapsed ? "not recovered" : "resolved"}<//><span class="soft">after ${lasted(incident)}${lead.resolveReason && ": " + lead.resolveReason}</span>`
        : lead.state === "PENDING" ? html`<${Term} name="pending" />` : html`<span class="soft">Open for ${lasted(incident)}</span>`}
      ${incident.recovering && html`<span class="badge" id="recovering">recovering</span>`}
      ${lead.unconfirmedSince && html`<span class="soft wrap">· no longer seen, but no recovery was measured</span>`}
      <${SilencedBadge} alerts=${alerts} silences=${silences} />
      ${lead.acknowledged && html`<span class="soft wrap" id="acknowledged">· acknowledged by ${lead.acknowledgedBy}${lead.acknowledgeComment && ": " + lead.acknowledgeComment}</span>`}</div>
    <h1>${titleOf(incident)}</h1>
    ${!incident.archived && html`<${Actions} alerts=${alerts} silences=${silences} onChange=${onChange} />`}
    ${!titleOf(incident).endsWith(reasonOf(incident)) && (cause?.headline || !(lead.rule === "root_cause" && cause)) && html`<p class="soft wrap">${reasonOf(incident)}</p>`}
    ${incident.firstStep && html`<p class="wrap" id="first-step"><b>First step:</b> ${incident.firstStep}</p>`}
    ${incident.commands.length > 0 && html`<${Snippet} id="commands" text=${incident.commands.join("\n")} />`}
    <div class="incident-facts"><dl class="answers">
      ${answer("Cause", cause && (cause.kind === "unknown" ? "unclear" : html`${cause.subject} <span class="badge">${cause.kind}</span>${cause.mechanism && html` <span class="badge">${cause.mechanism}</span>`}`))}
      ${answer("Users", cause?.loss)}
      ${answer("Affected", html`<${Affected} services=${services.slice(0, 8)} omitted=${services.length - 8} subject=${incident.subject} query=${time} />`)}
      ${answer("Hosts", hosts?.length > 0 && hosts)}
      ${answer(cause ? html`<${Term} name="onset">Onset<//>` : html`<${Term} name="detected">Detected<//>`, html`<${When} time=${onset} />`)}
      ${answer("Ended", resolvedAt && html`<${When} time=${resolvedAt} />`)}
      ${answer(html`<${Term} name="confidence">Confidence<//>`, cause?.confidence)}
    </dl>
    <${CopySummary} markdown=${() => markdownOf(incident, entries, location.origin + location.pathname)} /></div>
  </section>`;
}

/** @param {{incident: any, time: object}} props */
function Evidence({ incident: { cause, alerts: [lead] }, time }) {
  /** @type {any[]} */
  const reports = lead.rule === "root_cause" && cause ? [] : lead.evidence;
  const reported = (/** @type {boolean} */ clears) => reports.filter((one) => one.clears === clears).slice(0, LIST_MAX).map((one) => html`<li>
    ${one.reporter ? html`<a href=${nodeTo(one.reporter.name, time)}>${one.reporter.name}</a>` : html`<span></span>`}
    <span>${readable(one.statement, one.at ?? lead.firingAt)} ${one.at && html`<time class="soft small">${clock(one.at)}</time>`}</span></li>`);
  const found = (cause?.evidence ?? []).map((/** @type {any} */ one) => html`<li><span class="badge">${SIGNALS[one.signal] ?? one.signal}</span><span>${one.text}</span></li>`);
  const supporting = [...found, ...reported(false)], against = reported(true);
  const attributes = Object.entries(cause?.attributes ?? {});
  if (!supporting.length && !against.length) return null;
  return html`<${Card} title="Evidence" id="evidence"><ul class="list evidence">${supporting}</ul>
    ${attributes.length > 0 && html`<h3>What sets the bad requests apart</h3><${Facts} list=${attributes} />`}
    ${against.length > 0 && html`<h3>Evidence against</h3><ul class="list evidence">${against}</ul>`}<//>`;
}

/** @param {{rows: any[], time: object}} props */
function Impact({ rows, time }) {
  if (!rows.length) return null;
  const change = (/** @type {string} */ before, /** @type {string} */ now, /** @type {boolean} */ worse) =>
    html`<b class=${worse ? "bad" : ""}>${now}</b>${before && html`<div class="soft small">was ${before}</div>`}`;
  return html`<${Card} title="Impact" id="impact"><${Table} label="Impact by service" columns=${[wrapping("Service"), number("Requests"), number("Errors"), number("Mean time")]}
    rows=${rows.slice(0, LIST_MAX).map((row) => ({ key: row.service, cells: [html`<${Service} name=${row.service} query=${time} />`, rate(row.requestsPerSecond),
      change(row.baselineMeanSeconds ? percent(row.baselineErrorRatio) : "", percent(row.errorRatio), row.errorRatio > row.baselineErrorRatio + 0.01),
      change(row.baselineMeanSeconds ? duration(row.baselineMeanSeconds) : "", duration(row.meanSeconds), row.baselineMeanSeconds > 0 && row.meanSeconds > 1.5 * row.baselineMeanSeconds)] }))} /><//>`;
}

/** @param {{incident: any, onChange: () => void}} props */
function Alerts({ incident: { alerts, silences, archived }, onChange }) {
  const silence = (/** @type {any} */ alert) => !archived && alerts.length > 1 && html`<${DialogButton} role="operator" label="Silence only this alert"
    dialog=${(/** @type {() => void} */ close) => html`<${SilenceDialog} title=${"Silence: " + alertTitle(alert)} alerts=${[alert]} ...${{ silences, onChange, close }} />`} />`;
  return html`<details class="card"><summary><h2>${count(alerts.length, "alert")}</h2></summary>
    <ul class="list inset">${alerts.slice(0, LIST_MAX).map((alert) => html`<li key=${alert.id}><${AlertLine} alert=${alert} />
      <p class="soft small wrap"><code>${[alert.id, ...Object.entries(alert.labels).map((pair) => pair.join("="))].join(" ")}</code></p>${silence(alert)}</li>`)}</ul>
    ${alerts.length > LIST_MAX && html`<p class="small"><a href=${href("alerts")}>${alerts.length - LIST_MAX} more</a></p>`}</details>`;
}
