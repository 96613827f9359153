// @ts-check
// Home: what is broken, who is affected, since when and why; then the health of services, targets, hosts and the network.
import { html, signal, useEffect } from "./ui.js";
import { useGet } from "./api.js";
import { RecentEvents } from "./events.js";
import { involvementOf } from "./incidents/involvement.js";
import { IncidentRow, alertTitle, lasted, titleOf } from "./incidents/summary.js";
import { lossOf } from "./link-charts.js";
import { overview } from "./live.js";
import { MaintenanceNotice } from "./maintenance.js";
import { Card, Prose, SHAPES, State } from "./parts.js";
import { alertTo, href, linkTo, nodeTo } from "./route.js";
import { Term } from "./terms.js";
import { rangeOf } from "./time-range.js";
import { ServiceCharts } from "./tracing/service-charts.js";
import { FAILING_RATIO, Service, accuracyMark } from "./tracing/shared.js";
import { Upcoming } from "./upcoming.js";
import { verdictOf } from "./verdict.js";
import { clock, count, duration, percent, roundTrip } from "./words.js";

const ROWS_MAX = 5;
const UNMEASURED_ROWS_MAX = 2;
const PROBLEMS_MAX = 4;

/** How many servers were measured when Home last asked, for the window's title. It takes a question to every host. */
export const serverCoverage = signal(null);

/** @param {import("./views.js").ViewProps} props */
export default function Home({ query }) {
  const reply = overview.value;
  const stats = useGet("services", { lookback_seconds: 300 }, { refreshSeconds: 15 });
  const coverage = useGet("server-coverage", {}, { refreshSeconds: 15 });
  useEffect(() => {
    if (coverage.data || coverage.failure) serverCoverage.value = coverage.failure ? null : coverage.data;
  }, [coverage.data, coverage.failure]);
  /** @type {any[]} */
  const incidents = reply.incidents;
  const services = rankServices(stats.data);
  const charted = incidents.flatMap((entry) => entry.services).find((name) => services.some((one) => one.name === name && one.count))
    ?? services.filter((one) => one.count).sort((a, b) => b.count - a.count)[0]?.name;
  return html`<${Verdict} reply=${reply} coverage=${coverage} />
    ${incidents.map((entry) => html`<${IncidentRow} key=${entry.incident.id} entry=${entry} />`)}
    ${reply.incidentsOpen > incidents.length && html`<p><a href=${href("incidents")}>${count(reply.incidentsOpen - incidents.length, "more incident")}</a></p>`}
    <${MaintenanceNotice} />
    <${Advice} reply=${reply} />
    <div class="health">
      <${Services} result=${stats} services=${services} servers=${coverage.data} /><${Targets} /><${Hosts} reply=${reply} /><${Network} reply=${reply} />
    </div>
    <div class="glance">
      <div class="stack">
        <${Upcoming} />
        ${charted && html`<${Card} title=${html`<${Service} name=${charted} />`}><${ServiceCharts} service=${charted} range=${rangeOf(query)} /><//>`}
        <${Resolved} entries=${reply.resolved} />
      </div>
      <${RecentEvents} most=${7} />
    </div>`;
}

/** @param {{reply: any, coverage: {data: any, failure: any}}} props */
function Verdict({ reply, coverage }) {
  const { level, title } = verdictOf(reply, coverage.failure ? null : coverage.data);
  const { members, raft, alertsPending, alertsRecovering } = reply.status;
  const alertsFiring = reply.status.alertsFiring - alertsRecovering;
  return html`<section class="verdict" id="verdict" data-level=${level}>
    <h1 aria-live="polite"><span class=${level} aria-hidden="true">${SHAPES[level]}</span> ${title}</h1>
    <p class="soft">${alertsFiring ? count(alertsFiring, "alert") + " firing" : reply.catchingUp ? "Alerts unknown" : "No alert firing"}${alertsRecovering > 0 && `, ${alertsRecovering} recovering`}${alertsPending > 0 && `, ${alertsPending} pending`} · hosts: ${members.alive}/${members.total} alive ·${" "}
      ${raft.leader ? html`<${Term} name="leader" /> ${raft.leader.name}` : html`no <${Term} name="leader" />`}
      ${raft.voters > 0 && html` · ${raft.votersAlive}/${raft.voters} <${Term} name="voter">voters<//>`}</p>
    <p class="soft" id="coverage"><${Measured} ...${coverage} /></p>
  </section>`;
}

/** @param {{data: any, failure: any}} props */
function Measured({ data, failure }) {
  if (failure || !data) return failure ? "Which servers are measured is unknown: " + failure.message : "Counting the servers…";
  const { total, measured, withoutLog, unlisted } = data;
  const parts = [total ? `${measured} of ${count(total, "server")} measured` : !unlisted.length && "No server was found",
    withoutLog > 0 && `${withoutLog} without a readable log`, unlisted.length > 0 && `The servers of ${count(unlisted.length, "host")} are unknown`];
  return html`${parts.filter(Boolean).join(" · ")} · <a href=${href("coverage")}>${measured < total || withoutLog ? "See what to do" : "Details"}</a>`;
}

/** Problems that are no incident, or not yet. @param {{reply: any}} props */
function Advice({ reply: { status, problemsOmitted, pending } }) {
  /** @type {string[]} */
  const problems = status.problems.filter((/** @type {string} */ text) => !text.includes("`gossamer alerts`"));
  const more = Math.max(0, problems.length - PROBLEMS_MAX) + problemsOmitted;
  if (!problems.length && !pending.length) return null;
  return html`<ul class="card list small wrap" id="advice">
    ${pending.map((/** @type {any} */ alert) => html`<li><span class="badge"><${Term} name="pending" /></span> <a href=${alertTo(alert.id)}>${alertTitle(alert)}</a></li>`)}
    ${problems.slice(0, PROBLEMS_MAX).map((text) => html`<li><span class="warn" aria-hidden="true">◐ </span><${Prose} text=${text} /></li>`)}
    ${more > 0 && html`<li class="soft">and ${more} more: see <code>gossamer status</code></li>`}
  </ul>`;
}

/**
 * @param {{title: string, view: string, counts?: Record<string, number>, unit?: string, rows?: any[][], note?: any, children?: any}} props
 *   `counts` by level; without any, the children say how to get data
 */
function Health({ title, view, counts = {}, unit, rows = [], note, children }) {
  const total = Object.values(counts).reduce((sum, n) => sum + n, 0);
  return html`<${Card} id=${"health-" + view} title=${title} aside=${total > 0 && html`<a href=${href(view)} aria-label=${"All: " + title}>All</a>`}>
    ${total === 0 ? children : html`<p class="headline">${counts.ok} <span class="soft">of ${total} ${unit}</span></p>
      <div class="proportions" aria-hidden="true">${Object.entries(counts).map(([level, n]) => n > 0 && html`<i class=${"is-" + level} style=${{ flexGrow: String(n) }}></i>`)}</div>
      ${rows.length > 0 && html`<ul class="list">${rows.slice(0, ROWS_MAX).map((cells) => html`<li>${cells}</li>`)}</ul>`}`}
    ${note && html`<p class="soft small">${note}</p>`}
  <//>`;
}

