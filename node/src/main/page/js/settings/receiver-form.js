// @ts-check
// Adds or edits a receiver. The node lists each type's fields.
import { html, useState } from "../ui.js";
import { FormDialog, Input, Select, linesOf, pairsOf, pairsText } from "../forms.js";
import { withoutEmpty } from "./alerting-config.js";

/** The fields that are shown first; `url` for the other types. */
const MAIN_FIELDS = {
  email: ["smtp", "from", "to", "username", "password"], sms: ["to", "from", "account_sid", "auth_token"], telegram: ["bot_token", "chat_id"],
  pagerduty: ["routing_key"], nagios: ["server", "password"], zabbix: ["server"], heartbeat: ["url", "interval"], plugin: ["plugin", "options"], discard: [],
};
const MAPPINGS = ["headers", "options", "rate_limit"];
const TEMPLATES = ["text", "html", "body"];

/** @param {any} field @param {any} stored */
const isMapping = (field, stored) => MAPPINGS.includes(field.name) || (typeof stored === "object" && !Array.isArray(stored));

/** @param {any} field @param {any} stored */
const textOf = (field, stored) => (isMapping(field, stored) ? pairsText(stored) : [stored ?? []].flat().join("\n"));

/** @param {{config: import("./alerting-config.js").Config, receiver?: any, close: () => void}} props */
export function ReceiverForm({ config, receiver, close }) {
  const [type, setType] = useState(receiver?.type ?? (receiver ? "webhook" : "slack"));
  /** @type {any[]} */
  const types = config.data.receiverTypes;
  /** @type {any[]} */
  const fields = (types.find((one) => one.name === type)?.fields ?? []).filter((/** @type {any} */ field) => !["name", "type"].includes(field.name));
  const main = MAIN_FIELDS[type] ?? ["url"];
  const send = (/** @type {Record<string, string>} */ form) => {
    const changed = fields.filter((field) => form[field.name] !== textOf(field, receiver?.[field.name])).map((field) => {
      const text = form[field.name];
      return [field.name, isMapping(field, receiver?.[field.name]) ? pairsOf(text) : field.collection ? linesOf(text) : text];
    });
    const edited = withoutEmpty({ ...receiver, name: form.name.trim(), type, ...Object.fromEntries(changed) });
    const receivers = receiver ? config.receivers.map((one) => (one.name === receiver.name ? edited : one)) : [...config.receivers, edited];
    return config.save({ receivers }, `${receiver ? "edit" : "add"} receiver ${edited.name}`);
  };
  const input = (/** @type {any} */ field) => html`<${Input} key=${type + field.name} name=${field.name} label=${field.name} placeholder=${field.defaultValue}
    value=${textOf(field, receiver?.[field.name])} multiline=${field.collection || TEMPLATES.includes(field.name) || MAPPINGS.includes(field.name)}
    hint=${isMapping(field, receiver?.[field.name]) ? "one name=value per line" : field.collection ? "one per line" : field.name === "url" ? "where to send notifications, such as an incoming webhook" : field.description} />`;
  return html`<${FormDialog} title=${receiver ? "Edit " + receiver.name : "Add a receiver"} action=${receiver ? "Save" : "Add"} send=${send} close=${close}>
    <div class="pair"><${Input} label="Name" name="name" required value=${receiver?.name} readonly=${Boolean(receiver)} />
      <${Select} label="Type" name="type" value=${type} options=${receiver ? [[type, type]] : types.map((one) => [one.name, one.name])} onPick=${setType} /></div>
    ${fields.filter((field) => main.includes(field.name)).map(input)}
    <details><summary class="small">More settings</summary><div>${fields.filter((field) => !main.includes(field.name)).map(input)}</div></details>
    <p class="soft small">${receiver ? "Leave a masked value as it is to keep it." : "Every host of the mesh stores these settings, including credentials."}</p>
  <//>`;
}
