// @ts-check
// Logs from every node, searched by words or LogQL.
import { html, useEffect, useState } from "../ui.js";
import { useGet } from "../api.js";
import { href, setQuery } from "../route.js";
import { Empty } from "../parts.js";
import { Result } from "../promql/view.js";
import { rangeOf, startEnd, useEarlier } from "../time-range.js";
import { clock } from "../words.js";
import { DeploymentChoices } from "./deployment.js";
import { LogFields, labelName } from "./log-fields.js";
import { LogLines } from "./log-lines.js";
import { LogPatterns, LogVolume, NewPatterns } from "./log-summary.js";
import { Choice, Field, GettingStarted, Outcome, unavailable, usePages } from "./shared.js";
import { deploymentTerms } from "./traceql.js";

/** @typedef {import("./shared.js").Query} Query */

const FOLLOW_MILLIS = 2000;
const GROUPS = { "": "Lines", pattern: "Patterns", new: "New patterns" };
const EXAMPLES = {
  "All these words, in any case": "connection refused",
  "A phrase, without a word": '"timed out" -retry',
  "The start of a word, or any part": "deadl* *memory*",
  "Words and a field": "checkout | http_response_status_code >= 500",
  "LogQL, with a regular expression": '{service_name="nginx"} |~ `/orders/\\d+`',
  "A chart": 'sum by (service_name) (rate({} | level="error" [1m]))',
};

