// @ts-check
// Writes TraceQL: from the builder's fields, and by narrowing a query. Pure.

/** The resource attributes behind each filter by deployment. */
const DEPLOYMENT = {
  environment: ["deployment.environment.name", "deployment.environment"], namespace: ["service.namespace", "k8s.namespace.name"],
  version: ["service.version"], zone: ["cloud.availability_zone"],
};

/** For each filter that is set, the attributes of which one must have its value. @param {Record<string, string>} query */
export const deploymentTerms = (query) => Object.entries(DEPLOYMENT).filter(([name]) => query[name]).map(([name, keys]) => ({ keys, value: query[name] }));

/** The builder's URL parameters, which are also those of earlier releases' search. */
export const BUILDER_KEYS = ["service", "operation", "attributes", "min", "max", "status", "verdict", "link", ...Object.keys(DEPLOYMENT)];

const STRING = /"(?:[^"\\]|\\.)*"|`[^`]*`/g;
const CONDITION = /^("[^"]+"|[^=!<>]+?)\s*(?:(=~|!~|!=|>=|<=|=|>|<)\s*(.*))?$/;

/** @param {string} text */
const quote = (text) => JSON.stringify(text);

/** @param {string} term such as `http.route=/cart`, `status>499` or `user.id` */
function attributeCondition(term) {
  const [, name = term, operator, written] = CONDITION.exec(term) ?? [];
  const key = name.replace(/^"(.*)"$/, "$1");
  if (key === "error" && (!operator || (operator === "=" && written === "true"))) return "status = error";
  const field = "." + (/^[\w.]+$/.test(key) ? key : quote(key));
  if (!operator) return field + " != nil";
  const value = written.replace(/^"(.*)"$/, "$1");
  const typed = /^(-?\d+(\.\d+)?|true|false)$/.test(written) && !operator.includes("~");
  // Zipkin sends every value as a string, OpenTelemetry with its type.
  if (typed && operator === "=") return `(${field} = ${value} || ${field} = ${quote(value)})`;
  return `${field} ${operator} ${typed ? value : quote(value)}`;
}

/** @param {Record<string, string>} fields */
export function build({ service, operation, attributes = "", min, max, status, verdict, link, ...others }) {
  const [from, to] = link?.split(",") ?? [];
  const terms = attributes.split(/\s+and\s+(?=(?:[^"]*"[^"]*")*[^"]*$)/).map((term) => term.trim()).filter(Boolean);
  const conditions = [
    service && "resource.service.name = " + quote(service),
    operation && "name = " + quote(operation),
    ...deploymentTerms(others).map(({ keys, value }) => `(${keys.map((key) => `resource.${key} = ${quote(value)}`).join(" || ")})`),
    ...terms.map(attributeCondition),
    Number(min) > 0 && `duration >= ${Number(min)}ms`,
    Number(max) > 0 && `duration <= ${Number(max)}ms`,
    status && "status = error",
    link && `(span:link = ${quote(from + "->" + to)} || span:link = ${quote(to + "->" + from)})`,
    verdict === "fault" ? 'span:verdict = "network" && span:cause != "distance"' : verdict && `${link ? "span" : "trace"}:verdict = ${quote(verdict)}`,
  ].filter(Boolean);
  return conditions.length ? `{ ${conditions.join(" && ")} }` : "{}";
}

/** @param {string} query @returns {string | undefined} what is between the braces, if the query is a single span filter */
function conditionOf(query) {
  return /^\s*\{[^{}]*\}\s*$/.test(query.replace(STRING, "0")) ? query.trim().slice(1, -1).trim() : undefined;
}

/** Keeps only the spans of a query that also meet a condition. @param {string} query @param {string} condition */
export function narrow(query, condition) {
  const present = conditionOf(query);
  if (present === undefined) return `${query} | { ${condition} }`;
  return `{ ${present ? (present.includes("||") ? `(${present})` : present) + " && " : ""}${condition} }`;
}

/** The spans to chart. Without a condition these are the root spans, one for each request. @param {string} query */
export const chartedSpans = (query) => (conditionOf(query) === "" ? "{ nestedSetParent < 0 }" : query);
