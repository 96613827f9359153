// @ts-check
// The list of hosts, and one host: its pressure, services and links, with the daemon's internals folded away.
import { html, useSignals, useState } from "./ui.js";
import { RelatedAlerts } from "./alerts.js";
import { post, useGet } from "./api.js";
import { Changes, marksOf, useChanges } from "./changes.js";
import { concernsHost } from "./concerns.js";
import { RecentEvents } from "./events.js";
import { DURATIONS, DialogButton, FormDialog, Select } from "./forms.js";
import { HostCharts } from "./host-charts.js";
import { onKeys } from "./keys.js";
import { currentMeasures, lossOf } from "./link-charts.js";
import { alerts, memberIndex, members } from "./live.js";
import { MaintenanceButton, MaintenanceNotice } from "./maintenance.js";
import { Card, Empty, Facts, Filter, Heading, Refusal, State, Table, When, number, optional } from "./parts.js";
import { Databases } from "./databases.js";
import { ProgramUsage } from "./program-usage.js";
import { Programs } from "./programs.js";
import { go, href, linkTo, nodeTo } from "./route.js";
import { Term } from "./terms.js";
import { rangeOf, refreshOf, startEnd } from "./time-range.js";
import { ErrorRate, Service, Widened, accuracyMark, rate } from "./tracing/shared.js";
import { bytes, clock, count, duration, percent, span, stateOf } from "./words.js";

const ROWS_MAX = 500;
const LEVELS = ["bad", "warn", "unknown", "ok"];

/** @param {string | undefined} state of a host or link; none sorts last */
const rank = (state) => (state ? LEVELS.indexOf(stateOf(state).level) : LEVELS.length);
/** @param {any} host */
const isAnswering = (host) => host.state === "ALIVE" || host.state === "SUSPECT";
/** @param {{host: any}} props */
const Role = ({ host }) => html`<${Term} name=${host.leader ? "leader" : host.voter ? "voter" : "non-voter"} />`;

/** @param {import("./views.js").ViewProps} props */
export function NodesView({ query }) {
  useSignals(members);
  const [cursor, setCursor] = useState(-1);
  const { data: shortages, failure } = useGet("host-findings", { since: "5m" }, { refreshSeconds: 30 });
  /** @type {Map<string, any>} */
  const findings = new Map([...(shortages?.findings ?? [])].reverse().map((one) => [one.node, one]));
  const unreached = new Set(shortages?.unreached.map((/** @type {any} */ one) => one.node.name));
  const shortage = (/** @type {string} */ name) => (findings.has(name) ? html`<span class="tag warn" title=${findings.get(name).summary}>${findings.get(name).kind.replace("_", " ")}</span>`
    : html`<span class="soft">${failure || !shortages || unreached.has(name) ? "unknown" : "none"}</span>`);
  const words = (query.filter ?? "").toLowerCase();
  /** @type {any[]} */
  const all = members.value;
  const list = all.filter((one) => [one.name, one.zone, stateOf(one.state).word].join(" ").toLowerCase().includes(words))
    .sort((a, b) => rank(a.state) - rank(b.state) || Number(findings.has(b.name)) - Number(findings.has(a.name)));
  onKeys({
    j: () => setCursor(Math.min(list.length - 1, cursor + 1)),
    k: () => setCursor(Math.max(0, cursor - 1)),
    Enter: () => list[cursor] && go("node", [list[cursor].name]),
  });
  const rows = list.slice(0, ROWS_MAX).map((one, at) => ({ key: one.id, class: at === cursor ? "chosen" : "", cells: [
    html`<a class="nowrap" href=${nodeTo(one.name)}><b>${one.name}</b></a> ${one.drainedUntil && html`<span class="badge">drained</span>`}`,
    html`<${State} name=${one.state} /> <span class="soft nowrap">for ${span(one.stateAgeSeconds)}</span>`,
    shortage(one.name),
    html`<${Role} host=${one} />`, one.zone, one.address, one.version] }));
  return html`<${Heading} title="Hosts" note=${`${all.filter((one) => one.state === "ALIVE").length} of ${all.length} alive`}>
      <${Filter} label="Filter hosts" query=${query} /><a class="button main" href=${href("add-host")}>Add a host</a><//>
    ${rows.length ? html`<${Card}><${Table} label="Hosts" id="hosts" rows=${rows}
        columns=${["Host", "State", "Shortage", optional("Role"), optional(html`<${Term} name="zone">Zone<//>`), optional("Address"), optional("Version")]} />
      ${list.length > ROWS_MAX && html`<p class="soft small">The first ${ROWS_MAX} of ${list.length}. Use the filter to find others.</p>`}<//>` : html`<${Empty} title="No host matches" />`}`;
}

