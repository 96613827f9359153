// @ts-check
// A panel on the link page: the service calls that cross this link, with example traces.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { memberIndex } from "../live.js";
import { href } from "../route.js";
import { rangeOf, startEnd } from "../time-range.js";
import { duration } from "../words.js";
import { Outcome, Service, TraceLink, whole } from "./shared.js";

/** @param {import("./shared.js").ViewProps} properties */
export default function LinkImpact({ args, query }) {
  const [from, to] = args.map((node) => memberIndex.value.get(node)?.name ?? node);
  const result = useGet("link-impact", { ...startEnd(rangeOf(query)), from, to }, { refreshSeconds: 30 });
  if (!result.data?.calls.length) return null;
  return html`<section class="card stack tracing" id="link-impact">
    <div class="row apart"><h2>Services that use this link</h2>
      <a href=${href("explore", [], { link: from + "," + to, verdict: "network" })}>Traces slowed by this link</a></div>
    <${Outcome} of=${result} />
    <div class="scroll" tabindex="0"><table><thead><tr><th>Call</th><th>Hosts</th>${["Calls", "Errors", "Median transit", "Longest transit"].map((label) => html`<th class="number">${label}</th>`)}<th>Example traces</th></tr></thead>
      <tbody>${result.data.calls.map((/** @type {any} */ row) => html`<tr>
        <td><${Service} name=${row.caller} /><span class="arrow">→</span><${Service} name=${row.callee} /></td><td>${row.from} → ${row.to}</td>
        ${[(result.data.estimate ? "≈ " : "") + whole(row.calls), whole(row.errors), duration(row.transitP50Seconds), duration(row.transitMaxSeconds)].map((text) => html`<td class="number">${text}</td>`)}
        <td>${row.exampleTraceIds.map((/** @type {string} */ id) => html`<${TraceLink} id=${id} />${" "}`)}</td></tr>`)}</tbody></table></div>
    <p class="soft small">Transit is the client span's duration minus the server span's.</p>
  </section>`;
}
