// What this node knows, kept fresh: a short poll, hurried by the node's event stream. Everything is asked of this node alone,
// so the page works while the network that it shows does not.
import { batch, computed, signal } from "./ui.js";
import { API, get } from "./api.js";
import { readColumns } from "./matrix-model.js";
import { nowMillis, observeNodeTime } from "./node-clock.js";

const POLL_MILLIS = 5000;
const COUNTING_POLL_MILLIS = 1000;
const HIDDEN_POLL_MILLIS = 20000;
const EVENTS_KEPT_MAX = 1000;
const BACKLOG = 300;
/** A reply older than this is called stale: one poll and its time limit may pass in between. */
const STALE_MILLIS = 9000;
/** An overloaded node is slow just when it is needed. Giving up early would only add to its work. */
const OVERVIEW_SECONDS_MAX = 20;
const RETRY_MILLIS_MAX = 30000;

export const overview = signal(null);
export const status = computed(() => overview.value?.status ?? null);
/** Names of the lists that have arrived and are being kept fresh. */
export const loaded = signal(new Set());
export const staleParts = signal([]);
export const members = signal([]);
export const matrix = signal(null);
export const alerts = signal([]);
export const alertsAge = signal(null);
export const silences = signal([]);
export const events = signal([]);
/** When the node last answered; 0: not yet. */
export const answeredAt = signal(0);
export const failure = signal(null);
export const streaming = signal(false);
/** Ticks once a second, for ages on the screen. */
export const now = signal(Date.now());

export const staleSince = computed(() =>
  answeredAt.value && now.value - answeredAt.value > STALE_MILLIS ? answeredAt.value : 0,
);

const byName = (list) => new Map(list.flatMap((one) => [[one.id, one], [one.name, one]]));
export const memberIndex = computed(() => byName(members.value));

let asking = false;
let again = false;

/** One round of questions at a time; a wish during a round leads to one more after it. */
export async function refresh() {
  if (asking) {
    again = true;
    return;
  }
  asking = true;
  try {
    await round();
  } finally {
    asking = false;
    if (again) {
      again = false;
      soon();
    }
  }
}

/** Lists that grow with the mesh. Each is requested only while a view needs it. */
const PARTS = {
  hosts: [() => get("members"), (mesh) => (members.value = mesh.members)],
  alerts: [() => get("alerts", { include_resolved: true, brief: true }), (book) => {
    alerts.value = book.alerts;
    alertsAge.value = book.ageSeconds;
  }],
  silences: [() => get("silences"), (quiet) => (silences.value = quiet.silences)],
  links: [() => get("matrix-columns", { local_only: true }).then(readColumns), takeMatrix],
};

let needed = [];

/** Sets the names of the lists that the current view needs. */
export function need(names) {
  const more = names.some((name) => !needed.includes(name));
  needed = names;
  loaded.value = new Set([...loaded.value].filter((name) => names.includes(name)));
  if (more) refresh();
}

async function round() {
  const names = needed;
  const parts = Promise.allSettled(names.map((name) => PARTS[name][0]()));
  try {
    const asked = Date.now();
    const reply = await get("overview", {}, OVERVIEW_SECONDS_MAX);
    observeNodeTime(reply.now, Date.now() - asked);
    // at first what is there is shown at once; later one drawing a round is enough
    if (!answeredAt.value) take(reply, [], []);
    take(reply, names, await parts);
    if (reply.countingLinks) soon(COUNTING_POLL_MILLIS);
  } catch (refused) {
    failure.value = refused;
  }
}

/** A list that was refused stays as it was and is marked as stale; the others are updated. */
function take(reply, names, replies) {
  batch(() => {
    overview.value = reply;
    replies.forEach(({ reason, value }, at) => reason || PARTS[names[at]][1](value));
    staleParts.value = replies.flatMap(({ reason }, at) => (reason ? [`The ${names[at]} are stale: ${reason.message}`] : []));
    loaded.value = new Set([...loaded.value, ...names.filter((name, at) => !replies[at].reason && needed.includes(name))]);
    answeredAt.value = now.value = Date.now();
    failure.value = null;
  });
}

let voterAskedAt = 0;
let voterAnswered = null;

/** First what this node has itself; a node without a vote has bands of foreign links only, and asks a voter for more. */
function takeMatrix(own) {
  const full = voterAnswered && Date.now() - voterAskedAt < 3 * POLL_MILLIS ? voterAnswered : null;
  matrix.value = full && full.nodes.length === own.nodes.length ? own.over(full) : own;
  if (status.value.raft.role !== "none" || Date.now() - voterAskedAt <= POLL_MILLIS) return;
  voterAskedAt = Date.now();
  get("matrix-columns", {}, 8).then(
    (reply) => (matrix.value = voterAnswered = readColumns(reply)),
    () => (voterAnswered = null),
  );
}

let hurried = 0;

/** Events come in bunches: one round for all of them. */
function soon(millis = 200) {
  if (!hurried) {
    hurried = setTimeout(() => {
      hurried = 0;
      refresh();
    }, millis);
  }
}

let retry = 0;
let source = null;
let waiting = 0;

/** A browser has six connections to one host: a page that nobody looks at must not hold one. */
function follow() {
  clearTimeout(waiting);
  if (source || document.hidden) return;
  source = new EventSource(API + "events?backlog=" + BACKLOG);
  source.onopen = () => {
    retry = 0;
    streaming.value = true;
  };
  source.onmessage = (message) => takeEvent(JSON.parse(message.data));
  source.onerror = () => {
    // the browser's own retry gives up after a refusal and never backs off: ours does both right
    unfollow();
    retry = Math.min(RETRY_MILLIS_MAX, Math.max(1000, retry * 2));
    waiting = setTimeout(follow, retry * (0.7 + 0.6 * Math.random()));
  };
}

function unfollow() {
  if (source) source.close();
  source = null;
  streaming.value = false;
}

let arrived = [];

function takeEvent(event) {
  arrived.push({ ...event, sequence: Number(event.sequence), time: Date.parse(event.at) });
  if (arrived.length === 1) queueMicrotask(sort);
  if (nowMillis() - arrived[0].time < 60000) soon();
}

/** A stream that begins anew repeats what is known: told apart by number and time. */
function sort() {
  const seen = new Map(events.value.map((event) => [event.sequence + "@" + event.at, event]));
  arrived.forEach((event) => seen.set(event.sequence + "@" + event.at, event));
  arrived = [];
  const all = [...seen.values()].sort((a, b) => b.time - a.time || b.sequence - a.sequence);
  events.value = all.slice(0, EVENTS_KEPT_MAX);
}

export function start() {
  refresh();
  follow();
  let last = Date.now();
  setInterval(() => {
    now.value = Date.now();
    if (now.value - last >= (document.hidden ? HIDDEN_POLL_MILLIS : POLL_MILLIS)) {
      last = now.value;
      refresh();
    }
  }, 1000);
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) return unfollow();
    follow();
    refresh();
  });
  addEventListener("pagehide", unfollow);
  addEventListener("pageshow", follow);
}
