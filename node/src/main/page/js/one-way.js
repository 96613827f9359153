// @ts-check
// What happens to packets on their way from one end of a link to the other. Either end's probes measure both ways.
import { html } from "./ui.js";
import { currentMeasures } from "./link-charts.js";
import { Card, Table, rowHeader } from "./parts.js";
import { TimeChart } from "./time-chart.js";
import { duration } from "./words.js";

/** @typedef {{from: string, to: string, now?: any}} Answer a link as `from` probes it */

/** @param {Answer[]} answers of both ends @returns {{name: string, slower: boolean, seconds?: number}[]} for each way */
function waysOf(answers) {
  const measures = answers.map(({ now }) => currentMeasures(now));
  // One end's figures add up to its round trip. That which knows the slower way has the better ones.
  const source = measures[0]?.forwardSeconds === undefined || (!measures[0].slower && measures[1]?.slower) ? 1 : 0;
  return answers.map(({ from, to }, at) => ({
    name: `${from} → ${to}`,
    slower: ["forward", "both"].includes(measures[at]?.slower) || ["reverse", "both"].includes(measures[1 - at]?.slower),
    seconds: measures[source]?.[at === source ? "forwardSeconds" : "reverseSeconds"],
  }));
}

/** The name of the only way that is slower than usual. @param {Answer[]} answers */
export function slowerWay(answers) {
  const slower = waysOf(answers).filter((way) => way.slower);
  return slower.length === 1 ? slower[0].name : undefined;
}

/** @param {{answers: Answer[]}} props */
export function OneWayTable({ answers }) {
  const ways = waysOf(answers);
  if (ways[0].seconds === undefined) return null;
  const delay = (/** @type {(typeof ways)[0]} */ { seconds, slower }) => html`${duration(seconds)}${slower && html`<div class="warn small">◐ slower than usual</div>`}`;
  return html`<${Card} id="one-way"><${Table} label="one way now" columns=${[rowHeader("One way now"), ...ways.map((way) => way.name)]} rows=${[{ cells: ["Delay", ...ways.map(delay)] }]} />
    <p class="soft small">The two clocks may differ, so only a change shows which way is slower. A lasting difference between the two ways is not seen.</p><//>`;
}

/** @param {{from: string, to: string}} props and those of a TimeChart, with the history of the probes of `from` */
export function OneWayChart({ from, to, ...chart }) {
  const line = (/** @type {string} */ label, /** @type {string} */ colour, /** @type {string} */ field) => ({ label, colour, value: (/** @type {any} */ point) => point.measures?.[field] });
  return html`<${TimeChart} ...${chart} title="One-way delay" format=${duration}
    lines=${[line(`${from} → ${to}`, "there", "forwardSeconds"), line(`${to} → ${from}`, "back", "reverseSeconds")]} />`;
}
