// What happened, newest first; runs of the same kind and subject are one line with a count.
import { html, useSignals } from "./ui.js";
import { readable } from "./incidents/summary.js";
import { events as recorded } from "./live.js";
import { Card, Empty, Filter, Heading } from "./parts.js";
import { isFixed, rangeOf } from "./time-range.js";
import { href as viewTo, linkTo, nodeTo, setQuery, alertTo } from "./route.js";
import { clock, count } from "./words.js";

const SHAPES = [
  [/\.(down|unreachable|dead|firing|problem|lost)/, "▲", "bad"],
  [/\.(suspect|degraded|pending|stopped|isolated|clash)/, "◐", "warn"],
  [/\.(up|alive|joined|resolved|returned)/, "●", "ok"],
];

export function shapeOf(kind) {
  const found = SHAPES.find(([pattern]) => pattern.test(kind));
  return found ? { shape: found[1], level: found[2] } : { shape: "·", level: "unknown" };
}

/** The node writes "a → b" for what a's probes show of b, which is a round trip. */
export const subjectOf = ({ kind, subject }) => (/^(link|analysis)\./.test(kind) ? subject.replace(" → ", " ⇄ ") : subject);

function hrefOf(event) {
  if (event.labels.alert) return alertTo(event.labels.alert);
  const ends = event.subject.split(" → ");
  if (event.kind.startsWith("link.") && ends.length === 2) return linkTo(ends[0], ends[1]);
  return event.kind.startsWith("member.") ? nodeTo(event.subject) : undefined;
}

export function EventLine({ event, times = 1, brief = false }) {
  const { shape, level } = shapeOf(event.kind);
  const href = hrefOf(event);
  const subject = subjectOf(event);
  const what = event.kind.replace(/^.*?\./, "").replaceAll("_", " "), text = readable(event.text, event.at);
  return html`<div class="event">
    <time datetime=${event.at}>${clock(event.at)}</time>
    <span class=${level} aria-hidden="true">${shape}</span>
    <span class=${brief ? "clamp" : undefined}>${href ? html`<a href=${href}>${subject}</a>` : subject}${" "}
      <span class="soft">${text.startsWith(what) ? "" : what + " · "}${text}${times > 1 ? " · " + times + " times" : ""}</span></span>
  </div>`;
}

function runs(events) {
  const lines = [];
  for (const event of events) {
    const last = lines.at(-1);
    if (last && last.event.kind === event.kind && last.event.subject === event.subject) last.times++;
    else lines.push({ event, times: 1 });
  }
  return lines;
}

/** The latest events that pass a test. */
export function RecentEvents({ most, only = () => true }) {
  useSignals(recorded);
  const lines = runs(recorded.value.filter((event) => event.kind !== "member.changed" && only(event))).slice(0, most);
  return html`<${Card} title="Recent events" aside=${html`<a href=${viewTo("events")}>All events</a>`}>
    <div>${lines.map(({ event, times }) => html`<${EventLine} key=${event.sequence + event.at} event=${event} times=${times} brief />`)}</div>
    ${!lines.length && html`<p class="soft small">None since this daemon started.</p>`}
  <//>`;
}

const KINDS = { "": "All kinds", alert: "Alerts", member: "Hosts", link: "Links", raft: "Voters", node: "This host" };

export function EventsView({ query }) {
  useSignals(recorded);
  const kind = query.kind || "";
  const words = (query.filter || "").toLowerCase();
  const { start, end } = rangeOf(query);
  const events = recorded.value.filter((event) => event.time >= start * 1000 && (!isFixed(query) || event.time <= end * 1000));
  const chosen = events.filter(
    (event) => event.kind.startsWith(kind ? kind + "." : "") && (event.subject + " " + event.kind + " " + event.text).toLowerCase().includes(words),
  );
  return html`<${Heading} title="Events" note=${count(chosen.length, "event") + " seen by this host" + (chosen.length < events.length ? "; the filter hides " + (events.length - chosen.length) : "")}>
      <select aria-label="Kind" value=${kind} onChange=${(event) => setQuery({ kind: event.target.value })}>
        ${Object.entries(KINDS).map(([value, label]) => html`<option key=${value} value=${value}>${label}</option>`)}
      </select>
      <${Filter} label="Filter events" query=${query} />
    <//>
    ${chosen.length ? html`<div class="card" id="timeline">${runs(chosen).slice(0, 400).map(({ event, times }) => html`<${EventLine} key=${event.sequence + event.at} event=${event} times=${times} />`)}</div>`
      : html`<${Empty} title="No matching events">The <a href=${viewTo("timeline")}>timeline</a> has older ones, from all hosts.<//>`}`;
}
