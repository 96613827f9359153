// @ts-check
// Reads and writes as much PromQL as the query box needs. Pure.

export const AGGREGATIONS = ["sum", "avg", "min", "max", "count"];

const KEYWORDS = ["and", "or", "unless", "offset", "bool", "atan2", "inf", "nan", "group_left", "group_right"];
const STRING = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`/g;
const NAME = /[a-zA-Z_:][\w:]*/g;

/** A name, in quotes if it needs them. @param {string} name */
export const labelText = (name) => (/^[a-zA-Z_]\w*$/.test(name) ? name : JSON.stringify(name));

/** @param {string} name */
export const metricText = (name) => (/^[a-zA-Z_:][\w:]*$/.test(name) ? name : `{${JSON.stringify(name)}}`);

/** The words of a query that may be metrics. @param {string} query */
export const wordsOf = (query) => [...new Set(query.replace(STRING, "").replace(/\{[^}]*\}?|\[[^\]]*\]?/g, " ").match(NAME))];

/** The metrics that a query names: its words that are no function, keyword, label or number. @param {string} query */
export const metricsOf = (query) => wordsOf(query.replace(STRING, "").replace(/#.*/g, "").replace(/\b(?:by|without|on|ignoring|group_left|group_right)\s*\([^)]*\)/g, " ")
  .replace(/[\w:]+\s*\(|(?<![\w:])\d[\w.]*/g, " ")).filter((word) => !KEYWORDS.includes(word.toLowerCase()));

/**
 * What may be typed at the end of a text.
 * @param {string} before the text before the caret
 * @returns {{kind: string, typed: string, label?: string, metric?: string}}
 */
export function contextOf(before) {
  const bare = before.replace(STRING, (text) => "0".repeat(text.length));
  const tail = (/** @type {string} */ match) => before.slice(before.length - match.length);
  const selector = /([a-zA-Z_:][\w:]*)?\s*\{([^{}]*|[^{}"]*"[^"]*)$/.exec(bare);
  if (selector) {
    const [, metric, inside] = selector;
    const value = /(\w+)\s*(?:=~|!~|!=|=)\s*("[^"]*)?$/.exec(inside);
    if (value) return { kind: "value", metric, label: value[1], typed: tail(value[2] ?? "") };
    const label = /(?:^|,)\s*([a-zA-Z_]\w*)?$/.exec(inside);
    return { kind: label ? "matcher" : "", metric, typed: label?.[1] ?? "" };
  }
  if (bare.includes('"')) return { kind: "", typed: "" };
  const range = /\[(\w*)$/.exec(bare);
  if (range) return { kind: "range", typed: range[1] };
  const grouping = /\b(?:by|without|on|ignoring|group_left|group_right)\s*\((?:[^()]*,)?\s*(\w*)$/.exec(bare);
  if (grouping) return { kind: "label", typed: grouping[1] };
  const name = /(?:^|[(,+\-*/%^<>=]|\b(?:and|or|unless)\s)\s*([a-zA-Z_:][\w:]*)?$/.exec(bare);
  return { kind: name ? "name" : "", typed: name?.[1] ?? "" };
}

/** A comment in the query must not swallow the bracket. @param {string} call its start, such as "sum(" @param {string} query */
export const around = (call, query) => `${call}${query}${query.includes("#") ? "\n" : ""})`;

/** @param {string} query @param {string} aggregation empty for none @param {string[]} labels */
export function grouped(query, aggregation, labels) {
  if (!AGGREGATIONS.includes(aggregation)) return query;
  return around(aggregation + (labels.length ? ` by (${labels.map(labelText).join(", ")}) (` : "("), query);
}

/**
 * Splits the labels of a result into those that all series share and, for each series, those that tell it from the others.
 * @param {Record<string, string>[]} all
 */
export function splitLabels(all) {
  const names = [...new Set(all.flatMap((labels) => Object.keys(labels)))].sort();
  const differing = names.filter((name) => all.some((labels) => labels[name] !== all[0][name]));
  const text = (/** @type {Record<string, string>} */ labels, /** @type {string[]} */ shown) =>
    shown.filter((name) => Object.hasOwn(labels, name)).map((name) => (name === "__name__" ? labels[name] : `${name}=${labels[name]}`)).join(" ");
  return { shared: text(all[0] ?? {}, names.filter((name) => !differing.includes(name))), own: all.map((labels) => text(labels, differing)) };
}
