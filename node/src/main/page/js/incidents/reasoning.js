// @ts-check
// How an incident's cause was chosen: the path with each rule's evidence, the runner-up, and what could not be seen.
import { html } from "../ui.js";

/** @typedef {{rule: string, statement: string, from: string, to: string, evidence: string}} Step */
/** @typedef {{steps: Step[], assumptions: string[], doubts: string[], runnerUp: string, lostBecause: string, unseen: string[]}} Account */

/** @param {{reasoning?: Account}} props */
export function Reasoning({ reasoning }) {
  if (!reasoning) return null;
  const { steps, assumptions, doubts, runnerUp, lostBecause, unseen } = reasoning;
  const notes = (/** @type {string} */ label, /** @type {string[]} */ texts) => texts.map((text) => html`<li><p class="wrap"><b>${label}:</b> ${text}.</p></li>`);
  return html`<details class="card" id="reasoning"><summary><h2>Why this cause</h2></summary>
    <ul class="list inset">${steps.map((step) => html`<li>
      <p class="wrap"><b>${step.from === step.to ? step.from : `${step.from} → ${step.to}`}</b>${step.evidence && ": " + step.evidence}</p>
      <p class="soft small wrap">${step.statement} <code>${step.rule}</code></p></li>`)}
      ${notes("Assumed", assumptions)}
      ${notes("In doubt", doubts)}
      ${notes("Runner-up", runnerUp ? [`${runnerUp}. It lost because ${lostBecause}`] : [])}
      ${notes("Not seen", unseen)}</ul></details>`;
}