/** @param {{view: string, action: string, children: any}} props */
const FirstStep = ({ view, action, children }) => html`<p class="soft small">${children}</p><div><a class="button" href=${href(view)}>${action}</a></div>`;

/** @param {{of: {failure: any}}} props */
const Waiting = ({ of }) => html`<p class=${of.failure ? "warn small" : "soft small"}>${of.failure ? "◐ Unknown: " + of.failure.message : "Loading…"}</p>`;

/** Worst first. @param {any} reply */
function rankServices(reply) {
  /** @type {Map<string, any>} */
  const rows = new Map((reply?.services ?? []).map((/** @type {any} */ row) => {
    const failing = row.errors / row.count >= FAILING_RATIO;
    const involved = involvementOf(row.service), guilty = involved?.level === "bad";
    return [row.service, { name: row.service, count: Number(row.count), level: failing ? "bad" : (involved?.level ?? "ok"), weight: guilty ? 3 : row.errors / row.count,
      text: (failing ? percent(row.errors / row.count) + " errors" : guilty ? involved.text : "p95 " + duration(row.untimed ? undefined : row.p95Seconds))
        + (accuracyMark(row) && `, ${row.accuracy}`) }];
  }));
  for (const { name, state } of reply?.unavailable ?? []) {
    if (state === "down" || rows.get(name)?.level !== "bad") rows.set(name, { ...rows.get(name), name, level: { down: "bad", degraded: "warn" }[state] ?? "unknown", weight: 2, text: state });
  }
  const order = ["bad", "warn", "unknown", "ok"];
  return [...rows.values()].sort((a, b) => order.indexOf(a.level) - order.indexOf(b.level) || b.weight - a.weight || b.count - a.count);
}

/** @param {{level: string, children: any}} props */
const Reading = ({ level, children }) => html`<span class=${level === "ok" ? "soft" : level}>${level !== "ok" && html`<span aria-hidden="true">${SHAPES[level]} </span>`}${children}</span>`;

