// @ts-check
// The waterfall. Only the rows in view are in the document, so its cost does not grow with the trace.
import { html, useEffect, useMemo, useRef, useState } from "../ui.js";
import { Term } from "../terms.js";
import { duration } from "../words.js";
import { colourOf, whole } from "./shared.js";

const ROW_PIXELS = 28;
const OVERSCAN_ROWS = 10;
const INDENT_LEVELS_MAX = 16;
const MARKS_MAX = 100;

/**
 * The indexes of the spans to show: all that match while a filter is on, otherwise those outside collapsed subtrees.
 * @param {any[]} spans @param {Set<number>} collapsed @param {string} text @param {string} only
 */
function visibleRows(spans, collapsed, text, only) {
  const indexes = spans.map((_, index) => index);
  if (text || only) return indexes.filter((index) => matches(spans[index], text.toLowerCase(), only));
  let hiddenBelow = Infinity;
  return indexes.filter((index) => {
    if (spans[index].depth > hiddenBelow) return false;
    hiddenBelow = collapsed.has(index) ? spans[index].depth : Infinity;
    return true;
  });
}

/** @param {any} span @param {string} text @param {string} only */
function matches(span, text, only) {
  if ((only === "errors" && !span.error) || (only === "critical" && !span.criticalPath.length)) return false;
  const attributes = Object.entries(span.attributes).map((pair) => pair.join("="));
  return [span.service, span.operation, span.node, span.spanId, ...attributes].join(" ").toLowerCase().includes(text);
}

