// @ts-check
// What differed from the usual in an incident's first minutes, and what did not.
import { html, useEffect, useState } from "../ui.js";
import { get } from "../api.js";
import { nowMillis } from "../node-clock.js";
import { Card, Refusal } from "../parts.js";
import { clock } from "../words.js";

/** @typedef {{start: string, end: string, usualEnd?: string, lines: {kind: string, text: string}[], omitted: number, asUsual: string, unseen: string[]}} Reply */

const LENGTH_MILLIS = 120000;
const REFRESH_MILLIS = 15000;
const TIMEOUT_SECONDS = 30;
const DAY_MILLIS = 86400000;
/** A time that the node wrote. One within a quotation is a program's own text. */
const NODE_TIME = /".*"|(^|since |from |once at )(?:(\d{4}-\d\d-\d\d) )?(\d\d:\d\d(?::\d\d)?) UTC/g;

/** It is read again until the first minutes are over. @param {number} startMillis @returns {{data?: Reply, failure?: Error}} */
function useBriefing(startMillis) {
  const [state, setState] = useState({});
  useEffect(() => {
    let timer = 0, wanted = true;
    const read = async () => {
      const endMillis = startMillis + LENGTH_MILLIS, over = nowMillis() > endMillis;
      const range = { start: new Date(startMillis).toISOString(), end: new Date(endMillis).toISOString() };
      const next = await get("briefing", range, TIMEOUT_SECONDS).then((data) => ({ data }), (failure) => ({ failure }));
      if (!wanted) return;
      setState(next);
      if (!over) timer = setTimeout(read, REFRESH_MILLIS);
    };
    read();
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [startMillis]);
  return state;
}

/** Puts a line's times into the browser's zone, like the rest of the page. One without a day is within 12 hours of `end`. @param {string} text @param {string} end */
function withLocalTime(text, end) {
  return text.replace(NODE_TIME, (whole, before, day, time) => {
    if (!time) return whole;
    const millis = Date.parse(`${day ?? end.slice(0, 10)}T${time}Z`);
    return before + (day ? clock(millis).slice(0, -3) : clock(millis + Math.round((Date.parse(end) - millis) / DAY_MILLIS) * DAY_MILLIS));
  });
}

/** @typedef {{start: string, end: string, lines: string[], asUsual: string, opinion?: {model: string, component: string, lines: string[], sentence: string}}} Page */

/** What the incident has kept of the time of its message. It outlasts the logs and calls. @param {{page?: Page}} props */
export function Seen({ page }) {
  if (!page?.lines.length) return null;
  const { opinion } = page;
  const list = (/** @type {string[]} */ lines) => html`<ul class="list evidence">${lines.map((text) => html`<li><span>${withLocalTime(text, page.end)}</span></li>`)}</ul>`;
  return html`<${Card} title="Seen when it was sent" id="seen">
    <p class="soft small wrap">From ${clock(page.start)} to ${clock(page.end)}, the most telling first</p>
    ${list(page.lines)}
    ${page.asUsual && html`<p class="wrap"><b>As usual:</b> ${page.asUsual}</p>`}
    ${opinion?.component && html`<h3>The model ${opinion.model} suspects ${opinion.component}</h3>
      ${opinion.sentence && html`<p class="wrap">It says: "${opinion.sentence}"</p>`}${list(opinion.lines)}`}<//>`;
}

/** @param {{onset: string}} props */
export function Briefing({ onset }) {
  const { data, failure } = useBriefing(Date.parse(onset));
  if (!data) return failure ? html`<${Card} title="What differed" id="briefing"><${Refusal} failure=${failure} /><//>` : null;
  const note = (/** @type {string} */ text) => html`<p class="soft small wrap">${text}</p>`;
  return html`<${Card} title="What differed" id="briefing">
    ${note(`Seen from ${clock(data.start)} to ${clock(data.end)}${data.usualEnd ? "" : ", with no earlier calls or logs to compare"}`)}
    <ul class="list evidence">${data.lines.map(({ kind, text }) => html`<li><span class="badge">${kind.replace("_", " ")}</span><span>${withLocalTime(text, data.end)}</span></li>`)}</ul>
    ${data.lines.length === 0 && note("Nothing was found.")}
    ${data.omitted > 0 && note(`${data.omitted} smaller differences are left out.`)}
    ${data.asUsual && html`<p class="wrap"><b>As usual:</b> ${data.asUsual}</p>`}
    ${data.unseen.map((text) => note("Not seen: " + text))}<//>`;
}
