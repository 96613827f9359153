// @ts-check
// The matrix and the graph of all links, now or replayed.
import { html, useMemo, useSignals } from "./ui.js";
import { BadLinks } from "./bad-links.js";
import { Lazy } from "./lazy.js";
import { matrix as current, status } from "./live.js";
import { MatrixCard } from "./matrix.js";
import { Empty, Heading, SHAPES } from "./parts.js";
import { patterns } from "./patterns.js";
import { href, linkTo, nodeTo } from "./route.js";
import { Term } from "./terms.js";
import { TravelBar, isReplaying, useTime } from "./travel.js";

const GRAPH = { load: () => import("./graph.js"), component: "GraphView" };

const NoLinks = () => html`<${Empty} title="No links yet" action=${html`<a class="button main" href=${href("add-host")}>Add a host</a>`}>
  With a second host, the link between the two is measured in both directions.<//>`;

/** @param {{title: string, query: import("./views.js").Query}} props */
function Top({ title, query }) {
  const { up, total } = status.value.links;
  const replaying = isReplaying(query);
  const bar = current.value?.from.length > 0 && html`<${TravelBar} matrix=${current.value} query=${query} />`;
  return html`<${Heading} title=${title} note=${total > 0 && html`${up} of ${total} <${Term} name="link">links<//> up now`}>${!replaying && bar}<//>${replaying && bar}`;
}

/** Each part is redrawn only when its data changes: in a large mesh the matrix is most of the work. @param {import("./views.js").ViewProps} props */
export default function Network({ query }) {
  useSignals(current);
  const matrix = useTime(current.value, query);
  const body = useMemo(() => matrix && (matrix.from.length === 0 ? html`<${NoLinks} />`
    : html`<${Patterns} matrix=${matrix} /><${MatrixCard} matrix=${matrix} query=${query} /><${BadLinks} matrix=${matrix} />`), [matrix, query]);
  return html`<${Top} title="Network" query=${query} />${body}`;
}

/** What the bad links have in common. @param {{matrix: any}} props */
function Patterns({ matrix }) {
  const { found, more } = patterns(matrix);
  if (!found.length) return null;
  return html`<ul class=${"card banner list is-" + (found.some((one) => one.level === "bad") ? "bad" : "warn")} id="patterns">
    ${found.map(({ level, text, link, node }) => html`<li key=${text}><span class=${level} aria-hidden="true">${SHAPES[level]} </span>
      ${link || node ? html`<a href=${link ? linkTo(link[0], link[1]) : nodeTo(node)}>${text}</a>` : text}</li>`)}
    ${more > 0 && html`<li class="soft">and ${more} more</li>`}</ul>`;
}

/** @param {import("./views.js").ViewProps} props */
export function Graph({ query }) {
  useSignals(current);
  const matrix = useTime(current.value, query);
  return html`<${Top} title="Graph" query=${query} />${matrix && html`<${Lazy} part=${GRAPH} props=${{ matrix }} />`}`;
}
