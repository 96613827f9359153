// @ts-check
// The one fetch wrapper for the JSON API. URLs are relative, so the web UI also works under a reverse proxy's path prefix.
import { signal, useEffect, useState } from "./ui.js";

export const API = "api/v1/";

const BUSY_RETRY_MILLIS = [100, 200, 400, 800, 1600];
const UNREACHED_RETRY_SECONDS = 3;
/** A browser has six connections to one host. The event stream holds one, and views leave another for changes and for the overview. */
const VIEW_READS_MAX = 4;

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

/** The request did not reach a node, so repeating it costs the node nothing. */
class Unreached extends Refused {}

let reading = 0;
let hidden = false;
let interruption = new AbortController();

/** Frees the connections of all reads, which are then sent again. */
function interruptReads() {
  interruption.abort();
  interruption = new AbortController();
}

// A page that the browser keeps for the Back button would hold the connections of its slow reads.
addEventListener("pagehide", () => {
  hidden = true;
  interruptReads();
});
addEventListener("pageshow", () => (hidden = false));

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
      if ([502, 503, 504].includes(reply.status)) throw new (reply.status === 504 ? Refused : Unreached)("the proxy gets no answer from a node (HTTP " + reply.status + ")", "", reply.status);
      throw new Refused("the response is not JSON (HTTP " + reply.status + ")", "", reply.status);
    }
    if (!reply.ok) {
      throw new Refused(json.error || "HTTP " + reply.status, json.hint || "", reply.status);
    }
    return json;
  } catch (failure) {
    if (failure instanceof Refused) throw failure;
    throw stop.signal.aborted ? new Refused(`no response within ${seconds} s`, "", 0) : new Unreached("this node is not responding", "", 0);
  } finally {
    clearTimeout(timer);
    for (const end of ends) end.removeEventListener("abort", abort);
  }
}

/**
 * A read is repeated while a busy node refuses it, and after an interruption.
 * @param {string} address @param {number} seconds @param {AbortSignal[]} [ends]
 */
async function read(address, seconds, ends = []) {
  const pauses = [...BUSY_RETRY_MILLIS];
  for (;;) {
    if (hidden) await new Promise((resolve) => addEventListener("pageshow", resolve, { once: true }));
    const interrupted = interruption.signal;
    reading++;
    try {
      return await call(address, {}, seconds, [interrupted, ...ends]).finally(() => reading--);
    } catch (failure) {
      const busy = failure instanceof Refused && failure.status === 503 && failure.message.includes("too many requests in progress");
      if (busy && pauses.length) await new Promise((resolve) => setTimeout(resolve, pauses.shift()));
      else if (!interrupted.aborted) throw failure;
    }
  }
}

let viewReads = 0;
/** @type {(() => void)[]} */
const waiting = [];

/** Waits until views have a connection to spare. @param {string} address @param {number} seconds @param {AbortSignal} end */
async function readInTurn(address, seconds, end) {
  if (viewReads < VIEW_READS_MAX) viewReads++;
  else await new Promise((resolve) => waiting.push(() => resolve(null)));
  try {
    return await read(address, seconds, [end]);
  } finally {
    if (waiting.length) waiting.shift()();
    else viewReads--;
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

/** It does not wait behind slow reads. @param {string} path @param {unknown} body */
export function post(path, body, seconds = 10) {
  if (reading > VIEW_READS_MAX) interruptReads();
  return call(url(path), { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) }, seconds);
}

/**
 * Reads a route for a component, and again when the parameters change. A failed refresh keeps the last data.
 * A read that reached no node is repeated. A read that is no longer wanted is ended, which frees its connection.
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
    const finish = (/** @type {{data?: any, failure?: Refused}} */ result) => {
      if (unwanted.signal.aborted) return;
      setState((/** @type {any} */ old) => ({ address, round, data: old.address === address ? old.data : null, ...result }));
      const seconds = result.failure instanceof Unreached ? UNREACHED_RETRY_SECONDS : refreshSeconds;
      if (seconds) timer = window.setInterval(() => document.hidden || reload(), seconds * 1000);
    };
    readInTurn(address, timeoutSeconds, unwanted.signal).then((data) => finish({ data }), (failure) => finish({ failure }));
    return () => {
      unwanted.abort();
      clearInterval(timer);
    };
  }, [address, round]);
  const known = state.address === address ? state : {};
  return { data: known.data ?? null, failure: known.failure ?? null, loading: Boolean(address) && known.round !== round, reload };
}
