// @ts-check
// Adds, edits or removes a receiver. The node lists each type's fields.
import { html, useRef, useState } from "../ui.js";
import { get } from "../api.js";
import { expecting } from "../conflicts.js";
import { labelOf } from "../form-errors.js";
import { FormDialog, Input, Select, linesOf, pairsOf, pairsText } from "../forms.js";
import { href } from "../route.js";
import { withoutEmpty } from "./alerting-config.js";
import { routesTo } from "./route-list.js";

/** @typedef {{config: import("./alerting-config.js").Config, receiver?: any, fingerprint?: string, close: () => void}} Props */

/** The fields that are shown first; `url` for the other types. */
const MAIN_FIELDS = {
  email: ["smtp", "from", "to", "username", "password"], sms: ["to", "from", "account_sid", "auth_token"], telegram: ["bot_token", "chat_id"],
  pushover: ["token", "user_key"], gotify: ["url", "token"],
  pagerduty: ["routing_key"], nagios: ["server", "password"], zabbix: ["server"], heartbeat: ["url", "interval"], plugin: ["plugin", "options"], discard: [],
};
const MAPPINGS = ["headers", "options", "rate_limit"];
const TEMPLATES = ["text", "html", "body"];

/** @param {any} field @param {any} stored */
const isMapping = (field, stored) => MAPPINGS.includes(field.name) || (typeof stored === "object" && !Array.isArray(stored));

/** @param {any} field @param {any} stored */
const textOf = (field, stored) => (isMapping(field, stored) ? pairsText(stored) : [stored ?? []].flat().join("\n"));

/**
 * Returns a function that finds the receiver among the current ones, and checks that it is as it was seen.
 * A mask keeps a credential that someone else has changed. Only the fingerprint shows that a new value would replace it.
 * @param {any} receiver @param {string} [fingerprint] @returns {(receivers: any[], replacesSecret?: boolean) => Promise<any>}
 */
function useCurrent(receiver, fingerprint) {
  const [check] = useState(() => expecting("this receiver", { ...receiver, fingerprint }));
  const known = useRef(fingerprint);
  const own = (/** @type {any[]} */ list) => list.find((one) => one.name === receiver.name);
  return async (receivers, replacesSecret) => {
    if (replacesSecret) known.current = own((await get("receivers", {}, 30)).receivers)?.fingerprint;
    const current = own(receivers);
    check(current && { ...current, fingerprint: known.current });
    return current;
  };
}

/** @param {Props} props */
export function ReceiverForm({ config, receiver, fingerprint, close }) {
  const find = useCurrent(receiver, fingerprint);
  const [type, setType] = useState(receiver?.type ?? (receiver ? "webhook" : "slack"));
  /** @type {any[]} */
  const types = config.data.receiverTypes;
  /** @type {any[]} */
  const fields = (types.find((one) => one.name === type)?.fields ?? []).filter((/** @type {any} */ field) => !["name", "type"].includes(field.name));
  const main = MAIN_FIELDS[type] ?? ["url"];
  const send = (/** @type {Record<string, string>} */ form) => {
    const changed = fields.filter((field) => form[field.name] !== textOf(field, receiver?.[field.name])).map((field) => {
      const text = form[field.name];
      return [field.name, isMapping(field, receiver?.[field.name]) ? pairsOf(text, field.name) : field.collection ? linesOf(text) : text];
    });
    return config.save(async ({ receivers }) => {
      if (!receiver && receivers.some((one) => one.name === form.name)) throw new Error("name: a receiver has this name already. Choose another, or edit that one");
      const current = receiver && await find(receivers, fields.some((field) => field.secret && changed.some(([name]) => name === field.name)));
      const edited = withoutEmpty({ name: form.name, type, ...current, ...Object.fromEntries(changed) });
      return { receivers: current ? receivers.with(receivers.indexOf(current), edited) : [...receivers, edited] };
    }, `${receiver ? "edit" : "add"} receiver ${form.name}`);
  };
  const input = (/** @type {any} */ field) => html`<${Input} key=${type + field.name} name=${field.name} label=${labelOf(field.name)} secret=${field.secret} placeholder=${field.defaultValue}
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

/** @param {Props} props */
export function RemoveReceiver({ config, receiver, close }) {
  const find = useCurrent(receiver);
  const uses = (/** @type {any} */ route) => routesTo(route, receiver.name).join(" and ");
  const send = () => config.save(async ({ receivers, route }) => {
    const current = await find(receivers);
    if (uses(route)) throw new Error(`It cannot be removed while it is used by ${uses(route)}. Change that under Routes`);
    return { receivers: receivers.filter((one) => one !== current) };
  }, "remove receiver " + receiver.name);
  return html`<${FormDialog} title=${`Remove ${receiver.name}?`} action="Remove" danger send=${send} close=${close}>
    <p>It gets no further notifications from any host.</p>
    ${uses(config.route) && html`<p class="partial">It is used by ${uses(config.route)}. Change that first, under <a href=${href("routes")}>Routes</a>.</p>`}<//>`;
}
