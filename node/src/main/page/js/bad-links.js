// What is not up, as a list that every reader can use: worst first, and one line for all links of a node that is gone.
import { html } from "./ui.js";
import { lossAt } from "./matrix-model.js";
import { patterns } from "./patterns.js";
import { linkTo, nodeTo } from "./route.js";
import { Badge, State, Table, number } from "./parts.js";
import { Term } from "./terms.js";
import { count, duration, percent, roundTrip, span } from "./words.js";

const SHOWN_MAX = 12;

const isThere = (node) => node.state === "ALIVE" || node.state === "SUSPECT";

export function BadLinks({ matrix: m }) {
  const bad = [], gone = new Map();
  for (let at = 0; at < m.from.length; at++) {
    const ends = [m.nodes[m.from[at]], m.nodes[m.to[at]]];
    const absent = ends.find((node) => !isThere(node));
    if (absent) gone.set(absent, (gone.get(absent) || 0) + 1);
    else if (m.state[at] >= 3) bad.push(at);
  }
  if (!bad.length && !gone.size) return null;
  bad.sort((a, b) => m.state[b] - m.state[a] || (lossAt(m, b) ?? -1) - (lossAt(m, a) ?? -1));
  const groups = patterns(m).found.filter((one) => one.zones).map((one) => {
    const links = new Set(one.links.map((ends) => ends.join(" → ")));
    return { ...one, rows: bad.filter((at) => links.has(m.nodes[m.from[at]].name + " → " + m.nodes[m.to[at]].name)) };
  });
  const grouped = new Set(groups.flatMap((one) => one.rows));
  return html`<section class="card stack">
    <h2>Links that are not up</h2>
    ${[...gone].map(([node, links]) => html`<p key=${node.id}><${State} name=${node.state} /> <a href=${nodeTo(node.name)}>${node.name}</a>
      <span class="soft">: its ${count(links, "link")} cannot be measured</span></p>`)}
    ${groups.map((one) => html`<details key=${one.zones}><summary>${one.text}</summary><${Rows} m=${m} bad=${one.rows} label=${one.zones} /></details>`)}
    <${Rows} m=${m} bad=${bad.filter((at) => !grouped.has(at))} label="links that are not up" />
  </section>`;
}

function Rows({ m, bad, label }) {
  return html`<div>
    ${bad.length > 0 && html`<${Table} label=${label} rows=${bad.slice(0, SHOWN_MAX).map((at) => row(m, at))}
      columns=${["Round trips", "State", number("Loss"), number(html`<${Term} name="RTT" /> p50`), number("Age")]} />`}
    ${bad.length > SHOWN_MAX && html`<p class="small soft">and ${bad.length - SHOWN_MAX} more, in the matrix</p>`}
  </div>`;
}

function row(m, at) {
  const from = m.nodes[m.from[at]].name, to = m.nodes[m.to[at]].name;
  return { key: at, cells: [
    html`<a href=${linkTo(from, to)}>${roundTrip(from, to)}</a> ${m.tier[at] === 1 && html`<${Badge}>estimate<//>`}`,
    html`<${State} name=${m.state[at] === 4 ? "LINK_DOWN" : "LINK_DEGRADED"} />`,
    percent(lossAt(m, at)), duration(m.p50[at]), span(m.age[at])] };
}
