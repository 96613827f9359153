// @ts-check
// Acknowledging, closing and silencing an incident, which applies to each of its open alerts, and adding notes to it.
import { html, useState } from "../ui.js";
import { post } from "../api.js";
import { Checkbox, DURATIONS, DialogButton, FormDialog, Input, Select } from "../forms.js";
import { onKeys } from "../keys.js";
import { may, session, userName } from "../login.js";
import { count } from "../words.js";

/** @typedef {import("../forms.js").Fields} Fields */

const NAME_KEY = "gossamer-who";
/** These labels can change while the fault goes on, which would end the silence. */
const VOLATILE_LABELS = ["direction", "cause", "sides", "rule_source", "cause_kind", "symptom"];

/** @param {{alerts: any[], onChange: () => void}} props */
export function Actions({ alerts, onChange }) {
  const [dialog, setDialog] = useState("");
  const open = alerts.filter((alert) => alert.state !== "RESOLVED");
  const waiting = open.filter((alert) => !alert.acknowledged);
  const allowed = may("operator");
  onKeys({ a: () => allowed && waiting.length && setDialog("acknowledge"), s: () => allowed && setDialog("silence") });
  const close = () => {
    setDialog("");
    onChange();
  };
  if (!allowed) return session.value && open.length > 0 && html`<p class="actions soft small">Acknowledging needs the operator role.</p>`;
  return html`<div class="actions row">
    ${open.length > 0 && html`<button class=${waiting.length ? "main" : ""} id="acknowledge" disabled=${!waiting.length} onClick=${() => setDialog("acknowledge")}>
      ${waiting.length ? "Acknowledge" : "✓ Acknowledged"}</button>`}
    <button id="silence" onClick=${() => setDialog("silence")}>Silence</button>
    ${alerts[0]?.unconfirmedSince && html`<button id="close-incident" onClick=${() => setDialog("close")}>Close</button>`}
    ${dialog === "close" && html`<${Close} alert=${alerts[0]} close=${close} />`}
    ${dialog === "acknowledge" && html`<${Acknowledge} alerts=${waiting} close=${close} />`}
    ${dialog === "silence" && html`<${Silence} alerts=${open.length ? open : alerts.slice(0, 1)} close=${close} />`}
  </div>`;
}

/** Without authentication the user types a name, which the browser remembers if it may. @param {string} [name] to store */
function rememberedName(name) {
  try {
    if (name) localStorage.setItem(NAME_KEY, name);
    return localStorage.getItem(NAME_KEY) ?? "";
  } catch {
    return name ?? "";
  }
}

/** @param {Fields} fields */
const signature = ({ by, comment }) => ({ by: userName() || rememberedName(by), comment });

const Name = () => !userName() && html`<${Input} label="Your name" name="by" required maxlength="64" value=${rememberedName()} />`;

const Signature = () => html`<${Name} /><${Input} label="Comment (optional)" name="comment" maxlength="256" />`;

/** @param {{alertId: string, onChange: () => void}} props */
export function AddNote({ alertId, onChange }) {
  return html`<${DialogButton} role="operator" id="add-note" label="Add a note" dialog=${(/** @type {() => void} */ close) => html`
    <${NoteDialog} alertId=${alertId} onChange=${onChange} close=${close} />`} />`;
}

/** @param {{alertId: string, onChange: () => void, close: () => void}} props */
function NoteDialog({ alertId, onChange, close }) {
  // Signing in again reloads the page, and someone else may do that in this tab.
  const [draft] = useState(`gossamer.note.${alertId}.${userName()}`);
  const send = (/** @type {Fields} */ fields) => post("add-note", { alertId, by: signature(fields).by, text: fields.text })
    .then(() => sessionStorage.removeItem(draft)).then(onChange);
  return html`<${FormDialog} title="Add a note to the timeline" action="Add" send=${send} close=${close}>
    <${Name} /><${Input} label="Note" name="text" multiline required maxlength="2000" value=${sessionStorage.getItem(draft) ?? ""}
      onInput=${(/** @type {any} */ event) => sessionStorage.setItem(draft, event.target.value)} /><//>`;
}

/** @param {{alerts: any[], close: () => void}} props */
function Acknowledge({ alerts, close }) {
  const send = async (/** @type {Fields} */ fields) => {
    for (const alert of alerts) await post("acknowledge", { alertId: alert.id, ...signature(fields) });
  };
  return html`<${FormDialog} title="Acknowledge this incident" action="Acknowledge" send=${send} close=${close}>
    <p class="soft">It stays open until it resolves, but is no longer repeated or escalated.</p><${Signature} /><//>`;
}

/** @param {{alert: any, close: () => void}} props */
function Close({ alert, close }) {
  const send = (/** @type {Fields} */ fields) => post("close-alert", { alertId: alert.id, by: signature(fields).by });
  return html`<${FormDialog} title="Close this incident" action="Close incident" send=${send} close=${close}>
    <p class="soft">Its trouble is no longer seen, but no recovery was measured. Its receivers are told so.</p><${Name} /><//>`;
}

/** @param {any} alert @returns {Fields} */
const matchersOf = (alert) => Object.fromEntries(Object.entries({ rule: alert.rule, ...alert.labels }).filter(([name, value]) => value && !VOLATILE_LABELS.includes(name)));

/** @param {{alerts: any[], close: () => void}} props */
function Silence({ alerts: [lead, ...linked], close }) {
  const labels = matchersOf(lead);
  const send = async (/** @type {Fields} */ fields) => {
    const edited = Object.fromEntries(Object.keys(labels).map((name) => [name, fields["m-" + name]]).filter(([, value]) => value));
    const warnings = [];
    for (const matchers of [edited, ...(fields.linked ? linked.map(matchersOf) : [])]) {
      warnings.push(...(await post("add-silence", { matchers, forSeconds: Number(fields.seconds), ...signature(fields) })).warnings);
    }
    return { warnings };
  };
  return html`<${FormDialog} title="Silence this incident" action="Silence" send=${send} close=${close}>
    <${Select} label="For" name="seconds" value="3600" options=${DURATIONS} /><${Signature} />
    ${linked.length > 0 && html`<${Checkbox} label=${"Also silence its " + count(linked.length, "linked alert")} name="linked" checked />`}
    <details><summary class="small wrap">Matches ${Object.entries(labels).map((pair) => pair.join("=")).join(", ")}</summary><div>
      ${Object.entries(labels).map(([name, value]) => html`<${Input} key=${name} label=${name} name=${"m-" + name} value=${value} />`)}
      <p class="soft small">Leave a field empty to match any value. End with * for a prefix, or start with ~ for a regular expression.</p></div></details>
  <//>`;
}
