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

/** A browser has six connections to one host, and a page that it keeps for the Back button would hold those of its slow reads. */
let visit = new AbortController();
addEventListener("pagehide", () => visit.abort());
addEventListener("pageshow", () => {
  if (visit.signal.aborted) visit = new AbortController();
});

/**
 * @param {string} address @param {RequestInit} options @param {number} seconds
 * @param {AbortSignal[]} [ends] each of these also ends the request
 * @returns {Promise<any>}
 */
async function call(address, options, seconds, ends = []) {
  const stop = new AbortController();
  const abort = () => stop.abort();
  const timer = setTimeout(abort, seconds * 1000);
  for (const end of ends) {
    if (end.aborted) abort();
    end.addEventListener("abort", abort);
  }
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
    for (const end of ends) end.removeEventListener("abort", abort);
  }
}

/**
 * A read is repeated while a busy node refuses it, and when the user returns to a page that was left before the reply.
 * @param {string} address @param {number} seconds @param {AbortSignal[]} [ends]
 */
async function read(address, seconds, ends = []) {
  const pauses = [...BUSY_RETRY_MILLIS];
  for (;;) {
    const left = visit.signal;
    try {
      return await call(address, {}, seconds, [left, ...ends]);
    } catch (failure) {
      const busy = failure instanceof Refused && failure.status === 503 && failure.message.includes("too many requests in progress");
      if (busy && pauses.length) await new Promise((resolve) => setTimeout(resolve, pauses.shift()));
      else if (!left.aborted) throw failure;
    }
    if (visit.signal.aborted) await new Promise((resolve) => addEventListener("pageshow", resolve, { once: true }));
  }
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
 * A read that is no longer wanted is ended, which frees its connection.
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
    const unwanted = new AbortController();
    let timer = 0;
    const finish = (/** @type {object} */ result) => {
      if (unwanted.signal.aborted) return;
      setState((/** @type {any} */ old) => ({ address, round, data: old.address === address ? old.data : null, ...result }));
      if (refreshSeconds) timer = window.setInterval(() => document.hidden || reload(), refreshSeconds * 1000);
    };
    read(address, timeoutSeconds, [unwanted.signal]).then((data) => finish({ data }), (failure) => finish({ failure }));
    return () => {
      unwanted.abort();
      clearInterval(timer);
    };
  }, [address, round]);
  const known = state.address === address ? state : {};
  return { data: known.data ?? null, failure: known.failure ?? null, loading: Boolean(address) && known.round !== round, reload };
}
