// @ts-check
// Open incidents, worst first, and those that ended in the time range.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { overview } from "../live.js";
import { nowMillis } from "../node-clock.js";
import { Card, Empty, Filter, Heading, Refusal, Table, Unreached, number, wrapping } from "../parts.js";
import { alertTo, href } from "../route.js";
import { rangeOf, sinceUntil } from "../time-range.js";
import { clock } from "../words.js";
import { SilencedBadge } from "./silence.js";
import { Severity, lasted, reasonOf, titleOf } from "./summary.js";

const ROWS_MAX = 200;
/** Each node holds the alerts of this long a time in memory, up to this many. Older ones are in history. */
const RECENT = { seconds: 7 * 86400, alerts: 500 };

/** @param {any} past an archived alert @returns {any} the incident that it leads */
const incidentOf = (past) => ({ ...past, onset: past.firingAt, archived: true, cause: past.headline ? { headline: past.headline, description: past.summary } : undefined,
  alerts: [{ ...past, acknowledged: Boolean(past.acknowledgedBy) }] });

/** The incidents in the range that are too old to be among the recent ones. @param {any[] | undefined} recent @param {import("../time-range.js").Range} range */
function useOlder(recent, range) {
  const known = new Set((recent ?? []).flatMap((one) => one.alerts.map((/** @type {any} */ alert) => alert.id)));
  const needed = recent && (range.start < nowMillis() / 1000 - RECENT.seconds - 60 || known.size >= RECENT.alerts);
  const { data, failure } = useGet(needed ? "incidents" : null, { ...sinceUntil(range), limit: 1000 });
  /** @type {any[]} */
  const past = data?.incidents ?? [];
  const ids = new Set(past.map(({ id }) => id));
  return { failure, unreached: data?.unreached, more: Boolean(data?.nextPageToken),
    incidents: past.filter((one) => one.resolvedAt && !known.has(one.id) && !ids.has(one.causeId)).map(incidentOf) };
}

/** @param {import("../views.js").ViewProps} props */
export default function Incidents({ query }) {
  const { data, failure } = useGet("list-incidents", { include_resolved: true }, { refreshSeconds: 10 });
  const range = rangeOf(query), { start, end } = range;
  const older = useOlder(data?.incidents, range);
  const unnotified = useGet("receivers", { local_only: true }).data?.receivers.length === 0;
  const words = (query.filter ?? "").toLowerCase();
  /** @type {any[]} */
  const all = [...(data?.incidents ?? []), ...older.incidents].filter((/** @type {any} */ one) => (titleOf(one) + " " + one.summary).toLowerCase().includes(words));
  const open = all.filter((one) => !one.resolvedAt);
  const ended = all.filter((one) => Date.parse(one.resolvedAt) >= start * 1000 && Date.parse(one.onset) <= end * 1000)
    .sort((a, b) => Date.parse(b.resolvedAt) - Date.parse(a.resolvedAt));
  return html`<${Heading} title="Incidents" note="Alerts with a common cause are one incident"><${Filter} label="Filter incidents" query=${query} /><//>
    <${Refusal} failure=${failure ?? older.failure} /><${Unreached} nodes=${older.unreached} />
    ${data && (open.length ? html`<${List} title="Open" incidents=${open} />`
      : html`<${Empty} title=${overview.value?.catchingUp ? "Open incidents are not known yet" : words ? "No open incident matches" : "No open incidents"}>
        ${unnotified && html`To be notified of the next one, <a href=${href("receivers")}>add a receiver</a>.`}<//>`)}
    ${ended.length > 0 && html`<${List} title="Resolved" incidents=${ended} />`}
    ${older.more && html`<p class="soft small">This range has more alerts than can be listed. Choose a shorter one to see the oldest.</p>`}`;
}

/** @param {{title: string, incidents: any[]}} props */
function List({ title, incidents }) {
  const rows = incidents.slice(0, ROWS_MAX).map((one) => ({ key: one.id, cells: [
    html`<${Severity} severity=${one.severity} />`,
    html`<a href=${alertTo(one.id)}><b>${titleOf(one)}</b></a>${" "}
      ${one.alerts[0].acknowledged && html`<span class="badge">acknowledged</span>`}${one.resolvedAt ? one.alerts[0].silenced && html`<span class="badge">was silenced</span>` : html`<${SilencedBadge} alerts=${one.alerts} />`}
      <div class="soft small clamp">${reasonOf(one)}</div>
      <div class="narrow small">${one.resolvedAt ? "From" : "Since"} <time datetime=${one.onset}>${clock(one.onset)}</time>, for ${lasted(one)}</div>`,
    one.archived ? "" : one.alerts.length, clock(one.onset), lasted(one)] }));
  return html`<${Card} title=${html`${title} <span class="soft">${incidents.length > ROWS_MAX ? `${ROWS_MAX} of ` : ""}${incidents.length}</span>`}>
    <${Table} label=${title + " incidents"} rows=${rows} columns=${["Severity", wrapping("Incident"), number("Alerts", "optional"), number("Since", "optional"), number("Duration", "optional")]} /><//>`;
}
