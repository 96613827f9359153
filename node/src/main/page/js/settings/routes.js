// @ts-check
// The routes that send alerts to receivers.
import { html, useState } from "../ui.js";
import { expecting } from "../conflicts.js";
import { DialogButton, FormDialog, isSecondTap } from "../forms.js";
import { may } from "../login.js";
import { ACTIONS, Card, Empty, Heading, Refusal, Table, wrapping } from "../parts.js";
import { href } from "../route.js";
import { count } from "../words.js";
import { useAlertingConfig } from "./alerting-config.js";
import { RouteForm, saveRoot } from "./route-form.js";
import { conditionsOf, locate } from "./route-list.js";

/** @typedef {import("./alerting-config.js").Config} Config */

/** @param {any} route */
const describe = (route) => [
  route.repeat_interval && "repeats every " + route.repeat_interval,
  ...(route.escalate ?? []).map((/** @type {any} */ step) => `escalates to ${step.receiver} after ${step.after}`),
  route.mute_time_intervals && "muted during " + route.mute_time_intervals,
  route.continue === "true" && "then tries the next route",
].filter(Boolean).join("; ");

/** @param {string} name @param {string} options */
const receiverCell = (name, options) => html`<span class="narrow soft">to </span>${name}${options && html`<div class="soft small">${options}</div>`}`;

/** @param {Config} config @param {number} index */
const moveUp = (config, index) => saveRoot(config, (root) => {
  const [above, at] = [index - 1, index].map((place) => locate(config.route.routes, place, root.routes));
  if (above < 0 || at !== above + 1) throw new Error("Nothing was moved, because someone else has changed these routes. This is their order now");
  return { ...root, routes: root.routes.toSpliced(above, 2, root.routes[at], root.routes[above]) };
}, "reorder routes");

export default function Routes() {
  const config = useAlertingConfig();
  const [failure, setFailure] = useState(null);
  const root = config.route ?? {};
  /** @type {any[]} */
  const routes = root.routes ?? [];
  const edit = (/** @type {number} */ index) => (/** @type {() => void} */ close) => html`<${RouteForm} config=${config} index=${index} close=${close} />`;
  const move = (/** @type {number} */ at) => (/** @type {MouseEvent} */ event) => isSecondTap(event) || moveUp(config, at).then(() => setFailure(null), setFailure);
  const rows = routes.map((route, at) => ({ key: at, class: "stacked", "data-route": at, cells: [
    html`<code>${conditionsOf(route)}</code>`,
    receiverCell(route.receiver ?? "the default", [describe(route), route.routes && count(route.routes.length, "nested route")].filter(Boolean).join("; ")),
    html`<div class="row end">${at > 0 && may("admin") && html`<button class="up" onClick=${move(at)}>Move up</button>`}
      <${DialogButton} role="admin" class="edit" label="Edit" dialog=${edit(at)} />
      <${DialogButton} role="admin" class="danger" label="Remove" dialog=${(/** @type {() => void} */ close) => html`<${RemoveRoute} config=${config} index=${at} close=${close} />`} /></div>`] }));
  rows.push({ class: "stacked", key: -1, "data-route": -1, cells: [routes.length ? "Everything else" : "Every alert", receiverCell(root.receiver ?? "all receivers", describe(root)),
    html`<${DialogButton} role="admin" class="edit" label="Edit" dialog=${edit(-1)} />`] });
  return html`<${Heading} title="Routes" note="An alert takes the first route that matches">
      ${config.receivers.length > 0 && html`<${DialogButton} role="admin" id="add-route" class="main" label="Add a route" dialog=${edit(routes.length)} />`}<//>
    <${Refusal} failure=${failure ?? config.failure} />
    ${config.data && (config.receivers.length ? html`<${Card}><${Table} id="routes" label="Routes" rows=${rows} columns=${[wrapping("Alerts"), wrapping("Receiver"), ACTIONS]} /><//>`
      : html`<${Empty} title="No receivers to route to" action=${html`<a class="button main" href=${href("receivers")}>Add a receiver</a>`} />`)}`;
}

/** @param {{config: Config, index: number, close: () => void}} props */
function RemoveRoute({ config, index, close }) {
  const seen = config.route.routes;
  const [check] = useState(() => expecting("this route", seen[index]));
  const send = () => saveRoot(config, (root) => {
    const at = locate(seen, index, root.routes);
    check(root.routes[at]);
    return { ...root, routes: root.routes.toSpliced(at, 1) };
  }, "remove a route");
  return html`<${FormDialog} title="Remove this route?" action="Remove" danger send=${send} close=${close}>
    <p class="wrap">It sends <code>${conditionsOf(seen[index])}</code> to <b>${seen[index].receiver ?? "the default receiver"}</b>. Those alerts then take the next route that matches.</p><//>`;
}
