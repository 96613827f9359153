// @ts-check
// Completes PromQL. Metrics, labels and values come from the stored series.
import { useGet } from "../api.js";
import { AGGREGATIONS, contextOf, labelText, metricText, wordsOf } from "./language.js";

/** From the JSON API to Prometheus' API. */
const PROMETHEUS = "../../prometheus/api/v1/";
const SUGGESTIONS_MAX = 30;
const RANGES = ["1m", "5m", "15m", "1h", "6h", "1d"];
const FUNCTIONS = [...AGGREGATIONS, "rate", "increase", "histogram_quantile", "topk", "bottomk", "quantile", "stddev", "count_values", "irate", "delta", "deriv",
  "changes", "resets", "predict_linear", "avg_over_time", "min_over_time", "max_over_time", "sum_over_time", "count_over_time", "last_over_time",
  "quantile_over_time", "absent", "absent_over_time", "histogram_count", "histogram_sum", "histogram_avg", "histogram_fraction", "label_replace", "label_join",
  "abs", "ceil", "floor", "round", "clamp", "clamp_min", "clamp_max", "time", "timestamp", "vector", "scalar"];

/** The names of the metrics that have samples in a period. @param {{start?: number, end?: number} | null} period null sends no request @returns {string[] | undefined} */
export const useMetricNames = (period) => useGet(period && PROMETHEUS + "label/__name__/values", period ?? {}).data?.data;

/** @param {any} context @param {{start: number, end?: number}} period @returns {{text: string, note?: string}[]} */
function useSuggestions(context, period) {
  const { kind, typed = "", label, metric, words = [] } = context ?? {};
  const metrics = useMetricNames(context && period) ?? [];
  const match = kind === "label" ? words.filter((/** @type {string} */ word) => metrics.includes(word)) : metric;
  const path = { value: `label/${label}/values`, matcher: "labels", label: "labels" }[kind];
  /** @type {string[]} */
  const listed = useGet(path ? PROMETHEUS + path : null, { ...period, "match[]": match }).data?.data ?? [];
  const labels = () => listed.filter((name) => name !== "__name__").map(labelText);
  const all = {
    name: () => [...metrics.map((name) => ({ text: metricText(name), note: "metric" })), ...FUNCTIONS.map((name) => ({ text: name + "(", note: "function" }))],
    matcher: () => labels().map((name) => ({ text: name + "=", note: "label" })),
    label: () => labels().map((text) => ({ text, note: "label" })),
    value: () => listed.map((value) => ({ text: JSON.stringify(value) })),
    range: () => RANGES.map((range) => ({ text: range + "]" })),
  }[kind]?.() ?? [];
  const wanted = typed.replace(/^"/, "").toLowerCase();
  const place = (/** @type {{text: string}} */ one) => one.text.replace(/^"/, "").toLowerCase().indexOf(wanted);
  // Those that start with the typed text come first, and of these the shortest.
  const rank = (/** @type {{text: string}} */ one) => (wanted && (place(one) ? 1000 : one.text.length)) || 0;
  return all.filter((/** @type {any} */ one) => place(one) >= 0 && one.text !== typed)
    .sort((/** @type {any} */ a, /** @type {any} */ b) => rank(a) - rank(b)).slice(0, SUGGESTIONS_MAX);
}

/** @type {import("../tracing/query-box.js").Language} */
export const PROMQL = {
  name: "PromQL",
  example: "sum by (job) (rate(http_requests_total[5m]))",
  contextOf: (before, whole) => ({ ...contextOf(before), words: wordsOf(whole) }),
  useSuggestions,
  insertion: (text) => [text, ""],
};
