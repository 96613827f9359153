// @ts-check
// The present state of the network under the service map's edges.
import { useSignals } from "../ui.js";
import { alerts, matrix } from "../live.js";
import { METRICS, withAlerts } from "../matrix-model.js";

/** @typedef {{level: string, text: string, link?: {from: string, to: string}}} NetworkState */

/** By the index of the matrix's health metric. */
const NETWORK = [["ok", "network ok"], ["ok", "network ok"], ["warn", "network slow"], ["warn", "network lossy"], ["bad", "network down"]];
const GONE = ["UNREACHABLE", "DEAD", "STOPPED"];
const SEVERITY = ["ok", "unknown", "warn", "bad"];

/** @returns {(edges: any[]) => NetworkState | undefined} the state of the worst link under some edges */
export function useNetworkStates() {
  useSignals(matrix, alerts);
  const known = matrix.value && withAlerts(matrix.value, alerts.value);
  const index = new Map(known?.nodes.map((/** @type {any} */ node, /** @type {number} */ at) => [node.name, at]));
  const stateOf = (/** @type {any} */ link) => {
    const [from, to] = [index.get(link.from), index.get(link.to)];
    if ([from, to].some((at) => GONE.includes(known?.nodes[at]?.state))) return { level: "bad", text: "host down", link };
    const health = [known?.find(from, to), known?.find(to, from)].map((at) => (at === undefined ? null : METRICS.health.of(known, at))).filter((value) => value !== null);
    const [level, text] = NETWORK[Math.max(...health)] ?? ["unknown", "network not measured"];
    return { level, text, link };
  };
  return (edges) => {
    const links = edges.flatMap((edge) => edge.links);
    const states = links.filter((/** @type {any} */ link) => link.from !== link.to).map(stateOf).sort((/** @type {NetworkState} */ a, /** @type {NetworkState} */ b) => SEVERITY.indexOf(b.level) - SEVERITY.indexOf(a.level));
    return states[0] ?? (links.length ? { level: "ok", text: "same host" } : undefined);
  };
}
