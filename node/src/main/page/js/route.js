// The URL's hash is the view: #/link/n1/n2?range=1h. Whoever gets the URL sees the same.
import { signal } from "./ui.js";

/** The part of a query that is the time range. */
export const timeOf = ({ range, start, end, compare }) => ({ range, start, end, compare });

/** The part of a query that selects a deployment. @type {(query: Record<string, string>) => Record<string, string>} */
export const deploymentOf = ({ environment, namespace, version, zone }) => ({ environment, namespace, version, zone });

/** The views that show and obey it. */
const BY_DEPLOYMENT = ["services", "service", "explore", "logs", "metrics"];

/** Spread into a link's query to leave the time range behind. */
export const NO_TIME = timeOf({});

function parse() {
  const [path, query = ""] = location.hash.replace(/^#\/?/, "").split(/\?(.*)/s);
  const parts = path.split("/").map(decode);
  return { view: parts[0] || "home", args: parts.slice(1), query: Object.fromEntries(new URLSearchParams(query)) };
}

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export const route = signal(parse());

addEventListener("hashchange", () => {
  const before = route.value;
  route.value = parse();
  if (before.view !== route.value.view || String(before.args) !== String(route.value.args)) scrollTo(0, 0);
});

/** A link to a view. It keeps the current time range, and the deployment if the view obeys one, unless the query sets its own. */
export function href(view, args = [], query = {}) {
  const now = route.value.query;
  const kept = Object.entries({ ...timeOf(now), ...(BY_DEPLOYMENT.includes(view) && deploymentOf(now)), ...query }).filter(([, value]) => value !== undefined && value !== null && value !== "");
  const text = new URLSearchParams(kept).toString();
  return "#/" + [view === "home" ? "" : view, ...args.map(encodeURIComponent)].filter(Boolean).join("/") + (text ? "?" + text : "");
}

export function go(view, args, query) {
  location.hash = href(view, args, query);
}

/** Changes parts of the query of the view that is shown, and adds an entry to the browser's history only if asked to. */
export function setQuery(changes, { undoable = false } = {}) {
  const now = route.value;
  const query = { ...now.query, ...changes };
  const address = href(now.view, now.args, query);
  history[undoable && address !== href(now.view, now.args, now.query) ? "pushState" : "replaceState"](null, "", address);
  route.value = parse();
}

export const linkTo = (from, to, query) => href("link", [from, to], query);
export const nodeTo = (name, query) => href("node", [name], query);
export const alertTo = (id) => href("incident", [id], NO_TIME);
