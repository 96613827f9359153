// @ts-check
// Chooses the charts that show an incident's onset.
import { html } from "../ui.js";
import { marksOf } from "../changes.js";
import { HostCharts } from "../host-charts.js";
import { Lazy } from "../lazy.js";
import { LinkCharts, MeshCharts } from "../link-charts.js";
import { Card } from "../parts.js";
import { href, linkTo, nodeTo } from "../route.js";
import { FAILING_RATIO } from "../tracing/shared.js";
import { roundTrip } from "../words.js";
import { RequestCharts } from "./request-charts.js";
import { RuleSeries } from "./rule-series.js";
import { TargetCharts } from "./target-charts.js";

const GONE_RULES = ["node_unreachable", "node_stopped"];
const GUILTY_CALLS = { load: () => import("./guilty-calls.js") };

/** A service that is dead reports no errors itself: its callers do. @param {any} cause @returns {string | undefined} */
function failingCaller(cause) {
  /** @type {any[]} */
  const failing = (cause?.impact ?? []).filter((/** @type {any} */ row) => row.errorRatio > row.baselineErrorRatio + FAILING_RATIO);
  return cause?.symptom === "errors" && !failing.some((row) => row.service === cause.service) ? failing[0]?.service : undefined;
}

/** @param {{incident: any, changes: any[], range: import("../time-range.js").Range, time: object}} props */
export function OnsetCharts({ incident, changes, range, time }) {
  const { cause, alerts, onset, resolvedAt } = incident;
  // A host that is gone has no charts of its own, but others have probed it.
  const { labels, rule, evidence } = (cause?.kind === "host" && alerts.find((/** @type {any} */ alert) => GONE_RULES.includes(alert.rule) && alert.labels.node === cause.nodes[0])) || alerts[0];
  const marks = [{ time: Date.parse(onset) / 1000, level: "bad", label: cause ? "onset" : "detected" }];
  if (resolvedAt) marks.push({ time: Date.parse(resolvedAt) / 1000, level: "ok", label: "resolved" });
  const common = { range, marks: [...marks, ...marksOf(changes)] };
  const card = (/** @type {string} */ title, /** @type {string} */ label, /** @type {string} */ link, /** @type {any} */ charts) =>
    html`<${Card} key=${title} title=${title} aside=${html`<a href=${link}>${label}</a>`}>${charts}<//>`;
  const witness = evidence.find((/** @type {any} */ one) => !one.clears && one.reporter && one.reporter.name !== labels.node)?.reporter.name;
  const host = cause?.kind === "host" ? cause.nodes[0] : labels.node;
  const cards = [];

  if (labels.target && !labels.rule_group) {
    cards.push(card(`Probes of ${labels.target}` + (witness ? ` from ${witness}` : ""), "Open target", href("targets", [labels.target], time),
      html`<${TargetCharts} from=${witness} target=${labels.target} ...${common} />`));
  } else if (labels.from && labels.to) {
    cards.push(card(roundTrip(labels.from, labels.to), "Open link", linkTo(labels.from, labels.to, time), html`<${LinkCharts} from=${labels.from} to=${labels.to} ...${common} />`));
  } else if (host && witness && GONE_RULES.includes(rule)) {
    cards.push(card(`Probes of ${host} from ${witness}`, "Open host", nodeTo(host, time), html`<${LinkCharts} from=${witness} to=${host} ...${common} />`));
  } else if (host && (cause?.kind === "host" || rule.startsWith("node_"))) {
    cards.push(card(host, "Open host", nodeTo(host, time), html`<${HostCharts} node=${host} brief ...${common} />`));
  } else if (!labels.service && !labels.rule_group && (!cause || cause.kind === "network") && rule !== "receiver_failing") {
    cards.push(card("All links", "Open network", href("network", [], time), html`<${MeshCharts} ...${common} />`));
  }

  if (cause || labels.service || labels.program) cards.push(html`<${Lazy} key="calls" part=${GUILTY_CALLS} props=${{ incident, time, ...common }} />`);
  const service = cause?.service || cause?.affectedServices[0] || alerts.find((/** @type {any} */ alert) => alert.labels.service)?.labels.service;
  for (const name of new Set([service, failingCaller(cause)].filter(Boolean))) {
    cards.push(card("Requests to " + name, "Open service", href("service", [name], time), html`<${RequestCharts} service=${name} ...${common} />`));
  }
  const ofRules = alerts.filter((/** @type {any} */ alert) => alert.labels.rule_group && alert.rule !== "rule_failing");
  if (ofRules.length) cards.push(html`<${RuleSeries} key="rules" alerts=${ofRules} ...${common} />`);
  return cards;
}
