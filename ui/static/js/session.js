// An expired session: asks the user to sign in again without leaving the page, so that no input is lost. Requests that
// need the session wait for whenSignedIn instead of retrying.
import { text } from './texts.js';

const listeners = new Set();
let expired = false;
let signedInAt = -1; // a 401 response to a request that began earlier is outdated
let waiting = [];

// onSessionChange calls f whenever the session expires or the user signs in again.
export function onSessionChange(f) { listeners.add(f); }

// isSignedOut reports whether the session has expired.
export const isSignedOut = () => expired;

// whenSignedIn resolves once the page has a session.
export const whenSignedIn = () => new Promise((resolve) => { if (expired) waiting.push(resolve); else resolve(); });

function setExpired(now) {
  if (expired === now) return;
  expired = now;
  for (const f of listeners) f();
}

function resume() {
  signedInAt = performance.now();
  document.querySelector('[data-sign-in]')?.close();
  setExpired(false);
  for (const resolve of waiting) resolve();
  waiting = [];
}

async function signIn(e) {
  e.preventDefault();
  const { name, password, code } = e.target.elements;
  const error = e.target.querySelector('[data-wrong]');
  const response = await fetch('/api/v1/login', {
    method: 'POST', headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ name: name.value, password: password.value, code: code.value || undefined }),
  }).catch(() => null);
  const failure = response?.ok ? null : (await response?.json().catch(() => null))?.error;
  const needsCode = failure?.detail === 'code_needed';
  error.hidden = Boolean(response?.ok);
  error.textContent = failure?.message ?? text('js.network_away');
  code.value = '';
  if (needsCode) { code.parentElement.hidden = false; code.focus(); } else password.value = '';
  if (response?.ok) resume();
}

// promptSignIn shows the sign-in dialog.
export function promptSignIn() {
  let dialog = document.querySelector('[data-sign-in]');
  if (!dialog) {
    dialog = document.body.appendChild(document.querySelector('[data-sign-in-template]').content.firstElementChild);
    dialog.querySelector('form').addEventListener('submit', signIn);
  }
  if (dialog.open) return;
  dialog.querySelector('[data-wrong]').hidden = true;
  dialog.showModal();
  dialog.querySelector('[name=password]').focus();
}

// reportUnauthorized handles a 401 response to a request that began at requestedAt, by performance.now().
export function reportUnauthorized(requestedAt) {
  if (requestedAt <= signedInAt) return;
  setExpired(true);
  promptSignIn();
}

// hasSession asks the node whether this page's user is signed in. It resolves to undefined if the node does not respond.
export async function hasSession() {
  const response = await fetch('/api/v1/me').catch(() => null);
  if (response?.status === 401) return false;
  const identity = response?.ok ? await response.json().catch(() => null) : null;
  return identity ? identity.name === document.querySelector('[data-sign-in-template]').dataset.signInTemplate : undefined;
}

export function startSession() {
  // The user may have signed in in another tab, for example with single sign-on or a passkey.
  const recheck = async () => { if (expired && !document.hidden && await hasSession()) resume(); };
  addEventListener('focus', recheck);
  document.addEventListener('visibilitychange', recheck);
  document.addEventListener('click', (e) => { if (e.target.closest('[data-sign-in-again]')) promptSignIn(); });
  // The node would answer with the sign-in page, and the form's input would be lost.
  document.addEventListener('submit', (e) => {
    if (!expired || e.target.closest('[data-sign-in]') || e.target.getAttribute('method') !== 'post' || e.target.matches('[action="/logout"]')) return;
    e.preventDefault();
    e.stopPropagation();
    promptSignIn();
  }, true);
}
