// Submits the model set-up form in the background. After an error the form stays as it is, so it keeps the API key,
// which the server never sends back.
import { reportUnauthorized } from './session.js';
import { text } from './texts.js';
import { showTimes } from './times.js';
import { markSaved } from './unsaved.js';

/**
 * @param {HTMLFormElement} form
 * @param {string} message
 */
function showError(form, message) {
  const notice = Object.assign(document.createElement('p'), { className: 'notice bad', tabIndex: -1 });
  notice.setAttribute('role', 'alert');
  notice.textContent = message;
  form.prepend(notice);
  notice.focus();
}

/**
 * Adds the question whether to replace a model of the same name, if the response has it.
 * @param {HTMLFormElement} form
 * @param {Element|null} main the content of the response
 */
function offerReplacement(form, main) {
  const question = main?.querySelector('#setup label:has([name=replace])');
  if (question && !form.querySelector('[name=replace]')) form.querySelector('#setup-name-hint').after(question);
}

/** @param {Element} main the content of the page that reports the successful test */
function showResult(main) {
  document.querySelector('main').replaceChildren(...main.childNodes);
  showTimes(document);
  history.replaceState(null, '', '/cloud');
  scrollTo(0, 0);
  Object.assign(document.querySelector('main [role=status]'), { tabIndex: -1 }).focus();
}

/** @param {SubmitEvent} e */
async function submit(e) {
  e.preventDefault();
  const form = e.target;
  const buttons = form.querySelectorAll('button');
  const requestedAt = performance.now();
  form.querySelector('[role=alert]')?.remove();
  for (const button of buttons) button.disabled = true;
  const response = await fetch(e.submitter?.getAttribute('formaction') ?? form.action, {
    method: 'POST', headers: { Accept: 'text/html' }, body: new URLSearchParams(new FormData(form)),
  }).catch(() => null);
  const html = await response?.text().catch(() => '');
  const main = new DOMParser().parseFromString(html ?? '', 'text/html').querySelector('main');
  for (const button of buttons) button.disabled = false;
  const isSignedOut = response && (response.status === 401 || new URL(response.url).pathname === '/login');
  const error = main?.querySelector('#setup [role=alert], .door-head p');
  offerReplacement(form, main);
  if (isSignedOut) reportUnauthorized(requestedAt);
  else if (!main || !error && !response.ok) showError(form, text('js.network_away'));
  else if (error) showError(form, error.textContent);
  else if (response.redirected) { markSaved(form); location.assign(response.url); } else showResult(main);
}

/** Takes over the submission of the form. */
export function startModelSetup() {
  document.querySelector('[data-model-setup]').addEventListener('submit', submit);
}
