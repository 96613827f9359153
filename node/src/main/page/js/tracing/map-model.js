// @ts-check
// Turns the API's service map into boxes and arrows, and chooses those that fit a screen. Pure.
import { count, duration, percent } from "../words.js";
import { FAILING_RATIO, accuracyMark, rate } from "./shared.js";

/**
 * @typedef {object} Figures Only what is measured has them.
 * @property {number} count
 * @property {number} errors
 * @property {number} perSecond
 * @property {number} [p95Seconds]
 * @property {boolean} [bound] the latency is the worst of several parts
 * @property {string} [accuracy]
 * @property {string} measuredBy
 *
 * @typedef {object} Box One or more nodes of the API.
 * @property {string} name also selects it in requests
 * @property {any[]} nodes
 * @property {string[]} hosts
 * @property {string[]} aliases all that an incident or a search may call it
 * @property {Figures} [figures]
 *
 * @typedef {object} Arrow One or more dependencies of the API.
 * @property {Box} from
 * @property {Box} to
 * @property {any[]} edges
 * @property {Figures} [figures]
 */

/** Of the requests to a server. */
const STRAY_SHARE_MAX = 0.05;

/** @param {any[]} rows @param {string} field */
export const sumOf = (rows, field) => rows.reduce((sum, row) => sum + Number(row[field] ?? 0), 0);

/** @param {any[]} parts those without figures are undefined @returns {Figures | undefined} */
function total(parts) {
  const known = parts.filter(Boolean), timed = known.filter((part) => !part.untimed && part.p95Seconds !== undefined);
  if (!known.length) return undefined;
  return { count: sumOf(known, "count"), errors: sumOf(known, "errors"), perSecond: sumOf(known, "perSecond"), measuredBy: known[0].measuredBy,
    p95Seconds: timed.length ? Math.max(...timed.map((part) => part.p95Seconds)) : undefined, bound: timed.length > 1,
    accuracy: known.length < parts.length ? "incomplete" : known.find(accuracyMark)?.accuracy };
}

/** @param {any[]} edges @param {boolean} [sampled] whether the counts of spans are estimates */
export const figuresOf = (edges, sampled) =>
  total(edges.map((edge) => edge.measuredBy && { accuracy: sampled ? "estimated" : undefined, ...edge, count: edge.calls }));

/** @template T @param {T[]} items @param {(item: T) => string} keyOf */
function group(items, keyOf) {
  /** @type {Map<string, T[]>} */
  const groups = new Map();
  for (const item of items) groups.get(keyOf(item))?.push(item) ?? groups.set(keyOf(item), [item]);
  return groups;
}

/**
 * A server that callers' spans name in several ways is one box.
 * @param {any} graph @param {any[]} services statistics @param {boolean} [fold] gives the replicas of a program one box too
 * @returns {{boxes: Box[], arrows: Arrow[]}}
 */
export function buildMap(graph, services, fold) {
  const statistics = new Map(services.map((row) => [row.service, row]));
  const placed = (/** @type {any} */ node) => (node.program ? node.nodes.map((/** @type {string} */ host) => `${node.program} on ${host}`) : []);
  const keyOf = (/** @type {any} */ node) => (node.program && fold ? node.program : placed(node).length === 1 ? placed(node)[0] : node.name);
  const boxes = [...group(/** @type {any[]} */ (graph.nodes), keyOf)].map(([key, nodes]) => ({
    name: nodes.length > 1 ? key : nodes[0].name, nodes, hosts: [...new Set(nodes.flatMap((node) => node.nodes))],
    aliases: [...new Set(nodes.flatMap((node) => [node.name, ...placed(node), ...node.sites]))],
    // Of the names of one server, only one has its figures.
    figures: total([...group(nodes, (node) => String(node.nodes)).values()]
      .map((names) => names.map((node) => (node.state ? statistics.get(node.name) : node.requests)).find(Boolean))),
  }));
  const boxOf = new Map(boxes.flatMap((box) => box.nodes.map((node) => [node.name, box])));
  const drawn = /** @type {any[]} */ (graph.dependencies).filter((edge) => !edge.via && boxOf.get(edge.caller) !== boxOf.get(edge.callee));
  const arrows = [...group(drawn, (edge) => JSON.stringify([boxOf.get(edge.caller).name, boxOf.get(edge.callee).name])).values()]
    .map((edges) => ({ from: boxOf.get(edges[0].caller), to: boxOf.get(edges[0].callee), edges, figures: figuresOf(edges, Boolean(graph.estimate)) }));
  return { boxes, arrows };
}

