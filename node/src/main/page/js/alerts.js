// @ts-check
// Every alert, in the order of `gossamer alerts`, and the silences.
import { html, useSignals, useState } from "./ui.js";
import { Severity, alertTitle, levelOf, summaryOf } from "./incidents/summary.js";
import { onKeys } from "./keys.js";
import { alerts, alertsAge, silences } from "./live.js";
import { MaintenanceButton, MaintenanceNotice } from "./maintenance.js";
import { Card, Empty, Filter, Heading, SHAPES, Table, When, number, wrapping } from "./parts.js";
import { alertTo, href } from "./route.js";
import { SilenceList } from "./silences.js";
import { Term } from "./terms.js";
import { rangeOf } from "./time-range.js";
import { clock, count, span } from "./words.js";

const ROWS_MAX = 500;
/** More silences are folded, so that they do not push the alerts off the screen. */
const SILENCES_UNFOLDED_MAX = 5;

/** @param {any} alert */
const changedAt = (alert) => alert.resolvedAt ?? alert.firingAt ?? alert.pendingAt;

/** @param {any} alert */
const notesOf = (alert) => [
  alert.acknowledged && "acknowledged by " + alert.acknowledgedBy,
  alert.silenced && "silenced",
  alert.lapsed && "not recovered",
  alert.inhibited && html`<${Term} name="inhibited" />`,
].filter(Boolean).map((note) => html` <span class="badge">${note}</span>`);

/** @param {{alert: any}} props */
export function AlertLine({ alert }) {
  const level = alert.resolvedAt ? "ok" : alert.state === "PENDING" ? "unknown" : levelOf(alert.severity);
  return html`<div class="alert-line">
    <span class=${level} aria-hidden="true">${SHAPES[level]}</span>
    <span><a class="about" href=${alertTo(alert.id)}>${alertTitle(alert)}</a>${notesOf(alert)}</span>
    <span class="more clamp">${summaryOf(alert)}</span>
    <span class="more">${alert.severity}, ${alert.state.toLowerCase()} ${alert.resolvedAt ? "at" : "since"} <${When} time=${changedAt(alert)} /></span>
  </div>`;
}

/** The alerts of one host or link; nothing if there are none. @param {{only: (alert: any) => boolean}} props */
export function RelatedAlerts({ only }) {
  useSignals(alerts);
  const related = alerts.value.filter(only).slice(0, 6);
  return related.length > 0 && html`<${Card} title="Alerts"><ul class="list">${related.map((/** @type {any} */ alert) => html`<li key=${alert.id}><${AlertLine} alert=${alert} /></li>`)}</ul><//>`;
}

/** @param {import("./views.js").ViewProps} props */
export function AlertsView({ query }) {
  useSignals(alerts, silences, alertsAge);
  const [cursor, setCursor] = useState(-1);
  const [unfolded] = useState(silences.value.length <= SILENCES_UNFOLDED_MAX);
  const words = (query.filter ?? "").toLowerCase();
  const { start, end } = rangeOf(query);
  /** @type {any[]} */
  const all = alerts.value;
  const list = all.filter((alert) => [alert.subject, alert.rule, alert.summary].join(" ").toLowerCase().includes(words)
    && (!alert.resolvedAt || (Date.parse(alert.resolvedAt) >= start * 1000 && Date.parse(alert.pendingAt) <= end * 1000)));
  onKeys({
    j: () => setCursor(Math.min(list.length - 1, cursor + 1)),
    k: () => setCursor(Math.max(0, cursor - 1)),
    Enter: () => list[cursor] && location.assign(alertTo(list[cursor].id)),
  });
  const active = (/** @type {string} */ state) => all.filter((alert) => alert.state === state && !alert.silenced && !alert.inhibited).length;
  const silenced = all.filter((alert) => alert.silenced && !alert.resolvedAt).length;
  const note = `${active("FIRING")} firing, ${active("PENDING")} pending` + (silenced ? `, ${silenced} silenced` : "")
    + (alertsAge.value > 5 ? `; this host's copy is ${span(alertsAge.value)} old` : "");
  const rows = list.slice(0, ROWS_MAX).map((alert, at) => ({ key: alert.id, class: at === cursor ? "chosen" : "", "data-alert": alert.id, "data-state": alert.state, cells: [
    alert.recovering ? html`<span class="badge">recovering</span>` : alert.state === "FIRING" ? html`<${Severity} severity=${alert.severity} />`
      : html`<span class=${alert.resolvedAt ? "tag ok" : "badge"}>${alert.resolvedAt ? "resolved" : html`<${Term} name="pending" />`}</span>`,
    html`<a class="about" href=${alertTo(alert.id)}><b>${alert.subject}</b></a> <span class="soft">${alert.rule}</span>${notesOf(alert)}`,
    summaryOf(alert), clock(changedAt(alert))] }));
  return html`<${Heading} title="Alerts" note=${note}><${Filter} label="Filter alerts" query=${query} /><${MaintenanceButton} /><//>
    <${MaintenanceNotice} />
    ${silences.value.length > 0 && html`<details class="card" id="silences" open=${unfolded}><summary><h2>${count(silences.value.length, "silence")}</h2></summary>
      <${SilenceList} list=${silences.value} /></details>`}
    ${rows.length ? html`<${Card}><${Table} label="Alerts" rows=${rows} columns=${["State", wrapping("Alert"), wrapping("Summary", "optional"), number("Since")]} />
        ${list.length > ROWS_MAX && html`<p class="soft small">The first ${ROWS_MAX} of ${list.length}. Use the filter to find others.</p>`}<//>`
      : html`<${Empty} title=${words ? "No alert matches" : "No alerts in this time range"}>Hosts, links, services and <a href=${href("targets")}>targets</a> are watched by built-in rules.<//>`}`;
}
