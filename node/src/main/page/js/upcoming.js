// @ts-check
// Home's list of what will need attention, soonest first.
import { html, useState } from "./ui.js";
import { useGet } from "./api.js";
import { Card, Prose, Refusal, Tag, Unreached } from "./parts.js";
import { href, nodeTo } from "./route.js";
import { count, span } from "./words.js";

const LISTED = 5;
const DAY_SECONDS = 86400;

/** @type {Record<string, string>} */
const VIEWS = { servers: "coverage", targets: "targets", receivers: "receivers" };

/** @param {{risk: any}} props */
function Risk({ risk: { kind, node, subject, summary, step, due, present } }) {
  const left = (Date.parse(due) - Date.now()) / 1000;
  const when = present ? "now" : !due ? (kind === "unwatched" ? "not watched" : "no date") : "in " + (left < 2 * DAY_SECONDS ? span(left) : count(Math.round(left / DAY_SECONDS), "day"));
  const link = node ? nodeTo(node) : kind === "certificate" ? href("targets", [subject]) : kind === "unwatched" && href(VIEWS[subject]);
  return html`<li><${Tag} level=${present || left < 7 * DAY_SECONDS ? "warn" : "unknown"}>${when}<//>${" "}
    ${link ? html`<a href=${link}>${summary}</a>` : summary}<div class="soft"><${Prose} text=${step} /></div></li>`;
}

export function Upcoming() {
  const [all, setAll] = useState(false);
  const { data, failure } = useGet("upcoming", {}, { refreshSeconds: 60 });
  /** @type {{risks?: any[], warnings?: string[], omitted?: number}} */
  const { risks = [], warnings = [], omitted = 0 } = data ?? {};
  return html`<${Card} title="Will need attention" id="upcoming"
    aside=${risks.length > LISTED && html`<button onClick=${() => setAll(!all)}>${all ? "Show fewer" : "Show all " + risks.length}</button>`}>
    <${Refusal} failure=${failure} /><${Unreached} nodes=${data?.unreached} />
    ${warnings.map((text) => html`<p class="partial">${text}</p>`)}
    ${risks.length ? html`<ul class="list small wrap">${risks.slice(0, all ? undefined : LISTED).map((risk) => html`<${Risk} risk=${risk} />`)}
      ${all && omitted > 0 && html`<li class="soft">and ${omitted} more</li>`}</ul>` : !failure && html`<p class="soft small">${data ? "Nothing was found." : "Loading…"}</p>`}<//>`;
}
