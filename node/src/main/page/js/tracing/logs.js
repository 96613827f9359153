// @ts-check
// Application logs from every node.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { href, setQuery } from "../route.js";
import { Empty } from "../parts.js";
import { rangeOf, startEnd } from "../time-range.js";
import { clock } from "../words.js";
import { LogPatterns, LogVolume } from "./log-summary.js";
import { Attributes, Choice, Field, Outcome, unavailable, usePages } from "./shared.js";

const SEVERITY_WARN = 13;
const SEVERITY_ERROR = 17;

/** @param {import("./shared.js").ViewProps} properties */
export default function Logs({ query }) {
  const names = useGet("service-names");
  const range = rangeOf(query), grouped = query.group === "pattern";
  const filter = { ...startEnd(range), attributes: query.attributes, service: query.service, severity: query.severity, text: query.text, trace_id: query.trace, pattern: query.pattern };
  const result = usePages("logs", filter, "logs");
  const summary = useGet("log-summary", filter);
  const search = (/** @type {Event} */ event) => {
    event.preventDefault();
    result.reload();
    summary.reload();
  };
  const services = [...(names.data?.services ?? []), ...result.items.map((log) => log.service)].sort();
  return html`<div class="stack tracing"><h1>Logs</h1>
    <form class="card filters" onSubmit=${search}>
      <${Choice} label="Service" name="service" query=${query} options=${services} />
      <${Choice} label="Minimum severity" name="severity" query=${query} options=${["debug", "info", "warn", "error", "fatal"]} />
      <${Field} label="Text" name="text" id="search" wide query=${query} />
      <${Field} label="Attributes" name="attributes" wide query=${query} placeholder="user.id=7 and status>499" />
      <${Field} label="Trace id" name="trace" query=${query} />
      <button class="main">Search</button>
    </form>
    <${Outcome} of=${result} />
    ${result.data && !result.data.coverage.missing.length && html`<${Outcome} of=${summary} />`}
    ${Number(summary.data?.records) > 0 && html`<${LogVolume} summary=${summary.data} range=${range} />`}
    ${(result.items.length > 0 || query.pattern) && html`<div class="row"><div class="metrics" role="group" aria-label="Grouping">
        <button aria-pressed=${String(!grouped)} onClick=${() => setQuery({ group: "" })}>Lines</button>
        <button id="by-pattern" aria-pressed=${String(grouped)} onClick=${() => setQuery({ group: "pattern" })}>Patterns</button></div>
      ${query.pattern && html`<span class="soft">Only this pattern: <code class="wrap">${summary.data?.patterns[0]?.text}</code></span><button id="all-patterns" onClick=${() => setQuery({ pattern: "" })}>Show all</button>`}</div>`}
    ${result.items.length > 0 ? (grouped ? summary.data && html`<${LogPatterns} summary=${summary.data} query=${query} />` : html`<section class="card"><${LogLines} logs=${result.items} /></section>`)
      : result.data && (unavailable(result.data.coverage) ?? html`<${Empty} title="No matching logs">Applications send logs to the same address as their traces. <a href=${href("connect")}>Connect an application</a>.<//>`)}
    ${!grouped && result.more}
  </div>`;
}

/** @param {{logs: any[]}} properties */
export function LogLines({ logs }) {
  return html`<div id="logs">${logs.map((log) => html`<div class="log"><details>
    <summary><time class="soft" datetime=${log.time}>${clock(log.time)}.${String(new Date(log.time).getMilliseconds()).padStart(3, "0")}</time>
      <b class=${log.severityNumber >= SEVERITY_ERROR ? "bad" : log.severityNumber >= SEVERITY_WARN ? "warn" : "soft"}>${log.severity}</b>
      <span>${log.service} <span class="soft">${log.attributes?.["syslog.hostname"] ?? log.node}</span></span><code>${log.body}</code></summary>
    <${Attributes} values=${{ ...log.resource, ...log.attributes }} /></details>
    ${log.traceId && html`<a href=${href("trace", [log.traceId], { span: log.spanId })}>View span</a>`}
  </div>`)}</div>`;
}
