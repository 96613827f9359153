// @ts-check
// What the open incidents say about a service or dependency, so that every view marks it in the same way.
import { overview } from "../live.js";

/** Kinds of cause that are in a service itself. For the others, `service` is the one that is hit worst. */
const OWN_KINDS = ["service", "instance", "version"];

/** @param {string} name */
const partsOf = (name) => name.split(/[\s:/]+/);

/** A diagnosis says "postgresql db1" where the map says "postgresql://db1:5432/shop". @param {any} cause @param {string} name */
export function isCause(cause, name) {
  if (cause?.kind === "program") {
    const [program] = cause.subject.split(" on ");
    return name === program || cause.nodes.some((/** @type {string} */ node) => name === `${program} on ${node}`);
  }
  if (OWN_KINDS.includes(cause?.kind)) return cause.service === name;
  if (cause?.kind !== "dependency") return false;
  return cause.dependency ? partsOf(cause.dependency).every((part) => partsOf(name).includes(part)) : cause.subject === name || cause.subject.startsWith(name + ":");
}

/** The open incidents that it causes or suffers from, worst first. @param {string} name @returns {any[]} IncidentOverviews */
export const incidentsOf = (name) => (overview.value?.incidents ?? []).filter((/** @type {any} */ entry) => entry.services.includes(name) || isCause(entry.incident.cause, name));

/** @param {string} name @returns {{level: string, text: string} | undefined} */
export function involvementOf(name) {
  const entries = incidentsOf(name);
  if (entries.some((entry) => isCause(entry.incident.cause, name))) return { level: "bad", text: "cause of an incident" };
  return entries.length ? { level: "warn", text: "affected" } : undefined;
}
