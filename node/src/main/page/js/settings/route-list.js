// @ts-check
// Describes the routes of a configuration, and finds one again after the list has changed. Routes have no names.
import { isSame } from "../conflicts.js";

/** @param {any} route @returns {string[]} */
export const matchersOf = (route) => [route.matchers ?? []].flat();

/** Includes the conditions that are written as `match` and `match_re`. @param {any} route */
export const conditionsOf = (route) => [...matchersOf(route), ...Object.entries(route.match ?? {}).map((pair) => pair.join("=")),
  ...Object.entries(route.match_re ?? {}).map((pair) => pair.join("=~"))].join(", ") || "every alert";

/**
 * Where `seen[index]` is now: the route with the same settings, or else the only one with its conditions.
 * @param {any[]} seen @param {number} index @param {any[]} current @returns {number} -1 if it is gone, or cannot be told from another
 */
export function locate(seen, index, current) {
  const places = (/** @type {(route: any) => any} */ key) => [seen, current].map((list) => list.flatMap((route, at) => (isSame(key(route), key(seen[index])) ? [at] : [])));
  const [equalBefore, equalNow] = places((route) => route);
  if (equalBefore.length === equalNow.length) return equalNow[equalBefore.indexOf(index)];
  const [alikeBefore, alikeNow] = places(conditionsOf);
  return alikeBefore.length === 1 && alikeNow.length === 1 ? alikeNow[0] : -1;
}

/** The routes that send or escalate to a receiver, in words. @param {any} root @param {string} receiver @returns {string[]} */
export function routesTo(root, receiver) {
  const search = (/** @type {any} */ route = {}) => [
    ...([route, ...(route.escalate ?? [])].some((step) => step.receiver === receiver) ? [route === root ? "the default route" : `the route for ${conditionsOf(route)}`] : []),
    ...(route.routes ?? []).flatMap(search)];
  return search(root);
}
