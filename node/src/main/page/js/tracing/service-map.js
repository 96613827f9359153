// @ts-check
// The service map: callers before what they call, with each arrow's rate, failures and latency.
import { html, useEffect, useMemo, useState } from "../ui.js";
import { involvementOf } from "../incidents/involvement.js";
import { Card, Filter, SHAPES } from "../parts.js";
import { href, nodeTo } from "../route.js";
import { count } from "../words.js";
import { ArrowTable, EdgeDetails, here, linkToArrow } from "./edge-details.js";
import { LABEL, layOut } from "./map-layout.js";
import { buildMap, choose, connectionsOf, failuresOf, isFailing, isStray, latencyOf, matches, rank, rateOf, sumOf } from "./map-model.js";
import { useNetworkStates } from "./map-network.js";
import { Widened, colourOf, useWidth } from "./shared.js";

/** @typedef {import("./map-model.js").Box} Box */
/** @typedef {import("./map-model.js").Arrow} Arrow */

/** Up to this many arrows all have a label. A larger map folds replicas, and then shows only a part unless it is asked for more. */
const LABELLED_MAX = 30;
const PART = { wide: { arrows: 18, perBox: 5 }, narrow: { arrows: 8, perBox: 3 } };
/** Beyond this the layout takes seconds. */
const ARROWS_MAX = 150;
const UNCONNECTED_MAX = 24;
const NARROW_PIXELS_MAX = 600;
/** Text stays readable down to this scale. A wider map scrolls. */
const SCALE_MIN = 0.75;
/** Fewer calls than this are under way at any moment. */
const WAITING_MIN = 5;
const KINDS = { clients: "not in the mesh", external: "outside the mesh", host: "unidentified" };

/** @param {Arrow} arrow */
const keyOf = ({ from, to }) => JSON.stringify([from.name, to.name]);

/** @param {Box} box @param {boolean} live @returns {{style: string, text?: string, level?: string} | undefined} what is wrong with it */
function troubleOf(box, live) {
  const involved = live ? box.aliases.map(involvementOf).filter(Boolean) : [];
  const { state, program } = box.nodes[0], broken = box.nodes.filter((node) => node.problem);
  if (state === "down") return { style: "is-down", level: "bad", text: "✕ down" };
  if (involved.some(({ level }) => level === "bad")) return { style: "is-down", level: "bad", text: "▲ cause of an incident" };
  if (broken.length) return { style: "is-down", level: "bad", text: "▲ failing on " + (broken.length > 1 ? count(broken.length, "host") : broken[0].nodes[0]) };
  if (state === "degraded") return { style: isFailing(box) ? "is-failing" : "is-affected", level: "warn", text: "◐ some hosts are down" };
  if (state === "unknown") return { style: "", text: "its hosts did not answer" };
  const affected = involved.length > 0 || (live && involvementOf(program)?.level === "warn");
  return isFailing(box) ? { style: "is-failing" } : affected ? { style: "is-affected" } : undefined;
}

/** What its name leaves out: its hosts, its sites, and the arrows that are not drawn. @param {Box} box @param {number} hidden */
function noteOf({ name, nodes, hosts }, hidden) {
  const { program, type } = nodes[0];
  const where = program ? `${program} on ${hosts.length > 1 ? count(hosts.length, "host") : hosts[0]}` : name;
  const sites = [...new Set(nodes.flatMap((node) => node.sites))].filter((site) => site !== program && site !== name);
  return [where !== name && (name === program ? where.slice(name.length + 1) : where), sites.join(", "), type === "external" && !program && KINDS.external,
    hidden > 0 && `${hidden} more ${hidden > 1 ? "arrows" : "arrow"}`].filter(Boolean).join(" · ");
}

