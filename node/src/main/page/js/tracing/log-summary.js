// @ts-check
// How many logs match over time, and what they say, grouped by pattern.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { nowMillis } from "../node-clock.js";
import { Card, Empty, Table, number, optional, wrapping } from "../parts.js";
import { href, setQuery } from "../route.js";
import { TimeChart } from "../time-chart.js";
import { clock, percent, span } from "../words.js";
import { Outcome, Service, compact, whole } from "./shared.js";

/** @type {Record<string, string>} */
const LEVELS = { WARN: "warn", ERROR: "bad", FATAL: "bad" };
const EARLIER = { 3600: "hour", 21600: "6 hours", 86400: "day", 604800: "week" };

/** @param {{summary: any, earlier?: any, range: import("../time-range.js").Range}} props */
export function LogVolume({ summary, earlier, range }) {
  const step = summary.stepSeconds;
  // An open range reaches into the future, for hosts whose clocks run fast.
  const begun = summary.volume.filter((/** @type {any} */ row) => Date.parse(row.start) < Math.min(nowMillis(), range.end * 1000));
  // The unfinished step would look like a drop, so it is drawn only once it has caught up.
  const [before, last] = begun.slice(-2);
  const rows = last && Date.parse(last.start) + step * 1000 > nowMillis() && Number(last.records) < Number(before.records) ? begun.slice(0, -1) : begun;
  const line = (/** @type {string} */ label, /** @type {string} */ field, /** @type {string} */ colour) => ({ label, colour, fill: true, value: (/** @type {any} */ row) => Number(row[field]) });
  return html`<${Card} id="log-volume"><${TimeChart} title=${`Records per ${step === 60 ? "minute" : span(step)}; ${whole(Number(summary.records))} in all${earlier ? ", was " + whole(earlier.records) : ""}`}
    range=${range} step=${step} rows=${rows} earlier=${earlier?.volume} format=${compact} height=${110}
    lines=${[line("all", "records", "there"), line("warnings", "warnings", "warn"), line("errors", "errors", "bad")]} /><//>`;
}

/** @param {{summary: any, query: import("../views.js").Query}} props */
export function LogPatterns({ summary: { patterns, records, otherRecords }, query }) {
  const rows = patterns.map((/** @type {any} */ one) => ({ key: one.service + "\n" + one.id, cells: [
    html`${whole(Number(one.records))}<div class="soft small">${percent(one.records / records)}</div>`,
    html`<a href=${href("logs", [], { ...query, group: "", of: one.service, pattern: one.id })}><code>${one.text || "(empty)"}</code></a>
      <div class="small"><b class=${LEVELS[one.severity] ?? "soft"}>${one.severity}</b> <${Service} name=${one.service} /></div>`,
    clock(one.first), clock(one.last)] }));
  return html`<${Card}><${Table} id="log-patterns" label="Log patterns" rows=${rows} columns=${[number("Records"), wrapping("Pattern"), optional("First"), optional("Last")]} />
    ${Number(otherRecords) > 0 && html`<p class="soft small">${whole(Number(otherRecords))} more records have other patterns.</p>`}<//>`;
}

/** @param {{filter: Record<string, unknown>, query: import("../views.js").Query}} props */
export function NewPatterns({ filter, query }) {
  const against = query.against || "3600";
  const fresh = useGet("log-summary", { ...filter, new_against_seconds: against });
  return html`<div class="filters"><label>Not seen in<select name="against" value=${against} onChange=${(/** @type {any} */ event) => setQuery({ against: event.target.value })}>
      ${Object.entries(EARLIER).map(([seconds, name]) => html`<option key=${seconds} value=${seconds}>the ${name} before this range</option>`)}</select></label></div>
    <${Outcome} of=${fresh} />
    ${fresh.data && (fresh.data.patterns.length ? html`<${LogPatterns} summary=${fresh.data} query=${query} />` : html`<${Empty} title="No new patterns">Every pattern of this range also occurred before it.<//>`)}`;
}
