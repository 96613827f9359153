// @ts-check
// The control for the shared time range.
import { html, useSignals, useState } from "./ui.js";
import { Icon } from "./icons.js";
import { Menu } from "./parts.js";
import { route, setQuery } from "./route.js";
import { COMPARISONS, PRESETS, comparisons, defaultRanges, describeRange, isFixed, presetOf, rangeOf, setRange, zoomTo } from "./time-range.js";
import { clock, day } from "./words.js";

/** @param {number} seconds Unix time @returns {string} the value of a datetime-local input */
const inputValue = (seconds) => day(new Date(seconds * 1000)) + "T" + new Date(seconds * 1000).toTimeString().slice(0, 8);

/** An hour repeats when summer time ends, so a field that was not edited keeps its instant. @param {string} value @param {number} initial */
const secondsOf = (value, initial) => (Date.parse(value) === Date.parse(inputValue(initial)) ? initial : Date.parse(value) / 1000);

/** @param {{query: import("./views.js").Query}} props */
export function TimePicker({ query }) {
  useSignals(comparisons);
  const compared = comparisons.value.some(({ failure }) => !failure) ? ", compared" : ", no comparison here";
  const label = html`<${Icon} name="clock" /><span>${describeRange(query)}${query.compare && compared}</span>`;
  return html`<${Menu} id="time-range" label=${label} panel=${(/** @type {() => void} */ close) => html`<${Panel} query=${query} close=${close} />`} />`;
}

/** Says so if the earlier period could not be read, or is not the one that was chosen. */
export function ComparisonNotice() {
  useSignals(comparisons);
  const failure = comparisons.value.find((one) => one.failure)?.failure;
  const periods = new Set(comparisons.value.flatMap(({ period }) => (period ? [`${clock(period.start * 1000)} to ${clock(period.end * 1000)}`] : [])));
  if (failure) return html`<p class="partial" id="comparison" role="status">◐ The earlier period could not be read: ${failure.message}</p>`;
  return periods.size > 0 && html`<p class="soft small" id="comparison">Totals that are kept by the minute are compared with ${[...periods].join(", or ")}.</p>`;
}

/** @param {{query: import("./views.js").Query, close: () => void}} props */
function Panel({ query, close }) {
  const [{ start, end }] = useState(() => rangeOf(query));
  const [error, setError] = useState("");
  const choose = (/** @type {string} */ range) => {
    setRange({ range: range === "onset" ? "" : range });
    close();
  };
  const apply = (/** @type {any} */ event) => {
    event.preventDefault();
    const [from, to] = [secondsOf(event.target.elements.from.value, start), secondsOf(event.target.elements.to.value, end)];
    if (!(from > 0 && to > from)) return setError("“From” must be after 1970 and before “To”.");
    zoomTo(from, to);
    return close();
  };
  const presets = defaultRanges.get(route.value.view) === "onset" ? { onset: "Around the onset", ...PRESETS } : PRESETS;
  return html`<div class="presets">${Object.entries(presets).map(([name, text]) => html`
      <button key=${name} data-range=${name} aria-pressed=${String(!isFixed(query) && presetOf(query) === name)} onClick=${() => choose(name)}>${text}</button>`)}</div>
    <form class="stack" onSubmit=${apply}>
      <label class="field">From<input name="from" type="datetime-local" step="1" required defaultValue=${inputValue(start)} /></label>
      <label class="field">To<input name="to" type="datetime-local" step="1" required defaultValue=${inputValue(end)} /></label>
      ${error && html`<p class="bad small" role="alert">${error}</p>`}
      <button class="main">Apply</button>
    </form>
    <label class="field">Compare with<select name="compare" value=${query.compare ?? ""} onChange=${(/** @type {any} */ event) => setQuery({ compare: event.target.value })}>
      ${Object.entries(COMPARISONS).map(([value, text]) => html`<option key=${value} value=${value}>${text}</option>`)}</select></label>
    <p class="soft small">Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. Drag over a chart to zoom; Back undoes it.</p>`;
}
