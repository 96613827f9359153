// @ts-check
// An incident's example traces, each linked to the span at fault.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { Card } from "../parts.js";
import { href } from "../route.js";
import { Service, failureOf, faultySpan, spanKey } from "../tracing/shared.js";
import { clock, duration } from "../words.js";

const EXAMPLES_MAX = 3;

/** @param {any} incident @returns {string[]} */
function traceIds({ cause, alerts }) {
  /** @type {string[]} */
  const texts = alerts.flatMap((/** @type {any} */ alert) => [alert.summary, ...alert.evidence.map((/** @type {any} */ one) => one.statement)]);
  const quoted = texts.flatMap((text) => text.split("example trace")[1]?.match(/\b[0-9a-f]{16,32}\b/g) ?? []);
  return [...new Set([...(cause?.exampleTraces ?? []), ...quoted])].slice(0, EXAMPLES_MAX);
}

/** @param {{incident: any, time: object}} props */
export function Examples({ incident, time }) {
  const ids = traceIds(incident);
  const service = incident.cause?.service || incident.alerts[0].labels.service;
  if (!ids.length) return null;
  return html`<${Card} title="Example traces" id="examples" aside=${html`<a href=${href("explore", [], { ...time, service })}>Explore traces</a>`}>
    <ul class="list small">${ids.map((id) => html`<${Example} key=${id} id=${id} service=${service} time=${time} />`)}</ul><//>`;
}

/** @param {{id: string, service?: string, time: object}} props */
function Example({ id, service, time }) {
  const { data, failure } = useGet("trace", { trace_id: id });
  const span = data && faultySpan(data.spans, service);
  if (!span) return html`<li class="wrap"><a href=${href("trace", [id], time)}><code>${id.slice(0, 8)}</code></a> <span class="soft">${failure?.message ?? "Loading…"}</span></li>`;
  const { summary } = data;
  return html`<li class="example">
    <time class="soft">${summary.start && clock(summary.start)}</time>
    <a href=${href("trace", [id], { ...time, span: spanKey(span) })}>${summary.service} ${summary.operation}</a>
    <span><${Service} name=${span.service} query=${time} />${span.operation}${" "}
      ${span.error ? html`<span class="bad">▲ ${failureOf(span) || "failed"}</span>` : html`<span class="warn">took ${duration(span.durationSeconds)}</span>`}</span>
    <b class="number">${duration(summary.durationSeconds)}</b></li>`;
}
