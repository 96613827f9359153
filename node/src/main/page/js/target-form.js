// @ts-check
// Adds, edits, tests and removes a target.
import { html, useState } from "./ui.js";
import { post } from "./api.js";
import { Checkbox, DialogButton, FormDialog, Input, pairsOf, pairsText } from "./forms.js";
import { userName } from "./login.js";
import { go } from "./route.js";
import { duration } from "./words.js";

/** @typedef {import("./forms.js").Fields} Fields */

/** @param {Fields} fields @returns {object} an AddTargetRequest */
const requestOf = (fields) => ({
  url: fields.url.trim(), name: fields.name.trim(), from: fields.from.trim(), everySeconds: Number(fields.every), timeoutSeconds: Number(fields.timeout),
  expectStatus: fields.status.trim(), rttSecondsMax: Number(fields.slow) / 1000, anyCertificate: Boolean(fields.insecure), labels: pairsOf(fields.labels), by: userName(),
});

/** @param {{target?: any, onChange: () => void}} props without a target, it adds one */
export function TargetButton({ target, onChange }) {
  return html`<${DialogButton} role="operator" id=${target ? "edit-target" : "add-target"} class=${target ? "" : "main"} label=${target ? "Edit" : "Add a target"}
    dialog=${(/** @type {() => void} */ close) => html`<${TargetForm} target=${target} close=${close} onChange=${onChange} />`} />`;
}

/** @param {{target?: any, close: () => void, onChange: () => void}} props */
function TargetForm({ target, close, onChange }) {
  const [test, setTest] = useState(null);
  const send = (/** @type {Fields} */ fields) => post(target ? "edit-target" : "add-target", requestOf(fields)).then(onChange);
  const probe = async (/** @type {any} */ event) => {
    setTest({ style: "soft", text: "Probing…" });
    try {
      const reply = await post("test-target", requestOf(/** @type {Fields} */ (Object.fromEntries(new FormData(event.target.form)))), 40);
      setTest(reply.verdict === "TARGET_ANSWERS" ? { style: "ok", text: "● Answered in " + duration(reply.rttSeconds) } : { style: "bad", text: "▲ " + reply.error });
    } catch (failure) {
      setTest({ style: "bad", text: "▲ " + /** @type {Error} */ (failure).message });
    }
  };
  return html`<${FormDialog} title=${target ? "Edit " + target.name : "Add a target"} action=${target ? "Save" : "Add"} send=${send} close=${close}>
    <${Input} label="URL" name="url" required value=${target?.url} hint="The scheme is https, http, tcp, tls, dns, icmp or grpc." />
    <${Input} label=${target ? "Name" : "Name (optional)"} name="name" value=${target?.name} readonly=${Boolean(target)} />
    <div class="pair"><${Input} label="Probe from" name="from" value=${target?.from ?? "3 any"} hint="3 any, all, zone=eu or node=web-1" />
      <${Input} label="Every (seconds)" name="every" type="number" min="1" max="3600" step="any" value=${target?.everySeconds ?? 10} /></div>
    <details><summary class="small">More settings</summary><div>
      <div class="pair"><${Input} label="Timeout (seconds)" name="timeout" type="number" min="0.1" step="any" value=${target?.timeoutSeconds} />
        <${Input} label="Slow from (ms)" name="slow" type="number" min="0" step="any" value=${target?.rttSecondsMax ? target.rttSecondsMax * 1000 : ""} /></div>
      <${Input} label="Expected HTTP status" name="status" placeholder="2xx,3xx" value=${target?.expectStatus} />
      <${Input} label="Labels" name="labels" multiline placeholder="team=web" value=${pairsText(target?.labels)} hint="One name=value per line, for routes and silences." />
      <${Checkbox} label="Accept any certificate" name="insecure" checked=${target?.anyCertificate} />
      <p class="soft small">Headers, credentials and content checks are set with <code>gossamer target apply</code>. Saving here keeps them.</p></div></details>
    ${!target && html`<div class="row"><button type="button" id="test-target" onClick=${probe}>Test now</button><span class=${"small wrap " + test?.style} role="status">${test?.text}</span></div>`}
  <//>`;
}

/** @param {{name: string}} props */
export function RemoveTarget({ name }) {
  const send = () => post("remove-target", { name, by: userName() }).then(() => go("targets"));
  return html`<${DialogButton} role="operator" id="remove-target" class="danger" label="Remove" dialog=${(/** @type {() => void} */ close) => html`
    <${FormDialog} title=${`Remove ${name}?`} action="Remove" danger send=${send} close=${close}><p>It is no longer probed, and its alerts resolve.</p><//>`} />`;
}
