// @ts-check
// The one line that says how the mesh is, on Home and in the window's title.
import { judge } from "./incidents/summary.js";
import { count } from "./words.js";

/**
 * Known trouble comes first. Without any, what this host cannot know keeps the verdict from being green.
 * @param {any} overview @param {any} servers their coverage, or null @returns {{level: string, title: string}}
 */
export function verdictOf(overview, servers) {
  const verdict = judge(overview, servers);
  if (overview.catchingUp && !overview.incidentsOpen && verdict.level !== "bad") return { level: "unknown", title: "Incidents are not known yet" };
  if (verdict.level !== "ok" || !servers.unlisted.length) return verdict;
  return { level: "unknown", title: `No open incidents, but the servers of ${count(servers.unlisted.length, "host")} are unknown` };
}