/** @param {{result: any, services: any[], servers?: any}} props */
function Services({ result, services, servers }) {
  /** @type {any[]} */
  const unmeasured = services.length ? (servers?.servers ?? []).filter((/** @type {any} */ server) => !server.measuredBy) : [];
  const counts = Object.fromEntries(["ok", "unknown", "warn", "bad"].map((level) => [level, services.filter((one) => one.level === level).length + (level === "unknown" ? unmeasured.length : 0)]));
  const missing = result.data?.coverage.missing.length;
  const note = result.data && result.failure ? "Stale: " + result.failure.message : missing > 0 && count(missing, "host") + " did not answer";
  const rows = services.map(({ name, level, text }) => [html`<${Service} name=${name} />`, html`<${Reading} level=${level}>${text}<//>`]);
  rows.splice(services.length - counts.ok, 0, ...unmeasured.slice(0, UNMEASURED_ROWS_MAX)
    .map(({ name, node }) => [html`<a href=${href("coverage")}>${name} on ${node}</a>`, html`<${Reading} level="unknown">not measured<//>`]));
  return html`<${Health} title="Services" view="services" counts=${counts} unit="healthy in the last 5 min" note=${note} rows=${rows}>
    ${result.data ? html`<${FirstStep} view="connect" action="Connect an application">No requests were measured in the last 5 minutes.<//>` : html`<${Waiting} of=${result} />`}
  <//>`;
}

const VERDICTS = { TARGET_ANSWERS: ["ok", "up"], TARGET_PARTLY: ["warn", "partly down"], TARGET_DOWN: ["bad", "down"] };

function Targets() {
  const result = useGet("target-overview", {}, { refreshSeconds: 5 });
  const { total = 0, down = 0, partlyDown = 0, unknown = 0, targets = [] } = result.data ?? {};
  const rows = targets.map((/** @type {any} */ { name, verdict }) => {
    const [level, text] = VERDICTS[verdict] ?? ["unknown", "unknown"];
    return [html`<a href=${href("targets", [name])}>${name}</a>`, html`<${Reading} level=${level}>${text}<//>`];
  });
  return html`<${Health} title="Targets" view="targets" unit="up" rows=${rows} counts=${{ ok: total - down - partlyDown - unknown, unknown, warn: partlyDown, bad: down }}
    note=${result.data && result.failure && "Stale: " + result.failure.message}>
    ${result.data ? html`<${FirstStep} view="targets" action="Add a target">Probe a URL, port or DNS name from several hosts.<//>` : html`<${Waiting} of=${result} />`}
  <//>`;
}

/** @param {{reply: any}} props */
function Hosts({ reply: { status: { members }, hosts } }) {
  const rows = hosts.map((/** @type {any} */ host) => [html`<a href=${nodeTo(host.name)}>${host.name}</a>`,
    host.state === "ALIVE" ? html`<span class="soft">${host.drainedUntil ? "drained" : "alive"}</span>` : html`<${State} name=${host.state} />`]);
  return html`<${Health} title="Hosts" view="nodes" unit="alive" rows=${rows}
    counts=${{ ok: members.alive, unknown: members.stopped, warn: members.suspect, bad: members.unreachable + members.dead }} />`;
}

/** @param {{reply: any}} props */
function Network({ reply: { status: { links: counts }, links, countingLinks } }) {
  if (countingLinks) return html`<${Health} title="Network" view="network"><p class="soft small">Counting the links…</p><//>`;
  const rows = links.map((/** @type {any} */ { from, to, state, measures }) => [html`<a href=${linkTo(from.name, to.name)}>${roundTrip(from.name, to.name)}</a>`,
    state === "LINK_DEGRADED" && lossOf({ measures }) > 0 ? html`<${Reading} level="warn">${percent(lossOf({ measures }))} loss<//>` : html`<${State} name=${state} />`]);
  return html`<${Health} title="Network" view="network" unit="links up" rows=${rows} counts=${{ ok: counts.up, unknown: counts.unknown, warn: counts.degraded, bad: counts.down }}
    note=${counts.unknown > 0 ? count(counts.unknown, "link") + " not measured" : counts.total > 0 && counts.up === counts.total && "No link is down or degraded."}>
    <${FirstStep} view="add-host" action="Add a host">With a second host, the link between the two is measured.<//>
  <//>`;
}

/** @param {{entries: any[]}} props */
function Resolved({ entries }) {
  return html`<${Card} title="Recently resolved" aside=${html`<a href=${href("incidents")}>All incidents</a>`}>
    ${entries.length ? html`<ul class="list small">${entries.map(({ incident }) => html`<li key=${incident.id} class="row apart">
      <a class="wrap" href=${alertTo(incident.id)}>${titleOf(incident)}</a><span class="soft">ended ${clock(incident.resolvedAt)} after ${lasted(incident)}</span></li>`)}</ul>`
      : html`<p class="soft small">No incident has ended lately.</p>`}
  <//>`;
}
