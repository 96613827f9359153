// @ts-check
// Notification receivers: their delivery status, and a button that sends a test message.
import { html, useState } from "./ui.js";
import { post, useGet } from "./api.js";
import { Refusal, When } from "./parts.js";

/** @typedef {{name: string, type: string, state: string, error: string, queued: number, sent: string, failed: string, lastSentAt?: string}} Receiver */

/** @type {Record<string, string>} */
const LEVELS = { ok: "ok", failing: "bad" };

export default function Receivers() {
  const { data, failure, reload } = useGet("receivers", {}, { refreshSeconds: 5 });
  /** @type {Receiver[]} */
  const receivers = data?.receivers ?? [];
  /** @type {string[]} */
  const warnings = data?.warnings ?? [];
  return html`<section class="card stack" id="receivers">
    <h1>Receivers</h1>
    <${Refusal} failure=${failure} />
    ${warnings.map((warning) => html`<p class="warn" key=${warning}>${warning}</p>`)}
    ${data && !receivers.length && html`<p class="soft">Alerts go only to the log. Add e-mail, SMS, chat or a pager under <code>alerting.receivers</code> in the configuration.</p>`}
    ${receivers.length > 0 && html`<div class="scroll"><table>
      <thead><tr><th>Name</th><th>Type</th><th>State</th><th class="number">Queued</th><th class="number">Sent</th><th class="number">Failed</th><th>Last sent</th><th>Test</th></tr></thead>
      <tbody>${receivers.map((receiver) => html`<${Row} key=${receiver.name} receiver=${receiver} reload=${reload} />`)}</tbody>
    </table></div>
    <p class="soft small">Counted on ${data.source} since it started.</p>`}
  </section>`;
}

/** @param {{receiver: Receiver, reload: () => void}} props */
function Row({ receiver, reload }) {
  const [test, setTest] = useState({ busy: false, result: "" });
  const send = async () => {
    setTest({ busy: true, result: "Sending…" });
    const result = await post("test-receiver", { name: receiver.name }).then(
      (reply) => (reply.delivered ? "Delivered" : "Failed: " + reply.error),
      (refused) => refused.message,
    );
    setTest({ busy: false, result });
    reload();
  };
  return html`<tr data-receiver=${receiver.name}>
    <td><b>${receiver.name}</b></td>
    <td>${receiver.type}</td>
    <td style=${{ whiteSpace: "normal" }}><span class="badge"><b class=${LEVELS[receiver.state]}>${receiver.state}</b></span> ${receiver.error}</td>
    <td class="number">${receiver.queued}</td>
    <td class="number">${receiver.sent}</td>
    <td class="number">${receiver.failed}</td>
    <td>${receiver.lastSentAt ? html`<${When} time=${receiver.lastSentAt} />` : "–"}</td>
    <td style=${{ whiteSpace: "normal" }}><button disabled=${test.busy} aria-label="Send test to ${receiver.name}" onClick=${send}>Send test</button> <span role="status">${test.result}</span></td>
  </tr>`;
}
