// @ts-check
// Dialogs that change something. A refused change keeps the dialog open, with what was typed.
import { html, render, useLayoutEffect, useRef, useState } from "./ui.js";
import { explain, unfold, withoutPlace } from "./form-errors.js";
import { refresh } from "./live.js";
import { may } from "./login.js";
import { Refusal } from "./parts.js";

/** @typedef {Record<string, string>} Fields */
/** @typedef {(close: () => void) => any} Dialog */
/**
 * @callback Send
 * @param {Fields} fields
 * @param {{edited: Fields, requestId: string}} more the fields that the user has changed, and an id that is the same in each attempt
 * @returns {Promise<any>}
 */

/** The second click of a double tap can land on something that the first one has moved there. @param {MouseEvent} event */
export const isSecondTap = (event) => event.detail > 1;

/** Draws a dialog outside the view, so that it keeps to what the user saw, whatever a refresh changes or removes. @param {Dialog} dialog */
export function openDialog(dialog) {
  if (document.querySelector("dialog[open]")) return;
  const place = document.body.appendChild(document.createElement("div"));
  const close = () => {
    removeEventListener("hashchange", close);
    render(null, place);
    place.remove();
  };
  addEventListener("hashchange", close);
  render(dialog(close), place);
}

/**
 * A button that opens a dialog. It is left out if the user's role does not allow the change.
 * @param {{role: "operator" | "admin", label: string, dialog: Dialog}} props the rest are attributes of the button
 */
export function DialogButton({ role, label, dialog, ...button }) {
  return may(role) && html`<button ...${button} onClick=${(/** @type {MouseEvent} */ event) => isSecondTap(event) || openDialog(dialog)}>${label}</button>`;
}

/** A box that is not ticked is empty. @param {HTMLFormElement} form @returns {Fields} */
export const fieldsOf = (form) => Object.fromEntries(/** @type {HTMLInputElement[]} */ ([...form.elements]).filter(({ name }) => name)
  .map((field) => [field.name, field.type === "checkbox" && !field.checked ? "" : field.value]));

/**
 * @param {{title: string, action: string, danger?: boolean, send: Send, close: () => void, children?: any}} props
 *   the dialog stays open to show the `warnings` of a reply
 */
export function FormDialog({ title, action, danger, send, close, children }) {
  const dialog = useRef();
  const initial = useRef();
  const [requestId] = useState(() => crypto.getRandomValues(new Uint32Array(4)).join("-"));
  const [state, setState] = useState({});
  useLayoutEffect(() => {
    dialog.current.showModal();
    initial.current = fieldsOf(dialog.current.firstChild);
  }, []);
  useLayoutEffect(() => dialog.current.querySelector(".refused")?.scrollIntoView({ block: "nearest" }), [state]);
  const submit = async (/** @type {any} */ event) => {
    event.preventDefault();
    const form = event.target, fields = fieldsOf(form);
    const edited = Object.fromEntries(Object.entries(fields).filter(([name, value]) => value !== initial.current[name]));
    form.querySelector("[aria-invalid]")?.removeAttribute("aria-invalid");
    setState({ busy: true });
    try {
      const reply = await send(fields, { edited, requestId });
      refresh();
      if (reply?.warnings?.length) setState({ warnings: reply.warnings.map(withoutPlace) });
      else dialog.current?.close();
    } catch (refused) {
      const { field, ...failure } = explain(refused, form, action);
      if (field) {
        unfold(field);
        field.setAttribute("aria-invalid", "true");
        field.focus();
      }
      setState({ failure });
    }
  };
  const ignoreSecondTap = (/** @type {MouseEvent} */ event) => isSecondTap(event) && event.preventDefault();
  return html`<dialog ref=${dialog} onClose=${close} aria-labelledby="form-title"><form onSubmit=${submit} onInvalidCapture=${(/** @type {any} */ event) => unfold(event.target)}>
    <h2 id="form-title">${title}</h2>
    ${state.warnings ? html`<p class="confirmed" role="status">Saved.</p>${state.warnings.map((/** @type {string} */ text) => html`<p class="partial">${text}</p>`)}` : children}
    <${Refusal} failure=${state.failure} />
    <div class="row actions"><button type="button" onClick=${(/** @type {MouseEvent} */ event) => isSecondTap(event) || dialog.current.close()}>${state.warnings ? "Close" : "Cancel"}</button>
      ${!state.warnings && html`<button class=${danger ? "main danger" : "main"} type="submit" disabled=${state.busy} onClick=${ignoreSecondTap}>${action}</button>`}</div>
  </form></dialog>`;
}

/**
 * A line loses the spaces around it, unless it is a secret. `data-setting` is its name in the node's messages, if that is not `name`.
 * @param {{label: string, value?: string | number, hint?: string, multiline?: boolean, secret?: boolean}} props the rest are attributes of the input
 */
export function Input({ label, value = "", hint, multiline, secret, ...input }) {
  const [initial] = useState(String(value));
  const trim = (/** @type {any} */ { target }) => multiline || secret || (target.value = target.value.trim());
  return html`<label class="field">${label}<${multiline ? "textarea" : "input"} autocomplete="off" spellcheck=${false} defaultValue=${initial} data-label=${label} onChange=${trim} ...${input} />
    ${hint && html`<span>${hint}</span>`}</label>`;
}

/** @param {{label: string, name: string, value?: string, options: Fields | string[][], onPick?: (value: string) => void}} props */
export function Select({ label, name, value, options, onPick }) {
  const entries = Array.isArray(options) ? options : Object.entries(options);
  const [chosen, setChosen] = useState(value ?? entries[0]?.[0]);
  const pick = (/** @type {any} */ event) => {
    setChosen(event.target.value);
    onPick?.(event.target.value);
  };
  return html`<label class="field">${label}<select name=${name} data-label=${label} value=${chosen} onChange=${pick}>
    ${entries.map(([key, text]) => html`<option key=${key} value=${key}>${text}</option>`)}</select></label>`;
}

/** @param {{label: string, name: string, checked?: boolean}} props */
export const Checkbox = ({ label, name, checked }) => html`<label class="check"><input type="checkbox" name=${name} data-label=${label} defaultChecked=${checked} />${label}</label>`;

export const DURATIONS = { 900: "15 minutes", 3600: "1 hour", 14400: "4 hours", 86400: "1 day", 604800: "1 week" };

/** The non-empty lines of a text area. @param {string} text */
export const linesOf = (text) => text.split("\n").map((line) => line.trim()).filter(Boolean);

/** Parses lines of `name=value`. @param {string} text @param {string} setting for the error @returns {Fields} */
export function pairsOf(text, setting) {
  return Object.fromEntries(linesOf(text).map((line) => {
    const at = line.indexOf("=");
    if (at < 1) throw new Error(`${setting}: “${line}” is not of the form name=value`);
    return [line.slice(0, at).trim(), line.slice(at + 1).trim()];
  }));
}

/** @param {Fields} [pairs] */
export const pairsText = (pairs = {}) => Object.entries(pairs).map((pair) => pair.join("=")).sort().join("\n");
