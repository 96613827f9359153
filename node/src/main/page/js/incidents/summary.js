// @ts-check
// How incidents are named and listed, on the home page and elsewhere.
import { html } from "../ui.js";
import { nowMillis } from "../node-clock.js";
import { Tag } from "../parts.js";
import { alertTo } from "../route.js";
import { Service } from "../tracing/shared.js";
import { ago, clock, count, inLocalTime, span } from "../words.js";

/** What follows an alert's subject in a title. */
const PREDICATES = {
  node_unreachable: "is unreachable", node_stopped: "is stopped", node_impaired: "is overloaded", node_storage: "cannot store data",
  telemetry_dropped: "drops telemetry",
  link_down: "is down", link_loss: "loses packets", link_rtt: "is slow", latency_change: "is slower than usual",
  shared_down: "is cut", shared_loss: "loses packets", shared_rtt: "is slow", mtu_black_hole: "drops large packets",
  class_lost: "drops a traffic class", class_remarked: "re-marks a traffic class", alone: "hears no other host",
  target_down: "is down", target_unreachable_from: "is unreachable from some hosts", target_latency: "is slow", certificate_expiring: "has an expiring certificate",
  program_down: "is down", program_crash_loop: "keeps crashing", program_exited: "has exited", program_stuck: "is stuck", program_descriptors: "is out of file descriptors",
  error_flood: "keeps logging an error",
  host_disk_full: "is full", host_disk_filling: "is filling up", host_read_only: "is read-only", host_memory: "is short of memory", host_cpu: "is short of CPU",
  host_io: "waits for its disks", host_clock: "has a wrong clock", host_blind: "is not fully watched", unit_failed: "failed", job_failed: "failed", job_missed: "did not run",
  workload_crash_loop: "keeps crashing", workload_unavailable: "is unavailable", workload_volume_full: "has a full volume", workload_oom_kill: "ran out of memory",
  workload_image_pull: "cannot pull its image", workload_unschedulable: "cannot be scheduled", workload_rollout_stuck: "is stuck", workload_job_failed: "failed",
  host_array_degraded: "is degraded", job_unusual: "had an unusual run", workload_job_stuck: "does not finish", workload_degraded: "is not fully ready", workload_node_not_ready: "is not ready",
  database_replica: "does not keep up with its primary", database_slot: "retains WAL", database_connections: "is short of connections", database_transaction_ids: "is short of transaction ids",
  service_errors: "is failing requests", service_latency: "is slow", service_absent: "handles no requests", receiver_failing: "cannot deliver notifications",
};
const TITLES = { partition: "The mesh is partitioned", no_quorum: "The voters have no quorum" };

/** @param {{rule: string, subject: string}} alert */
export const alertTitle = ({ rule, subject }) => TITLES[rule] ?? (rule === "root_cause" ? "Incident: " + subject : rule in PREDICATES ? `${subject} ${PREDICATES[rule]}` : `${subject}: ${rule}`);

/** @param {any} incident */
export function titleOf({ cause, alerts: [lead] }) {
  if (lead.rule !== "root_cause") return (cause?.loss ? cause.loss + ": " : "") + alertTitle(lead);
  if (cause?.headline) return cause.headline;
  // The page states the onset, in the reader's time zone, the affected services and the loss.
  return (cause?.summary ?? lead.summary).replace(/ since [\d:]+ UTC( or earlier)?(; .*)?\.$/, "");
}

/** A node's sentence in the reader's time zone, without the trace ids that the UI links to. @param {string} text @param {string} written */
export const readable = (text, written) => inLocalTime(text, written).replace(/; example traces?:? [0-9a-f]{16,32}(,? [0-9a-f]{16,32})*/, "");

