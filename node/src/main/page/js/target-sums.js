// @ts-check
// The archive's sums of the probes of targets, by probing host.
import { useGet } from "./api.js";
import { refreshOf, sinceUntil } from "./time-range.js";

/**
 * The reply may include other targets than the one named.
 * @param {boolean} wanted @param {import("./time-range.js").Range} range @param {number} seconds the least step @param {string} [name]
 */
export function useTargetSums(wanted, range, seconds, name) {
  const step = Math.ceil(seconds / 60) * 60;
  // The selector cannot spell a name with these characters.
  return { step, ...useGet(wanted ? "aggregate" : null, { ...sinceUntil(range), targets: true, by: "node", to: /[=,]/.test(name) ? "" : name, step: step + "s" }, refreshOf(range)) };
}
