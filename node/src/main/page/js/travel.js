// Time travel: the matrix and the graph as stored histories have them. Each node keeps the history of the links that it measured;
// the node that served the page asks all of them for one look, and says who did not answer.
import { html, signal, useEffect, useSignals } from "./ui.js";
import { get } from "./api.js";
import { readPast } from "./matrix-model.js";
import { nowMillis } from "./node-clock.js";
import { setQuery } from "./route.js";
import { onKeys } from "./keys.js";
import { Refusal } from "./parts.js";
import { isFixed, rangeOf } from "./time-range.js";
import { clock, count, span } from "./words.js";

const POINTS = 120;
const STEP_SECONDS_MAX = 7200;
/** Looks that are kept, so that a slider that is moved back and forth asks nobody twice. */
const LOOKS_KEPT_MAX = 40;
/** A slider that is dragged passes many times; only where it rests is asked for. */
const REST_MILLIS = 200;
const ASKING_SECONDS = 15;
/** The windows of the last moments may not be written yet. */
const WRITTEN_AFTER_SECONDS = 20;

/** Step and time, joined, to a matrix of then. */
const looks = new Map();
/** What is asked or failed now: {key, failure}; null: nothing. */
const asking = signal(null);
/** Since when the slider reaches back: fixed while somebody travels, so that it does not move under the hand. */
let range = null;

export const isReplaying = (query) => Boolean(query.at) || isFixed(query);

/** The shared time range in whole steps. */
function stepsOf(query) {
  const key = [query.range, query.start, query.end].join();
  if (range?.key !== key) {
    const shared = rangeOf(query);
    const step = Math.min(STEP_SECONDS_MAX, Math.max(10, Math.ceil((shared.end - shared.start) / POINTS / 10) * 10));
    const whole = (time) => Math.floor(time / step) * step;
    range = { key, step, start: whole(shared.start), end: whole(Math.min(shared.end, nowMillis() / 1000 - WRITTEN_AFTER_SECONDS)) };
  }
  return range;
}

/** Null: live. A time from a link that was passed on may lie outside of today's range: the slider then begins there. */
function placeOf(query) {
  if (!isReplaying(query)) {
    range = null;
    return null;
  }
  const { step, start, end } = stepsOf(query);
  const wished = Number(query.at) > 0 ? Math.floor(Number(query.at) / step) * step : end;
  const at = Math.min(end, wished);
  return { step, start: Math.min(start, at), end, at, key: step + "@" + at };
}

async function look(place, live) {
  asking.value = { key: place.key };
  try {
    const json = await get("matrix-columns", { at_time: place.at, step_seconds: place.step, measured_only: true }, ASKING_SECONDS);
    if (looks.size >= LOOKS_KEPT_MAX) looks.delete(looks.keys().next().value);
    looks.set(place.key, readPast(json, live));
    if (asking.value && asking.value.key === place.key) asking.value = null;
  } catch (failure) {
    if (asking.value && asking.value.key === place.key) asking.value = { key: place.key, failure };
  }
}

let shown = null;

/** What the views draw: the live matrix, that of the time in the URL, or while it is asked for the one that was drawn last. */
export function useTime(matrix, query) {
  useSignals(asking);
  const place = placeOf(query);
  if (!matrix || !place) return (shown = matrix);
  return (shown = looks.get(place.key) || shown || matrix);
}

export function TravelBar({ matrix, query }) {
  useSignals(asking);
  const place = placeOf(query);
  const key = place ? place.key : "";
  useEffect(() => {
    if (!place || looks.has(key)) return undefined;
    const timer = setTimeout(() => look(place, matrix), REST_MILLIS);
    return () => clearTimeout(timer);
  }, [key]);
  const move = (steps) => place && setQuery({ at: Math.max(place.start, Math.min(place.end, place.at + steps * place.step)) });
  onKeys({ "[": () => move(-1), "]": () => move(1) });
  if (!place) return html`<div><button id="travel" onClick=${() => setQuery({ at: Math.floor(nowMillis() / 1000) })}>◂ Replay the time range</button></div>`;
  return html`<div class="card travel">
    <button aria-label="one step back" title="one step back ( [ )" onClick=${() => move(-1)}>◂</button>
    <input type="range" aria-label="time" min=${place.start} max=${place.end} step=${place.step} value=${place.at}
      aria-valuetext=${clock(place.at * 1000)} onInput=${(event) => setQuery({ at: event.target.value })} />
    <button aria-label="one step forward" title="one step forward ( ] )" onClick=${() => move(1)}>▸</button>
    <b id="travel-time">${clock(place.at * 1000)}</b> <span class="soft">${span(nowMillis() / 1000 - place.at)} ago</span>
    <button id="travel-live" onClick=${() => setQuery({ at: "", start: "", end: "" })}>Live</button>
    <${Told} place=${place} />
  </div>`;
}

/** Whether the squares are of that time yet, and whose are missing. */
function Told({ place }) {
  const past = looks.get(place.key);
  const failure = asking.value && asking.value.key === place.key && asking.value.failure;
  if (failure) return html`<${Refusal} failure=${failure} />`;
  if (!past) return html`<span class="soft small">loading history from all nodes…</span>`;
  const silent = past.silent.map(([name]) => name);
  return html`<span class="soft small" id="travel-told">${count(past.from.length, "link")}, the worst of ${span(place.step)}</span>
    ${silent.length > 0 && html`<span class="warn small" title=${past.silent.map(([name, reason]) => name + ": " + reason).join("\n")}>◐ no response, so what ${
      silent.length === 1 ? "it" : "they"} measured is unknown: ${silent.slice(0, 5).join(", ")}${silent.length > 5 ? " and " + (silent.length - 5) + " more" : ""}</span>`}`;
}
