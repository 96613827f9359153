// @ts-check
// Reads and changes the receivers and routes that the whole mesh shares.
import { post, useGet } from "../api.js";
import { userName } from "../login.js";

/** @typedef {{receivers?: any[], route?: any, time_intervals?: any[]}} Alerting */

/** Credentials arrive masked, and a mask that is sent back keeps the stored value. */
export function useAlertingConfig() {
  const result = useGet("mesh-config", { with_local: true });
  const { receivers = [], route, time_intervals } = (result.data?.json && JSON.parse(result.data.json).alerting) || {};
  /** Refused if someone else has changed the configuration since it was read. @param {Alerting} changes @param {string} comment */
  const save = (changes, comment) => {
    const document = JSON.stringify({ alerting: { receivers, route, time_intervals, ...changes } });
    return post("apply-config", { document, source: "the form", expectedVersion: result.data.version, comment, by: userName() }).finally(result.reload);
  };
  return { ...result, receivers: /** @type {any[]} */ (receivers), route, save };
}

/** @typedef {ReturnType<typeof useAlertingConfig>} Config */

/** @param {any} value */
const isEmpty = (value) => value === undefined || value === null || value === "" || (typeof value === "object" && !Object.keys(value).length);

/** Drops the fields that a form left empty. @param {Record<string, any>} object */
export const withoutEmpty = (object) => Object.fromEntries(Object.entries(object).filter(([, value]) => !isEmpty(value)));
