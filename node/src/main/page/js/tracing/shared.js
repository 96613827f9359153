// @ts-check
// Controls and formatting that the tracing views share.
import { html, useEffect, useRef, useState } from "../ui.js";
import { get, useGet } from "../api.js";
import { Refusal } from "../parts.js";
import { href, setQuery } from "../route.js";
import { clock, count } from "../words.js";

/** @typedef {Record<string, string>} Query */
/** @typedef {{args: string[], query: Query}} ViewProps */

/** @type {Record<string, [string, number]>} */
const RANGES = {
  "5m": ["Last 5 minutes", 300],
  "15m": ["Last 15 minutes", 900],
  "1h": ["Last hour", 3600],
  "6h": ["Last 6 hours", 21600],
  "24h": ["Last 24 hours", 86400],
  "7d": ["Last 7 days", 604800],
  "30d": ["Last 30 days", 2592000],
  all: ["All retained", 4e9],
};
const PALETTE_SIZE = 10;

/** The API parameters for the time range in a view's URL. @param {Query} query */
export function rangeOf(query) {
  return query.start && query.end ? { start: query.start, end: query.end } : { lookback_seconds: (RANGES[query.range] || RANGES["1h"])[1] };
}

/** The part of a URL's query that links between views keep. @param {Query} query */
export const keepRange = ({ range, start, end }) => ({ range, start, end });

/** @param {number} start Unix seconds @param {number} end */
export const zoomTo = (start, end) => setQuery({ start: Math.floor(start), end: Math.ceil(end) });

/** @param {{query: Query}} properties */
export function RangeSelect({ query }) {
  const fixed = query.start && query.end;
  return html`<label>Time range<select value=${fixed ? "fixed" : RANGES[query.range] ? query.range : "1h"}
    onChange=${(/** @type {any} */ event) => setQuery({ range: event.target.value, start: "", end: "" })}>
    ${fixed && html`<option value="fixed">${clock(Number(query.start) * 1000)} to ${clock(Number(query.end) * 1000)}</option>`}
    ${Object.entries(RANGES).map(([value, [label]]) => html`<option key=${value} value=${value}>${label}</option>`)}
  </select></label>`;
}

/** A drop-down bound to one URL parameter. @param {{label: string, name: string, query: Query, options?: string[], resets?: Query}} properties */
export function Choice({ label, name, query, options = [], resets = {} }) {
  const value = query[name] || "";
  return html`<label>${label}<select name=${name} value=${value} onChange=${(/** @type {any} */ event) => setQuery({ ...resets, [name]: event.target.value })}>
    ${[...new Set(["", ...options, value])].map((option) => html`<option key=${option} value=${option}>${option || "Any"}</option>`)}
  </select></label>`;
}

/** A text field bound to one URL parameter, applied on Enter or blur. @param {{label: string, name: string, query: Query, wide?: boolean}} properties */
export function Field({ label, name, query, wide, ...input }) {
  const [text, setText] = useState(query[name] || "");
  useEffect(() => setText(query[name] || ""), [query[name]]);
  return html`<label class=${wide ? "wide" : ""}>${label}<input name=${name} value=${text} ...${input}
    onInput=${(/** @type {any} */ event) => setText(event.target.value)}
    onChange=${(/** @type {any} */ event) => setQuery({ [name]: event.target.value.trim() })} /></label>`;
}

/** Shows a request's failure, its progress, or what its result is missing. @param {{of: {data: any, failure: any, loading: boolean}}} properties */
export function Outcome({ of: { data, failure, loading } }) {
  if (failure) return html`<${Refusal} failure=${failure} />`;
  if (!data) return loading ? html`<p class="soft" role="status">Loading…</p>` : null;
  const { asked, missing, warnings } = data.coverage;
  if (!missing.length && !warnings.length) return null;
  return html`<div class="partial" role="status">
    ${missing.length > 0 && html`<p>◐ <b>Partial result.</b> ${missing.length} of ${count(asked, "node")} did not answer:${" "}
      ${missing.map((/** @type {any} */ one) => `${one.node} (${one.reason})`).join(", ")}</p>`}
    ${warnings.map((/** @type {string} */ warning) => html`<p key=${warning}>◐ ${warning}</p>`)}
  </div>`;
}

/** Reads a paged route; `more` appends the next page. @param {string} path @param {Record<string, unknown>} parameters @param {string} field */
export function usePages(path, parameters, field) {
  const first = useGet(path, parameters);
  const [state, setState] = useState({});
  const { pages = [], failure = null, busy = false } = state.after === first.data ? state : {};
  const all = first.data ? [first.data, ...pages] : [];
  const token = all.at(-1)?.nextPageToken;
  const more = () => {
    setState({ after: first.data, pages, busy: true });
    get(path, { ...parameters, page_token: token }, 30).then(
      (page) => setState({ after: first.data, pages: [...pages, page] }),
      (refused) => setState({ after: first.data, pages, failure: refused }),
    );
  };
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

/** @type {Map<string, number>} */
const colours = new Map();

/** @param {number} index */
export const paletteName = (index) => "series" + (index % PALETTE_SIZE);

/** Services get colours in order of appearance, so the first ten are distinct. @param {string} service */
export function colourOf(service) {
  const index = colours.get(service) ?? colours.size;
  colours.set(service, index);
  return `var(--${paletteName(index)})`;
}

/** @param {{name: string, query?: Query}} properties */
export function Service({ name, query = {} }) {
  const dot = html`<i style=${{ background: colourOf(name) }}></i>`;
  return name ? html`<a class="service" href=${href("service", [name], keepRange(query))}>${dot}${name}</a>` : html`<span class="service soft">${dot}unknown</span>`;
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

/** @param {number} value */
export const compact = (value) => value.toLocaleString("en-US", { notation: "compact", maximumSignificantDigits: 3 });

/** @param {number} perSecond */
export const rate = (perSecond) => (perSecond >= 1 || perSecond === 0 ? compact(perSecond) + "/s" : compact(perSecond * 60) + "/min");

/** Every step from the first time to the last, so that gaps show in a chart. @param {number[]} times @param {number} step */
export function timeAxis(times, step) {
  const known = [...new Set(times)].sort((a, b) => a - b);
  return [...new Set(known.flatMap((time, at) => (known[at + 1] > time + step ? [time, time + step, known[at + 1] - step] : [time])))];
}

/** @param {{signal: string}} properties */
export function GettingStarted({ signal }) {
  return html`<div class="empty"><h2>No ${signal} yet</h2>
    <p>Point an application's OpenTelemetry exporter at the daemon on its own host: set <code>OTEL_EXPORTER_OTLP_ENDPOINT</code> to
      the daemon's HTTP address (port 7405 by default) and <code>OTEL_EXPORTER_OTLP_PROTOCOL</code> to <code>http/protobuf</code>.</p></div>`;
}
