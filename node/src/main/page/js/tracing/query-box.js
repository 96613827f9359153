// @ts-check
// A query input with completion. For TraceQL it completes fields, operators, values and functions; fields and values come from the stored spans.
import { html, useEffect, useLayoutEffect, useRef, useState } from "../ui.js";
import Combobox from "../../vendor/combobox-nav.js";
import { useGet } from "../api.js";

/**
 * @typedef {object} Language
 * @property {string} name
 * @property {string} example
 * @property {(before: string, whole: string) => {kind: string, typed: string}} contextOf what may be typed at the caret
 * @property {(context: any, period: any) => {text: string, note?: string}[]} useSuggestions
 * @property {(text: string, kind: string) => string[]} insertion what a suggestion puts before and after the caret
 */

const SUGGESTIONS_MAX = 30;
const CARET_KEYS = ["Home", "End", "ArrowLeft", "ArrowRight"];
const OPERATORS = ["=", "!=", ">", ">=", "<", "<=", "=~", "!~"];
const FUNCTIONS = ["rate()", "rate() by (resource.service.name)", "count_over_time()", "quantile_over_time(duration, .5, .95)", "histogram_over_time(duration)",
  "compare({ status = error })", "count() > 1", "avg(duration) > 100ms", "select(span.http.route)"];
const KEYWORDS = { status: ["error", "ok", "unset"], kind: ["server", "client", "producer", "consumer", "internal"], duration: ["100ms", "500ms", "1s"] };

/** What may be typed at the end of a text. @param {string} before the text before the caret @returns {{kind: string, typed: string, field?: string}} */
function contextOf(before) {
  const bare = before.replace(/"(?:[^"\\]|\\.)*"/g, (text) => "0".repeat(text.length));
  const tail = (/** @type {string} */ match) => before.slice(before.length - match.length);
  const inside = bare.lastIndexOf("{") > bare.lastIndexOf("}");
  const value = inside && /([\w.:-]+)\s*(?:=~|!~|!=|>=|<=|=|>|<)\s*("[^"]*|[\w.]*)$/.exec(bare);
  if (value) return { kind: "value", field: value[1], typed: tail(value[2]) };
  const field = (inside ? /(?:[{(!]|&&|\|\|)\s*([\w.:-]*)$/ : /[(,]\s*([\w.:-]*)$/).exec(bare);
  if (field) return { kind: "field", typed: tail(field[1]) };
  if (inside) return { kind: /(?:[{(]|&&|\|\|)\s*[\w.:-]+\s+$/.test(bare) ? "operator" : "", typed: "" };
  const stage = /[^|]\|\s*(\w*)$/.exec(bare);
  return stage ? { kind: "function", typed: stage[1] } : { kind: /^\s*[\w.:]*$/.test(bare) ? "start" : "", typed: before.trimStart() };
}

/** @param {ReturnType<typeof contextOf> | null} context @param {object} period @returns {{text: string, note?: string}[]} */
function useSuggestions(context, period) {
  const { kind, typed = "", field } = context ?? {};
  const keywords = Object.hasOwn(KEYWORDS, field ?? "") ? KEYWORDS[field] : undefined;
  const fields = useGet(context ? "traceql-fields" : null, { ...period });
  const values = useGet(kind === "value" && !keywords ? "traceql-values" : null, { ...period, field });
  const plain = (/** @type {string[]} */ texts) => texts.map((text) => ({ text }));
  const names = (fields.data?.fields ?? []).map((/** @type {any} */ one) => ({ text: one.field, note: one.scope }));
  const all = {
    start: names, field: names, operator: plain(OPERATORS), function: plain(FUNCTIONS),
    value: keywords ? plain(keywords) : (values.data?.values ?? []).filter((/** @type {any} */ one) => one.literal).map((/** @type {any} */ one) => ({ text: one.literal, note: one.type })),
  }[kind] ?? [];
  const wanted = typed.replace(/^"/, "").toLowerCase();
  return all.filter((/** @type {any} */ one) => one.text.toLowerCase().includes(wanted) && one.text !== typed).slice(0, SUGGESTIONS_MAX);
}

/** @type {Language} */
const TRACEQL = {
  name: "TraceQL",
  example: "{ status = error && duration > 500ms }",
  contextOf,
  useSuggestions,
  insertion: (text, kind) => (kind === "start" ? [`{ ${text} `, "}"] : [text + " ", ""]),
};

/** @param {{language?: Language, query: string, period: object, errorAt?: number, onRun: (query: string) => void}} props `errorAt` counts characters from 1 */
export function QueryBox({ language = TRACEQL, query, period, errorAt, onRun }) {
  const input = useRef(), list = useRef(), combobox = useRef(), accept = useRef();
  const [context, setContext] = useState(null);
  const suggestions = language.useSuggestions(context, period);
  const open = suggestions.length > 0;
  const atCaret = () => language.contextOf(input.current.value.slice(0, input.current.selectionStart), input.current.value);
  const look = () => setContext(atCaret());
  accept.current = (/** @type {string} */ text) => {
    const box = input.current, caret = box.selectionStart;
    const { kind, typed } = atCaret();
    // The suggestion replaces the whole name or string that the caret is in.
    const rest = (typed.startsWith('"') ? /^(?:[^"\s,)}]*")?/ : /^[\w.:]*/).exec(box.value.slice(caret))[0];
    const [before, after] = language.insertion(text, kind);
    const repeated = /[(=\]]$/.test(before) && box.value[caret + rest.length] === before.at(-1) ? 1 : 0;
    box.setRangeText(before, caret - typed.length, caret + rest.length + repeated, "end");
    box.setRangeText(after, box.selectionStart, box.selectionStart, "start");
    box.focus();
    combobox.current.clearSelection();
    look();
  };
  useLayoutEffect(() => {
    combobox.current = new Combobox(input.current, list.current);
    list.current.addEventListener("combobox-commit", (/** @type {any} */ event) => accept.current(event.target.dataset.text));
    return () => combobox.current.destroy();
  }, []);
  useLayoutEffect(() => (open ? combobox.current.start() : combobox.current.stop()), [open]);
  useLayoutEffect(() => void (input.current.value = query), [query]);
  useEffect(() => errorAt && input.current.setSelectionRange(errorAt - 1, errorAt), [errorAt, query]);
  const run = (/** @type {Event} */ event) => {
    event.preventDefault();
    setContext(null);
    onRun(input.current.value.trim());
  };
  return html`<form class="query" onSubmit=${run}>
    <input id="search" ref=${input} aria-label=${language.name + " query"} placeholder=${language.example} autocomplete="off" autocapitalize="off" spellcheck=${false}
      onInput=${look} onClick=${look} onKeyUp=${(/** @type {KeyboardEvent} */ event) => open && CARET_KEYS.includes(event.key) && look()}
      onBlur=${() => setContext(null)} onKeyDown=${(/** @type {KeyboardEvent} */ event) => event.key === "Escape" && setContext(null)} />
    <ul id="suggestions" ref=${list} role="listbox" aria-label="Suggestions" hidden=${!open} onMouseDown=${(/** @type {Event} */ event) => event.preventDefault()}>
      ${suggestions.map(({ text, note }, at) => html`<li key=${text} id=${"suggestion-" + at} role="option" data-text=${text}><code>${text}</code><span class="soft small">${note}</span></li>`)}</ul>
    <button class="main">Run</button>
  </form>`;
}
