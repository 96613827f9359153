// @ts-check
// Keeps a change from hitting something that differs from what its author saw.

/** How often a change is tried when the node finds that its version is out of date. */
const ATTEMPTS = 3;

/** @param {any} value @returns {string} */
function textOf(value) {
  if (Array.isArray(value)) return value.map(textOf).join("; ");
  if (value && typeof value === "object") return Object.entries(value).map(([name, part]) => `${name}=${textOf(part)}`).sort().join(", ");
  return String(value ?? "");
}

/** @param {any} one @param {any} other */
export const isSame = (one, other) => textOf(one) === textOf(other);

/** Someone else has changed what was to be changed. `forms.js` words the differences. */
export class Conflict extends Error {
  /** @param {string} what @param {{setting: string, was: string, now: string}[]} differences */
  constructor(what, differences) {
    super(`Meanwhile, ${what} changed`);
    this.differences = differences;
  }
}

/**
 * Returns a check for the current settings of one thing, which are undefined if it is gone. It throws once for each change by someone else,
 * so that the user can read it and then confirm.
 * @param {string} what such as "this route" @param {Record<string, any>} seen
 * @returns {(current: Record<string, any> | undefined) => void}
 */
export function expecting(what, seen) {
  return (current) => {
    if (!current) throw new Error(`Nothing was changed, because ${what} no longer exists`);
    const differences = Object.keys({ ...seen, ...current }).filter((setting) => !isSame(seen[setting], current[setting]))
      .map((setting) => ({ setting, was: textOf(seen[setting]), now: textOf(current[setting]) }));
    seen = current;
    if (differences.length) throw new Conflict(what, differences);
  };
}

/** @template T @param {() => Promise<T>} change reads the current version, checks it, and sends a request that names it @returns {Promise<T>} */
export async function onCurrentVersion(change) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await change();
    } catch (failure) {
      if (/** @type {any} */ (failure).status !== 409 || attempt === ATTEMPTS) throw failure;
    }
  }
}
