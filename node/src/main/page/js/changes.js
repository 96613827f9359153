// @ts-check
// Deploys, restarts and other changes, as marks on charts and as a list.
import { html } from "./ui.js";
import { useGet } from "./api.js";
import { Card, Table, When, wrapping } from "./parts.js";
import { refreshOf, sinceUntil } from "./time-range.js";

const MARKS_MAX = 50;
const LISTED_MAX = 10;

/** @param {{service?: string, host?: string}} filter @param {import("./time-range.js").Range} range @returns {any[]} newest first */
export function useChanges(filter, range) {
  return useGet("changes", { ...filter, ...sinceUntil(range, 0), limit: MARKS_MAX }, refreshOf(range)).data?.changes ?? [];
}

/** @param {any[]} changes */
export const marksOf = (changes) => changes.map((change) => ({ time: Date.parse(change.at) / 1000, level: "series2", label: change.kind }));

/** @param {{changes: any[]}} props */
export function Changes({ changes }) {
  return changes.length > 0 && html`<${Card} title="Changes" id="changes" aside=${changes.length > LISTED_MAX && html`<span class="soft small">the latest ${LISTED_MAX}</span>`}>
    <${Table} label="Changes" columns=${["When", wrapping("Change")]}
      rows=${changes.slice(0, LISTED_MAX).map((change) => ({ key: change.id, cells: [html`<${When} time=${change.at} />`, change.summary] }))} /><//>`;
}
