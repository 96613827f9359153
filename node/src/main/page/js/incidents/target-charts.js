// @ts-check
// The probes of an incident's target. Once the target is removed, only the archive's sums by the minute know its name.
import { html } from "../ui.js";
import { HistoryCharts, stepOf, useHistory } from "../link-charts.js";
import { useTargetSums } from "../target-sums.js";

/** @param {{from?: string, target: string, range: import("../time-range.js").Range, marks: object[]}} props */
export function TargetCharts({ from, target, range, marks }) {
  const history = useHistory({ from, target }, range);
  const { data, step: stepSeconds } = useTargetSums(history.failure?.status === 404, range, stepOf(range), target);
  const sums = data?.groups.find((/** @type {any} */ group) => group.to === target && (!from || group.from === from));
  const result = sums ? { data: { stepSeconds, unreached: data.unreached, points: sums.points.map((/** @type {any} */ point) => ({ start: point.start, measures: point })) } } : history;
  return html`<${HistoryCharts} ...${{ result, target, range, marks }} />`;
}
