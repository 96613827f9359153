// @ts-check
// The service map: callers on the left, what they call on the right, and the network's state on each edge.
import { html, useMemo, useSignals, useState } from "../ui.js";
import * as dagre from "../../vendor/dagre.esm.js";
import { alerts, matrix } from "../live.js";
import { METRICS, withAlerts } from "../matrix-model.js";
import { Card, SHAPES, Table, number, wrapping } from "../parts.js";
import { href, linkTo } from "../route.js";
import { duration, percent } from "../words.js";
import { ErrorRate, FAILING_RATIO, Service, colourOf, compact, rate, whole } from "./shared.js";

/** @typedef {{level: string, text: string, link?: {from: string, to: string}}} NetworkState */

const BOX = { width: 176, height: 50 };
const LABEL = { width: 104, height: 28 };
/** With more edges, only those that are failing or pointed at have a label, and none reserves room for one. */
const LABELLED_EDGES_MAX = 30;
/** Beyond this the layout takes seconds and the picture is unreadable. */
const EDGES_MAX = 150;
const NAME_LENGTH_MAX = 19;
/** By the index of the matrix's health metric. */
const NETWORK = [["ok", "network ok"], ["ok", "network ok"], ["warn", "network slow"], ["warn", "network lossy"], ["bad", "network down"]];
const SEVERITY = ["ok", "unknown", "warn", "bad"];

/** @returns {(edge: any) => NetworkState | undefined} the present state of the worst link under an edge */
function useNetworkStates() {
  useSignals(matrix, alerts);
  const known = matrix.value && withAlerts(matrix.value, alerts.value);
  const index = new Map(known?.nodes.map((/** @type {any} */ node, /** @type {number} */ at) => [node.name, at]));
  const stateOf = (/** @type {any} */ link) => {
    const [from, to] = [index.get(link.from), index.get(link.to)];
    const health = [known?.find(from, to), known?.find(to, from)].map((at) => (at === undefined ? null : METRICS.health.of(known, at))).filter((value) => value !== null);
    const [level, text] = NETWORK[Math.max(...health)] ?? ["unknown", "not measured"];
    return { level, text, link };
  };
  return ({ links }) => {
    const states = links.filter((/** @type {any} */ link) => link.from !== link.to).map(stateOf).sort((/** @type {NetworkState} */ a, /** @type {NetworkState} */ b) => SEVERITY.indexOf(b.level) - SEVERITY.indexOf(a.level));
    return states[0] ?? (links.length ? { level: "ok", text: "same host" } : undefined);
  };
}

/** Ids are indexes, so that no service name can collide with a property of an object. @param {string[]} names @param {any[]} edges */
function layOut(names, edges) {
  const library = /** @type {any} */ (dagre);
  const graph = new library.Graph({ multigraph: true }).setGraph({ rankdir: "LR", nodesep: 22, ranksep: edges.length > LABELLED_EDGES_MAX ? 80 : 64, marginx: 8, marginy: 12 });
  const id = (/** @type {string} */ name) => "n" + names.indexOf(name);
  names.forEach((name) => graph.setNode(id(name), { ...BOX }));
  edges.forEach((edge, at) => graph.setEdge(id(edge.caller), id(edge.callee), edges.length > LABELLED_EDGES_MAX ? {} : { ...LABEL, labelpos: "c" }, "e" + at));
  library.layout(graph);
  return { ...graph.graph(), boxes: names.map((name) => graph.node(id(name))), routes: edges.map((edge, at) => graph.edge(id(edge.caller), id(edge.callee), "e" + at).points) };
}

/** @param {any} edge */
const isFailing = (edge) => edge.errors / edge.calls >= FAILING_RATIO;

/** @param {{graph: any, services: any[], detailed?: boolean}} props `detailed` adds a table of the calls */
export function ServiceMap({ graph, services, detailed }) {
  const [focus, setFocus] = useState(null);
  const networkOf = useNetworkStates();
  /** @type {any[]} */
  const all = graph.dependencies.filter((/** @type {any} */ edge) => edge.caller !== edge.callee && !edge.via);
  const edges = [...all].sort((a, b) => Number(b.lastKnown || isFailing(b)) - Number(a.lastKnown || isFailing(a)) || b.calls - a.calls).slice(0, EDGES_MAX)
    .sort((a, b) => a.caller.localeCompare(b.caller) || a.callee.localeCompare(b.callee));
  const nodes = new Map(graph.nodes.map((/** @type {any} */ node) => [node.name, node]));
  const names = [...new Set([...edges.flatMap((edge) => [edge.caller, edge.callee]), ...[...nodes.keys()].filter((name) => nodes.get(name).state === "down")])].sort();
  const layout = useMemo(() => names.length > 0 && layOut(names, edges), [JSON.stringify([names, edges.map((edge) => [edge.caller, edge.callee])])]);
  if (!layout) return null;
  const { width, height, boxes, routes } = layout;
  const about = graph.estimate ? "≈ " : "";
  return html`<${Card} title="Service map" aside=${all.length > edges.length && html`<span class="soft small">The ${edges.length} failing or busiest of ${all.length} dependencies</span>`}>
    <div class="scroll"><svg id="service-map" viewBox=${`0 0 ${width} ${height}`} style=${{ maxWidth: width + "px", minWidth: width * 0.75 + "px" }} role="group" aria-label="Service map">
      ${edges.map((edge, at) => {
        const near = focus === edge.caller || focus === edge.callee, network = networkOf(edge);
        const labelled = near || edges.length <= LABELLED_EDGES_MAX || isFailing(edge) || ["warn", "bad"].includes(network?.level);
        return html`<${Edge} ...${{ edge, network, labelled, about }} from=${boxes[names.indexOf(edge.caller)]} to=${boxes[names.indexOf(edge.callee)]} route=${routes[at]} roomy=${edges.length <= LABELLED_EDGES_MAX} faded=${focus !== null && !near} />`;
      })}
      ${names.map((name, at) => html`<${Box} key=${name} node=${nodes.get(name) ?? { name, type: "service" }} place=${boxes[at]} stats=${services.find((one) => one.service === name)} onFocus=${setFocus} />`)}
    </svg></div>
    <div class="legend"><span>Edges show calls in the time range and the network's state now</span><span><b class="bad">▲</b> At least 1% failed</span><span>Dashed box: sends no spans</span></div>
    ${detailed && html`<${Table} label="Calls" columns=${[wrapping("Call"), number("Calls"), number("Errors"), number("p95"), "Network"]} rows=${edges.map((edge) => {
      const network = networkOf(edge);
      return { cells: [html`<${Service} name=${edge.caller} />→ <${Service} name=${edge.callee} />`,
        ...(edge.lastKnown ? ["–", "–", "–"] : [about + whole(edge.calls), html`<${ErrorRate} row=${edge} />`, duration(edge.p95Seconds)]),
        network?.link ? html`<a class=${"nowrap " + network.level} href=${linkTo(network.link.from, network.link.to)}>${SHAPES[network.level]} ${network.text}</a>` : network?.text] };
    })} />`}
  <//>`;
}

