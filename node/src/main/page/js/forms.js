// @ts-check
// Dialogs that change something. A refused change keeps the dialog open, with what was typed.
import { html, useEffect, useRef, useState } from "./ui.js";
import { refresh } from "./live.js";
import { may } from "./login.js";
import { Refusal } from "./parts.js";

/** @typedef {Record<string, string>} Fields */

/**
 * A button that opens a dialog. It is left out if the user's role does not allow the change.
 * @param {{role: "operator" | "admin", label: string, dialog: (close: () => void) => any}} props the rest are attributes of the button
 */
export function DialogButton({ role, label, dialog, ...button }) {
  const [open, setOpen] = useState(false);
  if (!may(role)) return null;
  return html`<button ...${button} onClick=${() => setOpen(true)}>${label}</button>${open && dialog(() => setOpen(false))}`;
}

/**
 * @param {{title: string, action: string, danger?: boolean, send: (fields: Fields) => Promise<any>, close: () => void, children?: any}} props
 *   the dialog stays open to show the `warnings` of a reply
 */
export function FormDialog({ title, action, danger, send, close, children }) {
  const dialog = useRef();
  const [state, setState] = useState({});
  useEffect(() => dialog.current.showModal(), []);
  const submit = async (/** @type {any} */ event) => {
    event.preventDefault();
    setState({ busy: true });
    try {
      const reply = await send(/** @type {Fields} */ (Object.fromEntries(new FormData(event.target))));
      refresh();
      if (reply?.warnings?.length) setState({ warnings: reply.warnings });
      else dialog.current?.close();
    } catch (failure) {
      setState({ failure });
    }
  };
  return html`<dialog ref=${dialog} onClose=${close} aria-labelledby="form-title"><form onSubmit=${submit}>
    <h2 id="form-title">${title}</h2>
    ${state.warnings ? html`<p class="confirmed" role="status">Saved.</p>${state.warnings.map((/** @type {string} */ text) => html`<p class="partial">${text}</p>`)}` : children}
    <${Refusal} failure=${state.failure} />
    <div class="row actions"><button type="button" onClick=${() => dialog.current.close()}>${state.warnings ? "Close" : "Cancel"}</button>
      ${!state.warnings && html`<button class=${danger ? "main danger" : "main"} type="submit" disabled=${state.busy}>${action}</button>`}</div>
  </form></dialog>`;
}

/** @param {{label: string, value?: string | number, hint?: string, multiline?: boolean}} props the rest are attributes of the input */
export function Input({ label, value = "", hint, multiline, ...input }) {
  const [initial] = useState(String(value));
  return html`<label class="field">${label}<${multiline ? "textarea" : "input"} autocomplete="off" spellcheck=${false} defaultValue=${initial} ...${input} />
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
  return html`<label class="field">${label}<select name=${name} value=${chosen} onChange=${pick}>
    ${entries.map(([key, text]) => html`<option key=${key} value=${key}>${text}</option>`)}</select></label>`;
}

/** @param {{label: string, name: string, checked?: boolean}} props */
export const Checkbox = ({ label, name, checked }) => html`<label class="check"><input type="checkbox" name=${name} defaultChecked=${checked} />${label}</label>`;

export const DURATIONS = { 900: "15 minutes", 3600: "1 hour", 14400: "4 hours", 86400: "1 day", 604800: "1 week" };

/** The non-empty lines of a text area. @param {string} text */
export const linesOf = (text) => text.split("\n").map((line) => line.trim()).filter(Boolean);

/** Parses lines of `name=value`. @param {string} text @returns {Fields} */
export function pairsOf(text) {
  return Object.fromEntries(linesOf(text).map((line) => {
    const at = line.indexOf("=");
    if (at < 1) throw new Error(`“${line}” is not of the form name=value`);
    return [line.slice(0, at).trim(), line.slice(at + 1).trim()];
  }));
}

/** @param {Fields} [pairs] */
export const pairsText = (pairs = {}) => Object.entries(pairs).map((pair) => pair.join("=")).join("\n");