/** @param {Box} box */
function linkToBox({ name, nodes, hosts, figures }) {
  const { program, type } = nodes[0], sites = [...new Set(nodes.flatMap((node) => node.sites))];
  if (sites.length === 1) return href("service", sites);
  if (type === "clients" || (nodes.length > 1 && figures?.measuredBy !== "packets")) return here({ filter: name });
  return type === "host" || (name === `${program} on ${hosts[0]}` && figures?.measuredBy !== "packets") ? nodeTo(hosts[0]) : href("service", [name]);
}

/**
 * @param {{graph: any, earlier?: any, named?: any, services: any[], range: import("../time-range.js").Range, query: import("../views.js").Query, filters: object, detailed?: boolean}} props
 *   `named` is the coverage that the view shows already. `detailed` is for the neighbours of one service, and opens the table of the calls
 */
export function ServiceMap({ graph, earlier, named, services, range, query, filters, detailed }) {
  const [frame, pixels] = useWidth();
  const [focus, setFocus] = useState(null);
  const [listed, setListed] = useState(Boolean(detailed));
  const networkOf = useNetworkStates();
  const [whole, folded] = useMemo(() => [false, true].map((fold) => buildMap(graph, services, fold)), [graph, services]);
  const text = query.filter?.trim() ?? "", narrow = pixels <= NARROW_PIXELS_MAX;
  const found = (/** @type {Arrow[]} */ arrows) => arrows.filter(({ from, to }) => matches(from, text) || matches(to, text));
  const map = found(whole.arrows).length > LABELLED_MAX ? folded : whole;
  const troubles = new Map(map.boxes.map((box) => [box, troubleOf(box, range.live)]));
  const troubled = new Set(map.arrows.filter((arrow) => isFailing(arrow) || arrow.edges[0].lastKnown || troubles.get(arrow.to)?.level === "bad" || networkOf(arrow.edges)?.level === "bad"));
  const isTroubled = (/** @type {Arrow} */ arrow) => troubled.has(arrow);
  const ranked = rank(found(map.arrows), isTroubled), part = narrow ? PART.narrow : PART.wide;
  const strays = new Set(ranked.filter(isStray)), wanted = ranked.filter((arrow) => !strays.has(arrow));
  const large = wanted.length > LABELLED_MAX, more = query.map === "all";
  // The choice stays while the trouble does, or each refresh would rearrange the map.
  const chosen = useMemo(() => new Set((more ? wanted.slice(0, ARROWS_MAX) : choose(wanted, isTroubled, part.arrows, text || detailed ? part.arrows : part.perBox)).map(keyOf)),
    [text, narrow, large, more, String([...troubled].map(keyOf).sort())]);
  const arrows = wanted.filter((arrow) => !large || chosen.has(keyOf(arrow)))
    .sort((a, b) => a.from.name.localeCompare(b.from.name) || a.to.name.localeCompare(b.to.name));
  const drawn = new Set(arrows), connected = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const inCalls = new Set(map.arrows.flatMap(({ from, to }) => [from, to]));
  const urgency = (/** @type {Box} */ box) => ["is-failing", "is-down"].indexOf(troubles.get(box)?.style);
  const others = map.boxes.filter((box) => !connected.has(box) && matches(box, text) && (!inCalls.has(box) || urgency(box) > 0))
    .sort((a, b) => urgency(b) - urgency(a) || a.name.localeCompare(b.name));
  const boxes = [...connected, ...others.slice(0, UNCONNECTED_MAX)], roomy = arrows.length <= LABELLED_MAX;
  const hiddenAt = (/** @type {Box} */ box) => map.arrows.filter((arrow) => (arrow.from === box || arrow.to === box) && !drawn.has(arrow) && !isStray(arrow)).length;
  const plan = { texts: boxes.map((box) => [box.name, noteOf(box, hiddenAt(box))]), ends: arrows.map(({ from, to }) => [boxes.indexOf(from), boxes.indexOf(to)]),
    downwards: narrow && roomy, roomy, rowPixels: narrow ? 380 : 800 };
  const layout = useMemo(() => layOut(plan), [JSON.stringify(plan)]);
  // A map that does not fit starts at the fault.
  useEffect(() => {
    const scroller = frame.current, fault = [".is-down", ".edge.bad text", ".node"].map((selector) => scroller.querySelector(selector)).find(Boolean)?.getBoundingClientRect();
    if (fault) scroller.scrollLeft += fault.left + fault.width / 2 - scroller.getBoundingClientRect().left - scroller.clientWidth / 2;
  }, [text, narrow]);
  const selected = [...map.arrows, ...whole.arrows, ...folded.arrows].find(({ from, to }) => from.name === query.caller && to.name === query.callee);
  const before = useMemo(() => (earlier ? [false, true].flatMap((fold) => buildMap(earlier, [], fold).arrows) : []), [earlier]);
  const omissions = [wanted.length > arrows.length && `The ${arrows.length} failing or busiest of ${ranked.length} dependencies.`,
    others.length > UNCONNECTED_MAX && `${others.length - UNCONNECTED_MAX} more without calls are not drawn.`].filter(Boolean);
  return html`<${Card} title="Service map" aside=${(text || whole.arrows.length > part.arrows || whole.boxes.length > UNCONNECTED_MAX) && html`<${Filter} label="Find a program" query=${query} />`}>
    ${(large || omissions.length > 0) && html`<p class="soft small" id="map-omissions">${omissions.join(" ")} ${large && html`<a href=${here({ map: more ? "" : "all" })}>${more ? "Show fewer" : "Show more"}</a>`}</p>`}
    <${Widened} coverage=${graph.coverage} named=${named} />
    ${!boxes.length && html`<p class="soft">Nothing on the map has this name.</p>`}
    <div class="scroll" ref=${frame}><svg id="service-map" class=${plan.downwards ? "downwards" : ""} viewBox=${`0 0 ${layout.width} ${layout.height}`} role="group" aria-label="Service map"
      style=${{ maxWidth: layout.width + "px", minWidth: layout.width * SCALE_MIN + "px" }}>
      ${arrows.map((arrow, at) => {
        const near = focus === arrow.from.name || focus === arrow.to.name;
        return html`<${Edge} key=${keyOf(arrow)} arrow=${arrow} network=${networkOf(arrow.edges)} route=${layout.routes[at]}
          labelled=${roomy || near || isTroubled(arrow)} faded=${focus !== null && !near} selected=${arrow === selected} />`;
      })}
      ${boxes.map((box, at) => html`<${Node} key=${box.name} box=${box} place=${layout.boxes[at]} trouble=${troubles.get(box)} called=${map.arrows.some(({ to }) => to === box)} onFocus=${setFocus} />`)}
    </svg></div>
    <div class="legend"><span>Select an arrow for its charts and errors</span><span><b class="bad">▲</b> At least 1% failed</span><span><b class="warn">◐</b> Affected by an open incident</span>
      ${strays.size > 0 && html`<span>A few calls from unknown clients are only in the table</span>`}<span>Dotted arrow: not measured</span><span>Dashed box: no figures of its own</span></div>
    ${selected && html`<${EdgeDetails} key=${keyOf(selected)} arrow=${selected} before=${before.find((arrow) => keyOf(arrow) === keyOf(selected))?.figures} ...${{ networkOf, range, filters }} />`}
    ${ranked.length > 0 && html`<details open=${listed} onToggle=${(/** @type {any} */ event) => setListed(event.target.open)}>
      <summary>${count(ranked.length, "dependency", "dependencies")} as a table</summary>${listed && html`<${ArrowTable} id="calls" arrows=${ranked} networkOf=${networkOf} />`}</details>`}
  <//>`;
}

