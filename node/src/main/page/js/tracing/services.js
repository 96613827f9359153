// @ts-check
// The list of services, and one service's rate, errors, latency, operations and neighbours.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { Databases } from "../databases.js";
import { incidentsOf, involvementOf } from "../incidents/involvement.js";
import { IncidentRow } from "../incidents/summary.js";
import { Card, Empty, Figures, Heading, Table, Tag, number, optional, wrapping } from "../parts.js";
import { deploymentOf, href, nodeTo } from "../route.js";
import { Term } from "../terms.js";
import { rangeOf, refreshOf, startEnd, useRanged } from "../time-range.js";
import { clock, duration, percent } from "../words.js";
import { Changes, marksOf, useChanges } from "../changes.js";
import { DeploymentChoices } from "./deployment.js";
import { Objectives } from "./objectives.js";
import { SeriesCharts } from "./service-charts.js";
import { ServiceMap } from "./service-map.js";
import { ErrorRate, GettingStarted, Outcome, Service, TraceLink, accuracyMark, rate, sourceOf, unavailable as dataUnavailable, whole } from "./shared.js";

/** @typedef {import("../views.js").Query} Query */

const HOSTS_NAMED_MAX = 3;
const INCIDENTS_MAX = 3;

/** @param {{values?: Record<string, string[]>, query: Query}} props */
const Filters = (props) => html`<div class="filters"><${DeploymentChoices} ...${props} /></div>`;

/** Only a selected arrow is compared. @param {Record<string, unknown>} parameters @param {import("../time-range.js").Range} range @param {Query} query */
const useMap = (parameters, range, query) => useRanged("dependencies", parameters, query.caller ? range : { ...range, offset: 0 });

/** @param {{node: any}} props a ServiceMapNode that is not up */
const Availability = ({ node }) => html`<${Tag} level=${{ down: "bad", degraded: "warn" }[node.state]}>${node.state}<//>`;

/** @param {{name: string}} props */
function Involvement({ name }) {
  const involved = involvementOf(name);
  return involved && html`<${Tag} level=${involved.level}>${involved.text}<//>`;
}

/** @param {import("../views.js").ViewProps} props */
export function Services({ query }) {
  const range = rangeOf(query);
  const stats = useRanged("services", deploymentOf(query), range);
  const graph = useMap(deploymentOf(query), range, query);
  /** @type {any[]} */
  const unavailable = stats.data?.unavailable ?? [], measured = stats.data?.services ?? [];
  const rows = [
    ...unavailable.filter((node) => !measured.some((row) => row.service === node.name)).map((node) => ({ service: node.name, nodes: node.downNodes })),
    ...[...measured].sort((a, b) => b.errors / b.count - a.errors / a.count || b.count - a.count),
  ];
  const name = (/** @type {any} */ { service, ...row }) => html`<${Service} name=${service} />
    ${unavailable.filter((node) => node.name === service).map((node) => html`<${Availability} node=${node} />`)}
    ${range.live && html`<${Involvement} name=${service} />`}
    ${row.measuredBy && html`<div class="soft small">${sourceOf(row)}</div>`}`;
  const nothing = Object.values(deploymentOf(query)).some(Boolean)
    ? html`<${Empty} title="No matching requests">Set a filter to “Any”, or choose a longer time range.<//>`
    : html`<${GettingStarted} signal="requests in this time range" />`;
  return html`<${Heading} title="Services"><${Filters} values=${stats.data?.filterValues} query=${query} /><//>
    <${Outcome} of=${graph.failure ? graph : stats} />
    ${stats.data && graph.data?.nodes.length > 0 && html`<${ServiceMap} graph=${graph.data} earlier=${graph.earlier} named=${stats.data?.coverage} services=${measured} range=${range} query=${query} filters=${deploymentOf(query)} />`}
    ${stats.data && (rows.length ? html`<${StatsTable} heading="Service" rows=${rows} earlier=${stats.earlier?.services} name=${name} />` : dataUnavailable(stats.data.coverage) ?? nothing)}`;
}

