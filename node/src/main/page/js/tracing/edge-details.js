// @ts-check
// What the service map says about its arrows in words: the one that was clicked, and the table of all.
import { html } from "../ui.js";
import { Facts, SHAPES, Table, number, optional, wrapping } from "../parts.js";
import { href, linkTo, route } from "../route.js";
import { Term } from "../terms.js";
import { duration } from "../words.js";
import { EdgeHistory } from "./edge-history.js";
import { connectionsOf, failuresOf, figuresOf, isFailing, latencyOf, rank, rateOf, sumOf } from "./map-model.js";
import { accuracyMark, rate, useInView, whole } from "./shared.js";

/** @typedef {import("./map-model.js").Arrow} Arrow */
/** @typedef {(edges: any[]) => import("./map-network.js").NetworkState | undefined} NetworkOf */

const ROWS_MAX = 300;

/** A link to the view that is shown, with some parameters changed. @param {Record<string, string>} changes */
export const here = (changes) => href(route.value.view, route.value.args, { ...route.value.query, ...changes });

/** @param {{from: {name: string}, to: {name: string}}} arrow */
export const linkToArrow = ({ from, to }) => here({ caller: from.name, callee: to.name });

/** @param {{state?: import("./map-network.js").NetworkState}} props */
const Network = ({ state }) => (state?.link ? html`<a class=${"nowrap " + state.level} href=${linkTo(state.link.from, state.link.to)}>${SHAPES[state.level]} ${state.text}</a>` : state?.text);

/** Empty unless the callee is a broker. @param {any[]} edges */
function messagesOf(edges) {
  const mark = edges.some((edge) => edge.messagesEstimated) ? "~" : "";
  return edges.some((edge) => edge.messagesInPerSecond !== undefined)
    ? `${mark}${rate(sumOf(edges, "messagesInPerSecond"))} in, ${mark}${rate(sumOf(edges, "messagesOutPerSecond"))} out` : "";
}

/** @param {{id: string, arrows: Arrow[], networkOf: NetworkOf}} props */
export function ArrowTable({ id, arrows, networkOf }) {
  const rows = arrows.slice(0, ROWS_MAX).map((arrow) => {
    const { from, to, figures, edges } = arrow;
    return { cells: [html`<a href=${linkToArrow(arrow)}>${from.name} → ${to.name}</a>`,
      ...(figures ? [rateOf(figures), html`<span class=${isFailing(arrow) ? "bad" : ""}>${failuresOf(figures) || "–"}</span>`, latencyOf(figures) || "–"] : ["–", "–", "–"]),
      figures?.measuredBy ?? "not measured, " + connectionsOf(edges), html`<${Network} state=${networkOf(edges)} />`] };
  });
  return html`<${Table} id=${id} label=${id === "calls" ? "Calls" : "Calls by host"} rows=${rows}
      columns=${[wrapping("Call"), number("Rate"), number("Failed"), number("p95"), optional("Source"), optional("Network")]} />
    ${arrows.length > ROWS_MAX && html`<p class="soft small">These are the ${ROWS_MAX} failing or busiest. Search for the others.</p>`}`;
}

/** @param {{arrow: Arrow, before?: Arrow["figures"], networkOf: NetworkOf, range: import("../time-range.js").Range, filters: object}} props `before` is of the earlier period */
export function EdgeDetails({ arrow, before, networkOf, range, filters }) {
  const { from, to, figures, edges } = arrow;
  const panel = useInView();
  const calls = (/** @type {Arrow["figures"]} */ of) => `${accuracyMark(of)}${whole(of.count)} at ${rateOf(of)}`;
  const was = (/** @type {(of: Arrow["figures"]) => string} */ text) => before?.count > 0 && text(before) && html`<div class="soft small">was ${text(before)}</div>`;
  const protocols = [...new Set(edges.flatMap((edge) => edge.protocols))].join(", "), network = networkOf(edges);
  const parts = edges.map((edge) => /** @type {Arrow} */ ({ from: { name: edge.caller }, to: { name: edge.callee }, edges: [edge], figures: figuresOf([edge]) }));
  return html`<section id="edge" class="stack" ref=${panel} aria-label="The selected calls">
    <div class="bar apart"><h3 class="wrap">${from.name} → ${to.name}</h3><a class="button" href=${here({ caller: "", callee: "" })}>Close</a></div>
    <${Facts} list=${[
      ["Calls", figures ? html`${calls(figures)}${was(calls)}` : "not measured, " + connectionsOf(edges)],
      ["Failed", figures?.count > 0 && html`<span class=${isFailing(arrow) ? "bad" : ""}>${failuresOf(figures)}</span>${was(failuresOf)}`],
      [html`<${Term} name="p95" />`, figures && latencyOf(figures) && html`${latencyOf(figures)}${was(latencyOf)}`],
      ["Time waited", edges.every((edge) => edge.waitedPerSecond !== undefined) && duration(sumOf(edges, "waitedPerSecond")) + " per second"],
      ["Messages", messagesOf(edges)],
      ["Waiting now", edges.some((edge) => edge.waiting !== undefined) && sumOf(edges, "waiting")],
      ["Source", figures && [figures.measuredBy, protocols, accuracyMark(figures) && figures.accuracy].filter(Boolean).join(", ")],
      ["Network now", network && html`<${Network} state=${network} />`]]} />
    ${figures ? html`<${EdgeHistory} arrow=${arrow} range=${range} filters=${filters} />`
      : edges.some((edge) => !edge.lastKnown) && html`<p class="soft">Only sockets show these calls. <a href=${href("coverage")}>See how to measure them</a></p>`}
    ${edges.length > 1 && html`<${ArrowTable} id="edge-parts" arrows=${rank(parts, isFailing)} networkOf=${networkOf} />`}
  </section>`;
}
