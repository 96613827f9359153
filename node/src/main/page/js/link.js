// One link in both directions: what is wrong first, then its history, path and baseline.
import { html, useSignals } from "./ui.js";
import { RelatedAlerts } from "./alerts.js";
import { useGet } from "./api.js";
import { concernsLink } from "./concerns.js";
import { RecentEvents } from "./events.js";
import { alertTitle, levelOf, summaryOf } from "./incidents/summary.js";
import { onKeys } from "./keys.js";
import { currentMeasures, lossOf, useHistory } from "./link-charts.js";
import { alerts, memberIndex } from "./live.js";
import { OneWayChart, OneWayTable, slowerWay } from "./one-way.js";
import { Outlook } from "./outlook.js";
import { Card, Empty, Refusal, SHAPES, State, Table, Unreached, rowHeader } from "./parts.js";
import { PathCard } from "./path.js";
import { alertTo, go, href, linkTo, nodeTo } from "./route.js";
import { StateStrip } from "./strip.js";
import { Term } from "./terms.js";
import { TimeChart } from "./time-chart.js";
import { rangeOf } from "./time-range.js";
import { clock, duration, percent, roundTrip, span, stateOf, tier } from "./words.js";

/** A name that nobody has is said here; the node is not asked for it again and again. */
export function LinkView({ args, query }) {
  useSignals(memberIndex);
  const [from, to] = args.map((name) => memberIndex.value.get(name)?.name);
  if (from && to) return html`<${OneLink} from=${from} to=${to} ends=${args} query=${query} />`;
  const title = args.length < 2 ? "A link's address needs two hosts: #/link/n1/n2" : `No member is named “${from ? args[1] : args[0]}”`;
  return html`<h1>Link</h1><${Empty} title=${title} action=${html`<a class="button" href=${href("network")}>All links</a>`} />`;
}

function useDirection([from, to], range) {
  const { data, failure } = useGet("links", { from, to }, { refreshSeconds: 5 });
  const history = useHistory({ from, to }, range);
  return { now: data?.links[0], loaded: Boolean(data), history, failure: failure ?? history.failure };
}

function OneLink({ from, to, ends, query }) {
  useSignals(alerts);
  const range = rangeOf(query);
  const answers = [{ from, to, ...useDirection(ends, range) }, { from: to, to: from, ...useDirection([ends[1], ends[0]], range) }];
  const { data: outlook } = useGet(range.live ? "outlook" : null, { from: ends[0], to: ends[1] }, { refreshSeconds: 10 });
  onKeys({ x: () => go("link", [to, from]) });
  const isOwn = concernsLink([from, to].map((name) => memberIndex.value.get(name)), alerts.value);
  const windows = answers[0].history.data?.points;
  return html`<div class="bar apart"><h1><a href=${nodeTo(from)}>${from}</a> ⇄ <a href=${nodeTo(to)}>${to}</a></h1><a class="button" href=${linkTo(to, from)}>From ${to}</a></div>
    <${Refusal} failure=${answers[0].failure ?? answers[1].failure} />
    ${answers.every((one) => one.loaded) && html`<${Finding} answers=${answers} alert=${alerts.value.find((one) => one.state === "FIRING" && isOwn(one))} />`}
    <div class="glance">
      <div class="stack">
        ${answers.every((one) => one.history.data) && html`<${Histories} answers=${answers} range=${range} />`}
        ${windows && !outlook?.unanswered && html`<${Outlook} from=${from} to=${to} windows=${windows} reply=${outlook} />`}
      </div>
      <div class="stack">
        <${OneWayTable} answers=${answers} />
        <${Card}><${Directions} answers=${answers} /><//>
        <${PathCard} from=${from} to=${to} />
        <${RelatedAlerts} only=${isOwn} />
        <${RecentEvents} most=${5} only=${isOwn} />
      </div>
    </div>`;
}

