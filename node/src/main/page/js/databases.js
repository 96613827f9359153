// @ts-check
// The connected databases of one host or one service: their state, and the statements that took their time in the shared range.
import { html, useState } from "./ui.js";
import { useGet } from "./api.js";
import { Card, Facts, Refusal, Table, Unreached, number, wrapping } from "./parts.js";
import { refreshOf, sinceUntil } from "./time-range.js";
import { bytes, clock, count, percent, span } from "./words.js";

const LISTED = 10;

/** @param {number | undefined} mean */
const sessions = (mean) => (mean === undefined ? "–" : mean > 0 && mean < 0.01 ? "<0.01" : mean.toFixed(2));

/** @param {{lock: any}} props */
function Lock({ lock: { waiting, holder, guessed } }) {
  return html`<p class="partial">${count(waiting, "session")} waiting for a lock. ${!holder ? "The server does not say who holds it."
    : html`${guessed ? "Likely holder" : "Holder"}: session ${holder.id} of ${holder.user} from ${holder.address}, ${holder.state} since ${clock(holder.since)}${holder.statement && html`: <code>${holder.statement}</code>`}`}</p>`;
}

/** @param {{database: any}} props */
function Database({ database }) {
  const { name, node, problem, connections, connectionsLimit, clients, replica, slot, transactionIdsUsed, lock, statements, sampledSeconds } = database;
  const [all, setAll] = useState(false);
  return html`<${Card} title=${`Inside ${name} on ${node}`}
    aside=${statements.length > LISTED && html`<button onClick=${() => setAll(!all)}>${all ? "Show fewer" : "Show all"}</button>`}>
    ${problem && html`<p class="refused">${problem}.</p>`}${lock && html`<${Lock} lock=${lock} />`}
    ${connections !== undefined && html`<${Facts} list=${[
      ["Connections", `${connections} of ${connectionsLimit}: ` + clients.map((/** @type {any} */ one) => `${one.user} from ${one.address} (${one.connections})`).join(", ")],
      ["Replica", replica && replica.state + (replica.error ? `, error ${replica.error}` : "") + (replica.lagSeconds ? `, ${span(replica.lagSeconds)} behind` : "")],
      ["Retained WAL", slot && `${bytes(Number(slot.retainedBytes))} for ${slot.name}`],
      ["Transaction ids", transactionIdsUsed !== undefined && percent(transactionIdsUsed) + " used"]]} />`}
    ${statements.length > 0 ? html`<${Table} label=${`Statements of ${name} on ${node}`} columns=${[wrapping("Statement"), number("Time", "optional"), number("Sessions"), number("Usual")]}
        rows=${statements.slice(0, all ? undefined : LISTED).map((/** @type {any} */ one) => ({ key: one.text,
          cells: [html`<code>${one.text}</code>`, span(one.seconds), sessions(one.sessions), sessions(one.usualSessions)] }))} />
      <p class="soft small">The mean number of sessions that ran each statement, in ${span(sampledSeconds)} of samples and in the 24 hours before this range.</p>`
      : html`<p class="soft small">${sampledSeconds > 0 ? "No sample found a statement running." : "No samples in this time range."}</p>`}<//>`;
}

/** Draws nothing where no database is connected. @param {{node?: string, name?: string, range: import("./time-range.js").Range}} props */
export function Databases({ node, name, range }) {
  const { data, failure } = useGet("databases", { node, statements: true, ...sinceUntil(range) }, refreshOf(range));
  const shown = (data?.databases ?? []).filter((/** @type {any} */ one) => !name || [one.name, `${one.name} on ${one.node}`].includes(name));
  return Boolean(failure || shown.length || data?.unreached.length) && html`<div class="stack" id="databases"><${Refusal} failure=${failure} /><${Unreached} nodes=${data?.unreached} />
    ${shown.map((/** @type {any} */ one) => html`<${Database} key=${one.node + one.socket} database=${one} />`)}</div>`;
}
