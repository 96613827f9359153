// @ts-check
// A panel on the link page: the service calls that cross this link, with example traces.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { memberIndex } from "../live.js";
import { Table, number } from "../parts.js";
import { href } from "../route.js";
import { rangeOf, startEnd } from "../time-range.js";
import { duration } from "../words.js";
import { Outcome, Service, TraceLink, whole } from "./shared.js";

const COLUMNS = ["Call", "Hosts", number("Calls"), number("Errors"), number("Median transit"), number("Longest transit"), "Example traces"];

/** @param {import("./shared.js").ViewProps} properties */
export default function LinkImpact({ args, query }) {
  const [from, to] = args.map((node) => memberIndex.value.get(node)?.name ?? node);
  const result = useGet("link-impact", { ...startEnd(rangeOf(query)), from, to }, { refreshSeconds: 30 });
  if (!result.data?.calls.length) return result.failure && html`<${Outcome} of=${result} />`;
  return html`<section class="card stack tracing" id="link-impact">
    <div class="row apart"><h2>Services that use this link</h2>
      <a href=${href("explore", [], { link: from + "," + to, verdict: "network" })}>Traces slowed by this link</a></div>
    <${Outcome} of=${result} />
    <${Table} label="Calls over this link" columns=${COLUMNS} rows=${result.data.calls.map((/** @type {any} */ row) => ({ cells: [
      html`<${Service} name=${row.caller} /><span class="arrow">→</span><${Service} name=${row.callee} />`, `${row.from} → ${row.to}`,
      (result.data.estimate ? "≈ " : "") + whole(row.calls), whole(row.errors), duration(row.transitP50Seconds), duration(row.transitMaxSeconds),
      row.exampleTraceIds.map((/** @type {string} */ id) => html`<${TraceLink} id=${id} />${" "}`)] }))} />
    <p class="soft small">Transit is the client span's duration minus the server span's.</p>
  </section>`;
}
