// @ts-check
// Explore: a TraceQL query or the builder, a heat map of the whole range, what sets a selection apart, and the matching traces.
import { html, useMemo, useState } from "../ui.js";
import { useGet } from "../api.js";
import { nowMillis } from "../node-clock.js";
import { Card, Empty, Heading, Refusal, Table, number, optional, wrapping } from "../parts.js";
import { go, href, setQuery } from "../route.js";
import { Term } from "../terms.js";
import { TimeChart } from "../time-chart.js";
import { rangeOf, startEnd, useEarlier, zoomTo } from "../time-range.js";
import { clock, count, duration } from "../words.js";
import { DeploymentChoices } from "./deployment.js";
import { Differences } from "./differences.js";
import { HeatMap, cellsOf, secondsOfPower } from "./heat-map.js";
import { QueryBox } from "./query-box.js";
import { Choice, Field, GettingStarted, Outcome, Service, colourOf, compact, faultyLink, paletteName, unavailable, usePages } from "./shared.js";
import { BUILDER_KEYS, build, chartedSpans, narrow } from "./traceql.js";

/** @typedef {import("../views.js").Query} Query */
/** @typedef {import("../time-range.js").Range} Range */
/** @typedef {import("./heat-map.js").Region} Region */

const PAGE_SIZE = 50;
const SERVICES_SHOWN = 4;
const LINES_MAX = 20;
/** SDKs send their spans every five seconds by default. */
const ARRIVAL_SECONDS = 6;
const SLOW_SHARE = 0.05;
const NO_FIELDS = Object.fromEntries(BUILDER_KEYS.map((key) => [key, ""]));

/** @param {string} [text] the URL's `select` @returns {Region | undefined} */
function regionOf(text = "") {
  const [start, end, low, high] = text.split("_").map(Number);
  return start > 0 && end > start && end < 1e10 && high > low && high < 63 ? { start: Math.floor(start), end: Math.ceil(end), low: Math.round(low), high: Math.round(high) } : undefined;
}

/** @param {Region} region @param {Query} [more] */
const select = ({ start, end, low, high }, more = {}) => setQuery({ select: [start, end, low, high].join("_"), ...more }, { undoable: true });
/** @param {Region} region */
const durationCondition = ({ low, high }) => `duration > ${Math.floor(2 ** low)}ns && duration <= ${2 ** high}ns`;
/** @param {string} text */
const runQuery = (text) => setQuery({ ...NO_FIELDS, q: text === "{}" ? "" : text, select: "" }, { undoable: true });