/** @param {{figures?: Figures}} thing */
export const isFailing = ({ figures }) => figures?.errors / figures?.count >= FAILING_RATIO;

/** A program's first calls are counted before it is identified, and would draw it a second time. @param {Arrow} arrow */
export const isStray = ({ from, to, figures }) => ["host", "clients"].includes(from.nodes[0].type) && !figures?.errors && figures?.count < STRAY_SHARE_MAX * to.figures?.count;

/** @param {Box} box @param {string} text */
export const matches = (box, text) => box.aliases.some((alias) => alias.toLowerCase().includes(text.toLowerCase()));

/** Troubled arrows first, and then those with the most failures and calls. @param {Arrow[]} arrows @param {(arrow: Arrow) => boolean} isTroubled */
export function rank(arrows, isTroubled) {
  return arrows.map((arrow) => ({ arrow, troubled: isTroubled(arrow), errors: isFailing(arrow) ? arrow.figures.errors : 0, calls: arrow.figures?.perSecond ?? -1 }))
    .sort((a, b) => Number(b.troubled) - Number(a.troubled) || b.errors - a.errors || b.calls - a.calls).map(({ arrow }) => arrow);
}

/**
 * Takes the trouble, then the way by which requests reach it, and then the busiest arrows next to those.
 * @param {Arrow[]} ranked @param {(arrow: Arrow) => boolean} isTroubled @param {number} most @param {number} mostPerBox so that one hub does not fill the map
 */
export function choose(ranked, isTroubled, most, mostPerBox) {
  if (ranked.length <= most) return ranked;
  /** @type {Set<Arrow>} */
  const chosen = new Set();
  /** @type {Map<Box, number>} */
  const degrees = new Map();
  /** @type {Set<Box>} */
  const called = new Set();
  const troubled = new Set(ranked.filter(isTroubled));
  while (chosen.size < most) {
    const open = ranked.filter((arrow) => !chosen.has(arrow) && [arrow.from, arrow.to].every((box) => (degrees.get(box) ?? 0) < mostPerBox));
    const next = open.find((arrow) => troubled.has(arrow)) ?? open.find(({ to }) => degrees.has(to) && !called.has(to))
      ?? open.find(({ from, to }) => degrees.has(from) || degrees.has(to)) ?? open[0];
    if (!next) break;
    chosen.add(next);
    called.add(next.to);
    [next.from, next.to].forEach((box) => degrees.set(box, (degrees.get(box) ?? 0) + 1));
  }
  return [...chosen];
}

/** @param {Figures} figures */
export const rateOf = (figures) => accuracyMark(figures) + rate(figures.perSecond);

/** Empty if no call was timed. @param {Figures} figures */
export const latencyOf = ({ p95Seconds, bound }) => (p95Seconds === undefined ? "" : (bound ? "≤" : "") + duration(p95Seconds));

/** Empty without calls. @param {Figures} figures */
export const failuresOf = (figures) => (figures.count ? (isFailing({ figures }) ? "▲ " : "") + percent(figures.errors / figures.count) : "");

/** What is known of edges without calls. @param {any[]} edges */
export function connectionsOf(edges) {
  const [waiting, open] = [sumOf(edges, "waiting"), sumOf(edges, "connections")];
  return edges.every((edge) => edge.lastKnown) ? "last known" : waiting ? `${waiting} waiting` : open ? count(open, "connection") : "seen lately";
}
