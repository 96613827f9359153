// @ts-check
// Controls and formatting that the tracing views share.
import { html, useEffect, useRef, useState } from "../ui.js";
import { get, useGet } from "../api.js";
import { Empty, Refusal } from "../parts.js";
import { href, setQuery } from "../route.js";
import { clock, count, percent } from "../words.js";

/** @typedef {Record<string, string>} Query */
/** @typedef {{args: string[], query: Query}} ViewProps */

const PALETTE_SIZE = 10;
const MISSING_NAMED_MAX = 5;

/** From this share of failed requests, a service or call is marked. */
export const FAILING_RATIO = 0.01;

/** A drop-down bound to one URL parameter. @param {{label: string, name: string, query: Query, options?: string[], resets?: Query}} properties */
export function Choice({ label, name, query, options = [], resets = {} }) {
  const value = query[name] || "";
  return html`<label>${label}<select name=${name} value=${value} onChange=${(/** @type {any} */ event) => setQuery({ ...resets, [name]: event.target.value }, { undoable: true })}>
    ${[...new Set(["", ...options, value])].map((option) => html`<option key=${option} value=${option}>${option || "Any"}</option>`)}
  </select></label>`;
}

/** A text field bound to one URL parameter, applied on Enter or blur. @param {{label: string, name: string, query: Query, wide?: boolean, resets?: Query}} properties */
export function Field({ label, name, query, wide, resets, ...input }) {
  const [text, setText] = useState(query[name] || "");
  useEffect(() => setText(query[name] || ""), [query[name]]);
  return html`<label class=${wide ? "wide" : ""}>${label}<input name=${name} value=${text} ...${input}
    onInput=${(/** @type {any} */ event) => setText(event.target.value)}
    onChange=${(/** @type {any} */ event) => setQuery({ ...resets, [name]: event.target.value.trim() }, { undoable: true })} /></label>`;
}

/**
 * Stands in for an empty result when hosts did not answer, since they may have the data. Returns null if all answered.
 * @param {{missing: {node: string, reason: string}[]}} coverage @param {string[]} [hosts] only these count
 */
export function unavailable({ missing }, hosts) {
  const silent = missing.filter((one) => !hosts?.length || hosts.includes(one.node));
  if (!silent.length) return null;
  const named = silent.slice(0, MISSING_NAMED_MAX).map((one) => `${one.node} ${["unreachable", "dead", "stopped"].includes(one.reason) ? "is down" : "did not answer"}`);
  return html`<${Empty} title=${`Data unavailable: ${named.join(", ")}${silent.length > named.length ? " and others" : ""}`}>Each host keeps its own telemetry, and the other hosts have nothing that matches.<//>`;
}

/** @type {Record<string, string>} */
const WIDENED_SOURCES = { requests: "Requests", packets: "Calls that only packets show" };

/** Names the period of figures that do not cover exactly the time range. @param {{coverage?: any, named?: any}} properties the sources of `named` are left out */
export function Widened({ coverage, named }) {
  const isNew = (/** @type {any} */ { source }) => !named?.widened.some((/** @type {any} */ other) => other.source === source);
  return (coverage?.widened ?? []).filter(isNew).map((/** @type {any} */ { source, start, end }) => html`<p class="soft small widened" key=${source}>
    ${WIDENED_SOURCES[source]} are counted from ${clock(start)} to ${clock(end)}, because they are kept as totals.</p>`);
}