/** @param {import("../views.js").ViewProps} props */
export default function Explore({ query }) {
  const [round, setRound] = useState(0);
  const text = query.q || build(query), range = rangeOf(query), region = regionOf(query.select);
  const names = useGet("service-names", { service: query.service });
  const selected = region ? { q: narrow(chartedSpans(text), durationCondition(region)), start: region.start, end: region.end }
    : { q: query.select === "errors" ? narrow(chartedSpans(text), "status = error") : text, ...startEnd(range) };
  const result = usePages("traceql", { ...selected, limit: PAGE_SIZE, slowest: query.sort && true }, "traces");
  const type = result.data?.type ?? (query.select ? "search" : "");
  const earlier = useEarlier(type === "metrics" ? "traceql" : null, { q: text }, range, result.data);
  const run = (/** @type {string} */ typed) => {
    if ((typed || "{}") !== text) return runQuery(typed);
    setRound(round + 1);
    names.reload();
    return result.reload();
  };
  const open = (/** @type {any} */ event) => {
    event.preventDefault();
    go("trace", [event.target.elements.trace.value.trim()]);
  };
  return html`<${Heading} title="Traces" note=${html`Type a <${Term} name="TraceQL" /> query or use the fields`}>
      <form class="row" onSubmit=${open}><input name="trace" required size="24" placeholder="Trace id" aria-label="Trace id" /><button>Open</button></form><//>
    <${Card}><${QueryBox} query=${text === "{}" ? "" : text} period=${startEnd(range)} errorAt=${Number(/at character (\d+)/.exec(result.failure?.message)?.[1])} onRun=${run} />
      ${query.q ? html`<div><button onClick=${() => runQuery("")}>Clear and use the fields</button></div>` : html`<${Builder} query=${query} names=${names.data} />`}<//>
    <${Outcome} of=${result} />
    ${type === "search" && html`<${Distribution} key=${round} text=${text} range=${range} region=${region} errors=${query.select === "errors"} />`}
    ${type === "metrics" && html`<${Series} reply=${result.data} earlier=${earlier} range=${range} />`}
    ${type === "compare" && html`<${Card} title="What sets the selection apart"><${Differences} comparison=${result.data.comparison} onFilter=${(/** @type {string} */ condition) => runQuery(`{ ${condition} }`)} /><//>`}
    ${result.data?.type === "search" && (result.items.length ? html`<${Results} matches=${result.items} query=${query} filtered=${text !== "{}"} />`
      : unavailable(result.data.coverage) ?? (names.data?.services.length === 0 ? html`<${GettingStarted} signal="traces" />` : html`<${Empty} title="No matching traces">Remove a condition or choose a longer time range.<//>`))}
    ${result.more}`;
}

/** @param {{query: Query, names: any}} props */
function Builder({ query, names }) {
  // A selection in the heat map is of the spans that matched before.
  const field = { query, resets: { select: "" } };
  return html`<form class="filters" id="builder" onSubmit=${(/** @type {Event} */ event) => event.preventDefault()}>
    <${Choice} label="Service" name="service" query=${query} options=${names?.services} resets=${{ select: "", operation: "" }} />
    <${Choice} label="Operation" name="operation" ...${field} options=${names?.operations} />
    <${Choice} label="Status" name="status" ...${field} options=${["error"]} />
    <${Field} label="Min (ms)" name="min" ...${field} type="number" min="0" step="any" />
    <${Field} label="Max (ms)" name="max" ...${field} type="number" min="0" step="any" />
    <${Choice} label="Verdict" name="verdict" ...${field} options=${["network", "fault", "application", "unknown"]} />
    ${query.link && html`<${Choice} label="Link" name="link" ...${field} />`}
    <${DeploymentChoices} ...${field} />
    <${Field} label="Attributes" name="attributes" wide ...${field} placeholder="http.route=/cart and user.id" />
  </form>`;
}

/** The rows that hold the slowest spans. @param {any[]} cells @param {Range} range @returns {Region} */
function slowest(cells, { start, end }) {
  const sorted = [...cells].sort((a, b) => b.power - a.power);
  let left = SLOW_SHARE * cells.reduce((sum, cell) => sum + cell.spans, 0);
  return { start, end, low: sorted.find((cell) => (left -= cell.spans) <= 0).power - 1, high: sorted[0].power };
}

/** @param {{text: string, range: Range, region?: Region, errors: boolean}} props */
function Distribution({ text, range, region, errors }) {
  const spans = chartedSpans(text);
  const histogram = useGet("traceql", { q: spans + " | histogram_over_time(duration)", exemplars: 0, ...startEnd(range) });
  const selection = region ? `{ ${durationCondition(region)} }, 5, ${region.start}000000000, ${region.end}000000000` : errors && "{ status = error }, 5";
  const compared = useGet(selection ? "traceql" : null, { q: `${spans} | compare(${selection})`, ...startEnd(range) });
  const cells = useMemo(() => (histogram.data ? cellsOf(histogram.data) : []), [histogram.data]);
  // A live range moves on, but this result does not: the gap would look like an outage.
  const charted = useMemo(() => range, [histogram.data]);
  const shortcuts = html`<div class="row"><span class="soft small">Explain</span><div class="metrics">
    <button id="explain-slow" onClick=${() => select(slowest(cells, charted), { sort: "duration" })}>the slowest</button>
    <button id="explain-errors" aria-pressed=${String(errors)} onClick=${() => setQuery({ select: "errors" }, { undoable: true })}>the errors</button></div></div>`;
  const what = region ? `${duration(secondsOfPower(region.low))} to ${duration(secondsOfPower(region.high))}, ${clock(region.start * 1000)} to ${clock(region.end * 1000)}` : "failed spans";
  const controls = html`<div class="row">${region && html`<button onClick=${() => zoomTo(region.start, region.end)}>Zoom to this time</button>`}
    <button id="clear-selection" onClick=${() => setQuery({ select: "" })}>Clear selection</button></div>`;
  return html`<${Refusal} failure=${histogram.failure} />${cells.length > 0 && html`<${Card} title=${spans === text ? "Duration of matching spans" : "Duration of requests"} aside=${shortcuts}>
      ${histogram.data.coverage.warnings.map((/** @type {string} */ warning) => html`<p class="partial">◐ ${warning}</p>`)}
      <${HeatMap} cells=${cells} step=${histogram.data.stepSeconds} range=${charted} selected=${region} onSelect=${select} /><//>`}
    ${selection && html`<${Card} id="differences" title=${html`What sets the selection apart <span class="soft">${what}</span>`} aside=${controls}><${Outcome} of=${compared} />
      ${compared.data && html`<${Differences} comparison=${compared.data.comparison} onFilter=${(/** @type {string} */ condition) => runQuery(narrow(text, condition))} />`}<//>`}`;
}

/** @param {{reply: any, earlier?: any, range: Range}} props */
function Series({ reply: { series, stepSeconds, unit }, earlier, range }) {
  const before = new Map(earlier?.series.map((/** @type {any} */ { labels, points }) => [JSON.stringify(labels), points]));
  const lines = series.slice(0, LINES_MAX).map((/** @type {any} */ { labels, points }, /** @type {number} */ at) => ({
    label: labels.map((/** @type {any} */ label) => (label.field === "p" ? "p" + label.text * 100 : label.text)).join(" ") || "all",
    colour: labels.length === 1 && labels[0].field === "resource.service.name" ? colourOf(labels[0].text) : paletteName(at), rows: points, earlier: before.get(JSON.stringify(labels)),
    value: (/** @type {any} */ point) => point.value }));
  return html`<${Card} id="plot" title=${series.length > LINES_MAX ? `The largest ${LINES_MAX} of ${series.length} series` : count(series.length, "series", "series")}>
    <${TimeChart} title=${unit} range=${range} step=${stepSeconds} lines=${lines} height=${300} format=${unit === "seconds" ? duration : compact} /><//>`;
}

