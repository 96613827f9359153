// @ts-check
// Adds or edits a route. Settings that the form does not show, such as nested routes, are kept.
import { html, useState } from "../ui.js";
import { expecting, isSame } from "../conflicts.js";
import { Checkbox, FormDialog, Input, Select, linesOf } from "../forms.js";
import { withoutEmpty } from "./alerting-config.js";
import { locate, matchersOf } from "./route-list.js";

/** @typedef {import("./alerting-config.js").Config} Config */
/** @typedef {import("../forms.js").Fields} Fields */

const NOBODY = ["log", "nobody (only the log)"];

/** @param {Config} config @param {(root: any) => object} change of the default route, which holds the others @param {string} comment */
export const saveRoot = (config, change, comment) => config.save((current) => {
  const route = withoutEmpty(change({ routes: [], ...current.route }));
  return { route: Object.keys(route).length ? route : undefined };
}, comment);

/** A route as the fields of the form. @param {any} route @returns {Fields} */
const formOf = (route) => ({
  matchers: matchersOf(route).join("\n"), receiver: route.receiver ?? "", group_wait: route.group_wait ?? "", repeat_interval: route.repeat_interval ?? "",
  escalate_to: route.escalate?.[0]?.receiver ?? "", escalate_after: route.escalate?.[0]?.after ?? "15m", continue: route.continue === "true" ? "on" : "",
});

/** @param {any} route @param {Fields} edited @param {string} [inherited] the receiver that it has if it names none */
function withFields(route, edited, inherited) {
  const form = { ...formOf(route), ...edited };
  const [first, ...laterSteps] = route.escalate ?? [];
  if (form.escalate_to && !(form.receiver || inherited)) throw new Error("receiver: choose one receiver, so that another can be notified after it");
  if (form.escalate_to && form.escalate_to === (form.receiver || inherited)) throw new Error("escalate_to: it gets these alerts already. Choose another receiver, or set repeat_interval");
  return withoutEmpty({
    ...route, matchers: linesOf(form.matchers), receiver: form.receiver, group_wait: form.group_wait, repeat_interval: form.repeat_interval, continue: form.continue && "true",
    escalate: [...(form.escalate_to ? [{ ...first, after: form.escalate_after, receiver: form.escalate_to }] : []), ...laterSteps],
  });
}

/** @param {{config: Config, index: number, close: () => void}} props -1 is the default route; the number of routes adds one */
export function RouteForm({ config, index, close }) {
  /** @type {any[]} */
  const seen = config.route?.routes ?? [];
  const isRoot = index < 0, isNew = index === seen.length;
  const shown = formOf((isRoot ? config.route : seen[index]) ?? {});
  const names = config.receivers.map(({ name }) => [name, name]);
  const needsDefault = !isRoot && !config.route?.receiver;
  const [check] = useState(() => expecting("this route", shown));
  /** @type {import("../forms.js").Send} */
  const send = (form, { edited }) => saveRoot(config, (root) => {
    if (isRoot) {
      check(formOf(root));
      if (root.routes.length && edited.receiver === "") throw new Error("receiver: choose one receiver, because other routes exist");
      return withFields(root, edited);
    }
    const receiver = root.receiver ?? form.fallback;
    if (isNew) {
      const added = withFields({}, form, receiver);
      if (root.routes.some((/** @type {any} */ route) => isSame(route, added))) throw new Error("This route exists already");
      return { ...root, receiver, routes: [...root.routes, added] };
    }
    const at = locate(seen, index, root.routes);
    check(root.routes[at] && formOf(root.routes[at]));
    return { ...root, receiver, routes: root.routes.with(at, withFields(root.routes[at], edited, receiver)) };
  }, isRoot ? "edit the default route" : "edit routes");
  return html`<${FormDialog} title=${isRoot ? "Default route" : isNew ? "Add a route" : "Edit route"} action="Save" send=${send} close=${close}>
    ${!isRoot && html`<${Input} label="Alerts that match all of" name="matchers" multiline placeholder="severity=critical" value=${shown.matchers}
      hint="One per line, such as severity=critical, team=web or service=~pay.*" />`}
    <${Select} label="Send to" name="receiver" value=${isNew ? names[0][0] : shown.receiver} options=${[["", isRoot ? "all receivers" : "the default receiver"], ...names, NOBODY]} />
    ${needsDefault && html`<${Select} label="Send all other alerts to" name="fallback" options=${[...names, NOBODY]} />`}
    <div class="pair"><${Input} label="Wait before the first message" name="group_wait" placeholder="5s" value=${shown.group_wait} />
      <${Input} label="Repeat until acknowledged every" name="repeat_interval" placeholder="such as 4h" value=${shown.repeat_interval} /></div>
    <div class="pair"><${Select} label="If not acknowledged, also notify" name="escalate_to" value=${shown.escalate_to} options=${[["", "nobody"], ...names]} />
      <${Input} label="After" name="escalate_after" data-setting="after" value=${shown.escalate_after} /></div>
    ${!isRoot && html`<${Checkbox} label="Also try the routes below" name="continue" checked=${Boolean(shown.continue)} />`}
  <//>`;
}