/** @param {import("../views.js").ViewProps} props */
export function ServicePage({ args: [service], query }) {
  const range = rangeOf(query), scope = { ...startEnd(range), ...deploymentOf(query) };
  const stats = useRanged("services", { ...deploymentOf(query), service }, range);
  const all = useGet("services", scope, refreshOf(range));
  const graph = useMap({ ...deploymentOf(query), service }, range, query);
  const changes = useChanges({ service }, range);
  const total = stats.data?.services[0], before = stats.earlier?.services[0];
  const node = graph.data?.nodes.find((/** @type {any} */ one) => one.name === service);
  const fromPackets = total?.measuredBy === "packets";
  const outside = node && node.type !== "service";
  const note = fromPackets ? sourceOf(total) : outside && `${node.type}, known from its callers' spans`;
  const figure = (/** @type {any} */ label, /** @type {(row: any) => string} */ text) => [label, text(total), before && "was " + text(before)];
  const operation = (/** @type {any} */ row) => (fromPackets ? row.operation
    : html`<a href=${row.slowestTraceId ? href("explore", [], { service, operation: row.operation }) : href("logs", [], {})}>${row.operation || "(unnamed)"}</a>`);
  return html`<${Heading} title=${service} note=${note}><${Filters} values=${stats.data?.filterValues} query=${query} />
      ${!outside && !fromPackets && Object.entries({ explore: "Traces", logs: "Logs", metrics: "Metrics" }).map(([view, label]) => html`<a class="button" href=${href(view, [], { service })}>${label}</a>`)}<//>
    ${node?.downNodes.length > 0 && html`<p class=${"card banner is-" + (node.state === "down" ? "bad" : "warn")}><${Availability} node=${node} />${" "}
      No answer from <${Hosts} names=${node.downNodes} />${node.lastSeen && `, where it was last seen around ${clock(node.lastSeen)}`}.</p>`}
    ${incidentsOf(service).slice(0, INCIDENTS_MAX).map((entry) => html`<${IncidentRow} key=${entry.incident.id} entry=${entry} />`)}
    <${Objectives} service=${service} />
    <${Outcome} of=${graph.failure ? graph : stats} />
    ${stats.data && graph.data && !total && !outside && (dataUnavailable(stats.data.coverage, node?.downNodes)
      ?? html`<${Empty} title="This service reported no requests in this time range">Choose a longer time range at the top.<//>`)}
    ${total && html`<${Figures} list=${[figure("Requests", (row) => accuracyMark(row) + whole(row.count)), figure("Rate", (row) => accuracyMark(row) + rate(row.perSecond)), figure("Errors", (row) => percent(row.errors / row.count)),
        ...["p50", "p95", "p99"].map((name) => figure(html`<${Term} name=${name} />`, (row) => duration(row.untimed ? undefined : row[name + "Seconds"])))]} />
      <${Card}><${SeriesCharts} result=${stats} range=${range} marks=${marksOf(changes)} /><//><${Changes} changes=${changes} />
      <${StatsTable} heading="Operation" rows=${stats.data.operations} earlier=${stats.earlier?.operations} name=${operation} />`}
    ${node?.type === "database" && html`<${Databases} name=${service} range=${range} />`}
    ${all.data && graph.data?.nodes.length > 0 && html`<${ServiceMap} graph=${graph.data} earlier=${graph.earlier} named=${stats.data?.coverage} services=${all.data.services} range=${range} query=${query} filters=${deploymentOf(query)} detailed />`}`;
}

/** @param {{names: string[]}} props */
function Hosts({ names }) {
  return html`${names.slice(0, HOSTS_NAMED_MAX).map((name, at) => html`${at > 0 && ", "}<a class="nowrap" href=${nodeTo(name)}>${name}</a>`)}${names.length > HOSTS_NAMED_MAX && ` and ${names.length - HOSTS_NAMED_MAX} more`}`;
}

/** @param {{heading: string, rows: any[], earlier?: any[], name: (row: any) => any}} props a row without a count has no figures */
function StatsTable({ heading, rows, earlier = [], name }) {
  const keyOf = (/** @type {any} */ row) => row.service + "\n" + row.operation;
  const before = new Map(earlier.map((row) => [keyOf(row), row]));
  /** @type {((row: any) => any)[]} */
  const figures = [(row) => accuracyMark(row) + rate(row.perSecond), (row) => html`<${ErrorRate} row=${row} />`, ...["p50", "p95", "p99"].map((field) => (/** @type {any} */ row) => duration(row.untimed ? undefined : row[field + "Seconds"])),
    (row) => (row.slowestTraceId ? html`<${TraceLink} id=${row.slowestTraceId}>${duration(row.maxSeconds)}<//>` : duration(row.untimed ? undefined : row.maxSeconds))];
  const cell = (/** @type {any} */ row, /** @type {(row: any) => any} */ text) => (row.count === undefined ? "–"
    : html`${text(row)}${before.has(keyOf(row)) && html`<div class="soft small">was ${text(before.get(keyOf(row)))}</div>`}`);
  return html`<${Card}><${Table} id="stats" label=${heading + " statistics"}
    columns=${[wrapping(heading), number("Rate"), number("Errors"), number(html`<${Term} name="p50" />`, "optional"), number(html`<${Term} name="p95" />`),
      number(html`<${Term} name="p99" />`, "optional"), number("Slowest", "optional"), optional("Hosts")]}
    rows=${rows.map((row) => ({ key: keyOf(row), cells: [name(row), ...figures.map((text) => cell(row, text)), html`<${Hosts} names=${row.nodes} />`] }))} /><//>`;
}
