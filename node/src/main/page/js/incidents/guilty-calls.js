// @ts-check
// The edge of the service map on which an incident's cause shows, with its charts and errors.
import { html } from "../ui.js";
import { useGet } from "../api.js";
import { Card } from "../parts.js";
import { href } from "../route.js";
import { refreshOf, startEnd } from "../time-range.js";
import { EdgeHistory } from "../tracing/edge-history.js";
import { buildMap, isFailing, sumOf } from "../tracing/map-model.js";
import { isCause } from "./involvement.js";

/** @typedef {import("../tracing/map-model.js").Arrow} Arrow */

/** Whether an arrow leads to the cause, or crosses it. Without a known cause, the leading alert's subject stands for it. @param {any} incident @param {Arrow} arrow */
function isGuilty({ cause, alerts: [{ labels }] }, { to, edges }) {
  if (!cause || cause.kind === "unknown") {
    return labels.service ? [...to.aliases, to.nodes[0].program].includes(labels.service) : to.aliases.includes(`${labels.program} on ${labels.node}`);
  }
  if (cause.kind === "host") return to.hosts.includes(cause.nodes[0]);
  const crosses = (/** @type {any} */ link) => link.from !== link.to && cause.nodes.includes(link.from) && cause.nodes.includes(link.to);
  // A subject may also be "the path to port 6379 of Redis on db-1".
  return to.aliases.some((name) => isCause(cause, name) || ` ${cause.subject}`.endsWith(" " + name))
    || (cause.kind === "network" && edges.some((edge) => edge.links.some(crosses)));
}

/** @param {{incident: any, range: import("../time-range.js").Range, marks: object[], time: object}} props */
export default function GuiltyCalls({ incident, range, marks, time }) {
  const { data } = useGet("dependencies", startEnd(range), refreshOf(range));
  const victims = (incident.cause?.chain ?? []).map((/** @type {any} */ step) => step.to);
  /** @type {((arrow: Arrow) => number)[]} */
  const criteria = [(arrow) => Number(arrow.from.aliases.some((name) => victims.includes(name))), (arrow) => (isFailing(arrow) ? arrow.figures.errors : 0),
    (arrow) => sumOf(arrow.edges, "waiting"), (arrow) => arrow.figures.count * (arrow.figures.p95Seconds ?? 0)];
  const [arrow] = (data ? buildMap(data, []).arrows : []).filter((one) => one.figures && isGuilty(incident, one))
    .sort((a, b) => criteria.reduce((order, weigh) => order || weigh(b) - weigh(a), 0));
  return arrow && html`<${Card} id="guilty-calls" title=${`Calls from ${arrow.from.name} to ${arrow.to.name}`}
    aside=${html`<a href=${href("services", [], { ...time, caller: arrow.from.name, callee: arrow.to.name })}>Open on the map</a>`}>
    <${EdgeHistory} arrow=${arrow} range=${range} marks=${marks} /><//>`;
}