/** @param {{spans: any[], total: number, selected: number, onSelect: (index: number) => void}} properties */
export function Waterfall({ spans, total, selected, onSelect }) {
  const frame = useRef();
  const [scroll, setScroll] = useState(0);
  const [collapsed, setCollapsed] = useState(new Set());
  const [text, setText] = useState("");
  const [only, setOnly] = useState("");
  const [zoom, setZoom] = useState(null);
  /** @type {number[]} */
  const rows = useMemo(() => visibleRows(spans, collapsed, text, only), [spans, collapsed, text, only]);
  const from = zoom ? zoom.offsetSeconds : 0;
  const length = Math.max(1e-6, zoom ? zoom.durationSeconds : total);
  const size = Math.ceil(innerHeight / ROW_PIXELS) + 2 * OVERSCAN_ROWS;
  const first = Math.max(0, Math.min(rows.length - size, Math.floor(scroll / ROW_PIXELS) - OVERSCAN_ROWS));
  const shown = rows.slice(first, first + size);
  const hasChildren = (/** @type {number} */ index) => spans[index + 1]?.depth > spans[index].depth;

  useEffect(() => {
    const top = rows.indexOf(selected) * ROW_PIXELS;
    const box = frame.current;
    if (top >= 0) box.scrollTop = Math.min(top, Math.max(box.scrollTop, top + ROW_PIXELS - box.clientHeight));
  }, [selected, text, only]);

  const fold = (/** @type {number} */ index, /** @type {boolean} */ closed) => {
    const next = new Set(collapsed);
    if (closed) next.add(index);
    else next.delete(index);
    setCollapsed(next);
  };
  const onKeyDown = (/** @type {KeyboardEvent} */ event) => {
    const at = rows.indexOf(selected);
    const target = { ArrowDown: at + 1, j: at + 1, ArrowUp: at - 1, k: at - 1, Home: 0, End: rows.length - 1 }[event.key];
    if (target !== undefined) onSelect(rows[target] ?? selected);
    else if (at >= 0 && (event.key === "ArrowLeft" || event.key === "ArrowRight")) fold(selected, event.key === "ArrowLeft");
    else if (event.key === "Escape") onSelect(-1);
    else return;
    event.preventDefault();
  };

  return html`<section class="card waterfall">
    <div class="bar">
      <input id="search" type="search" placeholder="Filter spans  ( / )" aria-label="Filter spans" value=${text} onInput=${(/** @type {any} */ event) => setText(event.target.value)} />
      <div class="metrics">${[["", "All"], ["critical", "Critical path"], ["errors", "Errors"]].map(([value, label]) =>
        html`<button aria-pressed=${String(only === value)} onClick=${() => setOnly(value)}>${label}</button>`)}</div>
      <button id="fold" onClick=${() => setCollapsed(new Set(collapsed.size ? [] : [...spans.keys()].filter((index) => spans[index].depth > 0)))}>${collapsed.size ? "Expand all" : "Collapse all"}</button>
      <button disabled=${!zoom && selected < 0} onClick=${() => setZoom(zoom ? null : spans[selected])}>${zoom ? "Reset zoom" : "Zoom to span"}</button>
      ${rows.length < spans.length && html`<span class="soft small" id="shown">${whole(rows.length)} of ${whole(spans.length)} spans</span>`}
    </div>
    <div class="span-row axis"><span>Service and operation</span><span>Host</span><span class="time">Duration</span>
      <span class="ticks">${[0, 0.5, 1].map((share) => html`<span>${duration(from + share * length)}</span>`)}</span></div>
    <div id="spans" ref=${frame} role="tree" aria-label="Spans" tabindex="0" aria-activedescendant=${shown.includes(selected) ? "span-" + selected : undefined}
      onKeyDown=${onKeyDown} onScroll=${() => setScroll(frame.current.scrollTop)}>
      <div style=${{ height: rows.length * ROW_PIXELS + "px", paddingTop: first * ROW_PIXELS + "px" }}>
        ${shown.map((index) => {
          const span = spans[index];
          const open = !collapsed.has(index);
          return html`<div key=${index} id=${"span-" + index} class="span-row" role="treeitem" aria-level=${span.depth + 1} aria-selected=${String(index === selected)}
            aria-expanded=${hasChildren(index) ? String(open) : undefined} onClick=${() => onSelect(index)}>
            <span title=${span.service + " " + span.operation} style=${{ paddingLeft: `calc(${Math.min(span.depth, INDENT_LEVELS_MAX)} * var(--indent))` }}>
              <span class="fold" aria-hidden="true" onClick=${(/** @type {Event} */ event) => (event.stopPropagation(), fold(index, open))}>${hasChildren(index) ? (open ? "▾" : "▸") : ""}</span>
              <span class="service"><i style=${{ background: colourOf(span.service) }}></i>${span.service}</span>
              ${span.error && html`<b class="bad" title="Error">▲ </b>`}${span.call?.verdict === "network" && html`<b class="warn" title="Slowed by the network">◆ </b>`}
              <span class="soft">${span.operation}</span></span>
            <span class="soft" title=${span.node}>${span.node}</span>
            <span class="time">${duration(span.durationSeconds)}</span>
            <${Track} span=${span} from=${from} length=${length} />
          </div>`;
        })}
      </div>
    </div>
    <div class="legend"><span><i class="swatch critical"></i><${Term} name="critical path">Critical path<//></span><span><i class="swatch network"></i>Call slowed by the network</span><span>○ Event</span><span><b class="bad">▲</b> Error</span></div>
  </section>`;
}

/** @param {{span: any, from: number, length: number}} properties */
function Track({ span, from, length }) {
  const x = (/** @type {number} */ seconds) => Math.max(-5, Math.min(105, (100 * (seconds - from)) / length));
  const place = (/** @type {any} */ { offsetSeconds, durationSeconds }) => ({ left: x(offsetSeconds) + "%", width: x(offsetSeconds + durationSeconds) - x(offsetSeconds) + "%" });
  const longest = [...span.criticalPath].sort((a, b) => b.durationSeconds - a.durationSeconds).slice(0, MARKS_MAX);
  return html`<span class="track" title=${span.call?.evidence}>
    <i class=${span.call?.verdict === "network" ? "extent network" : "extent"} style=${{ ...place(span), backgroundColor: colourOf(span.service) }}></i>
    ${longest.map((part) => html`<i class="critical" style=${place(part)}></i>`)}
    ${span.events.slice(0, MARKS_MAX).map((/** @type {any} */ event) => html`<i class="mark" title=${event.name} style=${{ left: x(event.offsetSeconds) + "%" }}></i>`)}
  </span>`;
}
