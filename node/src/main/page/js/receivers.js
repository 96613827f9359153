// @ts-check
// Notification receivers: their delivery status, a test message, and adding, editing and removing them.
import { html, useState } from "./ui.js";
import { post, useGet } from "./api.js";
import { DialogButton } from "./forms.js";
import { may } from "./login.js";
import { ACTIONS, Card, Empty, Heading, Refusal, Table, Tag, When, number, optional, wrapping } from "./parts.js";
import { href } from "./route.js";
import { useAlertingConfig } from "./settings/alerting-config.js";
import { ReceiverForm, RemoveReceiver } from "./settings/receiver-form.js";

/** @typedef {{name: string, type: string, state: string, error: string, fingerprint: string, queued: number, sent: string, failed: string, lastSentAt?: string}} Receiver */

const LEVELS = { ok: "ok", failing: "bad" };
/** The node waits two minutes for a receiver. */
const TEST_SECONDS_MAX = 130;

export default function Receivers() {
  const { data, failure, reload } = useGet("receivers", {}, { refreshSeconds: 2 });
  const config = useAlertingConfig();
  /** @type {Receiver[]} */
  const receivers = data?.receivers ?? [];
  const rows = receivers.map((one) => ({ key: one.name, class: "stacked", "data-receiver": one.name, cells: [
    html`<b>${one.name}</b> <span class="soft">${one.type}</span>`, html`<${Tag} level=${LEVELS[one.state]}>${one.state}<//> <span class="wrap">${one.error}</span>`,
    one.queued, one.sent, one.failed, one.lastSentAt ? html`<${When} time=${one.lastSentAt} />` : "–",
    html`<${Actions} key=${one.fingerprint} name=${one.name} fingerprint=${one.fingerprint} config=${config} reload=${reload} />`] }));
  return html`<${Heading} title="Receivers" note="Where notifications go">
      ${config.data && html`<${DialogButton} role="admin" id="add-receiver" class="main" label="Add a receiver" dialog=${(/** @type {() => void} */ close) => html`<${ReceiverForm} config=${config} close=${close} />`} />`}<//>
    <${Refusal} failure=${failure ?? config.failure} />
    ${data?.warnings.map((/** @type {string} */ warning) => html`<p class="partial" key=${warning}>◐ ${warning}</p>`)}
    ${data && (rows.length ? html`<${Card} id="receivers"><${Table} label="Receivers" rows=${rows}
        columns=${[wrapping("Receiver"), "State", number("Queued", "optional"), number("Sent", "optional"), number("Failed", "optional"), optional("Last sent"), ACTIONS]} />
      <p class="soft small">Counted on ${data.source} since it started. <a href=${href("routes")}>Routes</a> decide which alerts each one gets.</p><//>`
      : html`<${Empty} title="Nobody is notified">Alerts go only to the log. An admin can add e-mail, SMS, chat, a pager or a webhook here; the whole mesh then uses it.<//>`)}`;
}

/** @param {{name: string, fingerprint: string, config: import("./settings/alerting-config.js").Config, reload: () => void}} props */
function Actions({ name, fingerprint, config, reload }) {
  const [test, setTest] = useState({ busy: false, result: "" });
  const receiver = config.receivers.find((one) => one.name === name);
  const send = async () => {
    setTest({ busy: true, result: "Sending…" });
    const result = await post("test-receiver", { name }, TEST_SECONDS_MAX).then((reply) => (reply.delivered ? "Delivered" : "Failed: " + reply.error), (refused) => refused.message);
    setTest({ busy: false, result });
    reload();
  };
  const dialog = (/** @type {any} */ Form) => (/** @type {() => void} */ close) => html`<${Form} ...${{ config, receiver, fingerprint, close }} />`;
  return html`<div class="row end"><span class="wrap" role="status">${test.result}</span>
    ${may("operator") && html`<button disabled=${test.busy} aria-label=${"Send test to " + name} onClick=${send}>Send test</button>`}
    ${receiver && html`<${DialogButton} role="admin" class="edit" label="Edit" dialog=${dialog(ReceiverForm)} />
      <${DialogButton} role="admin" class="danger" label="Remove" dialog=${dialog(RemoveReceiver)} />`}</div>`;
}
