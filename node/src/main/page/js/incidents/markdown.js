// @ts-check
// An incident as Markdown, for a post-mortem. Times are in UTC, because its readers may be anywhere.
import { duration, percent } from "../words.js";
import { servicesOf } from "./changes.js";
import { lasted, splitAtLinks, titleOf } from "./summary.js";

/** @typedef {import("./timeline.js").Entry} Entry */

/** Keeps text from being read as markup, HTML or a table's border. @param {string} text */
const plain = (text) => text.replace(/[\\`*[\]<>|~&$]|(?<![a-z0-9])_|_(?![a-z0-9])|^[-+#=]/gi, "\\$&").replace(/^(\d+)([.)] )/, "$1\\$2");

/** Web addresses become links, in which nothing is escaped. @param {string} text */
const escaped = (text) => splitAtLinks(text.replace(/\s+/g, " ")).map((part, index) => (index % 2 ? `<${part}>` : plain(part))).join("");

/** @param {string} time */
const utc = (time) => new Date(time).toISOString().slice(0, 19).replace("T", " ");

/** @param {string[]} columns @param {string[][]} rows */
const table = (columns, rows) => [columns, columns.map(() => "---"), ...rows.map((row) => row.map(escaped))].map((row) => `| ${row.join(" | ")} |`).join("\n");

/** @param {string} title @param {string | false} body */
const section = (title, body) => body && `## ${title}\n\n${body}`;

/** @param {any} incident @param {Entry[]} entries its timeline @param {string} address of the web UI @returns {string} */
export function markdownOf(incident, entries, address) {
  const { id, cause, alerts: [lead], onset, resolvedAt, severity } = incident;
  const facts = [
    ["Severity", severity],
    [cause ? "Onset" : "Detected", utc(onset) + " UTC"],
    resolvedAt ? ["Resolved", `${utc(resolvedAt)} UTC, after ${lasted(incident)}`] : ["Open for", lasted(incident)],
    ["Cause", cause && (cause.kind === "unknown" ? "unclear" : `${cause.subject} (${cause.kind}, ${cause.confidence} confidence)`)],
    ["Users", cause?.loss],
    ["Suggested first step", incident.firstStep],
    ["Affected", servicesOf(incident).join(", ")],
  ].filter(([, value]) => value).map(([name, value]) => `- **${name}:** ${escaped(value)}`);
  /** @type {any[]} */
  const impact = cause?.impact ?? [];
  /** @type {string[]} */
  const evidence = lead.rule === "root_cause" && cause ? cause.evidence.map((/** @type {any} */ one) => one.text)
    : lead.evidence.filter((/** @type {any} */ one) => !one.clears).map((/** @type {any} */ one) => (one.reporter && !one.statement.split(/[ ,]/).includes(one.reporter.name) ? one.reporter.name + ": " : "") + one.statement);
  /** @type {string[]} */
  const traces = cause?.exampleTraces ?? [];
  return [
    "# " + escaped(titleOf(incident)),
    escaped(incident.summary),
    [...facts, `- **Incident:** <${address}#/incident/${encodeURIComponent(id)}>`].join("\n"),
    section("Impact", impact.length > 0 && table(["Service", "Errors", "Errors before", "Mean time", "Mean time before"],
      impact.map((row) => [row.service, percent(row.errorRatio), percent(row.baselineErrorRatio), duration(row.meanSeconds), duration(row.baselineMeanSeconds)]))),
    section("Evidence", evidence.map((text) => "- " + escaped(text)).join("\n")),
    section("Example traces", traces.map((trace) => `- <${address}#/trace/${encodeURIComponent(trace)}>`).join("\n")),
    section("Timeline", table(["Time (UTC)", "Event"], entries.map(({ at, text }) => [at ? utc(at) : "now", text]))),
  ].filter(Boolean).join("\n\n") + "\n";
}
