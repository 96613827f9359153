// @ts-check
// Open incidents, worst first, and those that ended in the time range.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { Card, Empty, Filter, Heading, Refusal, Table, number, wrapping } from "../parts.js";
import { alertTo, href } from "../route.js";
import { rangeOf } from "../time-range.js";
import { clock } from "../words.js";
import { Severity, lasted, reasonOf, titleOf } from "./summary.js";

const ROWS_MAX = 200;

/** @param {import("../views.js").ViewProps} props */
export default function Incidents({ query }) {
  const { data, failure } = useGet("list-incidents", { include_resolved: true }, { refreshSeconds: 10 });
  const { start, end } = rangeOf(query);
  const words = (query.filter ?? "").toLowerCase();
  /** @type {any[]} */
  const all = (data?.incidents ?? []).filter((/** @type {any} */ one) => (titleOf(one) + " " + one.summary).toLowerCase().includes(words));
  const open = all.filter((one) => !one.resolvedAt);
  const ended = all.filter((one) => Date.parse(one.resolvedAt) >= start * 1000 && Date.parse(one.onset) <= end * 1000)
    .sort((a, b) => Date.parse(b.resolvedAt) - Date.parse(a.resolvedAt));
  return html`<${Heading} title="Incidents" note="Alerts with a common cause are one incident"><${Filter} label="Filter incidents" query=${query} /><//>
    <${Refusal} failure=${failure} />
    ${data && (open.length ? html`<${List} title="Open" incidents=${open} />`
      : html`<${Empty} title=${words ? "No open incident matches" : "No open incidents"}>To be notified of the next one, <a href=${href("receivers")}>add a receiver</a>.<//>`)}
    ${ended.length > 0 && html`<${List} title="Resolved" incidents=${ended} />`}
    <p class="soft small">Resolved incidents stay here for up to seven days. The <a href=${href("timeline")}>timeline</a> has older alerts.</p>`;
}

/** @param {{title: string, incidents: any[]}} props */
function List({ title, incidents }) {
  const rows = incidents.slice(0, ROWS_MAX).map((one) => ({ key: one.id, cells: [
    html`<${Severity} severity=${one.severity} />`,
    html`<a href=${alertTo(one.id)}><b>${titleOf(one)}</b></a>${" "}
      ${one.alerts[0].acknowledged && html`<span class="badge">acknowledged</span>`}${one.alerts[0].silenced && html`<span class="badge">silenced</span>`}
      <div class="soft small clamp">${reasonOf(one)}</div>`,
    one.alerts.length, clock(one.onset), lasted(one)] }));
  return html`<${Card} title=${html`${title} <span class="soft">${incidents.length > ROWS_MAX ? `${ROWS_MAX} of ` : ""}${incidents.length}</span>`}>
    <${Table} label=${title + " incidents"} rows=${rows} columns=${["Severity", wrapping("Incident"), number("Alerts", "optional"), number("Since", "optional"), number("Duration")]} /><//>`;
}
