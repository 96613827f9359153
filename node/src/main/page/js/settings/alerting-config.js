// @ts-check
// Reads and changes the receivers and routes that the whole mesh shares.
import { get, post, useGet } from "../api.js";
import { onCurrentVersion } from "../conflicts.js";
import { SOURCE } from "../form-errors.js";
import { userName } from "../login.js";

/** @typedef {{receivers: any[], route?: any, time_intervals?: any[]}} Alerting */

const WITH_LOCAL = { with_local: true };

/** @param {any} reply @returns {Alerting} */
function alertingOf(reply) {
  const { receivers = [], route, time_intervals } = (reply?.json && JSON.parse(reply.json).alerting) || {};
  return { receivers, route, time_intervals };
}

/** Credentials arrive masked, and a mask that is sent back keeps the stored value. */
export function useAlertingConfig() {
  const result = useGet("mesh-config", WITH_LOCAL, { refreshSeconds: 5 });
  /**
   * Changes the current version, which may be newer than the one that is shown.
   * @param {(current: Alerting) => Partial<Alerting> | Promise<Partial<Alerting>>} change finds its object there, or throws @param {string} comment
   */
  const save = (change, comment) => onCurrentVersion(async () => {
    const reply = await get("mesh-config", WITH_LOCAL);
    const current = alertingOf(reply);
    const document = JSON.stringify({ alerting: { ...current, ...(await change(current)) } });
    return post("apply-config", { document, source: SOURCE, expectedVersion: reply.version, comment, by: userName() });
  }).finally(result.reload);
  return { ...result, ...alertingOf(result.data), save };
}

/** @typedef {ReturnType<typeof useAlertingConfig>} Config */

/** @param {any} value */
const isEmpty = (value) => value === undefined || value === null || value === "" || (typeof value === "object" && !Object.keys(value).length);

/** Drops the fields that a form left empty. @param {Record<string, any>} object */
export const withoutEmpty = (object) => Object.fromEntries(Object.entries(object).filter(([, value]) => !isEmpty(value)));