/** The worse direction in one sentence, and the alert about it. */
function Finding({ answers, alert }) {
  const badness = ({ now }) => ({ LINK_DOWN: 4, LINK_DEGRADED: 2, LINK_UP: 0 }[now?.state] ?? (now ? 1 : -1)) + (now?.measures?.lostForward ?? 0) / 1000;
  const [{ from, to, now }] = [...answers].sort((a, b) => badness(b) - badness(a));
  const well = now?.state === "LINK_UP";
  const level = alert && well ? levelOf(alert.severity) : stateOf(now?.state).level;
  const since = now?.stateAgeSeconds === undefined ? "" : " for " + span(now.stateAgeSeconds);
  const title = alert ? alertTitle(alert) : !now ? "This link is not probed"
    : well ? (answers.every((one) => one.now) ? "Both directions are up" : `${roundTrip(from, to)} is up`)
    : `${(!lossOf(now) && slowerWay(answers)) || roundTrip(from, to)} has been ${stateOf(now.state).word}${since}`;
  const figures = currentMeasures(now) && [lossOf(now) !== undefined && percent(lossOf(now)) + " loss", now.measures.rttP50Seconds !== undefined && "median round trip " + duration(now.measures.rttP50Seconds)];
  return html`<section class=${"card stack banner is-" + level} id="finding">
    <div class="bar apart"><h2><span class=${level} aria-hidden="true">${SHAPES[level]}</span> ${title}${alert && html` <span class="soft">detected at ${clock(alert.pendingAt)}</span>`}</h2>${alert && html`<a href=${alertTo(alert.id)}>Open incident</a>`}</div>
    <p class="soft wrap">${alert ? summaryOf(alert) : (now ? [now.reason, ...(figures || [])].filter(Boolean).join(", ") : "In a large mesh each host probes only some of the others.")}</p>
  </section>`;
}

function Directions({ answers }) {
  const rows = [
    ["State", (l) => html`<${State} name=${l.state} /> ${l.stateAgeSeconds !== undefined && html`<span class="soft nowrap">for ${span(l.stateAgeSeconds)}</span>`}`],
    ["Why", (l) => l.reason],
    ["Probes", (l, m) => m && !m.banded && m.received + " of " + m.sent + " replies"],
    [html`<${Term} name="loss">Loss<//>`, (l, m) => m && lossOf(l) !== undefined && percent(lossOf(l))],
    ["Loss, 95% interval", (l, m) => m && m.lossRatioHigh > 0 && percent(m.lossRatioLow) + " to " + percent(m.lossRatioHigh)],
    ["Lost out / back", (l, m) => m && m.received > 0 && m.lostForward !== undefined && m.lostForward + " / " + (m.lostReverse ?? "unknown")],
    [html`<${Term} name="RTT" /> <${Term} name="p50" />`, (l, m) => m && m.rttP50Seconds !== undefined && duration(m.rttP50Seconds)],
    ["RTT p99", (l, m) => m && m.rttP99Seconds !== undefined && duration(m.rttP99Seconds)],
    ["RTT min, max", (l, m) => m && m.rttMaxSeconds !== undefined && duration(m.rttMinSeconds) + ", " + duration(m.rttMaxSeconds)],
    [html`<${Term} name="IPDV" /> p50`, (l, m) => m && m.ipdvP50Seconds !== undefined && duration(m.ipdvP50Seconds)],
    ["Source", (l) => tier(l.tier) + (l.ageSeconds === undefined ? "" : ", " + span(l.ageSeconds) + " old")],
  ];
  const directions = answers.map((one, n) => ({ label: html`<span class=${n ? "back" : "there"}>━</span> ${roundTrip(one.from, one.to)}` }));
  return html`<${Table} label="round trips now" columns=${[rowHeader("Round trips now"), ...directions]} rows=${rows.flatMap(([name, of]) => {
    const cells = answers.map((one) => one.now && of(one.now, currentMeasures(one.now)));
    return cells.some(Boolean) ? [{ cells: [name, ...cells.map((cell, n) => cell || (answers[n].now ? "–" : html`<span class="soft">not probed</span>`))] }] : [];
  })} />`;
}

function Histories({ answers, range }) {
  const [there, back] = answers.map((one) => one.history.data);
  const names = answers.map(({ from, to }) => roundTrip(from, to));
  const common = { range, step: there.stepSeconds || back.stepSeconds, rows: there.points, earlier: answers[0].history.earlier?.points, height: 140 };
  const both = (value) => [{ label: names[0], colour: "there", fill: true, value }, { label: names[1], colour: "back", rows: back.points, value }];
  return html`<${Card} title="History"><${Unreached} nodes=${[...there.unreached, ...back.unreached]} />
    <div class="charts" id="history" data-points=${there.points.length}>
      <${StateStrip} names=${names} answers=${[{ history: there }, { history: back }]} range=${[range.start, range.end]} />
      <${TimeChart} ...${common} title="Round-trip loss" format=${percent} lines=${both(lossOf)} />
      <${TimeChart} ...${common} title=${html`Median <${Term} name="RTT" />`} format=${duration} lines=${[...both((point) => point.measures?.rttP50Seconds),
        { label: "maximum", colour: "series9", rows: there.points, value: (point) => point.measures?.rttMaxSeconds }]} />
      <${OneWayChart} ...${common} from=${answers[0].from} to=${answers[0].to} />
      <${TimeChart} ...${common} title=${html`Median <${Term} name="IPDV" />`} format=${duration} lines=${both((point) => point.measures?.ipdvP50Seconds)} />
    </div><//>`;
}
