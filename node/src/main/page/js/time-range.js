// @ts-check
// The time range that all views share. It lives in the URL: `range=6h` or `start` and `end` in Unix seconds, and `compare`.
import { signal, useEffect } from "./ui.js";
import { useGet } from "./api.js";
import { nowMillis } from "./node-clock.js";
import { route, setQuery } from "./route.js";
import { clock, span } from "./words.js";

/** @typedef {import("./views.js").Query} Query */
/**
 * @typedef {object} Range
 * @property {number} start Unix seconds
 * @property {number} end
 * @property {boolean} live it ends now and moves on
 * @property {boolean} [growing] it ends now, but its start stays
 * @property {number} offset seconds back to the period that it is compared with; 0 without one
 */

export const PRESETS = {
  "5m": "Last 5 minutes", "15m": "Last 15 minutes", "1h": "Last hour", "6h": "Last 6 hours", "24h": "Last 24 hours",
  "7d": "Last 7 days", "30d": "Last 30 days", "90d": "Last 90 days", "365d": "Last 365 days", all: "All retained",
};
export const COMPARISONS = { "": "Nothing", previous: "The previous period", "1h": "An hour earlier", "1d": "A day earlier", "7d": "A week earlier" };

const UNIT_SECONDS = { s: 1, m: 60, h: 3600, d: 86400, w: 604800 };
const ALL_SECONDS = 400 * 86400;
const ZOOM_SECONDS_MIN = 20;

/** @param {string | undefined} text such as "15m" @returns {number} 0 if it is no duration */
function secondsOf(text) {
  const [, amount, unit] = /^(\d{1,9})([smhdw])$/.exec(text ?? "") ?? [];
  return text === "all" ? ALL_SECONDS : Number(amount) * UNIT_SECONDS[unit] || 0;
}

/** @param {Query} query */
export const isFixed = ({ start, end }) => Number(start) > 0 && Number(end) > Number(start) && Number(end) < 1e11;

/** The default range of each view that has its own, by the view's name. The shell fills it. @type {Map<string, string>} */
export const defaultRanges = new Map();

/** The URL's relative range, or the view's default. @param {Query} query */
export const presetOf = (query) => (secondsOf(query.range) ? query.range : (defaultRanges.get(route.value.view) ?? "1h"));

/** @param {Query} query @returns {Range} */
export function rangeOf(query) {
  const live = !isFixed(query);
  const end = live ? Math.ceil(nowMillis() / 10000) * 10 : Number(query.end);
  const start = live ? end - (secondsOf(presetOf(query)) || 3600) : Number(query.start);
  return { start, end, live, offset: query.compare === "previous" ? end - start : secondsOf(query.compare) };
}

/** @param {Query} query */
export function describeRange(query) {
  if (isFixed(query)) return `${clock(Number(query.start) * 1000)} to ${clock(Number(query.end) * 1000)}`;
  const preset = presetOf(query);
  return preset === "onset" ? "Around the onset" : (PRESETS[preset] ?? "Last " + span(secondsOf(preset)));
}

/**
 * API parameters. A live range is sent as ages, so that the request stays the same and the node's clock decides.
 * @param {Range} range @param {number} [back] seconds to move it back
 */
export function startEnd({ start, end, live, growing }, back = 0) {
  if (live) return { start: end - start + back + "s", end: back ? back + "s" : undefined };
  const text = (/** @type {number} */ time) => new Date((time - back) * 1000).toISOString();
  return { start: text(start), end: growing ? (back ? back + "s" : undefined) : text(end) };
}

/** The same for routes that call them `since` and `until`. @param {Range} range */
export function sinceUntil(range, back = 0) {
  const { start, end } = startEnd(range, back);
  return { since: start, until: end };
}

/** Longer ranges change less and cost more. @param {Range} range */
export const refreshOf = ({ start, end, live, growing }) => ({ refreshSeconds: live || growing || end > nowMillis() / 1000 ? Math.max(10, (end - start) / 240) : 0 });

/** The period that a reply's figures cover, if a source widened the range. @param {any} reply @returns {Range | undefined} */
function widenedOf(reply) {
  /** @type {{start: string, end: string}[]} */
  const periods = reply?.coverage?.widened ?? [];
  if (!periods.length) return undefined;
  return { start: Math.min(...periods.map(({ start }) => Date.parse(start))) / 1000, end: Math.max(...periods.map(({ end }) => Date.parse(end))) / 1000, live: false, offset: 0 };
}

/** Whole minutes that end before a widened period, which no source widens again. @param {Range} widened @param {Range} range @returns {Range} */
function minutesBefore(widened, range) {
  const length = 60 * Math.max(1, Math.round((range.live ? range.end - range.start : widened.end - widened.start) / 60));
  const end = 60 * Math.floor(Math.min(widened.start, widened.start - range.offset + length) / 60);
  return { start: end - length, end, live: false, offset: 0 };
}

/**
 * The comparisons that the current view draws. Each has the failure of its read, and its period if that had to differ from the one chosen.
 * @type {{value: {failure?: Error | null, period?: Range}[]}}
 */
export const comparisons = signal([]);

/**
 * Reads a route for the period that the range is compared with. It never overlaps that of the `current` reply, and is read again with it.
 * @param {string | null} path @param {Record<string, unknown>} parameters @param {Range} range @param {any} current
 * @param {(range: Range, back: number) => object} [period]
 */
export function useEarlier(path, parameters, range, current, period = startEnd) {
  const compared = Boolean(path && range.offset);
  const own = widenedOf(current);
  const exact = useGet(compared && !own ? path : null, { ...parameters, ...period(range, range.offset) });
  useEffect(() => {
    if (compared && !exact.loading && refreshOf(range).refreshSeconds) exact.reload();
  }, [current]);
  const theirs = widenedOf(exact.data);
  const snapped = compared && (own || theirs?.end > range.start) ? minutesBefore(own ?? range, range) : undefined;
  const whole = useGet(snapped ? path : null, { ...parameters, ...(snapped && period(snapped, 0)) });
  const { data: earlier, failure } = snapped ? whole : exact;
  const shown = snapped ?? theirs;
  useEffect(() => {
    if (!compared) return undefined;
    const entry = { failure, period: shown };
    comparisons.value = [...comparisons.value, entry];
    return () => (comparisons.value = comparisons.value.filter((other) => other !== entry));
  }, [compared, failure, shown?.start, shown?.end]);
  return earlier;
}

/**
 * Reads a route for the range and, as `earlier`, for the period that it is compared with.
 * @param {string | null} path @param {Record<string, unknown>} parameters @param {Range} range
 * @param {(range: Range, back: number) => object} [period]
 */
export function useRanged(path, parameters, range, period = startEnd) {
  const current = useGet(path, { ...parameters, ...period(range, 0) }, refreshOf(range));
  return { ...current, earlier: useEarlier(path, parameters, range, current.data, period) };
}

/** Drops what was chosen within the old range. The browser's Back button undoes it. @param {Record<string, string | number>} changes */
export function setRange(changes) {
  setQuery({ range: "", start: "", end: "", until: "", select: route.value.query.select === "errors" ? "errors" : "", ...changes }, { undoable: true });
}

/** @param {number} start Unix seconds @param {number} end */
export const zoomTo = (start, end) => setRange({ start: Math.floor(start), end: Math.ceil(Math.max(end, start + ZOOM_SECONDS_MIN)) });
