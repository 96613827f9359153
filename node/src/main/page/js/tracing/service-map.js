// @ts-check
// The service map: callers on the left, what they call on the right, and the network's state on each edge.
import { html, useEffect, useMemo, useRef, useSignals, useState } from "../ui.js";
import * as dagre from "../../vendor/dagre.esm.js";
import { involvementOf } from "../incidents/involvement.js";
import { alerts, matrix } from "../live.js";
import { METRICS, withAlerts } from "../matrix-model.js";
import { Card, SHAPES, Table, number, wrapping } from "../parts.js";
import { href, linkTo, nodeTo } from "../route.js";
import { count, duration, percent } from "../words.js";
import { ErrorRate, FAILING_RATIO, Service, colourOf, compact, rate, whole } from "./shared.js";

/** @typedef {{level: string, text: string, link?: {from: string, to: string}}} NetworkState */

/** A box grows with its name, up to `widthMax`. `margin` is what the name cannot use. */
const BOX = { width: 176, widthMax: 320, height: 50, margin: 38, gap: 22 };
const NAME_FONT = "600 13px Inter, system-ui, sans-serif";
const LABEL = { width: 104, height: 28 };
/** With more edges, only those that are failing or pointed at have a label, and none reserves room for one. */
const LABELLED_EDGES_MAX = 30;
/** Beyond this the layout takes seconds and the picture is unreadable. */
const EDGES_MAX = 150;
const UNCONNECTED_MAX = 24;
const ROW_PIXELS_MIN = 800;
/** By the index of the matrix's health metric. */
const NETWORK = [["ok", "network ok"], ["ok", "network ok"], ["warn", "network slow"], ["warn", "network lossy"], ["bad", "network down"]];
const GONE = ["UNREACHABLE", "DEAD", "STOPPED"];
const SEVERITY = ["ok", "unknown", "warn", "bad"];

/** @returns {(edge: any) => NetworkState | undefined} the present state of the worst link under an edge */
function useNetworkStates() {
  useSignals(matrix, alerts);
  const known = matrix.value && withAlerts(matrix.value, alerts.value);
  const index = new Map(known?.nodes.map((/** @type {any} */ node, /** @type {number} */ at) => [node.name, at]));
  const stateOf = (/** @type {any} */ link) => {
    const [from, to] = [index.get(link.from), index.get(link.to)];
    if ([from, to].some((at) => GONE.includes(known?.nodes[at]?.state))) return { level: "bad", text: "host down", link };
    const health = [known?.find(from, to), known?.find(to, from)].map((at) => (at === undefined ? null : METRICS.health.of(known, at))).filter((value) => value !== null);
    const [level, text] = NETWORK[Math.max(...health)] ?? ["unknown", "not measured"];
    return { level, text, link };
  };
  return ({ links }) => {
    const states = links.filter((/** @type {any} */ link) => link.from !== link.to).map(stateOf).sort((/** @type {NetworkState} */ a, /** @type {NetworkState} */ b) => SEVERITY.indexOf(b.level) - SEVERITY.indexOf(a.level));
    return states[0] ?? (links.length ? { level: "ok", text: "same host" } : undefined);
  };
}

const ruler = Object.assign(document.createElement("canvas").getContext("2d"), { font: NAME_FONT });

/** A name that is too long loses its middle, because generated names differ at either end. @param {string} name */
function sizeBox(name) {
  const letters = [...name];
  const width = (/** @type {string} */ text) => Math.ceil(ruler.measureText(text).width) + BOX.margin;
  let label = name;
  for (let kept = Math.min(40, letters.length >> 1); width(label) > BOX.widthMax && kept > 0; kept--) label = letters.slice(0, kept).join("") + "…" + letters.slice(-kept).join("");
  return { label, width: Math.max(BOX.width, width(label)), height: BOX.height };
}

