// @ts-check
// Acknowledging, closing and silencing an incident, which applies to each of its alerts, and adding notes to it.
import { html, useState } from "../ui.js";
import { post } from "../api.js";
import { DialogButton, FormDialog, Input, openDialog } from "../forms.js";
import { onKeys } from "../keys.js";
import { may, session, userName } from "../login.js";
import { Name, Signature, signature } from "./signature.js";
import { SilenceDialog, isSilenced, pagingAlerts } from "./silence.js";

/** @typedef {import("../forms.js").Fields} Fields */

/** @param {{alerts: any[], silences: any[], onChange: () => void}} props */
export function Actions({ alerts, silences, onChange }) {
  const open = alerts.filter((alert) => alert.state !== "RESOLVED");
  const waiting = open.filter((alert) => !alert.acknowledged);
  const allowed = may("operator");
  const acknowledge = () => openDialog((close) => html`<${Acknowledge} alerts=${waiting} onChange=${onChange} close=${close} />`);
  const silence = () => openDialog((close) => html`<${SilenceDialog} title="Silence this incident" ...${{ alerts, silences, onChange, close }} />`);
  onKeys({ a: () => allowed && waiting.length && acknowledge(), s: () => allowed && silence() });
  if (!allowed) return session.value && open.length > 0 && html`<p class="actions soft small">Acknowledging needs the operator role.</p>`;
  return html`<div class="actions row">
    ${open.length > 0 && html`<button class=${waiting.length ? "main" : ""} id="acknowledge" disabled=${!waiting.length} onClick=${acknowledge}>
      ${waiting.length ? "Acknowledge" : "✓ Acknowledged"}</button>`}
    <button id="silence" onClick=${silence}>${pagingAlerts(alerts).every((alert) => isSilenced(alert, silences)) ? "Change silence" : "Silence"}</button>
    ${alerts[0]?.unconfirmedSince && html`<${DialogButton} role="operator" id="close-incident" label="Close" dialog=${(/** @type {() => void} */ close) => html`
      <${Close} alert=${alerts[0]} onChange=${onChange} close=${close} />`} />`}
  </div>`;
}

/** @param {{alertId: string, onChange: () => void}} props */
export function AddNote({ alertId, onChange }) {
  return html`<${DialogButton} role="operator" id="add-note" label="Add a note" dialog=${(/** @type {() => void} */ close) => html`
    <${NoteDialog} alertId=${alertId} onChange=${onChange} close=${close} />`} />`;
}

/** @param {{alertId: string, onChange: () => void, close: () => void}} props */
function NoteDialog({ alertId, onChange, close }) {
  // Signing in again reloads the page, and someone else may do that in this tab.
  const [draft] = useState(`gossamer.note.${alertId}.${userName()}`);
  /** @type {import("../forms.js").Send} */
  const send = async (fields, { requestId }) => {
    // The draft keeps its id, because it may be sent again from another dialog.
    const id = sessionStorage.getItem(draft + ".id") ?? requestId;
    sessionStorage.setItem(draft + ".id", id);
    await post("add-note", { alertId, by: signature(fields).by, text: fields.text, requestId: id });
    [draft, draft + ".id"].forEach((key) => sessionStorage.removeItem(key));
    onChange();
  };
  return html`<${FormDialog} title="Add a note to the timeline" action="Add" send=${send} close=${close}>
    <${Name} /><${Input} label="Note" name="text" multiline required maxlength="2000" value=${sessionStorage.getItem(draft) ?? ""}
      onInput=${(/** @type {any} */ event) => sessionStorage.setItem(draft, event.target.value)} /><//>`;
}

/** @param {{alerts: any[], onChange: () => void, close: () => void}} props */
function Acknowledge({ alerts, onChange, close }) {
  const send = async (/** @type {Fields} */ fields) => {
    const replies = [], resolved = [];
    for (const alert of alerts) {
      try {
        replies.push((await post("acknowledge", { alertId: alert.id, ...signature(fields) })).text);
      } catch (failure) {
        if (![404, 409].includes(/** @type {any} */ (failure).status)) throw failure;
        resolved.push(failure);
      }
    }
    onChange();
    if (!replies.length) throw resolved[0];
    return { warnings: [...new Set(replies)].filter((text) => text.startsWith("already")).map((text) => `It was ${text}.`) };
  };
  return html`<${FormDialog} title="Acknowledge this incident" action="Acknowledge" send=${send} close=${close}>
    <p class="soft">It stays open until it resolves, but is no longer repeated or escalated.</p><${Signature} /><//>`;
}

/** @param {{alert: any, onChange: () => void, close: () => void}} props */
function Close({ alert, onChange, close }) {
  const send = (/** @type {Fields} */ fields) => post("close-alert", { alertId: alert.id, by: signature(fields).by }).then(onChange);
  return html`<${FormDialog} title="Close this incident" action="Close incident" send=${send} close=${close}>
    <p class="soft">Its trouble is no longer seen, but no recovery was measured. Its receivers are told so.</p><${Name} /><//>`;
}
