// @ts-check
// The shell: navigation, the time range, and the view that the URL names.
import { html, render, useEffect, useRef, useSignals } from "./ui.js";
import * as live from "./live.js";
import { Icon } from "./icons.js";
import { Keys, listen } from "./keys.js";
import { Lazy } from "./lazy.js";
import { Login, loadSession, session, signOut, userName } from "./login.js";
import { Empty, Facts, Menu, SHAPES } from "./parts.js";
import { href, route } from "./route.js";
import { ComparisonNotice, TimePicker } from "./time-picker.js";
import { defaultRanges } from "./time-range.js";
import { verdictOf } from "./verdict.js";
import { PANELS, SECTIONS, VIEWS, viewNamed } from "./views.js";
import { clock, count, span } from "./words.js";
// Someone who was just paged opens one of these two, so they load with the shell.
import { serverCoverage } from "./home.js";
import "./incidents/page.js";

const SHORTCUTS = VIEWS.filter((view) => view.key);

function Page() {
  useSignals(route, session, live.overview, live.failure, live.staleSince, live.staleParts, live.loaded, serverCoverage);
  const { view, args, query } = route.value;
  const entry = viewNamed(view);
  const verdict = live.overview.value && verdictOf(live.overview.value, serverCoverage.value);
  useEffect(() => live.need(entry?.needs ?? []), [entry]);
  useEffect(() => {
    const sign = live.staleSince.value ? "◌ Stale" : verdict && SHAPES[verdict.level] + " " + verdict.title;
    document.title = (sign ? sign + " · " : "") + "Gossamer";
  });
  const skip = (/** @type {Event} */ event) => {
    event.preventDefault();
    document.getElementById("main").focus();
  };
  return html`<div>
    <header class="top">
      <a class="skip" href="#main" onClick=${skip}>Skip to content</a>
      <a class="brand" href=${href("home")} aria-label="Gossamer"><${Icon} name="logo" /><span>Gossamer</span></a>
      <${Navigation} section=${entry?.section} level=${verdict?.level} />
      <div class="tools">${!entry?.timeless && html`<${TimePicker} query=${query} />`}<${Connection} /></div>
    </header>
    <${Stale} />
    <main id="main" tabindex="-1">
      ${entry?.tab && html`<${Tabs} current=${entry} />`}
      ${live.staleParts.value.map((/** @type {string} */ text) => html`<p class="partial" role="status">◐ ${text}</p>`)}
      ${live.overview.value?.catchingUp && html`<p class="partial" id="catching-up" role="status">◐ This host has not yet caught up with the mesh, so incidents and alerts may be missing.</p>`}
      <${ComparisonNotice} />
      <${Content} key=${[view, ...args].join("/")} entry=${entry} />
    </main>
    <${Keys} shortcuts=${SHORTCUTS} />
    <${Login} />
  </div>`;
}

/** @param {{entry: ReturnType<typeof viewNamed>}} props */
function Content({ entry }) {
  const { view, args, query } = route.value;
  // A view that is shown stays, so that it keeps what the user has selected or typed in it.
  const shown = useRef(false);
  if (!entry) return html`<h1>Not found</h1><${Empty} title=${`There is no view “${view}”`} action=${html`<a class="button" href="#/">Go home</a>`} />`;
  const waiting = entry.name === "home" ? !live.overview.value : entry.needs?.some((name) => !live.loaded.value.has(name)) && !live.staleParts.value.length;
  if (waiting && !shown.current) return live.failure.value ? html`<p class="partial">◐ ${live.failure.value.message}; retrying every few seconds.</p>` : html`<p class="soft">Loading…</p>`;
  shown.current = true;
  return html`<${Lazy} part=${entry} props=${{ args, query }} /><${Panels} slot=${view} props=${{ args, query }} />`;
}

/** @param {{slot: string, props?: object}} properties */
function Panels({ slot, props }) {
  return PANELS.filter((panel) => panel.slot === slot).map((part, index) => html`<${Lazy} key=${slot + index} part=${part} props=${props} />`);
}

/** @param {{section?: string, level?: string}} props */
function Navigation({ section, level }) {
  const open = live.overview.value?.incidentsOpen;
  return html`<nav aria-label="Sections">${Object.entries(SECTIONS).map(([name, label]) => html`
    <a key=${name} href=${href(name)} aria-current=${name === section ? "true" : undefined}><${Icon} name=${name} />${label}
      ${name === "incidents" && open > 0 && html`<b class=${"count is-" + level} title=${count(open, "open incident")}>${open}</b>`}</a>`)}</nav>`;
}

/** @param {{current: (typeof VIEWS)[0]}} props */
function Tabs({ current }) {
  return html`<nav class="tabs" aria-label=${SECTIONS[current.section]}>${VIEWS.filter((view) => view.tab && view.section === current.section).map((view) => html`
    <a key=${view.name} href=${href(view.name)} aria-current=${view === current ? "page" : undefined}>${view.tab}</a>`)}</nav>`;
}

/** Which node serves this page, how fresh its data is, and who is signed in. */
function Connection() {
  useSignals(live.streaming);
  const status = live.status.value;
  if (!status) return null;
  const stale = live.staleSince.value;
  const label = html`<b class=${stale ? "small warn" : "small ok"} aria-hidden="true">${stale ? "◌" : "●"}</b><span>${status.node.name}</span>`;
  const panel = (/** @type {() => void} */ close) => html`<${Facts} list=${[
      ["Mesh", status.cluster],
      ["Served by", `${status.node.name}, version ${status.version}`],
      ["Updated", clock(live.answeredAt.value) + (live.streaming.value ? ", live" : ", every 5 s")],
      ["Signed in as", userName() && html`<span class="account">${userName()} (${session.value.role})</span>`],
    ]} />
    <div class="row"><button onClick=${() => (close(), dispatchEvent(new CustomEvent("show-keys")))}>Keyboard shortcuts</button>
      ${userName() && html`<button id="sign-out" onClick=${signOut}>Sign out</button>`}</div>`;
  return html`<${Menu} id="connection" label=${label} panel=${panel} />`;
}

function Stale() {
  useSignals(live.now, live.staleSince, live.failure);
  const since = live.staleSince.value;
  if (!since) return null;
  return html`<div class="stale" role="status" id="stale">◌ <b>Stale since ${clock(since)}</b> (${span((live.now.value - since) / 1000)}):${" "}
    ${live.failure.value?.message ?? "this node is not responding"}. Showing the last data received. Any other host serves the same pages.</div>`;
}

VIEWS.filter((view) => view.range).forEach((view) => defaultRanges.set(view.name, view.range));
listen(SHORTCUTS);
loadSession();
live.need(viewNamed(route.value.view)?.needs ?? []);
live.start();
const place = document.getElementById("page");
place.replaceChildren();
render(html`<${Page} />`, place);