/** As the daemon decides it. @param {string} search */
const isMetricQuery = (search) => !/^[\s(]*\{/.test(search) && /^(?:[^"`{|(]*\([^"`{|]*\{(?!\s*")|[\s(]*vector\s*\()/.test(search);

/** The search, with a label filter for each part of the deployment. @param {Query} query */
const searchOf = (query) => [query.q, ...deploymentTerms(query).map(({ keys, value }) => "| " + keys.map((key) => `${labelName(key)}=${JSON.stringify(value)}`).join(" or "))].filter(Boolean).join(" ");

/** @param {import("./shared.js").ViewProps} properties */
export default function Logs({ query }) {
  const names = useGet("service-names");
  const [round, setRound] = useState(0);
  const [seen, setSeen] = useState([]);
  const metric = isMetricQuery(query.q ?? "");
  const search = (/** @type {Event} */ event) => {
    event.preventDefault();
    setRound(round + 1);
  };
  return html`<div class="stack tracing"><h1>Logs</h1>
    <form class="card stack log-search" onSubmit=${search}>
      <div class="filters"><${Field} label="Words or LogQL" name="q" id="search" wide query=${query} placeholder='timeout -retry "card declined"' autocapitalize="off" spellcheck=${false} />
        <button class="main">Search</button></div>
      ${!metric && html`<div class="filters">
        <${Choice} label="Service" name="service" query=${query} options=${[...(names.data?.services ?? []), ...seen].sort()} resets=${{ pattern: "", of: "" }} />
        <${Choice} label="Minimum severity" name="severity" query=${query} options=${["debug", "info", "warn", "error", "fatal"]} />
        <${DeploymentChoices} query=${query} />
        <${Field} label="Substring" name="text" query=${query} />
        <${Field} label="Attributes" name="attributes" wide query=${query} placeholder="user.id=7 and status>499" />
        <${Field} label="Trace id" name="trace" query=${query} /></div>`}
      <details><summary class="soft small">Examples</summary>${Object.entries(EXAMPLES).map(([title, q]) =>
        html`<div key=${q} class="example-query"><a href=${href("logs", [], { q })}>${title}</a><code class="soft small">${q}</code></div>`)}</details>
    </form>
    ${metric ? html`<${Result} key=${round} route="logql" query=${{ q: query.q }} range=${rangeOf(query)} />` : html`<${Records} key=${round} query=${query} onServices=${setSeen} />`}
  </div>`;
}

/** @param {{query: Query, onServices: (names: string[]) => void}} properties */
function Records({ query, onServices }) {
  const range = rangeOf(query), group = query.group ?? "";
  const conditions = { query: searchOf(query), attributes: query.attributes, service: (query.pattern && query.of) || query.service, severity: query.severity, text: query.text, trace_id: query.trace, pattern: query.pattern };
  const filter = { ...startEnd(range), ...conditions };
  const canFollow = !group && !filter.end, following = canFollow && Boolean(query.follow);
  const result = usePages("logs", filter, "logs");
  const summary = useGet(following ? null : "log-summary", { ...filter, volume_only: !group && !query.pattern });
  const earlier = useEarlier(following ? null : "log-summary", { ...conditions, volume_only: true }, range, summary.data);
  const services = useGet(following ? null : "log-values", { ...startEnd(range), limit: 1000 });
  useEffect(() => onServices([...result.items.map((one) => one.service), ...(services.data?.values ?? []).map((/** @type {any} */ one) => one.value)]), [result.data, services.data]);
  useEffect(() => {
    const timer = following && !result.loading ? setInterval(() => document.hidden || result.reload(), FOLLOW_MILLIS) : undefined;
    return () => clearInterval(timer);
  }, [following, result.loading]);
  const found = () => {
    if (group === "new") return html`<${NewPatterns} filter=${filter} query=${query} />`;
    if (group) return summary.data && html`<${LogPatterns} summary=${summary.data} query=${query} />`;
    return html`<div class="log-results"><section class="card"><${LogLines} logs=${result.items} /></section><${LogFields} logs=${result.items} filter=${filter} query=${query} /></div>`;
  };
  return html`<${Outcome} of=${result} />
    ${result.data && !result.data.coverage.missing.length && html`<${Outcome} of=${summary} />`}
    ${summary.data && Number(summary.data.records) + Number(earlier?.records ?? 0) > 0 && html`<${LogVolume} summary=${summary.data} earlier=${earlier} range=${range} />`}
    ${result.data && html`<div class="row"><div class="metrics" role="group" aria-label="Grouping">${Object.entries(GROUPS).map(([name, label]) =>
        html`<button key=${name} id=${"by-" + (name || "line")} aria-pressed=${String(group === name)} onClick=${() => setQuery({ group: name }, { undoable: true })}>${label}</button>`)}</div>
      ${canFollow && html`<button id="follow" aria-pressed=${String(following)} onClick=${() => setQuery({ follow: following ? "" : "1" })}>Follow</button>`}
      ${query.pattern && html`<span class="soft">Only this pattern${query.of && " of " + query.of}: <code class="wrap">${summary.data?.patterns[0]?.text}</code></span><button id="all-patterns" onClick=${() => setQuery({ pattern: "", of: "" }, { undoable: true })}>Show all</button>`}</div>`}
    ${result.items.length > 0 ? found() : result.data && (unavailable(result.data.coverage) ?? html`<${NoLogs} search=${query.q} filtered=${Object.values(conditions).some(Boolean)} />`)}
    ${!group && !following && result.more}`;
}

/** @param {{search?: string, filtered: boolean}} properties */
function NoLogs({ search, filtered }) {
  const any = useGet(filtered ? null : "logs", { ...startEnd(rangeOf({ range: "all" })), limit: 1 });
  if (!filtered && any.data?.logs.length === 0) return html`<${GettingStarted} signal="logs" />`;
  if (!filtered) return html`<${Empty} title="No logs in this time range">${any.data && `The newest is from ${clock(any.data.logs[0].time)}. `}Choose a longer time range.<//>`;
  const hint = !search ? "" : search.startsWith("{") ? 'The braces take only labels of a source; write other fields after them, as in {} | status="500".' : "Words match as a whole; write *part* for part of one.";
  return html`<${Empty} title="No matching logs">${hint} Remove a condition or choose a longer time range.<//>`;
}