/** Shows a request's failure, its progress, or what its result is missing. @param {{of: {data: any, failure: any, loading: boolean}}} properties */
export function Outcome({ of: { data, failure, loading } }) {
  if (failure) return html`<${Refusal} failure=${failure} />`;
  if (!data) return loading ? html`<p class="soft" role="status">Loading…</p>` : null;
  const { asked, missing, warnings } = data.coverage;
  const widened = html`<${Widened} coverage=${data.coverage} />`;
  if (!missing.length && !warnings.length) return widened;
  return html`${widened}<div class="partial" role="status">
    ${missing.length > 0 && html`<p>◐ <b>Partial result.</b> ${missing.length} of ${count(asked, "host")} did not answer:${" "}
      ${missing.slice(0, MISSING_NAMED_MAX).map((/** @type {any} */ one) => `${one.node} (${one.reason})`).join(", ")}${missing.length > MISSING_NAMED_MAX && " and others"}</p>`}
    ${warnings.map((/** @type {string} */ warning) => html`<p key=${warning}>◐ ${warning}</p>`)}
  </div>`;
}

/** Reads a paged route; `more` appends the next page. The entry in the browser's history keeps their number, for Back. @param {string} path @param {Record<string, unknown>} parameters @param {string} field */
export function usePages(path, parameters, field) {
  const first = useGet(path, parameters);
  const [state, setState] = useState({});
  const { pages = [], failure = null, busy = false } = state.after === first.data ? state : {};
  const all = first.data ? [first.data, ...pages] : [];
  const token = all.at(-1)?.nextPageToken;
  const more = () => {
    history.replaceState({ pages: Math.max(history.state?.pages ?? 0, pages.length + 1) }, "");
    setState({ after: first.data, pages, busy: true });
    get(path, { ...parameters, page_token: token }, 30).then(
      (page) => setState({ after: first.data, pages: [...pages, page] }),
      (refused) => setState({ after: first.data, pages, failure: refused }),
    );
  };
  useEffect(() => {
    if (token && !busy && !failure && pages.length < history.state?.pages) more();
  }, [token]);
  return {
    ...first,
    data: all.find((page) => page.coverage.missing.length) ?? all.at(-1),
    failure: first.failure || failure,
    items: all.flatMap((page) => page[field]),
    more: token ? html`<div><button id="more" disabled=${busy} onClick=${more}>${busy ? "Loading…" : "Load more"}</button></div>` : null,
  };
}

/** @returns {[any, number]} a ref, and the width of the element that it is attached to */
export function useWidth() {
  const ref = useRef();
  const [width, setWidth] = useState(800);
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => setWidth(entry.contentRect.width));
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  return [ref, width];
}

/** A ref whose element is scrolled into view when it appears, and whenever `shown` changes. @param {unknown} [shown] */
export function useInView(shown) {
  const ref = useRef();
  useEffect(() => {
    ref.current?.scrollIntoView({ block: "nearest" });
  }, [shown]);
  return ref;
}

/** @param {number} index */
export const paletteName = (index) => "series" + (index % PALETTE_SIZE);

/** Derived from the name alone, so it is the same in every view and on every host. Reds are left to faults. @param {string} service */
export function colourOf(service) {
  let hash = 1694;
  for (const character of service) hash = Math.imul(hash ^ character.codePointAt(0), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b) >>> 8;
  return `oklch(${[0.56, 0.66, 0.76][hash % 3]} 0.13 ${70 + ((hash >> 2) % 14) * 20})`;
}

/** @param {{name: string, query?: Query}} properties */
export function Service({ name, query = {} }) {
  const dot = html`<i style=${{ background: colourOf(name) }}></i>`;
  return name ? html`<a class="service" title=${name} href=${href("service", [name], query)}>${dot}${name}</a>` : html`<span class="service soft">${dot}unknown</span>`;
}

/** @param {{id: string, children?: any}} properties */
export const TraceLink = ({ id, children }) => (id ? html`<a href=${href("trace", [id])}>${children || html`<code>${id.slice(0, 8)}</code>`}</a>` : null);

/** The link of an attributed call, pointing the way of the fault. @param {any} call */
export function faultyLink({ from, to, direction }) {
  return direction === "reverse" ? `${to} → ${from}` : `${from} ${direction === "forward" ? "→" : "↔"} ${to}`;
}

