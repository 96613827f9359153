// @ts-check
// The registry of views and panels. A feature adds one line here; its script and style sheet load on first use.

/**
 * @typedef {object} Part A lazily loaded component.
 * @property {() => Promise<any>} [load] imports the module; absent for the views that main.js draws itself
 * @property {string} [component] name of the export to draw; the default export if absent
 * @property {string} [css] style sheet, relative to index.html
 *
 * @typedef {object} Route
 * @property {string} name first segment of the URL's hash; the component receives the rest as `{args, query}`
 * @property {string} [label] text in the navigation bar; a view without one is reached by links only
 * @property {string} [group] adjacent entries of one group are shown together
 * @property {string} [under] the navigation entry to highlight for a view without a label
 * @property {string} [key] keyboard shortcut
 * @property {boolean} [standalone] drawn without the mesh summary, even if the node's status cannot be read
 */

/** @type {(Route & Part)[]} */
export const VIEWS = [
  { name: "mesh", label: "Matrix", group: "Network", key: "m" },
  { name: "link", under: "mesh" },
  { name: "graph", label: "Graph", group: "Network", key: "g" },
  { name: "targets", label: "Targets", group: "Network", load: () => import("./targets.js"), css: "targets.css" },
  { name: "nodes", label: "Nodes", group: "Network", key: "n" },
  { name: "node", under: "nodes" },

  { name: "traces", label: "Traces", group: "Applications", key: "t", load: () => import("./tracing/search.js"), css: "tracing.css", standalone: true },
  { name: "trace", under: "traces", load: () => import("./tracing/trace.js"), css: "tracing.css", standalone: true },
  { name: "services", label: "Services", group: "Applications", key: "v", load: () => import("./tracing/services.js"), component: "Services", css: "tracing.css", standalone: true },
  { name: "service", under: "services", load: () => import("./tracing/services.js"), component: "ServicePage", css: "tracing.css", standalone: true },
  { name: "logs", label: "Logs", group: "Applications", key: "o", load: () => import("./tracing/logs.js"), css: "tracing.css", standalone: true },
  { name: "metrics", label: "Metrics", group: "Applications", load: () => import("./tracing/metrics.js"), css: "tracing.css", standalone: true },

  { name: "alerts", label: "Alerts", group: "Operations", key: "l" },
  { name: "receivers", label: "Receivers", group: "Operations", load: () => import("./receivers.js") },
  { name: "events", label: "Events", group: "Operations", key: "e" },
  { name: "timeline", label: "Timeline", group: "Operations", load: () => import("./mesh-timeline.js") },
  { name: "reports", label: "Reports", group: "Operations", load: () => import("./reports.js") },
];

/**
 * Panels add to a place that another feature owns. `header` is the right end of the top bar and `overlay` is always mounted.
 * Any other slot names a view: the panel is drawn below it and receives the same `{args, query}`.
 * @type {({slot: string} & Part)[]}
 */
export const PANELS = [
  { slot: "overlay", load: () => import("./login.js"), component: "Login", css: "login.css" },
  { slot: "header", load: () => import("./login.js"), component: "Account" },
  { slot: "link", load: () => import("./tracing/link-impact.js"), css: "tracing.css" },
];

/** @param {string} name */
export const viewNamed = (name) => VIEWS.find((view) => view.name === name);
