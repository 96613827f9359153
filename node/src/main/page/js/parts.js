// Small pieces that several views draw.
import { html, useEffect, useRef, useState } from "./ui.js";
import { Icon } from "./icons.js";
import { setQuery } from "./route.js";
import { clock, ago, stateOf } from "./words.js";

/** A state as shape and word; the colour only repeats it. */
export function State({ name }) {
  const state = stateOf(name);
  return html`<span class=${"state " + state.level}><b aria-hidden="true">${state.shape}</b> ${state.word}</span>`;
}

export function Badge({ children }) {
  return html`<span class="badge">${children}</span>`;
}

/** A node's sentence, with what it puts in backticks as code. */
export function Prose({ text }) {
  return text.split("`").map((part, at) => (at % 2 ? html`<code>${part}</code>` : part));
}

/** Both: how long ago for a glance, the time of day for the log. */
export function When({ time }) {
  return html`<time datetime=${new Date(time).toISOString()} title=${new Date(time).toString()}>${clock(time)} <span class="soft">(${ago(time)})</span></time>`;
}

export function Refusal({ failure }) {
  return failure
    ? html`<div class="refused" role="alert">${failure.message.replace(/\.$/, "")}${failure.hint ? ". " + failure.hint[0].toUpperCase() + failure.hint.slice(1) : ""}.</div>`
    : null;
}

/** Names and values; those that are not known are left out. */
export function Facts({ list }) {
  const shown = list.filter(([, value]) => value !== undefined && value !== null && value !== false && value !== "");
  return html`<dl class="facts-list">${shown.map(([name, value]) => [html`<dt>${name}</dt>`, html`<dd>${value}</dd>`])}</dl>`;
}

export const SHAPES = { ok: "●", warn: "◐", bad: "▲", unknown: "○" };

/** A short status on a tinted background. */
export function Tag({ level = "unknown", children }) {
  return html`<span class=${"tag " + level}><span aria-hidden="true">${SHAPES[level]} </span>${children}</span>`;
}

/** A view's title, with its controls at the right. */
export function Heading({ title, note, children }) {
  return html`<div class="bar apart"><div class="bar"><h1>${title}</h1>${note && html`<span class="soft">${note}</span>`}</div><div class="row">${children}</div></div>`;
}

export function Card({ title, aside, id, children }) {
  return html`<section class="card stack" id=${id}>${title && html`<div class="bar apart"><h2>${title}</h2>${aside}</div>`}${children}</section>`;
}

/**
 * A column is a label, or {label, class, header}. The class is for example "number", or "optional", which a phone leaves out. The cells of
 * a header column name their rows. A row is {key, cells} and attributes.
 */
export function Table({ label, id, columns, rows }) {
  const cell = (content, at) => (columns[at].header ? html`<th scope="row">${content}</th>` : html`<td class=${columns[at].class}>${content}</td>`);
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${label}><table id=${id}>
    <thead><tr>${columns.map((column) => html`<th class=${column.class}>${column.label ?? column}</th>`)}</tr></thead>
    <tbody>${rows.map(({ cells, ...attributes }) => html`<tr ...${attributes}>${cells.map(cell)}</tr>`)}</tbody>
  </table></div>`;
}

export const number = (label, more = "") => ({ label, class: "number " + more });
export const optional = (label) => ({ label, class: "optional" });
export const wrapping = (label, more = "") => ({ label, class: "wrap " + more });
export const unbroken = (label) => ({ label, class: "nowrap" });
export const rowHeader = (label) => ({ label, header: true });
export const ACTIONS = number(html`<span class="hidden">Actions</span>`);

/** Large figures in a row: [label, value, note?]. */
export function Figures({ list }) {
  return html`<div class="figures">${list.map(([label, value, note]) => html`<div class="card"><span class="soft small">${label}</span><b>${value}</b>${note && html`<span class="soft small">${note}</span>`}</div>`)}</div>`;
}

/** What a view shows without data: why, and the next step. */
export function Empty({ title, action, children }) {
  return html`<div class="empty"><h2>${title}</h2>${children && html`<p>${children}</p>`}${action}</div>`;
}

/** A search box bound to one URL parameter. */
export function Filter({ label, name = "filter", query }) {
  return html`<input id="search" type="search" placeholder=${label + "  ( / )"} aria-label=${label} value=${query[name] ?? ""} onInput=${(event) => setQuery({ [name]: event.target.value })} />`;
}

/** A button that opens a panel below it. `panel` gets the function that closes it. */
export function Menu({ id, label, panel }) {
  const [open, setOpen] = useState(false);
  const root = useRef();
  useEffect(() => {
    const dismiss = (event) => (event.type === "keydown" ? event.key === "Escape" : !root.current.contains(event.target)) && setOpen(false);
    const types = open ? ["pointerdown", "focusin", "keydown"] : [];
    types.forEach((type) => addEventListener(type, dismiss));
    return () => types.forEach((type) => removeEventListener(type, dismiss));
  }, [open]);
  return html`<div class="menu" id=${id} ref=${root}><button aria-expanded=${String(open)} onClick=${() => setOpen(!open)}>${label}<${Icon} name="down" /></button>
    ${open && html`<div class="menu-panel">${panel(() => setOpen(false))}</div>`}</div>`;
}

/** Browsers offer the clipboard API only to secure origins, so the older command is tried next. Resolves to whether the text was copied. */
export async function copyText(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    const fill = (event) => {
      event.clipboardData.setData("text/plain", text);
      event.preventDefault();
    };
    document.addEventListener("copy", fill);
    const copied = document.execCommand("copy");
    document.removeEventListener("copy", fill);
    return copied;
  }
}

/** Text to paste elsewhere. If the browser refuses to copy it, it is selected. */
export function Snippet({ text, id }) {
  const [copied, setCopied] = useState(null);
  const place = useRef();
  const copy = async () => ((await copyText(text)) ? setCopied(text) : getSelection().selectAllChildren(place.current));
  return html`<div class="snippet"><pre id=${id} ref=${place}>${text}</pre><button type="button" onClick=${copy}>${copied === text ? "Copied" : "Copy"}</button></div>`;
}

/** Names the nodes that did not answer a query. */
export function Unreached({ nodes = [] }) {
  if (!nodes.length) return null;
  const shown = nodes.slice(0, 5).map((each) => `${each.node.name} (${each.reason})`).join(", ");
  return html`<p class="partial" role="status">◐ <b>Partial result.</b> No answer from ${shown}${nodes.length > 5 ? ` and ${nodes.length - 5} more` : ""}.</p>`;
}
