// @ts-check
// Who makes a change to an incident, and why.
import { html } from "../ui.js";
import { Input } from "../forms.js";
import { userName } from "../login.js";

const NAME_KEY = "gossamer-who";

/** Without authentication the user types a name, which the browser remembers if it may. @param {string} [name] to store */
function rememberedName(name) {
  try {
    if (name) localStorage.setItem(NAME_KEY, name);
    return localStorage.getItem(NAME_KEY) ?? "";
  } catch {
    return name ?? "";
  }
}

/** @param {import("../forms.js").Fields} fields */
export const signature = ({ by, comment }) => ({ by: userName() || rememberedName(by), comment });

export const Name = () => !userName() && html`<${Input} label="Your name" name="by" required maxlength="64" value=${rememberedName()} />`;

export const Signature = () => html`<${Name} /><${Input} label="Comment (optional)" name="comment" maxlength="256" />`;
