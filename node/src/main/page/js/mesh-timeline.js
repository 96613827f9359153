// @ts-check
// Archived incidents and the events of all nodes.
import { html } from "./ui.js";
import { useGet } from "./api.js";
import { EventLine } from "./events.js";
import { Severity, summaryOf } from "./incidents/summary.js";
import { Heading, Refusal, Table, Unreached, optional, unbroken, wrapping } from "./parts.js";
import { Choice } from "./reports.js";
import { alertTo, setQuery } from "./route.js";
import { rangeOf, sinceUntil } from "./time-range.js";
import { clock, span } from "./words.js";

const KINDS = { "": "All", "alert.": "Alerts", "link.": "Links", "member.": "Members", "raft.": "Raft" };
const INCIDENTS_MAX = 50;

/** @param {{firingAt: string, resolvedAt?: string, resolveReason?: string}} incident */
function lasted({ firingAt, resolvedAt, resolveReason }) {
  if (!resolvedAt) return "ongoing";
  return (resolveReason === "unknown" ? "at least " : "") + span((Date.parse(resolvedAt) - Date.parse(firingAt)) / 1000);
}

/** @param {{incidents: any[]}} props */
function Incidents({ incidents }) {
  if (!incidents.length) return html`<p class="soft">No alerts in this period.</p>`;
  return html`<${Table} id="incidents" label="Alerts in this period"
    columns=${[unbroken("Start"), unbroken("Duration"), optional("Severity"), wrapping("Alert")]}
    rows=${incidents.map((each) => ({ key: each.id, class: each.inhibited ? "soft" : "", cells: [
      clock(each.firingAt), lasted(each), html`<${Severity} severity=${each.severity} />`,
      html`<a href=${alertTo(each.id)}>${each.subject}</a><div class="small">${summaryOf(each)}${each.inhibited ? " (inhibited)" : ""}</div>`] }))} />`;
}

/** @param {{query: Record<string, string>}} props */
export default function MeshTimeline({ query }) {
  const { since, until } = sinceUntil(rangeOf(query));
  const incidents = useGet("incidents", { since, until, limit: INCIDENTS_MAX });
  const events = useGet("timeline", { since, until: query.until ?? until, kind_prefix: query.kind });
  /** @type {any[]} */
  const entries = events.data?.entries || [];
  return html`<div class="stack">
    <${Heading} title="Timeline" note="From the archives of all hosts" />
    <section class="card stack">
      <${Refusal} failure=${incidents.failure || events.failure} />
      <${Unreached} nodes=${events.data?.unreached} />
      <h2>Alerts</h2>
      ${incidents.data && html`<${Incidents} incidents=${incidents.data.incidents || []} />`}
      ${incidents.data?.nextPageToken && html`<p class="soft small">The newest ${INCIDENTS_MAX}. Export alerts under Reports to get all.</p>`}
    </section>
    <section class="card stack">
      <div class="bar">
        <h2>Events on all hosts</h2>
        <${Choice} label="Kind" name="kind" value=${query.kind || ""} options=${KINDS} />
        ${query.until && html`<button onClick=${() => setQuery({ until: "" })}>Newest</button>`}
        ${events.data?.nextUntil && html`<button id="older" onClick=${() => setQuery({ until: events.data.nextUntil }, { undoable: true })}>Older</button>`}
      </div>
      ${!entries.length && !events.failure && html`<p class="soft" role="status">${events.loading ? "Reading history…" : "No events in this period."}</p>`}
      <div>${entries.map(({ event, reporters }) => html`<${EventLine}
        event=${{ labels: {}, ...event, text: `${event.text} · seen by ${reporters.length > 1 ? reporters.length + " nodes" : reporters[0]}` }} />`)}</div>
    </section>
  </div>`;
}
