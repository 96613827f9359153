// @ts-check
// What differed from the usual in an incident's first minutes, and what did not.
import { html, useEffect, useState } from "../ui.js";
import { get } from "../api.js";
import { Card, Refusal } from "../parts.js";

/** @typedef {{start: string, end: string, usualEnd?: string, lines: {kind: string, text: string}[], omitted: number, asUsual: string, unseen: string[]}} Reply */

const LENGTH_MILLIS = 120000;
const REFRESH_MILLIS = 15000;
const TIMEOUT_SECONDS = 30;

/** It is read again until the first minutes are over. @param {number} startMillis @returns {{data?: Reply, failure?: Error}} */
function useBriefing(startMillis) {
  const [state, setState] = useState({});
  useEffect(() => {
    let timer = 0, wanted = true;
    const read = async () => {
      const endMillis = startMillis + LENGTH_MILLIS, over = Date.now() > endMillis;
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

/** @param {{onset: string}} props */
export function Briefing({ onset }) {
  const { data, failure } = useBriefing(Date.parse(onset));
  if (!data) return failure ? html`<${Card} title="What differed" id="briefing"><${Refusal} failure=${failure} /><//>` : null;
  const note = (/** @type {string} */ text) => html`<p class="soft small wrap">${text}</p>`;
  return html`<${Card} title="What differed" id="briefing">
    ${note(`Seen ${data.start.slice(11, 19)}–${data.end.slice(11, 19)} UTC${data.usualEnd ? "" : ", with no earlier calls or logs to compare"}`)}
    <ul class="list evidence">${data.lines.map(({ kind, text }) => html`<li><span class="badge">${kind.replace("_", " ")}</span><span>${text}</span></li>`)}</ul>
    ${data.lines.length === 0 && note("Nothing was found.")}
    ${data.omitted > 0 && note(`${data.omitted} smaller differences are left out.`)}
    ${data.asUsual && html`<p class="wrap"><b>As usual:</b> ${data.asUsual}</p>`}
    ${data.unseen.map((text) => note("Not seen: " + text))}<//>`;
}
