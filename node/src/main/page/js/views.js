// @ts-check
// The registry of views and panels. A feature adds one line here; its script loads on first use.
// Only the shell imports this file, because it imports every view.

/**
 * @typedef {object} Part A lazily loaded component.
 * @property {() => Promise<any>} load imports the module
 * @property {string} [component] name of the export to draw; the default export if absent
 *
 * @typedef {object} Route
 * @property {string} name first segment of the URL's hash; the component receives the rest as `{args, query}`
 * @property {string} section the navigation entry that it belongs to
 * @property {string} [tab] its label within the section; a view without one is reached by links only
 * @property {string} [key] keyboard shortcut
 * @property {string[]} [needs] the lists of live.js that it reads
 * @property {string} [range] its time range when the URL has none; one hour if absent
 * @property {boolean} [timeless] it has no time range, so the bar shows none
 *
 * @typedef {Record<string, string>} Query
 * @typedef {{args: string[], query: Query}} ViewProps
 */

/** The navigation bar. Each entry opens the view of the same name. */
export const SECTIONS = { home: "Home", incidents: "Incidents", explore: "Explore", services: "Services", nodes: "Hosts", receivers: "Settings" };

/** @type {(Route & Part)[]} */
export const VIEWS = [
  { name: "home", section: "home", key: "h", needs: ["silences"], load: () => import("./home.js") },

  { name: "incidents", section: "incidents", tab: "Incidents", key: "i", range: "7d", load: () => import("./incidents/list.js") },
  { name: "incident", section: "incidents", range: "onset", load: () => import("./incidents/page.js") },
  { name: "alerts", section: "incidents", tab: "Alerts", key: "l", needs: ["alerts", "silences"], load: () => import("./alerts.js"), component: "AlertsView" },
  { name: "events", section: "incidents", tab: "Events", key: "e", load: () => import("./events.js"), component: "EventsView" },
  { name: "timeline", section: "incidents", tab: "Timeline", range: "7d", load: () => import("./mesh-timeline.js") },
  { name: "reports", section: "incidents", tab: "Reports", range: "30d", load: () => import("./reports.js") },

  { name: "explore", section: "explore", tab: "Traces", key: "t", load: () => import("./tracing/search.js") },
  { name: "trace", section: "explore", timeless: true, load: () => import("./tracing/trace.js") },
  { name: "compare", section: "explore", timeless: true, load: () => import("./tracing/compare.js") },
  { name: "logs", section: "explore", tab: "Logs", key: "o", load: () => import("./tracing/logs.js") },
  { name: "metrics", section: "explore", tab: "Metrics", load: () => import("./tracing/metrics.js") },
  { name: "promql", section: "explore", tab: "PromQL", load: () => import("./promql/view.js") },

  { name: "services", section: "services", tab: "Services", key: "v", needs: ["links", "alerts"], load: () => import("./tracing/services.js"), component: "Services" },
  { name: "service", section: "services", needs: ["links", "alerts"], load: () => import("./tracing/services.js"), component: "ServicePage" },
  { name: "coverage", section: "services", tab: "Coverage", timeless: true, load: () => import("./coverage.js") },
  { name: "workloads", section: "services", tab: "Workloads", timeless: true, load: () => import("./workloads.js"), component: "Workloads" },
  { name: "workload", section: "services", timeless: true, load: () => import("./workloads.js"), component: "Workload" },
  { name: "targets", section: "services", tab: "Targets", needs: ["alerts"], load: () => import("./targets.js") },

  { name: "nodes", section: "nodes", tab: "Hosts", key: "n", needs: ["hosts"], timeless: true, load: () => import("./node.js"), component: "NodesView" },
  { name: "node", section: "nodes", needs: ["hosts", "alerts", "silences"], load: () => import("./node.js"), component: "NodeView" },
  { name: "network", section: "nodes", tab: "Network", key: "m", needs: ["links", "alerts"], load: () => import("./network.js") },
  { name: "graph", section: "nodes", tab: "Graph", key: "g", needs: ["links"], load: () => import("./network.js"), component: "Graph" },
  { name: "link", section: "nodes", needs: ["hosts", "alerts"], load: () => import("./link.js"), component: "LinkView" },

  { name: "receivers", section: "receivers", tab: "Receivers", timeless: true, load: () => import("./receivers.js") },
  { name: "routes", section: "receivers", tab: "Routes", timeless: true, load: () => import("./settings/routes.js") },
  { name: "tokens", section: "receivers", tab: "Tokens", timeless: true, load: () => import("./settings/tokens.js") },
  { name: "add-host", section: "receivers", tab: "Add a host", needs: ["hosts"], timeless: true, load: () => import("./settings/add-host.js") },
  { name: "connect", section: "receivers", tab: "Connect an application", timeless: true, load: () => import("./settings/connect.js") },
];

/**
 * A panel is drawn below the view that its slot names, and receives the same `{args, query}`.
 * @type {({slot: string} & Part)[]}
 */
export const PANELS = [{ slot: "link", load: () => import("./tracing/link-impact.js") }];

/** @param {string} name */
export const viewNamed = (name) => VIEWS.find((view) => view.name === name);