/** @param {{matches: any[], query: Query, filtered: boolean}} props */
function Results({ matches, query, filtered }) {
  const [picked, setPicked] = useState([]);
  const readAt = useMemo(() => nowMillis(), [matches[0]]);
  const longest = Math.max(1e-9, ...matches.map(({ summary }) => summary.durationSeconds));
  const toggle = (/** @type {string} */ id) => setPicked(picked.includes(id) ? picked.filter((/** @type {string} */ other) => other !== id) : [...picked, id].slice(-2));
  const rows = matches.map(({ summary: trace, spanSets }) => {
    const call = trace.networkCall, fault = call && call.cause !== "distance";
    return { key: trace.traceId, cells: [
      html`<input type="checkbox" aria-label=${"Compare trace " + trace.traceId} checked=${picked.includes(trace.traceId)} onChange=${() => toggle(trace.traceId)} />`,
      html`<time class="soft nowrap">${clock(trace.start)}</time>`,
      html`<a href=${href("trace", [trace.traceId], { span: filtered ? spanSets[0]?.spans[0]?.spanId : "" })}><b>${trace.service}</b> ${trace.operation || "(unnamed)"}</a>${" "}
        ${trace.errors > 0 && html`<span class="tag bad">▲ ${count(trace.errors, "error")}</span>`}
        ${call && html`<span class=${fault ? "tag warn" : "tag"}>${fault && "◆ "}${call.cause} ${faultyLink(call)}</span>`}
        ${readAt - Date.parse(trace.start) < (trace.durationSeconds + ARRIVAL_SECONDS) * 1000 ? html`<span class="badge" title="Some of its spans may not have arrived yet">new</span>`
          : trace.missingParents > 0 && html`<span class="tag">incomplete</span>`}`,
      html`<div class="meter"><i style=${{ width: (100 * trace.durationSeconds) / longest + "%" }}></i><span>${duration(trace.durationSeconds)}</span></div>`,
      trace.spans,
      html`${trace.services.slice(0, SERVICES_SHOWN).map((/** @type {string} */ name) => html`<${Service} name=${name} /> `)}${trace.services.length > SERVICES_SHOWN && "+" + (trace.services.length - SERVICES_SHOWN)}`] };
  });
  const controls = html`<div class="row"><button id="compare" disabled=${picked.length < 2} onClick=${() => go("compare", picked)}>Compare ${picked.length < 2 ? "two" : "these two"}</button>
    <div class="metrics"><button aria-pressed=${String(!query.sort)} onClick=${() => setQuery({ sort: "" })}>By time</button>
      <button id="by-duration" aria-pressed=${String(Boolean(query.sort))} onClick=${() => setQuery({ sort: "duration" })}>By duration</button></div></div>`;
  return html`<${Card} title=${`The ${query.sort ? "slowest" : "newest"} ${count(matches.length, "trace")}`} aside=${controls}><${Table} id="traces" label="Traces" rows=${rows}
    columns=${[html`<span class="hidden">Compare</span>`, optional("Start"), wrapping("Request"), "Duration", number("Spans", "optional"), optional("Services")]} /><//>`;
}