/**
 * @param {{arrow: Arrow, network?: import("./map-network.js").NetworkState, route: {curve: string, head: string, middle: {x: number, y: number}},
 *   labelled: boolean, faded: boolean, selected: boolean}} props
 */
function Edge({ arrow, network, route: { curve, head, middle }, labelled, faded, selected }) {
  const { from, to, figures, edges } = arrow, waiting = sumOf(edges, "waiting");
  const failing = isFailing(arrow), impaired = ["warn", "bad"].includes(network?.level);
  const rows = [
    ...(figures?.count ? [[[rateOf(figures), latencyOf(figures) && "p95 " + latencyOf(figures)].filter(Boolean).join(" · ")],
      [`${failuresOf(figures)} failed${waiting >= WAITING_MIN ? ` · ${waiting} waiting` : ""}`, failing && "bad"]] : [[figures ? "no calls" : "not measured"], [connectionsOf(edges)]]),
    ...(impaired ? [[`${SHAPES[network.level]} ${network.text}`, network.level]] : [])];
  const level = failing || network?.level === "bad" ? "bad" : impaired ? "warn" : "soft";
  const summary = `${from.name} → ${to.name}: ${rows.map(([text]) => text).join(", ")}`;
  return html`<a class=${"edge " + level} href=${linkToArrow(arrow)} aria-label=${summary} aria-current=${selected ? "true" : undefined} opacity=${faded ? 0.15 : 1}>
    <title>${summary}</title><path class="reach" d=${curve} />
    <path d=${curve} stroke-width=${1.2 + Math.log10(1 + (figures?.perSecond ?? 0)) / 1.5} stroke-dasharray=${!figures ? "2 4" : edges[0].messaging || edges[0].linked ? "6 4" : undefined} />
    <polygon points=${head} />
    ${(labelled || selected) && html`<rect x=${middle.x - LABEL.width / 2} y=${middle.y - 18} width=${LABEL.width} height="36" />
      ${rows.map(([text, tone], at) => html`<text class=${tone || ""} x=${middle.x} y=${middle.y + [-6, 14, 28][at]} text-anchor="middle">${text + " "}</text>`)}`}
  </a>`;
}