/** @param {import("./views.js").ViewProps} props */
export function NodeView({ args: [name], query }) {
  useSignals(members, alerts);
  const host = memberIndex.value.get(name);
  const range = rangeOf(query);
  const changes = useChanges({ host: host?.name ?? name }, range);
  if (!host) return html`<h1>Host</h1><${Empty} title=${`No member is named “${name}”`} action=${html`<a class="button" href=${href("nodes")}>All hosts</a>`} />`;
  const isOwn = concernsHost(host, alerts.value);
  const related = html`<${RelatedAlerts} only=${isOwn} />`, urgent = alerts.value.some((/** @type {any} */ alert) => alert.state === "FIRING" && isOwn(alert));
  return html`<${Heading} title=${host.name} note=${html`<${State} name=${host.state} /> for ${span(host.stateAgeSeconds)} · ${[host.zone, host.address].filter(Boolean).join(" · ")} · <${Role} host=${host} />`}>
      <${MaintenanceButton} node=${host.name} /><${Drain} host=${host} />${!isAnswering(host) && html`<${Forget} host=${host} />`}<//>
    <${MaintenanceNotice} node=${host.name} />
    ${host.drainedUntil && html`<p class="partial">Drained until ${clock(host.drainedUntil)}: this host raises no alerts.</p>`}
    <div class="glance">
      <div class="stack">
        ${urgent && related}
        <${Card} title="Resources" id="resources">${isAnswering(host) ? html`<${HostCharts} node=${host.id} range=${range} marks=${marksOf(changes)} />`
          : html`<p class="soft">${host.name} stores its own history, which cannot be read while it is ${stateOf(host.state).word}.</p>`}<//>
        ${isAnswering(host) && html`<${Programs} node=${host.id} /><${Databases} node=${host.id} range=${range} />`}
        <${ProgramUsage} node=${host.id} range=${range} marks=${marksOf(changes)} />
        <${Links} host=${host} />
        <${Daemon} host=${host} />
      </div>
      <div class="stack">
        ${!urgent && related}
        <${Services} host=${host} range=${range} />
        <${Changes} changes=${changes} />
        <${RecentEvents} most=${10} only=${isOwn} />
      </div>
    </div>`;
}

/** @param {{host: any}} props */
function Drain({ host }) {
  const label = host.drainedUntil ? "End drain" : "Drain";
  const send = (/** @type {{seconds?: string}} */ { seconds }) => post("drain", { node: host.id, forSeconds: Number(seconds ?? 0) });
  return html`<${DialogButton} role="operator" id="drain" label=${label} dialog=${(/** @type {() => void} */ close) => html`
    <${FormDialog} title=${`${label}: ${host.name}`} action=${label} send=${send} close=${close}>
      <p class="soft">A drained host is still measured, but raises no alerts. The sites that depend on it still do; a maintenance mutes those too.</p>
      ${!host.drainedUntil && html`<${Select} label="For" name="seconds" value="3600" options=${DURATIONS} />`}<//>`} />`;
}

/** @param {{host: any}} props */
function Forget({ host }) {
  const send = () => post("forget", { node: host.id }).then(() => go("nodes"));
  return html`<${DialogButton} role="admin" id="forget" class="danger" label="Forget" dialog=${(/** @type {() => void} */ close) => html`
    <${FormDialog} title=${`Forget ${host.name}?`} action="Forget" danger send=${send} close=${close}>
      <p>Do this only if the host is gone permanently. It leaves the mesh and its alerts resolve.</p><//>`} />`;
}

/** @param {{host: any, range: import("./time-range.js").Range}} props */
function Services({ host, range }) {
  const { data, failure } = useGet("services", startEnd(range), refreshOf(range));
  const running = (data?.services ?? []).filter((/** @type {any} */ row) => row.nodes.includes(host.name))
    .map((/** @type {any} */ row) => ({ key: row.service, cells: [html`<${Service} name=${row.service} />`, accuracyMark(row) + rate(row.perSecond), html`<${ErrorRate} row=${row} />`, duration(row.untimed ? undefined : row.p95Seconds)] }));
  const lost = (data?.unavailable ?? []).filter((/** @type {any} */ one) => one.downNodes.includes(host.name))
    .map((/** @type {any} */ one) => ({ key: one.name, cells: [html`<${Service} name=${one.name} />`, html`<span class="bad">no data</span>`, "", ""] }));
  const rows = [...lost, ...running.filter((/** @type {any} */ row) => !lost.some((/** @type {any} */ one) => one.key === row.key))];
  return html`<${Card} title="Services" id="host-services" aside=${rows.length > lost.length && html`<span class="soft small">figures over all their hosts</span>`}><${Refusal} failure=${failure} /><${Widened} coverage=${data?.coverage} />
    ${rows.length ? html`<${Table} label="Services on this host" rows=${rows} columns=${["Service", number("Rate"), number("Errors"), number("p95")]} />`
      : data && html`<p class="soft small">No service reported requests from this host. <a href=${href("connect")}>Connect an application</a>.</p>`}<//>`;
}

