// @ts-check
// Two traces side by side. Spans are paired by their path of services and operations from the root.
import { html, useMemo } from "../ui.js";
import { useGet } from "../api.js";
import { Card, Empty, Heading, Table, number, wrapping } from "../parts.js";
import { go, href } from "../route.js";
import { clock, count, duration } from "../words.js";
import { Outcome, Service, colourOf, criticalSeconds, spanKey } from "./shared.js";
import { build, narrow } from "./traceql.js";

/** @typedef {{span: any, children: Tree[]}} Tree */
/** @typedef {{a?: any, b?: any, depth: number}} Pair */

const CANDIDATES_MAX = 5;
const ROWS_MAX = 1000;
const INDENT_LEVELS_MAX = 12;
/** A difference is marked from this share of the longer trace. */
const NOTABLE_SHARE = 0.05;

/** @param {any[]} spans depth first @returns {Tree[]} */
function forestOf(spans) {
  /** @type {Tree[][]} */
  const levels = [[]];
  for (const span of spans) {
    const children = (levels[span.depth + 1] = []);
    (levels[span.depth] ?? levels[0]).push({ span, children });
  }
  return levels[0];
}

/** Pairs the nth call of an operation on one side with the nth on the other. @param {any[]} left @param {any[]} right @returns {Pair[]} */
function align(left, right) {
  const pairs = [];
  const stack = [{ a: { span: undefined, children: forestOf(left) }, b: { span: undefined, children: forestOf(right) }, depth: -1 }];
  while (stack.length) {
    const { a, b, depth } = stack.pop();
    if (depth >= 0) pairs.push({ a: a?.span, b: b?.span, depth });
    const children = new Map();
    for (const [side, tree] of Object.entries({ a, b })) {
      const seen = new Map();
      for (const child of tree?.children ?? []) {
        const name = JSON.stringify([child.span.service, child.span.operation, child.span.kind]);
        seen.set(name, (seen.get(name) ?? 0) + 1);
        children.set(name + seen.get(name), { ...children.get(name + seen.get(name)), [side]: child, depth: depth + 1 });
      }
    }
    [...children.values()].reverse().forEach((child) => stack.push(child));
  }
  return pairs;
}

/** @param {import("../views.js").ViewProps} props */
export default function Compare({ args: [first, second] }) {
  const a = useGet(first ? "trace" : null, { trace_id: first }), b = useGet(second ? "trace" : null, { trace_id: second });
  if (!first) return html`<h1>Compare traces</h1><${Empty} title="No traces chosen">Tick two in the <a href=${href("explore")}>list of traces</a>.<//>`;
  return html`<${Heading} title="Compare traces">${second && html`<a class="button" href=${href("compare", [second, first])}>Swap</a>`}<//>
    <div class="pair"><${Side} label="A" result=${a} />${second ? html`<${Side} label="B" result=${b} />` : a.data && html`<${Candidates} summary=${a.data.summary} />`}</div>
    ${a.data && b.data && html`<${Rows} a=${a.data} b=${b.data} />`}`;
}

/** @param {{label: string, result: any}} props */
function Side({ label, result }) {
  const summary = result.data?.summary;
  return html`<${Card} title=${html`<span class="badge">${label}</span> ${summary && html`<a href=${href("trace", [summary.traceId])}>${summary.service} ${summary.operation}</a>`}`}><${Outcome} of=${result} />
    ${summary && html`<p><b>${duration(summary.durationSeconds)}</b> <span class="soft">· ${summary.start && clock(summary.start) + " · "}${count(summary.spans, "span")}</span>${" "}
      ${summary.errors > 0 && html`<span class="tag bad">▲ ${count(summary.errors, "error")}</span>`}</p>`}<//>`;
}

