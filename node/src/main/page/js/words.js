// Numbers with their units, times absolute and relative, states in words with a shape: colour never says anything alone.
import { nowMillis } from "./node-clock.js";

const STATES = {
  LINK_UP: { word: "up", shape: "●", level: "ok" },
  LINK_DEGRADED: { word: "degraded", shape: "◐", level: "warn" },
  LINK_DOWN: { word: "down", shape: "✕", level: "bad" },
  LINK_UNKNOWN: { word: "unknown", shape: "?", level: "unknown" },
  ALIVE: { word: "alive", shape: "●", level: "ok" },
  SUSPECT: { word: "suspect", shape: "◐", level: "warn" },
  UNREACHABLE: { word: "unreachable", shape: "✕", level: "bad" },
  DEAD: { word: "dead", shape: "✕", level: "bad" },
  STOPPED: { word: "stopped", shape: "■", level: "unknown" },
  LEFT: { word: "left", shape: "○", level: "unknown" },
  FIRING: { word: "firing", shape: "▲", level: "bad" },
  PENDING: { word: "pending", shape: "△", level: "warn" },
  RESOLVED: { word: "resolved", shape: "✓", level: "ok" },
};

/** A revised diagnosis can name a time after its alert fired. */
const REVISION_MILLIS_MAX = 3 * 3600000;

const NOTHING = { word: "unknown", shape: "?", level: "unknown" };

export const stateOf = (name) => STATES[name] || NOTHING;

const known = (value) => value !== undefined && value !== null && !Number.isNaN(value);

export function count(n, one, many = one + "s") {
  return n + " " + (n === 1 ? one : many);
}

/** A link as its first end measures it, there and back. A single arrow is kept for what goes one way. */
export const roundTrip = (from, to) => from + " ⇄ " + to;

/** Three digits: 412 µs, 1.28 ms, 2.04 s. */
export function duration(seconds) {
  if (!known(seconds)) return "unknown";
  if (seconds === 0) return "0 ms";
  if (Math.abs(seconds) < 0.0009995) return Math.round(seconds * 1e6) + " µs";
  if (Math.abs(seconds) < 0.9995) return digits(seconds * 1000) + " ms";
  return digits(seconds) + " s";
}

function digits(value) {
  const size = Math.abs(value);
  return value.toFixed(size < 9.995 ? 2 : size < 99.95 ? 1 : 0);
}

/** A share as a percentage: 0%, 0.3%, 18%. Only none is 0%, and only all is 100%. */
export function percent(ratio) {
  if (!known(ratio)) return "unknown";
  const value = ratio * 100;
  if (value > 0 && value < 0.05) return "<0.1%";
  if (value >= 99.5 && value < 100) return Math.min(99.9, value).toFixed(1) + "%";
  return (value === 0 || Math.abs(value) >= 10 ? value.toFixed(0) : value.toFixed(1)) + "%";
}

/** How long: 4 s, 12 min, 3 h 5 min, 2 d 4 h. */
export function span(seconds) {
  if (!known(seconds)) return "unknown";
  const s = Math.max(0, seconds);
  if (s < 60) return Math.min(59, Math.round(s)) + " s";
  if (s < 3600) return Math.floor(s / 60) + " min";
  if (s < 86400) return two(Math.floor(s / 3600), "h", Math.floor((s % 3600) / 60), "min");
  return two(Math.floor(s / 86400), "d", Math.floor((s % 86400) / 3600), "h");
}

/** The rounded time until or since a date, as alerts word it. @param {number} seconds */
export function about(seconds) {
  const [length, unit] = seconds < 90 ? [1, "second"] : seconds < 90 * 60 ? [60, "minute"] : seconds < 2 * 86400 ? [3600, "hour"] : [86400, "day"];
  return "about " + count(Math.round(seconds / length), unit);
}

const two = (a, unitA, b, unitB) => a + " " + unitA + (b ? " " + b + " " + unitB : "");

export function bytes(value) {
  const n = Number(value);
  if (!known(n)) return "unknown";
  if (n < 1e6) return Math.round(n / 1e3) + " kB";
  return n < 1e9 ? Math.round(n / 1e6) + " MB" : digits(n / 1e9) + " GB";
}

/** 14:02:11, with the day in front when it is not today. */
export function clock(time) {
  const at = new Date(time);
  if (Number.isNaN(at.getTime())) return "unknown";
  const hms = at.toTimeString().slice(0, 8);
  return at.toDateString() === new Date(nowMillis()).toDateString() ? hms : day(at) + " " + hms;
}

/** Puts a node's "since 18:35 UTC" into the browser's zone. The text has no date, so it is taken from when it was first `written`. */
export function inLocalTime(text, written) {
  return text.replace(/ since (\d\d):(\d\d) UTC\b/g, (whole, hours, minutes) => {
    const latest = new Date(written).getTime() + REVISION_MILLIS_MAX;
    const time = new Date(latest).setUTCHours(Number(hours), Number(minutes), 0, 0);
    return Number.isNaN(time) ? whole : " since " + clock(time > latest ? time - 86400000 : time).slice(0, -3);
  });
}

export const day = (at) =>
  at.getFullYear() + "-" + String(at.getMonth() + 1).padStart(2, "0") + "-" + String(at.getDate()).padStart(2, "0");

export const ago = (time) => span((nowMillis() - new Date(time).getTime()) / 1000) + " ago";

const TIERS = {
  1: ["band from gossip", "an estimate: the middle of a band that gossip carries"],
  2: ["summary", "a 10-second summary, sent to the voters"],
  3: ["direct", "measured by the queried node"],
  TIER_BAND: ["band from gossip", "an estimate: the middle of a band that gossip carries"],
  TIER_SUMMARY: ["summary", "a 10-second summary, sent to the voters"],
  TIER_RAW: ["direct", "measured by the queried node"],
};

export const tier = (name) => (TIERS[name] || ["no measurement"])[0];
