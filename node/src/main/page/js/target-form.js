// @ts-check
// Adds, edits, tests and removes a target.
import { html, useLayoutEffect, useRef, useState } from "./ui.js";
import { get, post } from "./api.js";
import { expecting, onCurrentVersion } from "./conflicts.js";
import { explain } from "./form-errors.js";
import { Checkbox, DialogButton, FormDialog, Input, fieldsOf, pairsOf, pairsText } from "./forms.js";
import { userName } from "./login.js";
import { go } from "./route.js";
import { duration } from "./words.js";

/** @typedef {import("./forms.js").Fields} Fields */

/** A default timeout is left empty, so that it follows the interval. @param {any} target @returns {Fields} */
const formOf = (target) => ({
  url: target.url, name: target.name, from: target.from, every: String(target.everySeconds), timeout: target.defaultTimeout ? "" : String(target.timeoutSeconds),
  slow: target.rttSecondsMax ? String(Number((target.rttSecondsMax * 1000).toFixed(3))) : "", status: target.expectStatus, labels: pairsText(target.labels), insecure: target.anyCertificate ? "on" : "",
});

/** @param {Fields} fields @returns {object} an AddTargetRequest */
const requestOf = (fields) => ({
  url: fields.url, name: fields.name, from: fields.from, everySeconds: Number(fields.every), timeoutSeconds: Number(fields.timeout),
  expectStatus: fields.status, rttSecondsMax: Number(fields.slow) / 1000, anyCertificate: Boolean(fields.insecure), labels: pairsOf(fields.labels, "labels"), by: userName(),
});

/** Returns a function that sends a change of the target's current version, once the user has seen that. @param {any} [target] */
function useChange(target) {
  const [check] = useState(() => target && expecting("this target", formOf(target)));
  return (/** @type {string} */ path, /** @type {(current: Fields) => object} */ request) => onCurrentVersion(async () => {
    const { targets: [current] } = await get("targets", { name: target.name, local_only: true }).catch((failure) => (failure.status === 404 ? { targets: [] } : Promise.reject(failure)));
    check(current && formOf(current));
    return post(path, { ...request(formOf(current)), expectedVersion: current.version });
  });
}

/** @param {{target?: any, onChange: () => void}} props without a target, it adds one */
export function TargetButton({ target, onChange }) {
  return html`<${DialogButton} role="operator" id=${target ? "edit-target" : "add-target"} class=${target ? "" : "main"} label=${target ? "Edit" : "Add a target"}
    dialog=${(/** @type {() => void} */ close) => html`<${TargetForm} target=${target} close=${close} onChange=${onChange} />`} />`;
}

/** @param {{target?: any, close: () => void, onChange: () => void}} props */
function TargetForm({ target, close, onChange }) {
  const shown = target ? formOf(target) : { from: "3 any", every: "10" };
  const change = useChange(target);
  /** @type {import("./forms.js").Send} */
  const send = async (fields, { edited }) => {
    const reply = await (target ? change("edit-target", (current) => requestOf({ ...current, ...edited })) : post("add-target", requestOf(fields)));
    onChange();
    return { warnings: reply.target?.vantages.length === 0 ? [`No running host matches “${fields.from}”, so it is not probed yet.`] : [] };
  };
  return html`<${FormDialog} title=${target ? "Edit " + target.name : "Add a target"} action=${target ? "Save" : "Add"} send=${send} close=${close}>
    <${Input} label="URL" name="url" required value=${shown.url} hint="The scheme is https, http, tcp, tls, dns, icmp or grpc." />
    <${Input} label=${target ? "Name" : "Name (optional)"} name="name" value=${shown.name} readonly=${Boolean(target)} />
    <div class="pair"><${Input} label="Probe from" name="from" value=${shown.from} hint="3 any, all, zone=eu or node=web-1" />
      <${Input} label="Every (seconds)" name="every" type="number" min="1" max="3600" step="any" value=${shown.every} /></div>
    <details><summary class="small">More settings</summary><div>
      <div class="pair"><${Input} label="Timeout (seconds)" name="timeout" data-setting="wait" type="number" min="0.1" step="any" placeholder="automatic" value=${shown.timeout} />
        <${Input} label="Slow from (ms)" name="slow" data-setting="max_rtt" type="number" min="0" step="any" value=${shown.slow} /></div>
      <${Input} label="Expected HTTP status" name="status" data-setting="expect_status" placeholder="2xx,3xx" value=${shown.status} />
      <${Input} label="Labels" name="labels" multiline placeholder="team=web" value=${shown.labels} hint="One name=value per line, for routes and silences." />
      <${Checkbox} label="Accept any certificate" name="insecure" checked=${Boolean(shown.insecure)} />
      <p class="soft small">Headers, credentials and content checks are set with <code>gossamer target apply</code>. Saving here keeps them.</p></div></details>
    ${!target && html`<${TestNow} />`}
  <//>`;
}

/** Probes what its form describes. The result goes when the form changes. */
function TestNow() {
  const button = useRef();
  const round = useRef(0);
  const [test, setTest] = useState(null);
  useLayoutEffect(() => button.current.form.addEventListener("input", () => {
    round.current++;
    setTest(null);
  }), []);
  const probe = async () => {
    const { form } = button.current, own = ++round.current;
    const show = (/** @type {string} */ style, /** @type {string} */ text) => own === round.current && setTest({ style, text });
    show("soft", "Probing…");
    try {
      const reply = await post("test-target", requestOf(fieldsOf(form)), 40);
      if (reply.verdict === "TARGET_ANSWERS") show("ok", "● Answered in " + duration(reply.rttSeconds));
      else show("bad", "▲ " + reply.error);
    } catch (failure) {
      show("bad", "▲ " + explain(failure, form, "Test now").message);
    }
  };
  return html`<div class="row"><button type="button" id="test-target" ref=${button} onClick=${probe}>Test now</button><span class=${"small wrap " + test?.style} role="status">${test?.text}</span></div>`;
}

/** @param {{target: any}} props */
export function RemoveTarget({ target }) {
  return html`<${DialogButton} role="operator" id="remove-target" class="danger" label="Remove" dialog=${(/** @type {() => void} */ close) => html`<${RemoveDialog} target=${target} close=${close} />`} />`;
}

/** @param {{target: any, close: () => void}} props */
function RemoveDialog({ target, close }) {
  const change = useChange(target);
  const send = () => change("remove-target", ({ name }) => ({ name, by: userName() })).then(() => go("targets"));
  return html`<${FormDialog} title=${`Remove ${target.name}?`} action="Remove" danger send=${send} close=${close}><p>It is no longer probed, and its alerts resolve.</p><//>`;
}