/** Puts services without calls into rows below the others. @param {{width: number, height: number, boxes: any[], routes: any[]}} layout @param {string[]} names */
function addRows(layout, names) {
  const widthMax = Math.max(layout.width, ROW_PIXELS_MIN);
  let [left, top] = [8, layout.height + 12];
  const boxes = names.map(sizeBox).map((box) => {
    if (left + box.width > widthMax) [left, top] = [8, top + BOX.height + BOX.gap];
    left += box.width + BOX.gap;
    return { ...box, x: left - BOX.gap - box.width / 2, y: top + BOX.height / 2 };
  });
  return { ...layout, boxes: [...layout.boxes, ...boxes], width: Math.max(layout.width, ...boxes.map((box) => box.x + box.width / 2 + 8)),
    height: names.length ? top + BOX.height + 12 : layout.height };
}

/** Ids are indexes, so that no service name can collide with a property of an object. @param {string[]} names @param {any[]} edges */
function layOut(names, edges) {
  if (!edges.length) return { width: 0, height: 0, boxes: [], routes: [] };
  const library = /** @type {any} */ (dagre);
  const graph = new library.Graph({ multigraph: true }).setGraph({ rankdir: "LR", nodesep: BOX.gap, ranksep: edges.length > LABELLED_EDGES_MAX ? 80 : 64, marginx: 8, marginy: 12 });
  const id = (/** @type {string} */ name) => "n" + names.indexOf(name);
  names.forEach((name) => graph.setNode(id(name), sizeBox(name)));
  edges.forEach((edge, at) => graph.setEdge(id(edge.caller), id(edge.callee), edges.length > LABELLED_EDGES_MAX ? {} : { ...LABEL, labelpos: "c" }, "e" + at));
  library.layout(graph);
  return { ...graph.graph(), boxes: names.map((name) => graph.node(id(name))), routes: edges.map((edge, at) => graph.edge(id(edge.caller), id(edge.callee), "e" + at).points) };
}

/** @param {any} edge */
const isFailing = (edge) => edge.errors / edge.calls >= FAILING_RATIO;
/** An edge that only sockets show has no calls to count. @param {any} edge */
const socketsOf = (edge) => edge.connections !== undefined && (edge.connections ? count(edge.connections, "connection") : "seen lately");

