// @ts-check
// The service map: callers on the left, the services they call to the right.
import { html, useMemo, useState } from "../ui.js";
import { href } from "../route.js";
import { duration, percent } from "../words.js";
import { colourOf, compact, keepRange, rate, whole } from "./shared.js";

const BOX = { width: 190, height: 50 };
const PITCH = { x: 270, y: 72 };
const LABELLED_EDGES_MAX = 12;
const NAME_LENGTH_MAX = 20;
const FAILING_RATIO = 0.01;

/**
 * Puts each service one column right of its furthest caller, ignoring edges that close a cycle, and near its callers' rows.
 * @param {any[]} edges
 */
function layOut(edges) {
  /** @type {Map<string, any>} */
  const nodes = new Map(edges.flatMap((edge) => [edge.caller, edge.callee]).map((name) => [name, { name, callers: [], callees: [] }]));
  for (const edge of edges) {
    nodes.get(edge.caller).callees.push(nodes.get(edge.callee));
    nodes.get(edge.callee).callers.push(nodes.get(edge.caller));
  }
  /** @type {any[]} */
  const order = [];
  const visit = (/** @type {any} */ node) => {
    if (node.seen) return;
    node.seen = true;
    node.callees.forEach(visit);
    order.unshift(node);
  };
  [...nodes.values()].sort((a, b) => a.callers.length - b.callers.length).forEach(visit);
  /** @type {any[][]} */
  const columns = [];
  for (const node of order) {
    node.column = Math.max(-1, ...node.callers.map((/** @type {any} */ caller) => caller.column ?? -1)) + 1;
    (columns[node.column] ??= []).push(node);
  }
  const tallest = Math.max(...columns.map((column) => column.length));
  const pull = (/** @type {{callers: any[]}} */ { callers }) => callers.reduce((sum, caller) => sum + (caller.y ?? 0), 0) / (callers.length || 1);
  columns.forEach((column, x) => column.sort((a, b) => pull(a) - pull(b)).forEach((node, y) => {
    Object.assign(node, { x: 30 + x * PITCH.x, y: 30 + (y + (tallest - column.length) / 2) * PITCH.y });
  }));
  return { nodes, width: (columns.length - 1) * PITCH.x + BOX.width + 60, height: tallest * PITCH.y + 24 };
}

/** @param {{dependencies: any[], services: any[], query: import("./shared.js").Query}} properties */
export function ServiceMap({ dependencies, services, query }) {
  const [focus, setFocus] = useState(null);
  const edges = dependencies.filter((edge) => edge.caller !== edge.callee);
  const layout = useMemo(() => edges.length > 0 && layOut(edges), [dependencies]);
  if (!layout) return null;
  const { nodes, width, height } = layout;
  return html`<section class="card scroll"><h2>Service map</h2>
    <svg id="service-map" viewBox=${`0 0 ${width} ${height}`} style=${{ maxWidth: width + "px", minWidth: width * 0.6 + "px" }} role="group" aria-label="Service map">
      ${edges.map((edge) => {
        const from = nodes.get(edge.caller), to = nodes.get(edge.callee);
        const x1 = from.x + BOX.width, y1 = from.y + BOX.height / 2, x2 = to.x - 8, y2 = to.y + BOX.height / 2;
        // An edge that skips a column arches over the boxes between its ends.
        const lift = to.column - from.column === 1 ? 0 : BOX.height;
        const focused = focus === edge.caller || focus === edge.callee;
        const failing = edge.errors / edge.calls >= FAILING_RATIO;
        return html`<g class=${"edge " + (failing ? "bad" : "soft")} opacity=${focus === null || focused ? 1 : 0.15}>
          <title>${edge.caller} → ${edge.callee}: ${whole(edge.calls)} calls, ${whole(edge.errors)} errors, p95 ${duration(edge.p95Seconds)}</title>
          <path d=${`M${x1} ${y1}C${x1 + 44} ${y1 - lift} ${x2 - 44} ${y2 - lift} ${x2} ${y2}`} stroke-width=${1 + Math.log10(edge.calls) / 2} stroke-dasharray=${edge.messaging ? "5 4" : undefined} />
          <polygon points=${`${x2},${y2 - 5} ${x2 + 8},${y2} ${x2},${y2 + 5}`} />
          ${(focused || edges.length <= LABELLED_EDGES_MAX) && html`<text x=${(x1 + x2) / 2} y=${(y1 + y2) / 2 - lift * 0.75 - 6} text-anchor="middle">${failing && "▲ "}${compact(Number(edge.calls))}</text>`}
        </g>`;
      })}
      ${[...nodes.values()].map(({ name, x, y }) => {
        const stats = services.find((one) => one.service === name);
        return html`<a key=${name} href=${href("service", [name], keepRange(query))} transform=${`translate(${x} ${y})`}
          onMouseEnter=${() => setFocus(name)} onMouseLeave=${() => setFocus(null)} onFocus=${() => setFocus(name)} onBlur=${() => setFocus(null)}>
          <title>${name}${stats && `: ${percent(stats.errors / stats.count)} errors`}</title>
          <rect ...${BOX} rx="8" /><circle cx="15" cy="17" r="5" fill=${colourOf(name)} />
          <text class="name" x="27" y="22">${name.length > NAME_LENGTH_MAX ? name.slice(0, NAME_LENGTH_MAX - 1) + "…" : name}</text>
          <text x="10" y="40">${stats ? `${rate(stats.perSecond)} · p95 ${duration(stats.p95Seconds)}` : "not instrumented"}</text></a>`;
      })}
    </svg>
    <div class="legend"><span>Arrows show the number of calls</span><span><b class="bad">▲</b> At least 1 % failed</span></div>
  </section>`;
}
