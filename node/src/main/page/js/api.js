// @ts-check
// The one fetch wrapper for the JSON API. URLs are relative, so the web UI also works under a reverse proxy's path prefix.
import { signal, useEffect, useState } from "./ui.js";

export const API = "api/v1/";

const BUSY_RETRY_MILLIS = [100, 200, 400, 800, 1600];

/** Headers added to every request. @type {Record<string, string>} */
export const headers = {};

/** Becomes true when the node answers 401. The login form resets it. */
export const unauthorized = signal(false);

/** A failed request, with the node's own message and hint. */
export class Refused extends Error {
  /** @param {string} message @param {string} hint @param {number} status HTTP status, or 0 without a response */
  constructor(message, hint, status) {
    super(message);
    this.hint = hint;
    this.status = status;
  }
}

/** @param {string} address @param {RequestInit} options @param {number} seconds @returns {Promise<any>} */
async function call(address, options, seconds) {
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), seconds * 1000);
  try {
    const reply = await fetch(address, { ...options, headers: { ...headers, ...options.headers }, signal: stop.signal, cache: "no-store" });
    if (reply.status === 401) unauthorized.value = true;
    if (reply.status === 204) return {};
    const text = await reply.text();
    let json;
    try {
      json = JSON.parse(text);
    } catch {
      if ([502, 503, 504].includes(reply.status)) throw new Refused("the proxy gets no answer from a node (HTTP " + reply.status + ")", "", reply.status);
      throw new Refused("the response is not JSON (HTTP " + reply.status + ")", "", reply.status);
    }
    if (!reply.ok) {
      throw new Refused(json.error || "HTTP " + reply.status, json.hint || "", reply.status);
    }
    return json;
  } catch (failure) {
    if (failure instanceof Refused) throw failure;
    throw new Refused(stop.signal.aborted ? `no response within ${seconds} s` : "this node is not responding", "", 0);
  } finally {
    clearTimeout(timer);
  }
}

/** A busy node refuses requests for moments at a time, so a read is repeated. @param {string} address @param {number} seconds */
async function read(address, seconds) {
  for (const millis of BUSY_RETRY_MILLIS) {
    try {
      return await call(address, {}, seconds);
    } catch (failure) {
      if (!(failure instanceof Refused && failure.status === 503 && failure.message.includes("too many requests in progress"))) throw failure;
    }
    await new Promise((resolve) => setTimeout(resolve, millis));
  }
  return call(address, {}, seconds);
}

/**
 * The relative URL of an API route. Empty parameters are left out and an array repeats its parameter.
 * @param {string} path @param {Record<string, unknown>} [parameters]
 */
export function url(path, parameters = {}) {
  const query = new URLSearchParams();
  for (const [name, values] of Object.entries(parameters)) {
    for (const value of [values].flat()) {
      if (value !== undefined && value !== null && value !== "") query.append(name, String(value));
    }
  }
  const text = query.toString();
  return API + path + (text ? "?" + text : "");
}

/** @param {string} path @param {Record<string, unknown>} [parameters] */
export function get(path, parameters = {}, seconds = 5) {
  return read(url(path, parameters), seconds);
}

/** @param {string} path @param {unknown} body */
export function post(path, body, seconds = 10) {
  return call(url(path), { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) }, seconds);
}

/**
 * Reads a route for a component, and again when the parameters change. A failed refresh keeps the last data.
 * @param {string | null} path null sends no request
 * @param {Record<string, unknown>} [parameters]
 * @param {{refreshSeconds?: number, timeoutSeconds?: number}} [options]
 * @returns {{data: any, failure: Refused | null, loading: boolean, reload: () => void}}
 */
export function useGet(path, parameters = {}, { refreshSeconds = 0, timeoutSeconds = 30 } = {}) {
  const address = path && url(path, parameters);
  const [state, setState] = useState({});
  const [round, setRound] = useState(0);
  const reload = () => setRound((/** @type {number} */ n) => n + 1);
  useEffect(() => {
    if (!address) return undefined;
    let current = true;
    let timer = 0;
    const finish = (/** @type {object} */ result) => {
      if (!current) return;
      setState((/** @type {any} */ old) => ({ address, round, data: old.address === address ? old.data : null, ...result }));
      if (refreshSeconds) timer = window.setInterval(() => document.hidden || reload(), refreshSeconds * 1000);
    };
    read(address, timeoutSeconds).then((data) => finish({ data }), (failure) => finish({ failure }));
    return () => {
      current = false;
      clearInterval(timer);
    };
  }, [address, round]);
  const known = state.address === address ? state : {};
  return { data: known.data ?? null, failure: known.failure ?? null, loading: Boolean(address) && known.round !== round, reload };
}
