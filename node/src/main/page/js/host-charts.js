// @ts-check
// A host's pressure on CPU, memory, disks and TCP, with the shortages that the host found itself.
import { html } from "./ui.js";
import { Refusal } from "./parts.js";
import { Term } from "./terms.js";
import { TimeChart } from "./time-chart.js";
import { sinceUntil, useRanged } from "./time-range.js";
import { bytes, clock, duration, percent } from "./words.js";

const SEVERE = 0.5;
const COUNTERS = { oomKills: "OOM kills", listenOverflows: "listen queue overflows", conntrackDrops: "conntrack drops" };

/** @param {string} label @param {string} colour @param {string | ((sample: any) => number | undefined)} field */
const line = (label, colour, field, fill = false) => ({ label, colour, fill, value: typeof field === "string" ? (/** @type {any} */ sample) => sample[field] : field });

/** @param {any[]} list @param {string} field */
const greatest = (list, field) => Math.max(0, ...list.map((one) => one[field]));

/** @param {{node: string, range: import("./time-range.js").Range, marks?: object[], brief?: boolean}} props */
export function HostCharts({ node, range, marks, brief }) {
  const { data, earlier, failure } = useRanged("host-history", { node }, range, sinceUntil);
  if (!data) return failure ? html`<${Refusal} failure=${failure} />` : html`<p class="soft">Loading…</p>`;
  /** @type {any[]} */
  const rows = data.samples;
  const common = { range, marks, rows, step: data.stepSeconds, earlier: earlier?.samples, format: percent, height: 150 };
  const counters = Object.entries(COUNTERS).filter(([field]) => rows.some((sample) => sample[field] > 0));
  /** @type {string[]} */
  const mounts = (rows.at(-1)?.mounts ?? []).slice(0, 4).map((/** @type {any} */ mount) => mount.path);
  const fullness = (/** @type {string} */ path) => (/** @type {any} */ sample) => {
    const mount = sample.mounts?.find((/** @type {any} */ one) => one.path === path);
    return mount && Math.max(mount.spaceUsed, mount.inodesUsed ?? 0);
  };
  const last = rows.at(-1), when = range.live ? "now" : "at the end";
  const sizeOf = (/** @type {any} */ mount) => `${mount.path} ${bytes(mount.usedBytes)} of ${bytes(Number(mount.usedBytes) + Number(mount.availableBytes))}`;
  const memory = last?.memoryUsed === undefined ? "" : `: ${percent(last.memoryUsed)}${last.memoryBytes ? " of " + bytes(last.memoryBytes) : ""} ${when}`;
  return html`${!brief && data.findings.map((/** @type {any} */ finding) => html`<p class=${finding.severity >= SEVERE ? "refused" : "partial"}>
      ${finding.summary} From ${clock(finding.onset)} to ${clock(finding.end)}.</p>`)}
    ${data.replacedAt && html`<p class="soft">The samples before ${clock(data.replacedAt)} are those of an earlier host of this name.</p>`}
    <div class="pair">
      <${TimeChart} ...${common} title=${html`<${Term} name="pressure">Pressure<//>`}
        lines=${[line("CPU", "series0", "cpuPressure", true), line("memory", "series2", "memoryPressure"), line("I/O", "series3", "ioPressure")]} />
      <${TimeChart} ...${common} title=${html`CPU use, <${Term} name="steal" /> and <${Term} name="throttling" />`}
        lines=${[line("busy", "series0", "cpuBusy", true), line("steal", "series3", "cpuSteal"), line("throttled", "bad", (sample) => greatest(sample.cgroups, "throttled"))]} />
      <${TimeChart} ...${common} title=${"Memory in use" + memory} lines=${[line("used", "series2", "memoryUsed", true)]} />
      ${mounts.length > 0 && html`<${TimeChart} ...${common} title=${`Space or inodes in use: ${last.mounts.slice(0, mounts.length).map(sizeOf).join(", ")} ${when}`}
        lines=${mounts.map((path, at) => line(path, "series" + at, fullness(path)))} />`}
      <${TimeChart} ...${common} title="Disk latency" format=${duration} lines=${[line("slowest disk", "series3", (sample) => (sample.disks.length ? greatest(sample.disks, "latencySeconds") : undefined), true)]} />
      ${!brief && html`<${TimeChart} ...${common} title="TCP retransmissions" lines=${[line("of segments sent", "series1", (sample) => sample.tcpRetransmits / sample.tcpSegments, true)]} />`}
      ${counters.length > 0 && html`<${TimeChart} ...${common} title="Kills and drops" format=${String}
        lines=${counters.map(([field, label], at) => line(label, ["bad", "series3", "series2"][at], (sample) => Number(sample[field])))} />`}
    </div>`;
}