/** Every second part is a web address. @param {string} text */
export const splitAtLinks = (text) => text.split(/\b(https?:\/\/[^\s<>"'`|\\]*[\w/=])/);

/** @param {{summary: string, firingAt?: string, pendingAt?: string}} alert */
export const summaryOf = (alert) => readable(alert.summary, alert.firingAt ?? alert.pendingAt);

/** @param {any} incident */
export const reasonOf = ({ cause, alerts: [lead] }) => (lead.rule === "root_cause" && (cause?.description || cause?.evidence[0]?.text)) || summaryOf(lead);

/** @param {string} severity */
export const levelOf = (severity) => (severity === "critical" ? "bad" : severity === "warning" ? "warn" : "unknown");

/** @param {{severity: string}} props */
export const Severity = ({ severity }) => html`<${Tag} level=${levelOf(severity)}>${severity}<//>`;

/** @param {{onset: string, resolvedAt?: string}} incident */
export const lasted = ({ onset, resolvedAt }) => span(((resolvedAt ? Date.parse(resolvedAt) : nowMillis()) - Date.parse(onset)) / 1000);

/**
 * The one line that says how the mesh is. It is green only if all servers are known to be measured.
 * @param {any} overview @param {any} servers their coverage, or null @returns {{level: string, title: string}}
 */
export function judge({ status, incidents, incidentsOpen, countingLinks }, servers) {
  if (status.self.isolated) return { level: "bad", title: "This host is isolated" };
  if (!status.raft.quorum && status.raft.voters > 0) return { level: "bad", title: "No quorum: changes are blocked" };
  const worst = incidents.find((/** @type {any} */ one) => !one.silenced && !one.incident.recovering)?.incident;
  if (worst) {
    const level = worst.severity === "critical" ? "bad" : "warn";
    return { level, title: incidentsOpen > 1 ? `${incidentsOpen} open incidents` : "1 open incident" };
  }
  const recovering = incidents.filter((/** @type {any} */ one) => one.incident.recovering).length;
  if (recovering) return { level: "unknown", title: count(recovering, "recovering incident") };
  if (incidentsOpen) return { level: "unknown", title: count(incidentsOpen, "silenced incident") };
  const badLinks = status.links.down + status.links.degraded;
  if (badLinks) return { level: "warn", title: count(badLinks, "link") + (status.links.down ? " down or degraded" : " degraded") };
  if (status.problems.length) return { level: "warn", title: "Attention needed" };
  if (!status.complete && !countingLinks) return { level: "unknown", title: "Measurements are incomplete" };
  const unmeasured = servers ? servers.total - servers.measured : 0;
  if (unmeasured) return { level: "unknown", title: `No open incidents, but ${unmeasured} of ${count(servers.total, "server")} ${unmeasured > 1 ? "are" : "is"} not measured` };
  return { level: servers && !countingLinks ? "ok" : "unknown", title: "No open incidents" };
}

/** What is broken, why, who is affected and since when. @param {{entry: any}} props an IncidentOverview */
export function IncidentRow({ entry: { incident, alerts, services, servicesOmitted, acknowledged, silenced } }) {
  const level = silenced || incident.recovering ? "unknown" : levelOf(incident.severity);
  return html`<article class=${"card banner incident-row is-" + level} data-incident=${incident.id}>
    <div><div class="row"><${Severity} severity=${incident.severity} />
        ${alerts > 1 && html`<span class="soft small">${count(alerts, "alert")}</span>`}
        ${incident.recovering && html`<span class="badge">recovering</span>`}
        ${acknowledged && html`<span class="badge">acknowledged</span>`}${silenced && html`<span class="badge">silenced</span>`}</div>
      <h2 class="clamp"><a href=${alertTo(incident.id)}>${titleOf(incident)}</a></h2></div>
    <div><span class="label">Why</span><p class="clamp">${reasonOf(incident)}</p></div>
    <div><span class="label">Affected</span><p><${Affected} services=${services} omitted=${servicesOmitted} subject=${incident.subject} /></p></div>
    <div><span class="label">Since</span><p><time datetime=${incident.onset}>${clock(incident.onset)}</time><br /><span class="soft">${ago(incident.onset)}</span></p></div>
  </article>`;
}

/** @param {{services: string[], omitted?: number, subject: string, query?: object}} props */
export function Affected({ services, omitted = 0, subject, query }) {
  if (!services.length) return subject;
  return html`${services.map((name) => html`<${Service} key=${name} name=${name} query=${query} />${" "}`)}${omitted > 0 && `and ${omitted} more`}`;
}
