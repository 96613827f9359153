// @ts-check
// Finds an incident by the id in a notification, however long ago that was sent.
import { useEffect, useState } from "../ui.js";
import { Refused, get } from "../api.js";
import { overview } from "../live.js";

const ARCHIVE_PAGES_MAX = 10;

/** @param {any} alert @returns {any} an incident of this alert alone */
const incidentOf = (alert) => ({ ...alert, onset: alert.pendingAt, alerts: [alert] });

/** @param {string} id */
async function fromArchive(id) {
  let token = "";
  for (let page = 0; page < ARCHIVE_PAGES_MAX; page++) {
    const reply = await get("incidents", { since: "400d", limit: 1000, page_token: token }, 30);
    const past = reply.incidents.find((/** @type {any} */ one) => one.id === id);
    if (past) {
      const alert = { ...past, state: past.resolvedAt ? "RESOLVED" : "FIRING", pendingAt: past.firingAt, acknowledged: Boolean(past.acknowledgedBy), labels: {}, evidence: [], notifications: [] };
      return { ...incidentOf(alert), archived: true };
    }
    token = reply.nextPageToken;
    if (!token) break;
  }
  throw new Refused(`No incident has the id “${id}”`, "it may be older than the history that the reachable hosts keep", 404);
}

/** The replicated state has recent incidents. A pending alert is in none yet, and older alerts are only in the archive. @param {string} id */
async function find(id) {
  try {
    return await get("get-incident", { id });
  } catch (failure) {
    if (![400, 404].includes(/** @type {Refused} */ (failure).status)) throw failure;
    const { alerts } = await get("alerts", { id });
    return alerts.length ? incidentOf(alerts[0]) : fromArchive(id);
  }
}

/** Reads it again with each overview. @param {string} id @returns {{incident?: any, failure?: Refused, reload: () => void}} */
export function useIncident(id) {
  const [state, setState] = useState({});
  const [busy] = useState({ now: false, again: false });
  const reload = () => {
    busy.again = busy.now;
    if (busy.now) return;
    busy.now = true;
    find(id).then((incident) => setState({ incident }), (failure) => setState((/** @type {object} */ old) => ({ ...old, failure }))).finally(() => {
      busy.now = false;
      if (busy.again) reload();
    });
  };
  useEffect(() => {
    if (!busy.now && !state.incident?.archived && state.failure?.status !== 404) reload();
  }, [overview.value]);
  return { ...state, reload };
}
