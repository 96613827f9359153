// @ts-check
// One trace: its summary, the waterfall, the selected span's details and the trace's logs.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { href, linkTo, nodeTo, setQuery } from "../route.js";
import { Facts } from "../parts.js";
import { clock, count, duration, percent } from "../words.js";
import { LogLines } from "./log-lines.js";
import { Attributes, Outcome, Service, TraceLink, criticalSeconds, failureOf, faultyLink, faultySpan, slowestSpan, spanKey, useInView } from "./shared.js";
import { Waterfall } from "./waterfall.js";

const LOGS_MARGIN_SECONDS = 60;

/** @param {import("./shared.js").ViewProps} properties */
export default function Trace({ args, query }) {
  const result = useGet("trace", { trace_id: args[0], raw_times: query.raw });
  if (!result.data) {
    return html`<div class="stack tracing"><h1>Trace</h1><${Outcome} of=${result} />
      ${result.failure && html`<div class="row"><button onClick=${result.reload}>Try again</button><a href=${href("explore")}>Search traces</a></div>`}</div>`;
  }
  /** @type {{summary: any, spans: any[], logs: any[], clocks: any[]}} */
  const { summary, spans, logs, clocks } = result.data;
  const selected = query.span ? spans.findIndex((span) => span.spanId === query.span || spanKey(span) === query.span) : -1;
  const shifted = clocks.filter((one) => one.offsetSeconds !== 0);
  const unmeasured = clocks.filter((one) => !one.measured);
  return html`<div class="stack tracing">
    <div class="row apart">
      <div><h1 id="trace-title" class="wrap">${summary.service} <span class="soft">${summary.operation}</span></h1>
        <p class="soft wrap"><b>${duration(summary.durationSeconds)}</b> · ${summary.start && clock(summary.start) + " · "}${count(summary.spans, "span")} ·${" "}
          ${count(summary.services.length, "service")} on ${count(summary.nodes.length, "host")} · <code>${summary.traceId}</code>${" "}
          ${summary.errors > 0 && html`<span class="tag bad">▲ ${count(summary.errors, "error")}</span>`}</p></div>
      <div class="row"><button onClick=${result.reload}>Refresh</button><a class="button" href=${href("compare", [summary.traceId])}>Compare</a>
        <a class="button" href=${"api/v2/trace/" + summary.traceId} download=${summary.traceId + ".json"}>Download JSON</a></div>
    </div>
    <${Outcome} of=${result} />
    ${summary.missingParents > 0 && html`<p class="partial">◐ Incomplete trace: no parent was found for ${count(summary.missingParents, "span")}.</p>`}
    <${Verdict} summary=${summary} spans=${spans} />
    <div class=${selected >= 0 ? "split" : "stack"}>
      <div class="stack">
        <${Waterfall} spans=${spans} total=${summary.durationSeconds} selected=${selected}
          onSelect=${(/** @type {number} */ index) => setQuery({ span: index < 0 ? "" : spanKey(spans[index]) })} />
        ${(shifted.length > 0 || query.raw) && html`<p class="soft small" id="clocks">
          ${query.raw ? "Times are shown as recorded." : "Clock skew corrected: " + shifted.map(describeClock).join("; ") + "."}${" "}
          <button onClick=${() => setQuery({ raw: query.raw ? "" : "true" })}>${query.raw ? "Correct clock skew" : "Show recorded times"}</button></p>`}
        ${unmeasured.length > 0 && html`<p class="soft small">No clock measurement for ${unmeasured.map((one) => one.node).join(", ")}: times are shown as recorded.</p>`}
        <${LinkedTraces} id=${summary.traceId} />
        ${logs.length > 0 && html`<section class="card"><div class="row apart"><h2>Logs</h2><a id="trace-logs" href=${logsTo(summary, logs)}>Search these logs</a></div><${LogLines} logs=${logs} /></section>`}
      </div>
      ${selected >= 0 && html`<${SpanDetails} span=${spans[selected]} trace=${result.data} />`}
    </div>
  </div>`;
}

/** The range is that of the trace's lines, which may lie outside the current one. @param {any} summary @param {any[]} logs oldest first */
function logsTo({ traceId }, logs) {
  const [first, last] = [logs[0], logs.at(-1)].map((log) => Math.floor(Date.parse(log.time) / 1000));
  return href("logs", [], { trace: traceId, range: "", start: first - LOGS_MARGIN_SECONDS, end: last + LOGS_MARGIN_SECONDS });
}

/** @param {any} one */
const describeClock = (one) =>
  `${one.node} is ${duration(Math.abs(one.offsetSeconds))} ${one.offsetSeconds > 0 ? "ahead" : "behind"} (± ${duration(one.errorBoundSeconds)})`;

