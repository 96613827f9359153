// @ts-check
// The sign-in dialog, and the account shown in the top bar. The node keeps the token in a cookie that scripts cannot read.
import { html, useEffect, useRef, useSignals, useState } from "./ui.js";
import { headers, post, unauthorized, useGet } from "./api.js";

const AUTH = "../../auth/";

/** Opens when the node answers 401. */
export function Login() {
  useSignals(unauthorized);
  const dialog = useRef(null);
  const [error, setError] = useState("");
  useEffect(() => {
    if (unauthorized.value) dialog.current.showModal();
  }, [unauthorized.value]);
  if (!unauthorized.value) return null;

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

/** Shows who is signed in. */
export function Account() {
  const { data } = useGet(location.protocol === "https:" ? "session" : null);
  if (!data?.principal) return null;
  const signOut = () => post(AUTH + "logout", {}).finally(() => location.reload());
  return html`<span class="account small">${data.principal.replace(/^token:/, "")} (${data.role}) <button onClick=${signOut}>Sign out</button></span>`;
}
