// Creates an API key for the upload call of one document type, without leaving the page.
import { reportUnauthorized } from './session.js';
import { text } from './texts.js';

/** The role with the fewest permissions that may both upload a document and read its result. */
const role = 'integration';

/** @param {HTMLButtonElement} button */
async function createKey(button) {
  const card = button.closest('.use-type');
  const error = card.querySelector('[data-key-error]');
  const requestedAt = performance.now();
  button.disabled = true;
  error.hidden = true;
  const response = await fetch('/api/v1/api-keys', {
    method: 'POST', headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ name: button.dataset.keyName, role, sees: { types: [button.dataset.createKey] } }),
  }).catch(() => null);
  const body = await response?.json().catch(() => null);
  if (!body?.secret) {
    button.disabled = false;
    button.focus();
    error.textContent = body?.error?.message ?? text('js.network_away');
    error.hidden = false;
    if (response?.status === 401) reportUnauthorized(requestedAt);
    return;
  }
  const shown = card.querySelector('[data-new-key]');
  const command = `export RECTO_KEY=${body.secret}`;
  shown.querySelector('code').textContent = command;
  shown.querySelector('[data-copy]').dataset.copy = command;
  shown.hidden = false;
  shown.focus();
}

/** Handles the button "Create API key", also if it is added to the page later. */
export function startTypeKey() {
  document.addEventListener('click', (e) => {
    const button = e.target.closest('[data-create-key]');
    if (button) createKey(button);
  });
}
