// @ts-check
// Finds an incident by the id in a notification, however long ago that was sent.
import { useEffect, useState } from "../ui.js";
import { get } from "../api.js";
import { overview } from "../live.js";
import { silencesOf } from "./silence.js";

/** @typedef {import("../api.js").Refused} Refused */

/** @param {any} alert @returns {any} an incident of this alert alone */
const incidentOf = (alert) => ({ ...alert, onset: alert.pendingAt, alerts: [alert], commands: [] });

/** A pending alert is in no incident yet. @param {string} id */
async function find(id) {
  try {
    return await get("get-incident", { id }, 30);
  } catch (failure) {
    if (![400, 404].includes(/** @type {Refused} */ (failure).status)) throw failure;
    const { alerts } = await get("alerts", { id });
    if (!alerts.length) throw failure;
    return incidentOf(alerts[0]);
  }
}

/** @param {string} id */
async function findWithSilences(id) {
  const incident = await find(id);
  return { ...incident, silences: incident.archived ? [] : await silencesOf(incident.alerts) };
}

/** Reads it again with each overview. @param {string} id @returns {{incident?: any, failure?: Refused, reload: () => void}} */
export function useIncident(id) {
  const [state, setState] = useState({});
  const [busy] = useState({ now: false, again: false });
  const reload = () => {
    busy.again = busy.now;
    if (busy.now) return;
    busy.now = true;
    findWithSilences(id).then((incident) => setState({ incident }), (failure) => setState((/** @type {object} */ old) => ({ ...old, failure }))).finally(() => {
      busy.now = false;
      if (busy.again) reload();
    });
  };
  useEffect(() => {
    if (!busy.now && !state.incident?.archived && state.failure?.status !== 404) reload();
  }, [overview.value]);
  return { ...state, reload };
}
