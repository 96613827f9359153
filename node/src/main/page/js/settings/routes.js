// @ts-check
// The routes that send alerts to receivers. Settings that the form does not show, such as nested routes, are kept.
import { html, useState } from "../ui.js";
import { Checkbox, DialogButton, FormDialog, Input, Select, linesOf } from "../forms.js";
import { may } from "../login.js";
import { ACTIONS, Card, Empty, Heading, Refusal, Table, wrapping } from "../parts.js";
import { href } from "../route.js";
import { count } from "../words.js";
import { useAlertingConfig, withoutEmpty } from "./alerting-config.js";

/** @typedef {import("./alerting-config.js").Config} Config */

const NOBODY = ["log", "nobody (only the log)"];

/** @param {any} route @returns {string[]} */
const matchersOf = (route) => [route.matchers ?? []].flat();

/** @param {any} route @returns {string[]} also those written as `match` and `match_re` */
const conditionsOf = (route) => [...matchersOf(route), ...Object.entries(route.match ?? {}).map((pair) => pair.join("=")), ...Object.entries(route.match_re ?? {}).map((pair) => pair.join("=~"))];

/** @param {any} route */
const describe = (route) => [
  route.repeat_interval && "repeats every " + route.repeat_interval,
  ...(route.escalate ?? []).map((/** @type {any} */ step) => `escalates to ${step.receiver} after ${step.after}`),
  route.mute_time_intervals && "muted during " + route.mute_time_intervals,
  route.continue === "true" && "then tries the next route",
].filter(Boolean).join("; ");

/** @param {string} name @param {string} options */
const receiverCell = (name, options) => html`${name}${options && html`<div class="soft small">${options}</div>`}`;

/** @param {Config} config @param {object} changes to the default route @param {string} comment */
function saveRoot(config, changes, comment) {
  const route = withoutEmpty({ ...config.route, ...changes });
  return config.save({ route: Object.keys(route).length ? route : undefined }, comment);
}

export default function Routes() {
  const config = useAlertingConfig();
  const [failure, setFailure] = useState(null);
  const root = config.route ?? {};
  /** @type {any[]} */
  const routes = root.routes ?? [];
  const edit = (/** @type {number} */ index) => (/** @type {() => void} */ close) => html`<${RouteForm} config=${config} index=${index} close=${close} />`;
  const moveUp = (/** @type {number} */ at) => saveRoot(config, { routes: routes.toSpliced(at - 1, 2, routes[at], routes[at - 1]) }, "reorder routes").then(() => setFailure(null), setFailure);
  const rows = routes.map((route, at) => ({ key: at, "data-route": at, cells: [
    html`<code>${conditionsOf(route).join(", ") || "every alert"}</code>`,
    receiverCell(route.receiver ?? "the default", [describe(route), route.routes && count(route.routes.length, "nested route")].filter(Boolean).join("; ")),
    html`<div class="row end">${at > 0 && may("admin") && html`<button onClick=${() => moveUp(at)}>Move up</button>`}
      <${DialogButton} role="admin" class="edit" label="Edit" dialog=${edit(at)} />
      <${DialogButton} role="admin" class="danger" label="Remove" dialog=${(/** @type {() => void} */ close) => html`<${FormDialog} title="Remove this route?" action="Remove" danger close=${close}
        send=${() => saveRoot(config, { routes: routes.toSpliced(at, 1) }, "remove a route")}><p>Its alerts take the next route that matches, or the default.</p><//>`} /></div>`] }));
  rows.push({ key: -1, "data-route": -1, cells: [routes.length ? "Everything else" : "Every alert", receiverCell(root.receiver ?? "all receivers", describe(root)),
    html`<${DialogButton} role="admin" class="edit" label="Edit" dialog=${edit(-1)} />`] });
  return html`<${Heading} title="Routes" note="An alert takes the first route that matches">
      ${config.receivers.length > 0 && html`<${DialogButton} role="admin" id="add-route" class="main" label="Add a route" dialog=${edit(routes.length)} />`}<//>
    <${Refusal} failure=${failure ?? config.failure} />
    ${config.data && (config.receivers.length ? html`<${Card}><${Table} id="routes" label="Routes" rows=${rows} columns=${[wrapping("Alerts"), wrapping("Receiver"), ACTIONS]} /><//>`
      : html`<${Empty} title="No receivers to route to" action=${html`<a class="button main" href=${href("receivers")}>Add a receiver</a>`} />`)}`;
}

/** @param {{config: Config, index: number, close: () => void}} props -1 is the default route; the number of routes adds one */
function RouteForm({ config, index, close }) {
  const isRoot = index < 0;
  /** @type {any[]} */
  const routes = config.route?.routes ?? [];
  const route = (isRoot ? config.route : routes[index]) ?? {};
  const names = config.receivers.map(({ name }) => [name, name]);
  const [first, ...laterSteps] = route.escalate ?? [];
  const needsDefault = !isRoot && !config.route?.receiver;
  const send = (/** @type {Record<string, string>} */ form) => {
    const changes = {
      receiver: form.receiver, group_wait: form.group_wait.trim(), repeat_interval: form.repeat_interval.trim(),
      escalate: [...(form.escalate_to ? [{ ...first, after: form.escalate_after.trim(), receiver: form.escalate_to }] : []), ...laterSteps],
    };
    if (isRoot) return saveRoot(config, changes, "edit the default route");
    const edited = withoutEmpty({ ...route, ...changes, matchers: linesOf(form.matchers), continue: form.continue ? "true" : "" });
    return saveRoot(config, { ...(needsDefault && { receiver: form.fallback }), routes: routes.toSpliced(index, 1, edited) }, "edit routes");
  };
  return html`<${FormDialog} title=${isRoot ? "Default route" : routes[index] ? "Edit route" : "Add a route"} action="Save" send=${send} close=${close}>
    ${!isRoot && html`<${Input} label="Alerts that match all of" name="matchers" multiline placeholder="severity=critical" value=${matchersOf(route).join("\n")}
      hint="One per line, such as severity=critical, team=web or service=~pay.*" />`}
    <${Select} label="Send to" name="receiver" value=${route.receiver ?? (isRoot || routes[index] ? "" : names[0][0])} options=${[["", isRoot ? "all receivers" : "the default receiver"], ...names, NOBODY]} />
    ${needsDefault && html`<${Select} label="Send all other alerts to" name="fallback" options=${[...names, NOBODY]} />`}
    <div class="pair"><${Input} label="Wait before the first message" name="group_wait" placeholder="5s" value=${route.group_wait} />
      <${Input} label="Repeat until acknowledged every" name="repeat_interval" placeholder="such as 4h" value=${route.repeat_interval} /></div>
    <div class="pair"><${Select} label="If not acknowledged, also notify" name="escalate_to" value=${first?.receiver ?? ""} options=${[["", "nobody"], ...names]} />
      <${Input} label="After" name="escalate_after" value=${first?.after ?? "15m"} /></div>
    ${!isRoot && html`<${Checkbox} label="Also try the routes below" name="continue" checked=${route.continue === "true"} />`}
  <//>`;
}
