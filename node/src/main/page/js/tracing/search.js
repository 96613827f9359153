// @ts-check
// Trace search: filters, a scatter plot of duration over time, and the results.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { go, href, setQuery } from "../route.js";
import { clock, count, duration } from "../words.js";
import { Choice, Field, GettingStarted, Outcome, RangeSelect, Service, faultyLink, rangeOf, usePages, useWidth } from "./shared.js";

const SERVICES_SHOWN = 4;

/** A long but healthy link is not highlighted. @param {any} trace */
const hasFault = (trace) => trace.networkCall && trace.networkCall.cause !== "distance";

/** @param {import("./shared.js").ViewProps} properties */
export default function TraceSearch({ query }) {
  const names = useGet("service-names", { service: query.service });
  const { service, operation, attributes, verdict, link } = query;
  const result = usePages("traces", {
    ...rangeOf(query), service, operation, attributes, verdict, link, limit: 100,
    errors: query.status ? true : undefined,
    min_duration_seconds: query.min && Number(query.min) / 1000,
    max_duration_seconds: query.max && Number(query.max) / 1000,
  }, "traces");
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    result.reload();
    names.reload();
  };
  const open = (/** @type {any} */ event) => {
    event.preventDefault();
    go("trace", [event.target.elements.trace.value.trim()]);
  };
  return html`<div class="stack tracing">
    <div class="row apart"><h1>Traces</h1>
      <form class="row" onSubmit=${open}><input name="trace" required size="28" placeholder="Trace id" aria-label="Trace id" /><button>Open</button></form></div>
    <form class="card filters" onSubmit=${submit}>
      <${Choice} label="Service" name="service" query=${query} options=${names.data?.services} resets=${{ operation: "" }} />
      <${Choice} label="Operation" name="operation" query=${query} options=${names.data?.operations} />
      <${Field} label="Attributes" name="attributes" id="search" wide query=${query} placeholder="http.route=/cart and user.id" />
      <${Field} label="Min (ms)" name="min" query=${query} type="number" min="0" step="any" />
      <${Field} label="Max (ms)" name="max" query=${query} type="number" min="0" step="any" />
      <${Choice} label="Status" name="status" query=${query} options=${["error"]} />
      <${Choice} label="Verdict" name="verdict" query=${query} options=${["network", "fault", "application", "unknown"]} />
      ${link && html`<${Choice} label="Link" name="link" query=${query} />`}
      <${RangeSelect} query=${query} />
      <button class="main">Search</button>
    </form>
    <${Outcome} of=${result} />
    ${result.items.length > 0 ? html`<${Scatter} traces=${result.items} /><${Results} traces=${result.items} query=${query} />`
      : result.data && (names.data?.services.length === 0 ? html`<${GettingStarted} signal="traces" />`
        : html`<div class="empty"><h2>No matching traces</h2><p>Remove a filter or choose a longer time range.</p></div>`)}
    ${result.more}
  </div>`;
}

/** Duration is on a logarithmic axis, so one outlier does not flatten the rest. @param {{traces: any[]}} properties */
function Scatter({ traces }) {
  const [ref, width] = useWidth();
  const left = 66, top = 12, bottom = 160;
  const times = traces.map((trace) => Date.parse(trace.start));
  const powers = traces.map((trace) => Math.log10(Math.max(1e-6, trace.durationSeconds)));
  const first = Math.min(...times) - 1000, last = Math.max(...times) + 1000;
  const low = Math.floor(Math.min(...powers)), high = Math.floor(Math.max(...powers)) + 1;
  const x = (/** @type {number} */ time) => left + 8 + ((time - first) / (last - first)) * (width - left - 16);
  const y = (/** @type {number} */ power) => bottom - ((power - low) / (high - low)) * (bottom - top);
  return html`<section class="card"><div ref=${ref}>
    <svg id="scatter" width="100%" height="184" role="img" aria-label="Trace duration over time">
      ${Array.from({ length: high - low + 1 }, (_, step) => low + step).map((power) => html`
        <line x1=${left} x2=${width} y1=${y(power)} y2=${y(power)} /><text x=${left - 8} y=${y(power) + 4} text-anchor="end">${duration(Number("1e" + power))}</text>`)}
      ${["start", "middle", "end"].map((anchor, step) => {
        const time = first + ((last - first) * step) / 2;
        return html`<text x=${x(time)} y="180" text-anchor=${anchor}>${clock(time)}</text>`;
      })}
      ${traces.map((trace, at) => html`<path key=${trace.traceId} transform=${`translate(${x(times[at])} ${y(powers[at])})`}
        class=${trace.errors ? "bad" : hasFault(trace) ? "warn" : "there"} onClick=${() => go("trace", [trace.traceId])}
        d=${trace.errors ? "M0-6 6 5H-6Z" : hasFault(trace) ? "M0-6 6 0 0 6-6 0Z" : "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0"}>
        <title>${trace.service} ${trace.operation}: ${duration(trace.durationSeconds)}</title></path>`)}
    </svg></div>
    <div class="legend"><span><b class="there">●</b> Trace</span><span><b class="bad">▲</b> With errors</span><span><b class="warn">◆</b> Slowed by a network fault</span></div>
  </section>`;
}

/** @param {{traces: any[], query: import("./shared.js").Query}} properties */
function Results({ traces, query }) {
  const longest = Math.max(1e-9, ...traces.map((trace) => trace.durationSeconds));
  const sorted = query.sort ? [...traces].sort((a, b) => b.durationSeconds - a.durationSeconds) : traces;
  return html`<section class="card scroll">
    <div class="row apart"><h2>${count(traces.length, "trace")}</h2><div class="metrics">
      <button aria-pressed=${String(!query.sort)} onClick=${() => setQuery({ sort: "" })}>Newest</button>
      <button aria-pressed=${String(Boolean(query.sort))} onClick=${() => setQuery({ sort: "duration" })}>Longest</button></div></div>
    <table id="traces"><thead><tr><th>Start</th><th>Request</th><th>Duration</th><th class="number">Spans</th><th>Services</th><th>Findings</th></tr></thead>
      <tbody>${sorted.map((trace) => html`<tr key=${trace.traceId}>
        <td class="soft state">${clock(trace.start)}</td>
        <td class="wrap"><a href=${href("trace", [trace.traceId])}><b>${trace.service}</b> ${trace.operation || "(unnamed)"}</a></td>
        <td><div class="meter"><i style=${{ width: (100 * trace.durationSeconds) / longest + "%" }}></i><span>${duration(trace.durationSeconds)}</span></div></td>
        <td class="number">${trace.spans}</td>
        <td class="small">${trace.services.slice(0, SERVICES_SHOWN).map((/** @type {string} */ name) => html`<${Service} name=${name} query=${query} /> `)}
          ${trace.services.length > SERVICES_SHOWN && "+" + (trace.services.length - SERVICES_SHOWN)}</td>
        <td>${trace.errors > 0 && html`<span class="tag bad">▲ ${count(trace.errors, "error")}</span>`}
          ${trace.networkCall && html`<span class=${hasFault(trace) ? "tag warn" : "tag"}>${hasFault(trace) && "◆ "}${trace.networkCall.cause} ${faultyLink(trace.networkCall)}</span>`}
          ${trace.missingParents > 0 && html`<span class="tag">incomplete</span>`}</td>
      </tr>`)}</tbody></table>
  </section>`;
}