/** @param {{host: any}} props */
function Links({ host }) {
  const { data, failure } = useGet("links", { node: host.id }, { refreshSeconds: 10 });
  /** @type {Map<string, {out?: any, in?: any}>} */
  const peers = new Map();
  for (const link of data?.links ?? []) {
    const [peer, direction] = link.from.id === host.id ? [link.to.name, "out"] : [link.from.name, "in"];
    peers.set(peer, { ...peers.get(peer), [direction]: link });
  }
  /** The keys that order a peer, each the higher the worse. */
  const badness = (/** @type {any} */ pair) => [(/** @type {any} */ link) => -rank(link?.state), (/** @type {any} */ link) => currentMeasures(link) && lossOf(link),
    (/** @type {any} */ link) => currentMeasures(link)?.rttP50Seconds].map((key) => Math.max(key(pair.out) ?? 0, key(pair.in) ?? 0));
  const worseFirst = (/** @type {number[]} */ a, /** @type {number[]} */ b) => b.map((key, at) => key - a[at]).find(Boolean) ?? 0;
  const half = (/** @type {any} */ link) => (link ? [html`<a href=${linkTo(link.from.name, link.to.name)}><${State} name=${link.state} /></a>`,
    !currentMeasures(link) || lossOf(link) === undefined ? "" : percent(lossOf(link)), currentMeasures(link)?.rttP50Seconds === undefined ? "" : duration(link.measures.rttP50Seconds)] : [html`<span class="soft">not probed</span>`, "", ""]);
  const figures = [number(html`<${Term} name="loss">Loss<//>`, "optional"), number(html`<${Term} name="RTT" />`, "optional")];
  const rows = [...peers].sort((a, b) => worseFirst(badness(a[1]), badness(b[1]))).slice(0, ROWS_MAX)
    .map(([peer, pair]) => ({ key: peer, cells: [html`<a href=${nodeTo(peer)}>${peer}</a>`, ...half(pair.out), ...half(pair.in)] }));
  return html`<${Card} title=${html`Links <span class="soft">to ${count(peers.size, "peer")}, worst first</span>`}><${Refusal} failure=${failure} />
    ${rows.length ? html`<${Table} label="Links" rows=${rows} columns=${["Peer", "Probes to it", ...figures, "Probes from it", ...figures]} />`
      : data && html`<p class="soft small">Links are measured between hosts. <a href=${href("add-host")}>Add a host</a>.</p>`}<//>`;
}

/** What only the daemon itself knows is requested while this is open. @param {{host: any}} props */
function Daemon({ host }) {
  const [open, setOpen] = useState(false);
  const { data, failure } = useGet(open ? "status" : null, { node: host.id }, { refreshSeconds: 5, timeoutSeconds: 6 });
  const self = data?.self;
  const address = host.address.includes(":") ? `[${host.address}]` : host.address;
  return html`<details class="card" id="daemon" onToggle=${(/** @type {any} */ event) => setOpen(event.target.open)}><summary><h2>Daemon</h2> <span class="soft small">version ${host.version}</span></summary>
    <div class="stack inset">${failure && html`<p class="partial" id="own-word">◐ ${failure.message}</p>`}<${Facts} list=${[
      ["Started", host.startedAt && html`<${When} time=${host.startedAt} />`],
      ["Ports", html`gossip ${host.ports.gossip}, <${Term} name="STAMP" /> ${host.ports.stamp}, HTTP ${host.ports.http}`],
      ["Tags", Object.entries(host.tags).map((pair) => pair.join("=")).join(", ")],
      ["Raft", data && data.raft.role !== "none" && `${data.raft.role} in term ${data.raft.term}`],
      ["Reported silent by", host.accusers.length > 0 && `${host.accusers.map((/** @type {any} */ one) => one.name).join(", ")} (${host.accusersNeeded} needed)`],
      [html`<${Term} name="loop lag">Probe loop lag<//>`, self && duration(self.loopLagP99Seconds) + " p99 of the last minute"],
      ["Resident memory", self && Number(self.rssBytes) > 0 && `${bytes(self.rssBytes)}, heap ${bytes(self.heapUsedBytes)}`],
      ["Disk free", self && bytes(self.diskFreeBytes) + (self.diskWritable ? "" : ", not writable")],
      ["CPU since start", self && span(self.cpuSeconds)],
      ["Id", html`<code>${host.id}</code>`],
      ["Its own web UI", !host.self && host.state === "ALIVE" && html`<a href=${`${location.protocol}//${address}:${host.ports.http}/${nodeTo(host.name)}`}>${address}:${host.ports.http}</a>`],
    ]} /></div></details>`;
}
