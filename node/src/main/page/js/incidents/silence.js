// @ts-check
// Silences some or all alerts of an incident with one silence.
import { html, useState } from "../ui.js";
import { get, post } from "../api.js";
import { expecting, isSame } from "../conflicts.js";
import { Checkbox, DURATIONS, FormDialog, Input, Select } from "../forms.js";
import { matchersText } from "../silences.js";
import { clock, count } from "../words.js";
import { Signature, signature } from "./signature.js";

/** @typedef {import("../forms.js").Fields} Fields */

/** These labels can change while the fault goes on, which would end the silence. */
const VOLATILE_LABELS = ["direction", "cause", "sides", "rule_source", "cause_kind", "symptom"];
/** As many ids fit into a URL. */
const ASKED_MAX = 100;

/** A silence has room for about this many alerts with long labels. */
const ALERTS_MAX = 30;

/** An inhibited alert pages nobody. @param {any[]} alerts @returns {any[]} */
export const pagingAlerts = (alerts) => alerts.filter((alert, at) => at === 0 || !alert.inhibited);

/** Of a large incident, such as a partition with its links, only those that page. @param {any[]} alerts */
const alertsToSilence = (alerts) => (alerts.length > ALERTS_MAX ? pagingAlerts(alerts) : alerts);

/** The silences that mute any of these alerts, or would if it fired again. @param {any[]} alerts @returns {Promise<any[]>} */
export const silencesOf = async (alerts) => (await get("silences", { alert_ids: alertsToSilence(alerts).slice(0, ASKED_MAX).map(({ id }) => id) }, 30)).silences;

/** A resolved alert keeps the mark that it had at its end, which says nothing about its return. @param {any} alert @param {any[]} silences */
export const isSilenced = (alert, silences) => silences.some((one) => one.alertIds.includes(alert.id)) || (alert.silenced && !alert.resolvedAt);

/** Says "silenced" only if none of the incident's alerts would page. @param {{alerts: any[], silences?: any[]}} props */
export function SilencedBadge({ alerts, silences = [] }) {
  const open = alerts.filter((alert) => !alert.resolvedAt);
  const silenced = pagingAlerts(open.length ? open : alerts).map((alert) => isSilenced(alert, silences));
  return silenced.includes(true) && html`<span class="badge silenced">${silenced.includes(false) ? "partly silenced" : "silenced"}</span>`;
}

/** @param {any} alert @returns {Fields} */
const matchersOf = (alert) => Object.fromEntries(Object.entries({ rule: alert.rule, ...alert.labels }).filter(([name, value]) => value && !VOLATILE_LABELS.includes(name)));

/** @param {any} silence @returns {Fields[]} */
const setsOf = (silence) => [silence, ...silence.alternatives].map(({ matchers }) => matchers);

/** The silences that mute nothing but these alerts. @param {any[]} silences @param {Fields[]} sets */
const within = (silences, sets) => silences.filter((one) => setsOf(one).every((own) => sets.some((set) => isSame(set, own))));

/** @param {any[]} silences */
const endsOf = (silences) => silences.map((one) => `until ${clock(one.endsAt)}${one.createdBy && " by " + one.createdBy}`);

/** The new silence replaces those that it makes needless. @param {{title: string, alerts: any[], silences: any[], onChange: () => void, close: () => void}} props */
export function SilenceDialog({ title, alerts, silences, onChange, close }) {
  const [labels, ...linked] = [...new Map(alertsToSilence(alerts).map(matchersOf).map((set) => [matchersText(set), set])).values()];
  const earlier = within(silences, [labels, ...linked]);
  const [check] = useState(() => expecting("its silences", { silenced: endsOf(earlier) }));
  /** @type {import("../forms.js").Send} */
  const send = async (fields, { requestId }) => {
    const matchers = Object.fromEntries(Object.keys(labels).map((name) => [name, fields["m-" + name]]).filter(([, value]) => value));
    const others = fields.linked ? linked : [];
    const current = await silencesOf(alerts);
    check({ silenced: endsOf(within(current, [labels, ...linked])) });
    const reply = await post("add-silence", { matchers, alternatives: others.map((set) => ({ matchers: set })), forSeconds: Number(fields.seconds), ...signature(fields), requestId });
    for (const { id } of within(current, [matchers, ...others])) {
      if (id !== reply.silence.id) await post("expire-silence", { id });
    }
    onChange();
    return reply;
  };
  return html`<${FormDialog} title=${title} action="Silence" send=${send} close=${close}>
    ${earlier.length > 0 && html`<p class="soft wrap">This replaces the silence ${endsOf(earlier).join(", and the one ")}.</p>`}
    <${Select} label="For" name="seconds" value="3600" options=${DURATIONS} /><${Signature} />
    ${linked.length > 0 && html`<${Checkbox} label=${"Also silence its " + count(linked.length, "linked alert")} name="linked" checked />`}
    <details><summary class="small wrap">Matches ${matchersText(labels)}</summary><div>
      ${Object.entries(labels).map(([name, value]) => html`<${Input} key=${name} label=${name} name=${"m-" + name} value=${value} />`)}
      <p class="soft small">Leave a field empty to match any value, or end it with * for a prefix.</p></div></details>
  <//>`;
}
