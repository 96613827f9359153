// @ts-check
// Which servers are measured, and the steps that would measure the others.
import { html } from "./ui.js";
import { useGet } from "./api.js";
import { Card, Empty, Figures, Heading, Prose, Refusal, Table, Tag, wrapping } from "./parts.js";
import { href, nodeTo } from "./route.js";

const SOURCES = { spans: "spans", log: "its log", packets: "its calls" };
const NAMED_MAX = 12;

/** @param {{names: string[], link: (name: string) => any}} props */
const Several = ({ names, link }) => html`${names.slice(0, NAMED_MAX).map((name, at) => html`${at > 0 && ", "}${link(name)}`)}${names.length > NAMED_MAX && ` and ${names.length - NAMED_MAX} more`}`;

/** @param {string} name */
const host = (name) => html`<a href=${nodeTo(name)}>${name}</a>`;

/** One entry for each step, with the servers that it helps. @param {{id: string, title: string, servers: any[], wanted: (gap: any) => boolean, children?: any}} props */
function Steps({ id, title, servers, wanted, children }) {
  /** @type {Map<string, {gap: any, names: Set<string>, hosts: Set<string>}>} */
  const steps = new Map();
  for (const { name, node, gaps } of servers) {
    for (const gap of gaps.filter(wanted)) {
      const key = gap.problem + gap.fix, step = steps.get(key) ?? { gap, names: new Set(), hosts: new Set() };
      steps.set(key, { gap, names: step.names.add(name), hosts: step.hosts.add(node) });
    }
  }
  return steps.size > 0 && html`<${Card} id=${id} title=${title}><ul class="list wrap">${[...steps.values()].map(({ gap, names, hosts }) => html`<li>
    <p><b><${Several} names=${[...names]} link=${String} /></b> on <${Several} names=${[...hosts]} link=${host} /></p>
    <p><span class="soft">${gap.problem}</span> <${Prose} text=${gap.fix} /></p></li>`)}</ul>${children}<//>`;
}

export default function Coverage() {
  const { data, failure } = useGet("server-coverage", {}, { refreshSeconds: 10 });
  const heading = html`<${Heading} title="Coverage" note="Failing or slow requests are noticed only where they are measured." /><${Refusal} failure=${failure} />`;
  if (!data) return html`${heading}${!failure && html`<p class="soft">Loading…</p>`}`;
  const { total, measured, withoutLog, servers, unlisted } = data;
  return html`${heading}
    ${unlisted.length > 0 && html`<p class="partial" role="status">◐ The servers of <${Several} names=${unlisted} link=${host} /> are unknown. A host lists them while it answers and has <code>host.watch</code> on.</p>`}
    ${total === 0 ? html`<${Empty} title="No server was found">A server is a program that listens on a TCP port.<//>` : html`
      <${Figures} list=${[["Measured", `${measured} of ${total}`], ["Not measured", total - measured], ["Without a readable log", withoutLog]]} />
      <${Steps} id="unmeasured" title="Servers that are not measured" servers=${servers} wanted=${(/** @type {any} */ gap) => gap.kind === "no_calls"}>
        <p class="soft small">An access log, a job log or <a href=${href("connect")}>spans</a> measure a server too. One in <code>host.programs.ignored</code> is not counted.</p><//>
      <${Steps} id="log-gaps" title="Logs that are missing or incomplete" servers=${servers} wanted=${(/** @type {any} */ gap) => gap.kind !== "no_calls"} />
      <${Card} title="Servers" aside=${total > servers.length && html`<span class="soft small">The first ${servers.length}</span>`}>
        <${Table} id="servers" label="Servers" columns=${[wrapping("Server"), "Host", "Measured by"]} rows=${servers.map((/** @type {any} */ server) =>
          ({ cells: [server.name, host(server.node), SOURCES[server.measuredBy] ?? html`<${Tag}>not measured<//>`] }))} /><//>`}`;
}
