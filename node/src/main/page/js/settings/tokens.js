// @ts-check
// Creates, lists and revokes API tokens.
import { html, useEffect, useSignals, useState } from "../ui.js";
import { post } from "../api.js";
import { DialogButton, FormDialog, Input, Select } from "../forms.js";
import { answeredAt } from "../live.js";
import { may, session, userName } from "../login.js";
import { ACTIONS, Card, Empty, Heading, Refusal, Snippet, Table, Tag, optional, wrapping } from "../parts.js";
import { clock } from "../words.js";

const ROLES = { reader: "reader: see everything", operator: "operator: also acknowledge, silence, drain and edit targets", ingest: "ingest: only send telemetry", admin: "admin: everything" };
const LIFETIMES = [["86400", "After 1 day"], ["2592000", "After 30 days"], ["31536000", "After 1 year"], ["0", "Never"]];

export default function Tokens() {
  useSignals(answeredAt);
  const [created, setCreated] = useState(null);
  const [{ data, failure }, setList] = useState({});
  const reload = () => void post("list-tokens", {}).then((reply) => setList({ data: reply }), (refused) => setList((/** @type {object} */ old) => ({ ...old, failure: refused })));
  const signedIn = may("admin") && Boolean(userName());
  useEffect(() => void (signedIn && reload()), [signedIn, answeredAt.value]);
  const create = async (/** @type {Record<string, string>} */ { name, role, ttl }) => {
    setCreated(await post("create-token", { name, role, ttlSeconds: Number(ttl) }));
    reload();
  };
  const withdrawn = data?.tokens.some((/** @type {any} */ token) => token.id === created?.info.id && token.state !== "active");
  const rows = (data?.tokens ?? []).map((/** @type {any} */ token) => ({ key: token.id, class: "stacked", "data-token": token.name, cells: [
    html`<b>${token.name}</b>`, token.role, html`<${Tag} level=${token.state === "active" ? "ok" : "unknown"}>${token.state}<//>`,
    `${clock(token.createdAt)} by ${token.createdBy}`, token.expiresAt ? clock(token.expiresAt) : "never",
    token.state === "active" && html`<${DialogButton} role="admin" class="danger" label="Revoke" dialog=${(/** @type {() => void} */ close) => html`
      <${FormDialog} title=${`Revoke ${token.name}?`} action="Revoke" danger close=${close} send=${() => post("revoke-token", { name: token.id }).then(reload)}>
        <p>Whoever uses it is refused from now on. This cannot be undone.</p>
        ${session.value.principal === "token:" + token.name && html`<p class="partial">You are signed in with this token, so this signs you out.</p>`}<//>`} />`] }));
  return html`<${Heading} title="Tokens" note="For people, scripts and applications">
      ${signedIn && html`<${DialogButton} role="admin" id="create-token" class="main" label="Create a token" dialog=${(/** @type {() => void} */ close) => html`
        <${FormDialog} title="Create a token" action="Create" send=${create} close=${close}>
          <${Input} label="Name" name="name" required /><${Select} label="Role" name="role" options=${ROLES} /><${Select} label="Expires" name="ttl" value="2592000" options=${LIFETIMES} /><//>`} />`}<//>
    <${Refusal} failure=${failure} />
    ${created && !withdrawn && html`<${Card} title=${`Token ${created.info.name}: copy it now, it is not shown again`}><${Snippet} id="new-token" text=${created.token} /><//>`}
    ${rows.length ? html`<${Card}><${Table} label="Tokens" rows=${rows} columns=${[wrapping("Name"), "Role", "State", optional("Created"), optional("Expires"), ACTIONS]} /><//>`
      : data ? html`<${Empty} title="No tokens yet">Give each person and application its own, so that you can revoke one alone.<//>`
        : session.value && !signedIn && (userName() ? html`<${Empty} title="Tokens need the admin role" />`
          : html`<${Empty} title="Authentication is off">Create the first token with <code>gossamer token create</code> on a host, then set <code>api.authentication</code> and sign in.<//>`)}`;
}
