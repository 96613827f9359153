// @ts-check
// The sign-in dialog, and what the signed-in user may do. The session is in a cookie that scripts cannot read.
import { html, signal, useEffect, useRef, useSignals } from "./ui.js";
import { get, headers, post, unauthorized } from "./api.js";

const AUTH = "../../auth/";
/** Where a tab keeps its sealed attempt, and the view to return to, while it visits the identity provider. */
const ATTEMPT_KEY = "gossamer.sign-in";
/** The node may have to wait for the provider several times. */
const PROVIDER_SECONDS = 35;

/** The caller's principal and role, and how to sign in; null until the node has answered. */
export const session = signal(null);

const waiting = signal(false);
const failure = signal(null);

/** Runs one step of signing in, and shows why it failed. @param {() => Promise<void>} step */
async function attempt(step) {
  failure.value = null;
  waiting.value = true;
  try {
    await step();
  } catch (refused) {
    failure.value = refused;
  } finally {
    waiting.value = false;
  }
}

/** @param {SubmitEvent} event */
function signInWithToken(event) {
  event.preventDefault();
  const token = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get("token")).trim();
  attempt(async () => {
    if (!/^gs[mn]_[\w-]+$/.test(token)) throw new Error("that is not a token. Tokens start with gsm_");
    headers.authorization = "Bearer " + token;
    await post(AUTH + "login", {}).finally(() => delete headers.authorization);
    location.reload();
  });
}

/** @param {boolean} askAgain whether the provider should ask who is there, even if it has a session */
async function visitProvider(askAgain) {
  const reply = await post(AUTH + "oidc/start", askAgain ? { prompt: "login" } : {}, PROVIDER_SECONDS);
  sessionStorage.setItem(ATTEMPT_KEY, JSON.stringify({ attempt: reply.attempt, hash: location.hash }));
  location.assign(reply.location);
}

/** The provider's answer is in the query. It is taken out of the address at once, and the view that was asked for is put back. */
async function returnFromProvider() {
  const query = location.search.slice(1);
  const begun = JSON.parse(sessionStorage.getItem(ATTEMPT_KEY) ?? "null");
  sessionStorage.removeItem(ATTEMPT_KEY);
  history.replaceState(null, "", Object.assign(new URL(location.href), { search: "", hash: begun?.hash ?? "" }));
  if (!begun) throw new Error("it was begun in another tab. Try again");
  await post(AUTH + "oidc/finish", { attempt: begun.attempt, query }, PROVIDER_SECONDS);
  location.reload();
}

/** The provider returns only to the external URL, so any other address links there. */
function SingleSignOn() {
  const { singleSignOn: provider, externalUrl } = session.value;
  const external = new URL(externalUrl);
  // A person who was refused may have another account.
  const refused = failure.value?.status === 403;
  return external.origin === location.origin
    ? html`<button id="single-sign-on" class="main" onClick=${() => attempt(() => visitProvider(refused))}>Sign in with ${refused ? "another account at " : ""}${provider}</button>`
    : html`<a id="single-sign-on" class="button main" href=${externalUrl + location.hash}>Sign in at ${external.host}</a>`;
}

/** @param {{alone: boolean}} props whether a token is the only way to sign in */
function TokenForm({ alone }) {
  if (location.protocol !== "https:") {
    return html`<p>This node accepts tokens only over TLS. <a href=${location.href.replace(/^http:/, "https:")}>Continue with HTTPS</a></p>`;
  }
  return html`<form onSubmit=${signInWithToken}>
    <label for="login-token">${alone ? "API token" : "Or use an API token"}</label>
    <input id="login-token" name="token" type="password" autocomplete="current-password" required autofocus />
    <button class=${alone ? "main" : ""} type="submit">${alone ? "Sign in" : "Sign in with the token"}</button>
    <p class="soft small">To get a token, run this on any node:<br /><code>gossamer token create NAME --role operator</code></p>
  </form>`;
}

/** Opens when the node answers 401. */
export function Login() {
  useSignals(unauthorized, session, waiting, failure);
  const dialog = useRef(null);
  const open = unauthorized.value;
  const offered = Boolean(session.value?.singleSignOn);
  useEffect(() => {
    if (open) dialog.current.showModal();
  }, [open]);
  // The token field would bring up a phone's keyboard.
  useEffect(() => dialog.current?.querySelector("#single-sign-on")?.focus(), [open, offered]);
  if (!open) return null;
  const { message, hint } = failure.value ?? {};
  return html`<dialog class="login" ref=${dialog} aria-labelledby="login-title" onClose=${() => dialog.current?.showModal()}>
    <h1 id="login-title">Sign in to Gossamer</h1>
    ${waiting.value && html`<p class="soft" role="status">Signing in…</p>`}
    ${message && html`<p role="alert"><span class="bad">Sign-in failed: ${message}.</span>${hint && ` ${hint[0].toUpperCase()}${hint.slice(1)}.`}</p>`}
    ${offered && html`<${SingleSignOn} key=${message} />`}
    <${TokenForm} key="token" alone=${!offered} />
  </dialog>`;
}

export const signOut = () => post(AUTH + "logout", {}).finally(() => location.reload());

/** Asks who is signed in, and completes a single sign-on if the provider has just sent the browser back. */
export function loadSession() {
  if (new URLSearchParams(location.search).has("state")) attempt(returnFromProvider);
  get("session").then((reply) => (session.value = reply), () => setTimeout(loadSession, 5000));
}

/** Whether to offer a change. The node checks again. @param {"operator" | "admin"} role the least role that may make it */
export function may(role) {
  const caller = session.value;
  return Boolean(caller) && (!caller.authenticationRequired || caller.role === "admin" || caller.role === role);
}

/** The name of who is signed in, or empty. */
export const userName = () => (session.value?.authenticationRequired ? session.value.principal.replace(/^(token|user):/, "") : "");