/** Offers other traces of the same request, first those that succeeded in half the time. @param {{summary: any}} props */
function Candidates({ summary: { traceId, service, operation, start, durationSeconds } }) {
  const scope = { end: Math.floor(Date.parse(start) / 1000) + 60 || undefined, limit: CANDIDATES_MAX };
  const same = narrow(build({ service, operation }), "nestedSetParent < 0");
  const replies = [useGet("traceql", { ...scope, q: narrow(same, `status != error && duration < ${Math.ceil(durationSeconds * 5e5)}us`) }), useGet("traceql", { ...scope, q: same })];
  const found = replies.some((reply) => reply.loading) ? [] : replies.flatMap((reply) => reply.data?.traces ?? []);
  const others = [...new Map(found.map(({ summary }) => [summary.traceId, summary])).values()].filter((one) => one.traceId !== traceId).slice(0, CANDIDATES_MAX);
  const submit = (/** @type {any} */ event) => {
    event.preventDefault();
    go("compare", [traceId, event.target.elements.trace.value.trim()]);
  };
  return html`<${Card} title="Compare it with"><ul class="list small">${others.map((/** @type {any} */ one) => html`<li class="row apart">
      <a href=${href("compare", [traceId, one.traceId])}>${one.operation} at ${clock(one.start)}</a><span>${one.errors > 0 && "failed, "}${duration(one.durationSeconds)}</span></li>`)}</ul>
    <form class="row" onSubmit=${submit}><input name="trace" required placeholder="Trace id" aria-label="Trace id" /><button>Compare</button></form><//>`;
}

/** @param {{a: any, b: any}} props two GetTrace replies */
function Rows({ a, b }) {
  /** @type {Pair[]} */
  const pairs = useMemo(() => align(a.spans, b.spans), [a, b]);
  const scale = Math.max(1e-6, a.summary.durationSeconds, b.summary.durationSeconds);
  const signed = (/** @type {number} */ seconds) => (seconds < 0 ? "−" : "+") + duration(Math.abs(seconds));
  const ownChange = (/** @type {Pair} */ pair) => (pair.b ? criticalSeconds(pair.b) : 0) - (pair.a ? criticalSeconds(pair.a) : 0);
  const greatest = pairs.reduce((best, pair) => (Math.abs(ownChange(pair)) > Math.abs(ownChange(best)) ? pair : best), pairs[0]);
  const side = (/** @type {any} */ span, /** @type {any} */ trace) => (span ? [
    html`${span.error && html`<span class="bad" role="img" aria-label="failed" title="failed">▲ </span>`}<a href=${href("trace", [trace.summary.traceId], { span: spanKey(span) })}>${duration(span.durationSeconds)}</a>`,
    html`<i style=${{ left: (95 * span.offsetSeconds) / scale + "%", width: (95 * Math.min(scale - span.offsetSeconds, span.durationSeconds)) / scale + "%", background: colourOf(span.service) }}></i>`] : ["–", ""]);
  const rows = pairs.slice(0, ROWS_MAX).map((pair) => {
    const { service, operation } = pair.a ?? pair.b, change = pair.b?.durationSeconds - pair.a?.durationSeconds;
    return { class: pair === greatest ? "chosen" : "", cells: [
      html`<div style=${{ paddingLeft: `calc(${Math.min(pair.depth, INDENT_LEVELS_MAX)} * var(--indent))` }}><${Service} name=${service} /> <span class="soft">${operation}</span></div>`,
      ...side(pair.a, a), ...side(pair.b, b),
      Number.isNaN(change) ? html`<span class="tag warn">only in ${pair.a ? "A" : "B"}</span>`
        : html`<span class=${Math.abs(change) < NOTABLE_SHARE * scale ? "soft" : change > 0 ? "bad" : "ok"}>${signed(change)}</span>`] };
  });
  const lane = (/** @type {string} */ name) => ({ label: html`<span class="hidden">Timeline of ${name}</span>`, class: "lane optional" });
  const culprit = greatest && (greatest.a ?? greatest.b);
  return html`<section class="card stack versus">
    ${culprit && html`<p class="wrap" id="difference">B took <b>${signed(b.summary.durationSeconds - a.summary.durationSeconds)}</b> compared with A. The greatest change in waiting time is in${" "}
      <b>${culprit.service} ${culprit.operation}</b>: ${signed(ownChange(greatest))}.</p>`}
    <${Table} id="comparison" label="Spans of both traces" rows=${rows} columns=${[wrapping("Span"), number("A"), lane("A"), number("B"), lane("B"), number("B − A")]} />
    ${pairs.length > ROWS_MAX && html`<p class="soft small">The first ${ROWS_MAX} of ${pairs.length} spans.</p>`}</section>`;
}