/** @param {{graph: any, services: any[], live: boolean, detailed?: boolean}} props `live` marks open incidents; `detailed` adds a table of the calls */
export function ServiceMap({ graph, services, live, detailed }) {
  const [focus, setFocus] = useState(null);
  const networkOf = useNetworkStates();
  /** @type {any[]} */
  const all = graph.dependencies.filter((/** @type {any} */ edge) => edge.caller !== edge.callee && !edge.via);
  const edges = [...all].sort((a, b) => Number(b.lastKnown || isFailing(b)) - Number(a.lastKnown || isFailing(a)) || b.calls - a.calls).slice(0, EDGES_MAX)
    .sort((a, b) => a.caller.localeCompare(b.caller) || a.callee.localeCompare(b.callee));
  const nodes = new Map(graph.nodes.map((/** @type {any} */ node) => [node.name, node]));
  const connected = [...new Set(edges.flatMap((edge) => [edge.caller, edge.callee]))].sort();
  // The map names a program with its host, so a row from packets would be a second box for it.
  const statsOf = new Map(services.filter((row) => row.measuredBy !== "packets").map((row) => [row.service, row]));
  const inCalls = new Set(all.flatMap((edge) => [edge.caller, edge.callee]));
  const urgency = (/** @type {string} */ name) => (nodes.get(name)?.state === "down" ? 2 : Number(statsOf.get(name)?.errors / statsOf.get(name)?.count >= FAILING_RATIO));
  const others = [...new Set([...nodes.keys(), ...(detailed ? [] : statsOf.keys())])].filter((name) => !connected.includes(name) && (!inCalls.has(name) || urgency(name) > 0))
    .sort((a, b) => urgency(b) - urgency(a) || a.localeCompare(b));
  const unconnected = others.slice(0, UNCONNECTED_MAX), names = [...connected, ...unconnected];
  const layout = useMemo(() => names.length > 0 && addRows(layOut(connected, edges), unconnected), [JSON.stringify([names, edges.map((edge) => [edge.caller, edge.callee])])]);
  // A phone shows only a part of the map, so it starts at the fault.
  const frame = useRef();
  useEffect(() => {
    const fault = frame.current?.querySelector(".is-down")?.getBoundingClientRect();
    if (fault) frame.current.scrollLeft += Math.max(0, fault.right + 8 - frame.current.getBoundingClientRect().right);
  }, [Boolean(layout)]);
  if (!layout) return null;
  const { width, height, boxes, routes } = layout;
  const about = graph.estimate ? "≈ " : "";
  const omissions = [all.length > edges.length && `The ${edges.length} failing or busiest of ${all.length} dependencies`,
    others.length > unconnected.length && `${others.length - unconnected.length} more without calls are only in the table`];
  return html`<${Card} title="Service map" aside=${html`<span class="soft small">${omissions.filter(Boolean).join("; ")}</span>`}>
    <div class="scroll" ref=${frame}><svg id="service-map" viewBox=${`0 0 ${width} ${height}`} style=${{ maxWidth: width + "px", minWidth: width * 0.75 + "px" }} role="group" aria-label="Service map">
      ${edges.map((edge, at) => {
        const near = focus === edge.caller || focus === edge.callee, network = networkOf(edge);
        const labelled = near || edges.length <= LABELLED_EDGES_MAX || isFailing(edge) || ["warn", "bad"].includes(network?.level);
        return html`<${Edge} ...${{ edge, network, labelled, about }} from=${boxes[names.indexOf(edge.caller)]} to=${boxes[names.indexOf(edge.callee)]} route=${routes[at]} roomy=${edges.length <= LABELLED_EDGES_MAX} faded=${focus !== null && !near} />`;
      })}
      ${names.map((name, at) => html`<${Box} key=${name} node=${nodes.get(name) ?? { name, type: "service" }} place=${boxes[at]} stats=${statsOf.get(name)} involved=${live ? involvementOf(name) : undefined} onFocus=${setFocus} />`)}
    </svg></div>
    <div class="legend"><span>Edges show calls in the time range and the network's state now</span><span><b class="bad">▲</b> At least 1% failed</span><span><b class="warn">◐</b> Affected by an open incident</span><span>Dashed box: sends no spans</span></div>
    ${detailed && edges.length > 0 && html`<${Table} label="Calls" columns=${[wrapping("Call"), number("Calls"), number("Errors"), number("p95"), "Network"]} rows=${edges.map((edge) => {
      const network = networkOf(edge);
      return { cells: [html`<${Service} name=${edge.caller} /><span class="arrow">→</span><${Service} name=${edge.callee} />`,
        ...(edge.lastKnown || socketsOf(edge) ? [socketsOf(edge) || "–", "–", "–"] : [about + whole(edge.calls), html`<${ErrorRate} row=${edge} />`, duration(edge.p95Seconds)]),
        network?.link ? html`<a class=${"nowrap " + network.level} href=${linkTo(network.link.from, network.link.to)}>${SHAPES[network.level]} ${network.text}</a>` : network?.text] };
    })} />`}
  <//>`;
}

