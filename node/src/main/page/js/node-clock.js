// @ts-check
// The present by the node's clock. Every time in its replies is by that clock, and the browser's may be wrong.

const TOLERANCE_MILLIS = 2000;

let aheadMillis = 0;

/** Use it in place of `Date.now()` for whatever is compared with a time from the node. */
export const nowMillis = () => Date.now() + aheadMillis;

/**
 * Corrects the clock if a reply that has just arrived shows that it is off. A slow reply shows less.
 * @param {string | undefined} time when the node answered; 0.7 does not say @param {number} waitedMillis since the request was sent
 */
export function observeNodeTime(time, waitedMillis) {
  const behind = Date.parse(time) - nowMillis();
  if (behind > TOLERANCE_MILLIS || behind < -waitedMillis - TOLERANCE_MILLIS) aheadMillis += behind;
}
