// @ts-check
// Places the service map's boxes, and routes its arrows from left to right, or downwards on a phone.
import * as dagre from "../../vendor/dagre.esm.js";

/** @typedef {{x: number, y: number}} Point */
/** @typedef {{label: string, note: string, width: number, height: number}} Size */

/** A box grows with its text, up to `widthMax`. `margin` is what the text cannot use. */
const BOX = { width: 160, widthMax: 280, narrowWidthMax: 176, height: 50, noteHeight: 15, margin: 38, gap: 20 };
export const LABEL = { width: 116, height: 32 };
const ARROW_PIXELS = 8;
const ruler = document.createElement("canvas").getContext("2d");

/** A text that is too long loses its middle, because generated names differ at either end. @param {string} text @param {string} font @param {number} most */
function fit(text, font, most) {
  ruler.font = font + " Inter, system-ui, sans-serif";
  const letters = [...text];
  const width = (/** @type {string} */ part) => Math.ceil(ruler.measureText(part).width) + BOX.margin;
  let shown = text;
  for (let kept = Math.min(40, letters.length >> 1); width(shown) > most && kept > 0; kept--) shown = letters.slice(0, kept).join("") + "…" + letters.slice(-kept).join("");
  return { shown, width: width(shown) };
}

/** @param {string[]} texts a name and a note @param {boolean} narrow @returns {Size} */
function sizeBox([name, note], narrow) {
  const most = narrow ? BOX.narrowWidthMax : BOX.widthMax;
  const [first, second] = [fit(name, "600 13px", most), fit(note, "11.5px", most + 14)];
  return { label: first.shown, note: second.shown, width: Math.max(BOX.width, first.width, second.width - 14), height: BOX.height + (note ? BOX.noteHeight : 0) };
}

/** @param {Size & Point} from @param {Size & Point} to @param {Point[]} points @param {boolean} downwards @param {boolean} roomy */
function route(from, to, points, downwards, roomy) {
  // Works along the direction of the map and across it.
  const turn = (/** @type {Point} */ { x, y }) => (downwards ? { x: y, y: x } : { x, y });
  const at = (/** @type {number} */ x, /** @type {number} */ y) => (downwards ? `${y} ${x}` : `${x} ${y}`);
  const [start, end, extent] = [turn(from), turn(to), downwards ? "height" : "width"];
  const side = end.x > start.x ? 1 : -1, tip = end.x - (side * to[extent]) / 2, base = tip - side * ARROW_PIXELS;
  const middle = points[points.length >> 1];
  // The line runs level between the label's two rows.
  const between = points.slice(1, -1).flatMap((point) => (point === middle && roomy && !downwards ? [-side, side].map((sign) => ({ x: point.x + (sign * LABEL.width) / 2.4, y: point.y })) : [turn(point)]));
  const all = [{ x: start.x + (side * from[extent]) / 2, y: start.y }, ...between, { x: base, y: end.y }];
  const curve = all.map(({ x, y }, index) => {
    const half = index && (all[index - 1].x + x) / 2;
    return index ? `C${at(half, all[index - 1].y)} ${at(half, y)} ${at(x, y)}` : "M" + at(x, y);
  }).join("");
  return { curve, middle, head: [at(base, end.y - 4), at(tip, end.y), at(base, end.y + 4)].join(" ") };
}

/** The groups of arrows that touch no other group, the largest first. @param {number[][]} ends */
function islandsOf(ends) {
  /** @type {number[][][]} */
  let islands = [];
  for (const pair of ends) {
    const touched = islands.filter((island) => island.some((other) => other.some((at) => pair.includes(at))));
    islands = [...islands.filter((island) => !touched.includes(island)), [...touched.flat(), pair]];
  }
  return islands.sort((a, b) => b.length - a.length);
}

/**
 * Groups that are not connected go below each other, and boxes without arrows into rows below those.
 * @param {{texts: string[][], ends: number[][], downwards: boolean, roomy: boolean, rowPixels: number}} map
 *   `ends` are indexes of `texts`; `roomy` reserves room for each arrow's label
 */
export function layOut({ texts, ends, downwards, roomy, rowPixels }) {
  const library = /** @type {any} */ (dagre);
  const boxes = texts.map((text) => ({ ...sizeBox(text, downwards), x: 0, y: 0 })), connected = new Set(ends.flat());
  /** @type {Map<number[], Point[]>} */
  const paths = new Map();
  let [width, height] = [0, 0];
  for (const island of islandsOf(ends)) {
    const graph = new library.Graph().setGraph({ rankdir: downwards ? "TB" : "LR", nodesep: downwards ? 10 : BOX.gap, edgesep: 10, ranksep: roomy ? 56 : 90, marginx: 8, marginy: 12 });
    const members = new Set(island.flat());
    members.forEach((at) => graph.setNode("n" + at, boxes[at]));
    island.forEach(([from, to]) => graph.setEdge("n" + from, "n" + to, roomy ? { ...LABEL, labelpos: "c" } : {}));
    library.layout(graph);
    members.forEach((at) => (boxes[at].y += height));
    island.forEach((pair) => paths.set(pair, graph.edge("n" + pair[0], "n" + pair[1]).points.map((/** @type {Point} */ { x, y }) => ({ x, y: y + height }))));
    [width, height] = [Math.max(width, graph.graph().width), height + graph.graph().height];
  }
  const widthMax = Math.max(width, rowPixels);
  let [left, top] = [8, height + 12];
  for (const box of boxes.filter((_, at) => !connected.has(at))) {
    if (left + box.width > widthMax) [left, top] = [8, height];
    Object.assign(box, { x: left + box.width / 2, y: top + box.height / 2 });
    [width, height] = [Math.max(width, left + box.width + 8), Math.max(height, top + box.height + 12)];
    left += box.width + 12;
  }
  return { width, height, boxes, routes: ends.map((pair) => route(boxes[pair[0]], boxes[pair[1]], paths.get(pair), downwards, roomy)) };
}