/** @param {{edge: any, network?: NetworkState, from: any, to: any, route: {x: number, y: number}[], roomy: boolean, labelled: boolean, faded: boolean, about: string}} props */
function Edge({ edge, network, from, to, route, roomy, labelled, faded, about }) {
  const side = to.x > from.x ? 1 : -1;
  const tip = { x: to.x - (side * to.width) / 2, y: to.y };
  const middle = route[route.length >> 1];
  // The line runs level between the label's two rows.
  const between = route.slice(1, -1).flatMap((point) => (point === middle && roomy ? [-side, side].map((sign) => ({ x: point.x + (sign * LABEL.width) / 2.4, y: point.y })) : [point]));
  const points = [{ x: from.x + (side * from.width) / 2, y: from.y }, ...between, { x: tip.x - side * 7, y: tip.y }];
  const curve = points.map(({ x, y }, at) => (at ? `C${(points[at - 1].x + x) / 2} ${points[at - 1].y} ${(points[at - 1].x + x) / 2} ${y} ${x} ${y}` : `M${x} ${y}`)).join("");
  const failing = isFailing(edge), calls = Number(edge.calls) === 1 ? " call" : " calls";
  const level = failing || network?.level === "bad" ? "bad" : network?.level === "warn" ? "warn" : "soft";
  const state = network && html`<text class=${["warn", "bad"].includes(network.level) ? network.level : ""} x=${middle.x} y=${middle.y + 15} text-anchor="middle">${network.link && SHAPES[network.level] + " "}${network.text}</text>`;
  return html`<g class=${"edge " + level} opacity=${faded ? 0.15 : 1}>
    <title>${edge.caller} → ${edge.callee}${!edge.lastKnown && !socketsOf(edge) && `: ${about}${whole(edge.calls)}${calls}, ${whole(edge.errors)} failed, p95 ${duration(edge.p95Seconds)}`}</title>
    <path d=${curve} stroke-width=${1 + Math.log10(Math.max(1, edge.calls)) / 4} stroke-dasharray=${edge.messaging || edge.linked || edge.lastKnown ? "5 4" : undefined} />
    <polygon points=${`${tip.x - side * 8},${tip.y - 4} ${tip.x},${tip.y} ${tip.x - side * 8},${tip.y + 4}`} />
    ${labelled && html`<text class=${failing ? "bad" : ""} x=${middle.x} y=${middle.y - 7} text-anchor="middle">
        ${edge.lastKnown ? "last known" : socketsOf(edge) ? socketsOf(edge) : failing ? `▲ ${percent(edge.errors / edge.calls)} of ${about}${compact(Number(edge.calls))}` : about + compact(Number(edge.calls)) + calls}</text>
      ${network?.link ? html`<a href=${linkTo(network.link.from, network.link.to)}>${state}</a>` : state}`}
  </g>`;
}

/** @param {{node: any, place: {x: number, y: number, width: number, label: string}, stats?: any, involved?: {level: string, text: string},
 *   onFocus: (name: string | null) => void}} props */
function Box({ node: { name, type, state, program, problem, nodes }, place, stats, involved, onFocus }) {
  const failing = stats && stats.errors / stats.count >= FAILING_RATIO;
  const where = program && `${program} on ${nodes.length > 1 ? count(nodes.length, "host") : nodes[0]}`;
  const guilty = involved?.level === "bad";
  const health = state === "down" || guilty || problem ? "is-down" : failing ? "is-failing" : state === "degraded" || involved ? "is-affected" : "";
  const style = health + (type === "service" && !program ? "" : " is-outside");
  const detail = (state === "down" ? html`<tspan class="bad">✕ down</tspan>` : guilty ? html`<tspan class="bad">▲ ${involved.text}</tspan>` : undefined)
    ?? (problem ? html`<tspan class="bad">▲ failing on ${nodes[0]}</tspan>` : where && where !== name ? where : undefined)
    ?? { degraded: html`<tspan class="warn">◐ some hosts are down</tspan>`, unknown: "its hosts did not answer" }[state]
    ?? (stats ? html`${rate(stats.perSecond)} · ${failing ? html`<tspan class="bad">▲ ${percent(stats.errors / stats.count)} errors</tspan>` : html`<tspan class=${involved?.level}>${involved && "◐ "}p95 ${duration(stats.untimed ? undefined : stats.p95Seconds)}</tspan>`}` : type);
  const show = () => onFocus(name), hide = () => onFocus(null);
  return html`<a class=${style} href=${where === name ? nodeTo(nodes[0]) : href("service", [name])} transform=${`translate(${place.x - place.width / 2} ${place.y - BOX.height / 2})`}
    onMouseEnter=${show} onMouseLeave=${hide} onFocus=${show} onBlur=${hide}>
    <title>${problem || name}</title>
    <rect class="box" width=${place.width} height=${BOX.height} rx="8" /><rect x="11" y="12" width="9" height="9" rx="3" fill=${colourOf(name)} />
    <text class="name" x="26" y="21">${place.label}</text>
    <text x="11" y="39">${detail}</text></a>`;
}
