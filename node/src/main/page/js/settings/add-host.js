// @ts-check
// The line that joins another host, and confirmation when it has.
import { html, useSignals, useState } from "../ui.js";
import { post } from "../api.js";
import { members } from "../live.js";
import { may } from "../login.js";
import { Card, Heading, Refusal, Snippet } from "../parts.js";
import { nodeTo } from "../route.js";

export default function AddHost() {
  useSignals(members);
  const [before] = useState(() => new Set(members.value.map((/** @type {any} */ host) => host.id)));
  const [{ invite, failure }, setState] = useState({});
  const [asService, setAsService] = useState(true);
  const reveal = () => post("invite", {}).then((reply) => setState({ invite: reply }), (refused) => setState({ failure: refused }));
  const joined = members.value.filter((/** @type {any} */ host) => !before.has(host.id));
  return html`<${Heading} title="Add a host" /><div class="stack steps">
    <${Card} title="Install Gossamer on it"><p class="soft">Use the same package or tarball as here. The hosts must reach each other on Gossamer's ports, 7401 to 7405 by default.</p><//>
    <${Card} title="Run this there"><${Refusal} failure=${failure} />
      ${invite ? html`${invite.serviceCommand && html`<div class="metrics"><button aria-pressed=${String(asService)} onClick=${() => setAsService(true)}>As a service</button>
          <button aria-pressed=${String(!asService)} onClick=${() => setAsService(false)}>In the foreground</button></div>`}
        <${Snippet} id="join-line" text=${(asService && invite.serviceCommand) || invite.command} />
        ${invite.containsSecret && html`<p class="partial">This line contains the mesh secret. Whoever has it can join the mesh.</p>`}
        ${invite.notes.map((/** @type {string} */ note) => html`<p class="soft small wrap">${note}</p>`)}`
      : may("admin") ? html`<div><button class="main" id="show-line" onClick=${reveal}>Show the line</button></div>`
        : html`<p class="soft">The line needs the admin role. An admin gets it here or with <code>gossamer invite</code>.</p>`}<//>
    <${Card} title="Wait for it to join"><div class="stack" role="status" id="confirmation">${joined.length
      ? joined.map((/** @type {any} */ host) => html`<p class="confirmed">✓ <a href=${nodeTo(host.name)}>${host.name}</a> joined from ${host.address}.</p>`)
      : html`<p class="soft">Waiting for a new host. This page updates by itself.</p>`}</div><//></div>`;
}