/** @param {{edge: any, network?: NetworkState, from: any, to: any, route: {x: number, y: number}[], roomy: boolean, labelled: boolean, faded: boolean, about: string}} props */
function Edge({ edge, network, from, to, route, roomy, labelled, faded, about }) {
  const side = to.x > from.x ? 1 : -1;
  const tip = { x: to.x - (side * BOX.width) / 2, y: to.y };
  const middle = route[route.length >> 1];
  // The line runs level between the label's two rows.
  const between = route.slice(1, -1).flatMap((point) => (point === middle && roomy ? [-side, side].map((sign) => ({ x: point.x + (sign * LABEL.width) / 2.4, y: point.y })) : [point]));
  const points = [{ x: from.x + (side * BOX.width) / 2, y: from.y }, ...between, { x: tip.x - side * 7, y: tip.y }];
  const curve = points.map(({ x, y }, at) => (at ? `C${(points[at - 1].x + x) / 2} ${points[at - 1].y} ${(points[at - 1].x + x) / 2} ${y} ${x} ${y}` : `M${x} ${y}`)).join("");
  const failing = isFailing(edge);
  const level = failing || network?.level === "bad" ? "bad" : network?.level === "warn" ? "warn" : "soft";
  const state = network && html`<text class=${["warn", "bad"].includes(network.level) ? network.level : ""} x=${middle.x} y=${middle.y + 15} text-anchor="middle">${network.link && SHAPES[network.level] + " "}${network.text}</text>`;
  return html`<g class=${"edge " + level} opacity=${faded ? 0.15 : 1}>
    <title>${edge.caller} → ${edge.callee}${!edge.lastKnown && `: ${about}${whole(edge.calls)} calls, ${whole(edge.errors)} errors, p95 ${duration(edge.p95Seconds)}`}</title>
    <path d=${curve} stroke-width=${1 + Math.log10(Math.max(1, edge.calls)) / 4} stroke-dasharray=${edge.messaging || edge.linked || edge.lastKnown ? "5 4" : undefined} />
    <polygon points=${`${tip.x - side * 8},${tip.y - 4} ${tip.x},${tip.y} ${tip.x - side * 8},${tip.y + 4}`} />
    ${labelled && html`<text class=${failing ? "bad" : ""} x=${middle.x} y=${middle.y - 7} text-anchor="middle">
        ${edge.lastKnown ? "last known" : failing ? `▲ ${percent(edge.errors / edge.calls)} of ${about}${compact(Number(edge.calls))}` : about + compact(Number(edge.calls)) + " calls"}</text>
      ${network?.link ? html`<a href=${linkTo(network.link.from, network.link.to)}>${state}</a>` : state}`}
  </g>`;
}

/** @param {{node: any, place: {x: number, y: number}, stats?: any, onFocus: (name: string | null) => void}} props */
function Box({ node: { name, type, state }, place, stats, onFocus }) {
  const failing = stats && stats.errors / stats.count >= FAILING_RATIO;
  const style = state === "down" ? "is-down" : failing || state === "degraded" ? "is-failing" : type === "service" ? "" : "is-outside";
  const detail = { down: html`<tspan class="bad">✕ down</tspan>`, degraded: html`<tspan class="bad">✕ some hosts are down</tspan>`, unknown: "its hosts did not answer" }[state]
    ?? (stats ? html`${rate(stats.perSecond)} · ${failing ? html`<tspan class="bad">▲ ${percent(stats.errors / stats.count)} errors</tspan>` : "p95 " + duration(stats.p95Seconds)}` : type);
  const show = () => onFocus(name), hide = () => onFocus(null);
  return html`<a class=${style} href=${href("service", [name])} transform=${`translate(${place.x - BOX.width / 2} ${place.y - BOX.height / 2})`}
    onMouseEnter=${show} onMouseLeave=${hide} onFocus=${show} onBlur=${hide}>
    <title>${name}</title>
    <rect class="box" ...${BOX} rx="8" /><rect x="11" y="12" width="9" height="9" rx="3" fill=${colourOf(name)} />
    <text class="name" x="26" y="21">${name.length > NAME_LENGTH_MAX ? name.slice(0, NAME_LENGTH_MAX - 1) + "…" : name}</text>
    <text x="11" y="39">${detail}</text></a>`;
}
