// @ts-check
// What happened in an incident, oldest first: changes, its alerts, who was notified and who acknowledged, notes, and events of the hosts concerned.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { shapeOf, subjectOf } from "../events.js";
import { Card, SHAPES } from "../parts.js";
import { sinceUntil } from "../time-range.js";
import { clock, count } from "../words.js";
import { AddNote } from "./actions.js";
import { hostsOf } from "./changes.js";
import { alertTitle, levelOf, splitAtLinks } from "./summary.js";

/** @typedef {{at?: string, level: string, text: string, note?: boolean}} Entry */

const ALERTS_MAX = 8;
const EVENTS_MAX = 8;
const MARGIN_MILLIS = 60000;
const STATES = ["up", "degraded", "down", "alive", "suspect", "unreachable", "dead", "stopped"];

/** @param {{kind: string, subject: string, text: string}} event */
function describe(event) {
  const [, what] = event.kind.split(".");
  return subjectOf(event) + (STATES.includes(what) ? " is " + what : ": " + event.text);
}

/** @param {any} alert @returns {Entry[]} */
function ofAlert(alert) {
  const title = alertTitle(alert);
  const entries = [{ at: alert.firingAt ?? alert.pendingAt, level: levelOf(alert.severity), text: title + (alert.firingAt ? "" : " (pending)") }];
  const ending = alert.lapsed ? { level: levelOf("warning"), text: "Ended without a recovery: " } : { level: "ok", text: "Resolved: " };
  if (alert.resolvedAt) entries.push({ at: alert.resolvedAt, level: ending.level, text: ending.text + (alert.rule === "root_cause" ? alert.subject : title) });
  for (const { receiver, transition, outcome, sentAt, attempts, error } of alert.notifications) {
    if (receiver === "log") continue;
    if (outcome === "sent") entries.push({ at: sentAt, level: "unknown", text: `Notified ${receiver}` + (transition === "resolved" ? " of the end" : "") });
    else if (outcome !== "suppressed") entries.push({ at: undefined, level: error ? "bad" : "unknown", text: `Notification to ${receiver} ${outcome}` + (error ? ` after ${count(attempts, "attempt")}: ${error}` : "") });
  }
  return entries;
}

/** What people did. Acknowledging an incident acknowledges its alerts one after another, which is one entry. @param {any[]} alerts @returns {Entry[]} */
function ofPeople(alerts) {
  const acknowledgements = new Map(alerts.filter((alert) => alert.acknowledgedAt).reverse().map(({ acknowledgedAt, acknowledgedBy, acknowledgeComment }) => {
    const text = `${acknowledgedBy || "Someone"} acknowledged` + (acknowledgeComment && ": " + acknowledgeComment);
    return [text, { at: acknowledgedAt, level: "ok", text }];
  }));
  const notes = alerts.flatMap((alert) => alert.notes ?? []).map(({ at, by, text }) => ({ at, level: "unknown", note: true, text: `${by || "Someone"}: ${text}` }));
  return [...acknowledgements.values(), ...notes];
}

/** @param {any} incident @param {import("../time-range.js").Range} range @param {any[]} changes @returns {Entry[]} */
export function useTimeline(incident, range, changes) {
  const { onset, resolvedAt, alerts, cause } = incident;
  const hosts = hostsOf(incident);
  const { data } = useGet(hosts.length ? "timeline" : null, sinceUntil(range), { refreshSeconds: range.growing || range.live ? 60 : 0 });
  // A node that starts reports every other node as joined.
  const events = (data?.entries ?? []).map((/** @type {any} */ entry) => entry.event)
    .filter((/** @type {any} */ event) => /^(member|link)\.(?!changed|joined)/.test(event.kind) && event.subject.split(" → ").every((/** @type {string} */ name) => hosts.includes(name))
      && Date.parse(event.at) >= Date.parse(onset) - MARGIN_MILLIS && !(Date.parse(event.at) > Date.parse(resolvedAt) + MARGIN_MILLIS))
    .slice(-EVENTS_MAX).reverse()
    .map((/** @type {any} */ event) => ({ at: event.at, level: shapeOf(event.kind).level, text: describe(event) }));
  /** @type {Entry[]} */
  const entries = [...changes.map((change) => ({ at: change.at, level: "unknown", text: "Change: " + change.summary })),
    { at: onset, level: "bad", text: cause ? "Onset" : "Detected" }, ...events, ...alerts.slice(0, ALERTS_MAX).flatMap(ofAlert), ...ofPeople(alerts)];
  const time = (/** @type {Entry} */ entry) => (entry.at ? Date.parse(entry.at) : Number.MAX_VALUE);
  return [...new Map(entries.map((entry) => [Math.floor(time(entry) / 1000) + entry.text, entry])).values()].sort((a, b) => time(a) - time(b));
}

/** @param {string} text */
const withLinks = (text) => splitAtLinks(text).map((part, index) => (index % 2 ? html`<a href=${part} target="_blank" rel="noopener noreferrer">${part}</a>` : part));

/** @param {{incident: any, entries: Entry[], onChange: () => void}} props */
export function Timeline({ incident: { id, alerts, archived }, entries, onChange }) {
  return html`<${Card} title="Timeline" id="incident-timeline" aside=${!archived && html`<${AddNote} alertId=${id} onChange=${onChange} />`}>
    <div>${entries.map(({ at, level, text, note }) => html`<div class=${note ? "event note" : "event"}>
      <time datetime=${at}>${at ? clock(at) : "now"}</time><span class=${level} aria-hidden="true">${note ? "✎" : SHAPES[level]}</span><span>${note ? withLinks(text) : text}</span></div>`)}</div>
    ${alerts.length > ALERTS_MAX && html`<p class="soft small">The first ${ALERTS_MAX} of ${alerts.length} alerts.</p>`}<//>`;
}
