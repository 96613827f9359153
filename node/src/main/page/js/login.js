// @ts-check
// The sign-in dialog, and what the signed-in user may do. The session is in a cookie that scripts cannot read.
import { html, signal, useEffect, useRef, useSignals, useState } from "./ui.js";
import { get, headers, post, unauthorized } from "./api.js";

const AUTH = "../../auth/";

/** Opens when the node answers 401. */
export function Login() {
  useSignals(unauthorized);
  const dialog = useRef(null);
  const [error, setError] = useState("");
  const open = unauthorized.value;
  useEffect(() => {
    if (open) dialog.current.showModal();
  }, [open]);
  if (!open) return null;

  /** @param {SubmitEvent} event */
  async function signIn(event) {
    event.preventDefault();
    const token = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get("token")).trim();
    if (!/^gs[mn]_[\w-]+$/.test(token)) {
      setError("That is not a token. Tokens start with gsm_.");
      return;
    }
    headers.authorization = "Bearer " + token;
    try {
      await post(AUTH + "login", {});
      location.reload();
    } catch (failure) {
      setError("Sign-in failed: " + /** @type {Error} */ (failure).message + ".");
    } finally {
      delete headers.authorization;
    }
  }

  const form = html`<form onSubmit=${signIn}>
    <label for="login-token">API token</label>
    <input id="login-token" name="token" type="password" autocomplete="current-password" required autofocus />
    ${error && html`<p class="bad" role="alert">${error}</p>`}
    <button class="main" type="submit">Sign in</button>
    <p class="soft small">To get a token, run this on any node:<br /><code>gossamer token create NAME --role operator</code></p>
  </form>`;
  const upgrade = html`<p>This node accepts tokens only over TLS. <a href=${location.href.replace(/^http:/, "https:")}>Continue with HTTPS</a></p>`;
  return html`<dialog class="login" ref=${dialog} aria-labelledby="login-title" onClose=${() => dialog.current?.showModal()}>
    <h1 id="login-title">Sign in to Gossamer</h1>
    ${location.protocol === "https:" ? form : upgrade}
  </dialog>`;
}

export const signOut = () => post(AUTH + "logout", {}).finally(() => location.reload());

/** The caller's principal and role; null until the node has answered. */
export const session = signal(null);

export function loadSession() {
  get("session").then((reply) => (session.value = reply), () => setTimeout(loadSession, 5000));
}

/** Whether to offer a change. The node checks again. @param {"operator" | "admin"} role the least role that may make it */
export function may(role) {
  const caller = session.value;
  return Boolean(caller) && (!caller.authenticationRequired || caller.role === "admin" || caller.role === role);
}

/** The name of who is signed in, or empty. */
export const userName = () => (session.value?.authenticationRequired ? session.value.principal.replace(/^token:/, "") : "");
