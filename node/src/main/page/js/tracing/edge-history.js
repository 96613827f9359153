// @ts-check
// The charts and the commonest errors of one arrow of the service map.
import { html } from "../ui.js";
import { Refusal, Table, number, wrapping } from "../parts.js";
import { useRanged } from "../time-range.js";
import { SeriesCharts } from "./service-charts.js";
import { TraceLink, whole } from "./shared.js";

const OUTCOMES = { refused: "Connection refused", unreachable: "No answer", handshake: "Failed TLS handshake", dropped: "Closed without a reply",
  abandoned: "Abandoned by the client", rejected: "Rejected", error: "Error", unknown: "Outcome not seen" };
const NOT_FAILED = ["rejected", "abandoned", "unknown"];

/** @param {{error: any}} props */
function Reason({ error: { outcome, code, text, operation, traceId } }) {
  const failed = !NOT_FAILED.includes(outcome);
  return html`<b class=${failed ? "bad" : ""}>${OUTCOMES[outcome] ?? outcome} ${code}</b>${operation && html` for <code>${operation}</code>`}
    ${!failed && html` <span class="soft small">(not counted as failed)</span>`} <${TraceLink} id=${traceId}>Example<//>${text && html`<div><code>${text}</code></div>`}`;
}

/** @param {{arrow: import("./map-model.js").Arrow, range: import("../time-range.js").Range, filters?: object, marks?: object[]}} props */
export function EdgeHistory({ arrow: { from, to, edges }, range, filters, marks }) {
  const { data, earlier, failure } = useRanged("dependency-history", { caller: from.name, callee: to.name, ...filters }, range);
  if (!data) return failure ? html`<${Refusal} failure=${failure} />` : html`<p class="chart-space soft">Loading…</p>`;
  const opaque = data.measuredBy === "packets" && edges.some((edge) => edge.protocols.every((/** @type {string} */ name) => name === "tls"));
  return html`<${SeriesCharts} result=${{ data, earlier }} range=${range} marks=${marks} noun="Calls" />
    ${data.errors.length > 0 ? html`<${Table} id="edge-errors" label="Commonest errors" columns=${[wrapping("Commonest errors"), number("Calls")]}
      rows=${data.errors.map((/** @type {any} */ error) => ({ cells: [html`<${Reason} error=${error} />`, (data.errorsSampled ? "~" : "") + whole(error.count)] }))} />`
      : data.series.length > 0 && data.series.every((/** @type {any} */ step) => !Number(step.errors)) && html`<p class="soft small">No call failed in this time range.</p>`}
    ${data.errorsSampled > 0 && html`<p class="soft small">The errors are those of ${data.errorsSampled} failed calls.</p>`}
    ${opaque && html`<p class="soft small">Replies that are encrypted, or of an unknown protocol, count as answers even if they hold an error.</p>`}`;
}
