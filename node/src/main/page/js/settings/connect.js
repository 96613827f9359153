// @ts-check
// An application's OpenTelemetry settings, and confirmation when its first trace arrives.
import { html, useState } from "../ui.js";
import { post, useGet } from "../api.js";
import { Checkbox, Input } from "../forms.js";
import { status } from "../live.js";
import { may } from "../login.js";
import { nowMillis } from "../node-clock.js";
import { Card, Heading, Refusal, Snippet } from "../parts.js";
import { href } from "../route.js";
import { clock } from "../words.js";

const RECENT_SECONDS = 300;
const SENDERS_MAX = 3;

/** @param {string} value */
const shellWord = (value) => (/^[\w@%+=:,./-]+$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`);

export default function Connect() {
  const [{ service, settings, failure, busy }, setState] = useState({});
  const submit = (/** @type {any} */ event) => {
    event.preventDefault();
    const name = event.target.elements.service.value;
    setState({ busy: true });
    post("connect-application", { service: name, remote: event.target.elements.remote.checked })
      .then((reply) => setState({ service: name, settings: reply }), (refused) => setState({ failure: refused }));
  };
  return html`<${Heading} title="Connect an application" /><div class="stack steps">
    <${Card} title="Name it">${may("admin") ? html`<form class="stack" onSubmit=${submit}>
        <div class="filters"><${Input} label="Service name" name="service" required placeholder="checkout" /><button class="main" id="get-settings" disabled=${busy}>Get its settings</button></div>
        <${Checkbox} name="remote" label=${`It runs in a container, or on another host than ${status.value?.node.name ?? "this one"}`} /></form>`
      : html`<p class="soft">This needs the admin role. An admin gets the settings here or with <code>gossamer connect SERVICE</code>.</p>`}<${Refusal} failure=${failure} /><//>
    <${Card} title="Start it with these settings">${settings ? html`<${Settings} settings=${settings} />` : html`<p class="soft">Any OpenTelemetry SDK or agent reads them from its environment.</p>`}<//>
    <${Card} title="Send it a request"><div class="stack" role="status" id="confirmation">${service ? html`<${Confirmation} key=${service} service=${service} />` : html`<p class="soft">Its first trace appears here.</p>`}</div><//></div>`;
}

/** @param {{settings: any}} props */
function Settings({ settings: { variables, tokenName, caPem, notes } }) {
  return html`<${Snippet} id="otel-settings" text=${variables.map((/** @type {any} */ { name, value }) => `export ${name}=${shellWord(value)}`).join("\n")} />
    ${caPem && html`<div><a class="button" download="gossamer-ca.pem" href=${"data:application/x-pem-file," + encodeURIComponent(caPem)}>Download gossamer-ca.pem</a></div>`}
    ${tokenName && html`<p class="soft small wrap">The ingest token “${tokenName}” is shown only now. You can revoke it under <a href=${href("tokens")}>Tokens</a>.</p>`}
    ${notes.map((/** @type {string} */ note) => html`<p class="soft small wrap">${note}</p>`)}`;
}

/** @param {{service: string}} props */
function Confirmation({ service }) {
  const [arrived, setArrived] = useState(null);
  const search = useGet(arrived ? null : "traces", { service, lookback_seconds: RECENT_SECONDS, limit: 1 }, { refreshSeconds: 2 });
  const ingest = useGet(arrived ? null : "ingest-status", {}, { refreshSeconds: 4 });
  const trace = arrived ?? search.data?.traces[0];
  if (trace && !arrived) setArrived(trace);
  if (trace) return html`<p class="confirmed">✓ Traces of ${service} are arriving. <a href=${href("trace", [trace.traceId])}>Open the latest</a></p>`;
  const refused = (ingest.data?.refusedSenders ?? []).filter((/** @type {any} */ one) => nowMillis() - Date.parse(one.last) < RECENT_SECONDS * 1000).slice(0, SENDERS_MAX);
  return html`<p class="soft wrap">Waiting for a trace of ${service}. This page updates by itself.</p><${Refusal} failure=${search.failure} />
    ${refused.map((/** @type {any} */ one) => html`<p class="refused">This host refused ${one.sender} at ${clock(one.last)}: ${one.message}</p>`)}
    ${ingest.data?.problems.map((/** @type {string} */ problem) => html`<p class="partial">◐ ${problem}</p>`)}`;
}