/** @param {{box: Box, place: ReturnType<typeof layOut>["boxes"][0], trouble?: ReturnType<typeof troubleOf>, called: boolean, onFocus: (name: string | null) => void}} props */
function Node({ box, place, trouble, called, onFocus }) {
  const { name, nodes, figures } = box, { type, state, program } = nodes[0], affected = trouble?.style === "is-affected";
  const measure = figures && (isFailing(box) ? html`<tspan class="bad">${failuresOf(figures)} errors</tspan>` : latencyOf(figures) && "p95 " + latencyOf(figures));
  const detail = trouble?.text ? html`<tspan class=${trouble.level}>${trouble.text}</tspan>`
    : html`${affected && html`<tspan class="warn">◐ </tspan>`}${figures ? html`${rateOf(figures)}${measure && " · "}${measure}`
      : type === "clients" || type === "host" ? KINDS[type] : state || name !== `${program} on ${box.hosts[0]}` && name !== program ? type : called ? "not measured" : "client"}`;
  const show = () => onFocus(name), hide = () => onFocus(null);
  return html`<a class=${`node ${trouble?.style ?? ""} ${figures || state ? "" : "is-outside"}`} href=${linkToBox(box)} transform=${`translate(${place.x - place.width / 2} ${place.y - place.height / 2})`}
    onMouseEnter=${show} onMouseLeave=${hide} onFocus=${show} onBlur=${hide}>
    <title>${nodes.find((node) => node.problem)?.problem ?? name}</title>
    <rect class="box" width=${place.width} height=${place.height} rx="8" /><rect x="11" y="12" width="9" height="9" rx="3" fill=${colourOf(program || name)} />
    <text class="name" x="26" y="21">${place.label}</text>
    ${place.note && html`<text x="11" y="38">${place.note}</text>`}
    <text x="11" y=${place.height - 11}>${detail}</text></a>`;
}