/** @param {{title?: string, values: Record<string, string>}} properties */
export function Attributes({ title, values }) {
  const keys = Object.keys(values).sort();
  if (!keys.length) return null;
  return html`<div>${title && html`<h3>${title}</h3>`}<dl class="attributes">${keys.map((key) => html`<dt>${key}</dt>
    <dd ...${values[key].includes("\n") ? { class: "lines", tabindex: 0 } : {}}>${values[key]}</dd>`)}</dl></div>`;
}

/** @param {number | string} value */
export const whole = (value) => Number(value).toLocaleString("en-US");

/** Billions are "G", because "B" reads as bytes. @param {number} value */
export const compact = (value) => value.toLocaleString("en-US", { notation: "compact", maximumSignificantDigits: 3 }).replace("B", "G");

/** @param {number} perSecond */
export const rate = (perSecond) => (perSecond >= 0.1 || perSecond === 0 ? compact(perSecond) + "/s" : compact(perSecond * 60) + "/min");

/** @param {{signal: string}} properties */
export function GettingStarted({ signal }) {
  return html`<${Empty} title=${`No ${signal} yet`} action=${html`<a class="button main" href=${href("connect")}>Connect an application</a>`}>
    Applications send traces, logs and metrics with OpenTelemetry to the daemon on their own host.<//>`;
}

/** @type {Record<string, string>} */
const ACCURACY_MARKS = { estimated: "~", incomplete: "≥" };

/** Goes before a count from packets that is not exact. @param {{accuracy?: string}} row */
export const accuracyMark = ({ accuracy = "" }) => ACCURACY_MARKS[accuracy] ?? "";

/** Says how a service was measured, in a mesh that measures calls. @param {{measuredBy?: string, accuracy?: string, outside?: boolean}} row */
export const sourceOf = (row) => [row.outside && "outside the mesh", row.measuredBy === "log" ? "from its log" : `from ${row.measuredBy}`, accuracyMark(row) && row.accuracy].filter(Boolean).join(", ");

/** The share of failures, linked to an example. @param {{row: {errors: any, count?: any, calls?: any, errorTraceId?: string}}} properties */
export function ErrorRate({ row }) {
  const ratio = row.errors / (row.count ?? row.calls) || 0;
  const text = html`<span class=${ratio >= FAILING_RATIO ? "bad" : ""}>${ratio >= FAILING_RATIO && "▲ "}${percent(ratio)}</span>`;
  return row.errorTraceId ? html`<${TraceLink} id=${row.errorTraceId}>${text}<//>` : text;
}

/** Identifies a span in a URL. Zipkin clients and servers may share a span id. @param {any} span */
export const spanKey = (span) => `${span.spanId}.${span.kind}.${span.service}`;

/** Why a span failed, or empty. Zipkin puts that into the `error` tag. @param {any} span */
export function failureOf({ statusMessage, attributes, events }) {
  const exception = events.find((/** @type {any} */ event) => event.name === "exception");
  return statusMessage || (attributes.error !== "true" && attributes.error) || exception?.attributes["exception.message"] || "";
}

/** How long the request waited for this span itself. @param {any} span */
export const criticalSeconds = (span) => span.criticalPath.reduce((/** @type {number} */ sum, /** @type {any} */ part) => sum + part.durationSeconds, 0);

/** The span that the request waited for longest. @param {any[]} spans */
export const slowestSpan = (spans) => spans.reduce((best, span) => (criticalSeconds(span) > criticalSeconds(best) ? span : best), spans[0]);

/** The deepest failed span, or else the slowest; within a service if the trace has it. @param {any[]} spans @param {string} [service] */
export function faultySpan(spans, service) {
  const own = spans.filter((span) => span.service === service);
  const candidates = own.length ? own : spans;
  return candidates.filter((span) => span.error).sort((a, b) => b.depth - a.depth)[0] ?? slowestSpan(candidates);
}