/** @param {{call: any}} properties */
function Attribution({ call }) {
  const title = call.verdict === "network" ? `◆ ${duration(call.networkSeconds)} spent in the network` : call.verdict === "application" ? "Application, not the link" : "Cause unknown";
  return html`<p><b>${title}:</b> ${call.cause === "unmeasured" ? faultyLink(call) : html`<a href=${linkTo(call.from, call.to)}>${faultyLink(call)}</a>`}</p>
    <p>${call.evidence}</p>
    <p class="small">Server ${duration(call.serverSeconds)} · network ${duration(call.networkSeconds)} · other ${duration(call.otherSeconds)}</p>`;
}

/** Where the failure began, whether the network is at fault, and where the time went. @param {{summary: any, spans: any[]}} properties */
function Verdict({ summary, spans }) {
  const failed = summary.errors > 0 && faultySpan(spans), slowest = slowestSpan(spans);
  const link = (/** @type {any} */ span) => html`<a href=${href("trace", [summary.traceId], { span: spanKey(span) })}>${span.service} ${span.operation}</a>`;
  const [conclusion, ...reasons] = (summary.verdictText || "No call between two hosts was found, so the network was not judged.").split(/(?<=\.) /);
  const network = summary.networkCall ? html`<${Attribution} call=${summary.networkCall} />` : html`<p><${failed?.error ? "span" : "b"}>${conclusion}<//> ${reasons.join(" ")}</p>`;
  return html`<div class=${"attribution is-" + (failed?.error && summary.verdict !== "network" ? "failed" : summary.verdict)} id="trace-verdict">
    ${failed?.error && html`<p class="wrap"><span class="bad" aria-hidden="true">▲</span> <b>Failed in ${link(failed)}${failureOf(failed) && ": " + failureOf(failed)}</b></p>`}
    ${network}
    ${slowest && criticalSeconds(slowest) > 0 && html`<p>The request waited longest for ${link(slowest)}:${" "}
      ${duration(criticalSeconds(slowest))}, ${percent(criticalSeconds(slowest) / summary.durationSeconds)} of its time.</p>`}
  </div>`;
}

/** @param {{id: string}} properties */
function LinkedTraces({ id }) {
  const { data } = useGet("linked-traces", { trace_id: id });
  if (!data?.traces.length) return null;
  return html`<section class="card stack"><h2>Linked traces</h2><ul class="list small">${data.traces.map((/** @type {any} */ { traceId, direction, linkedSpanId, summary }) => html`<li>
    <span class="badge">${direction}</span> <a href=${href("trace", [traceId], { span: linkedSpanId })}>${summary ? `${summary.service} ${summary.operation}` : traceId}</a>${" "}
    <span class="soft">${summary ? duration(summary.durationSeconds) : "not stored"}</span></li>`)}</ul></section>`;
}

/** @param {{span: any, trace: any}} properties */
function SpanDetails({ span, trace }) {
  const resource = trace.resources[span.resource];
  const logs = trace.logs.filter((/** @type {any} */ log) => log.spanId === span.spanId);
  const critical = criticalSeconds(span);
  const panel = useInView(spanKey(span));
  return html`<section class="card stack" id="span-details" ref=${panel} tabindex="0" aria-label="Span details">
    <div class="row apart"><h2 class="wrap">${span.operation || "(unnamed)"}</h2><button aria-label="Close details" onClick=${() => setQuery({ span: "" })}>✕</button></div>
    ${span.error && html`<p class="refused wrap">▲ ${failureOf(span) || "Error"}</p>`}
    ${span.call && html`<div class=${"attribution is-" + span.call.verdict}><${Attribution} call=${span.call} /></div>`}
    <${Facts} list=${[
      ["Service", html`<${Service} name=${span.service} />`],
      ["Host", html`<a href=${nodeTo(span.node)}>${span.node}</a>`],
      ["Kind", span.kind],
      ["Duration", duration(span.durationSeconds) + (critical > 0 ? ` (${duration(critical)} on the critical path)` : "")],
      ["Start", "+" + duration(span.offsetSeconds)],
      ["Recorded", span.start && clock(span.start) + (/\.\d+/.exec(span.start)?.[0] ?? "")],
      ["Span id", html`<code>${span.spanId}</code>`],
      ["Missing parent", span.parentMissing && html`<code>${span.parentSpanId}</code>`],
      ["Library", resource.scope],
    ]} />
    <${Attributes} title="Attributes" values=${span.attributes} />
    ${span.events.length > 0 && html`<div><h3>Events</h3>${span.events.map((/** @type {any} */ event) => html`
      <p class="wrap"><span class="soft">+${duration(event.offsetSeconds)}</span> ${event.name}</p><${Attributes} values=${event.attributes} />`)}</div>`}
    ${logs.length > 0 && html`<div><h3>Logs</h3>${logs.map((/** @type {any} */ log) => html`<p class="wrap"><span class="soft">${log.severity}</span> ${log.body}</p>`)}</div>`}
    ${span.links.length > 0 && html`<div><h3>Linked traces</h3>${span.links.map((/** @type {any} */ link) => html`
      <p><${TraceLink} id=${link.traceId} /></p><${Attributes} values=${link.attributes} />`)}</div>`}
    <${Attributes} title="Resource" values=${resource.attributes} />
  </section>`;
}
