// @ts-check
// The changes that belong on an incident's charts and timeline: those that its explanation names, and others to its services and hosts.
import { useGet } from "../api.js";
import { refreshOf, sinceUntil } from "../time-range.js";

const CHANGES_MAX = 20;

/** @param {any} incident @returns {string[]} */
export function servicesOf({ cause, alerts }) {
  return [...new Set([cause?.service, ...(cause?.affectedServices ?? []), ...alerts.map((/** @type {any} */ alert) => alert.labels.service)])].filter(Boolean);
}

/** @param {any} incident @returns {string[]} */
export function hostsOf({ cause, alerts: [{ labels }] }) {
  return [labels.node, labels.from, labels.to, ...(cause?.nodes ?? [])].filter(Boolean);
}

/** @param {any} incident @param {import("../time-range.js").Range} range @returns {any[]} newest first */
export function useIncidentChanges(incident, range) {
  const services = servicesOf(incident), hosts = hostsOf(incident);
  const { data } = useGet(services.length + hosts.length ? "changes" : null, sinceUntil(range), refreshOf(range));
  /** @type {any[]} */
  const named = incident.cause?.changes ?? [];
  const distance = (/** @type {any} */ change) => Math.abs(Date.parse(change.at) - Date.parse(incident.onset));
  const others = /** @type {any[]} */ (data?.changes ?? [])
    .filter((change) => (change.service ? services.includes(change.service) : hosts.includes(change.host)) && !named.some(({ id }) => id === change.id))
    .sort((a, b) => distance(a) - distance(b));
  return [...named, ...others].slice(0, CHANGES_MAX).sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
}
