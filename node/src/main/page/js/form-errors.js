// @ts-check
// Words a refusal with the labels of a form, where the node names the settings of a file.
import { Conflict } from "./conflicts.js";

/** The name that a form gives its document. The node puts it, and a line number, before each problem. */
export const SOURCE = "the form";

const PLACE = new RegExp(`^${SOURCE}(:\\d+)*: `);

/** A line of the node without the place and the path of a setting in the document. @param {string} line */
export const withoutPlace = (line) => (PLACE.test(line) ? line.replace(PLACE, "").replace(/^\S+: /, "") : line);

/** A setting's name as a label. @param {string} setting */
export const labelOf = (setting) => setting.replaceAll("_", " ").replace(/\b(url|smtp|smpp|sid|id|ca|tls|html|api)\b/g, (word) => word.toUpperCase()).replace(/^./, (first) => first.toUpperCase());

/** @param {HTMLFormElement} form @param {string} setting @returns {HTMLElement | undefined} */
const fieldOf = (form, setting) => /** @type {HTMLInputElement[]} */ ([...form.elements]).find((field) => [field.dataset.setting, field.name].includes(setting));

/** Opens the folded part that holds the field. @param {HTMLElement} field */
export const unfold = (field) => field.closest("details")?.setAttribute("open", "");

/**
 * @param {any} failure @param {HTMLFormElement} form @param {string} action the label of its button
 * @returns {{message: string, hint?: string, field?: HTMLElement}} the field is the first one at fault
 */
export function explain(failure, form, action) {
  const label = (/** @type {string} */ setting) => fieldOf(form, setting)?.dataset.label;
  if (failure instanceof Conflict) {
    const quoted = (/** @type {string} */ text) => (text ? `“${text}”` : "empty");
    const visible = failure.differences.filter(({ setting }) => setting !== "fingerprint");
    const lines = visible.length ? visible.map(({ setting, was, now }) => `${label(setting) ?? labelOf(setting)}: was ${quoted(was)}, is now ${quoted(now)}`) : ["A masked credential differs"];
    const next = visible.some(({ setting }) => label(setting)) ? "apply only the fields that you edited" : "go ahead";
    return { message: [failure.message + ":", ...lines, `Nothing was changed. Choose ${action} again to ${next}`].join("\n") };
  }
  if (failure.status === 0) return { message: failure.message, hint: "the change may have been made. If you try again, it is not made twice" };
  /** @type {HTMLElement[]} */
  const fields = [];
  const lines = failure.message.split("\n").map((/** @type {string} */ line) => {
    const [, path = "", problem] = line.replace(PLACE, "").match(/^(\S+): (.*)/) ?? [];
    const setting = path.replace(/\[\d+]/g, "").split(".").findLast((part) => label(part));
    if (setting) fields.push(fieldOf(form, setting));
    return (setting ? `${label(setting)}: ${problem}` : withoutPlace(line))
      .replace(/(?<![\w'"“=])[a-z]+(_[a-z]+)+\b/g, (name) => (label(name) ? `“${label(name)}”` : name));
  });
  return { message: lines.join("\n"), hint: failure.hint, field: fields[0] };
}
