// @ts-check
// The path by which an incident's cause reaches the entry services, as a small graph from top to bottom.
import { html } from "../ui.js";
import { Card } from "../parts.js";
import { href } from "../route.js";
import { FAILING_RATIO } from "../tracing/shared.js";
import { duration, percent } from "../words.js";

/** @typedef {{from: string, to: string}} Step */

const ROW = 68;
const BOX = 44;
const ROW_SHOWN_MAX = 3;

/** Puts each place one row below the lowest that it suffers from. A step that would close a cycle is ignored. @param {Step[]} steps */
function rowsOf(steps) {
  /** @type {Map<string, number>} */
  const depths = new Map();
  const visit = (/** @type {string} */ name, /** @type {string[]} */ path) => {
    if (path.includes(name) || (depths.get(name) ?? -1) >= path.length) return;
    depths.set(name, path.length);
    steps.filter(({ from }) => from === name).forEach(({ to }) => visit(to, [...path, name]));
  };
  visit(steps[0].from, []);
  /** @type {string[][]} */
  const rows = [];
  depths.forEach((depth, name) => (rows[depth] ??= []).push(name));
  return rows.filter(Boolean);
}

/** @param {any} row of the impact @returns {string} */
function harmOf(row) {
  if (row.errorRatio > row.baselineErrorRatio + FAILING_RATIO) return percent(row.errorRatio) + " fail";
  return row.meanSeconds > 1.5 * row.baselineMeanSeconds ? "takes " + duration(row.meanSeconds) : "";
}

/** @param {{cause: any, services: string[], time: object}} props */
export function Chain({ cause, services, time }) {
  /** @type {Step[]} */
  const steps = cause?.chain ?? [];
  if (!steps.length) return null;
  const all = rowsOf(steps), rows = all.map((row) => row.slice(0, ROW_SHOWN_MAX));
  const omitted = all.flatMap((row) => row.slice(ROW_SHOWN_MAX));
  const places = new Map(rows.flatMap((row, depth) => row.map((name, at) => [name, { x: (100 * (at + 0.5)) / row.length, y: depth * ROW, width: 100 / row.length }])));
  const height = (rows.length - 1) * ROW + BOX;
  const edges = steps.flatMap(({ from, to }) => {
    const a = places.get(from), b = places.get(to);
    if (!a || !b || b.y <= a.y) return [];
    // An edge that skips a row bends round the boxes in between.
    const side = b.y - a.y > ROW && a.x === b.x ? 46 : 0, top = a.y + BOX, middle = (top + b.y) / 2;
    return [html`<path d=${`M${a.x},${top} C${a.x + side},${side ? top : middle} ${b.x + side},${side ? b.y : middle} ${b.x},${b.y}`} />`];
  });
  const box = (/** @type {string} */ name) => {
    const { x, y, width } = places.get(name), impact = cause.impact.find((/** @type {any} */ row) => row.service === name);
    return html`<div key=${name} class=${"place" + (y === 0 ? " is-cause" : "")} data-place=${name} title=${name}
      style=${{ left: x + "%", top: y + "px", height: BOX + "px", maxWidth: width - 2 + "%" }}>
      ${services.includes(name) ? html`<a href=${href("service", [name], time)}>${name}</a>` : html`<b>${name}</b>`}
      <span class="soft small">${[y === 0 && "▲ cause", impact && harmOf(impact)].filter(Boolean).join(" · ") || "affected"}</span></div>`;
  };
  return html`<${Card} title="How it spreads" id="chain"><div class="chain" style=${{ height: height + "px" }}>
    <svg viewBox=${`0 0 100 ${height}`} preserveAspectRatio="none" aria-hidden="true">${edges}</svg>${[...places.keys()].map(box)}</div>
    <p class="hidden">${steps.map(({ from, to }) => `${from} affects ${to}.`).join(" ")}</p>
    ${omitted.length > 0 && html`<p class="soft small wrap">Also ${omitted.join(", ")}.</p>`}<//>`;
}
