// Requests of the type editor. The editor is locked during a request, so that no response overwrites an edit.
import { reportUnauthorized } from '../session.js';
import { text } from '../texts.js';

/** @type {AbortController|null} */
let running = null;
const waiting = [];

/**
 * Returns a replaceable part of this page or of a response.
 * @param {string} name
 * @param {Document} page
 * @returns {HTMLElement}
 */
export const part = (name, page = document) => page.querySelector(`[data-part=${name}]`);

/**
 * Replaces parts of this page with those of a response.
 * @param {Document} page
 * @param {...string} names
 */
export function replaceParts(page, ...names) {
  for (const name of names) part(name).replaceWith(part(name, page));
}

/** @param {string} message the text of the status line */
export function showStatus(message) {
  const status = document.querySelector('[data-progress]');
  if (status.textContent !== message) status.textContent = message;
}

/** @returns {boolean} whether a request is in progress */
export const isBusy = () => running !== null;

/** @returns {Promise<void>} resolves once no request is in progress, and the last response is shown */
export async function untilIdle() {
  while (running) await new Promise((resolve) => { waiting.push(resolve); });
}

/** Cancels the request in progress. */
export const cancel = () => running?.abort();

const parse = async (response) => new DOMParser().parseFromString(await response.text(), 'text/html');

function lock(controller, isCancellable) {
  running = controller;
  document.querySelector('[data-type-editor]').toggleAttribute('data-busy', isBusy());
  for (const element of document.querySelectorAll('[data-locks]')) element.inert = isBusy();
  document.querySelector('[data-do=cancel]').hidden = !isCancellable;
}

/** @param {string} [message] by default, that the node is unreachable */
export function showFailure(message) {
  const notice = document.querySelector('template[data-error]').content.cloneNode(true);
  if (message) notice.querySelector('span').textContent = message;
  part('error').replaceChildren(notice);
}

/**
 * Sends a request, and shows its error, if any.
 * @param {string} path
 * @param {FormData|null} body
 * @param {string} activity the key of the status text
 * @returns {Promise<Document|null>} the response, or null after a failure
 */
export async function post(path, body, activity) {
  if (running) return null;
  const [requestedAt, focused] = [performance.now(), document.activeElement];
  lock(new AbortController(), activity === 'js.editor_reading');
  showStatus(text(activity));
  part('error').replaceChildren();
  try {
    const response = await fetch(path, { method: 'POST', body, headers: { Accept: 'text/html' }, signal: running.signal });
    if (response.status === 401 || new URL(response.url).pathname === '/login') {
      reportUnauthorized(requestedAt);
      return null;
    }
    const page = await parse(response);
    if (!part('error', page)) {
      showFailure(page.querySelector('main .door p')?.textContent);
      return null;
    }
    replaceParts(page, 'error');
    return response.ok ? page : null;
  } catch (error) {
    if (error.name !== 'AbortError') showFailure();
    return null;
  } finally {
    lock(null, false);
    for (const resume of waiting.splice(0)) setTimeout(resume);
    showStatus('');
    if (!document.activeElement.closest('#chosen')) focused.focus({ preventScroll: true }); // that grid is never locked
    part('error').firstElementChild?.scrollIntoView({ block: 'nearest' });
  }
}

/**
 * Requests a preview without locking the editor.
 * @param {FormData} body
 * @param {AbortSignal} signal
 * @returns {Promise<Document|null>} the response, which may report an error, or null if there is none
 */
export const previewInBackground = (body, signal) => fetch('/new-type/preview', { method: 'POST', body, headers: { Accept: 'text/html' }, signal })
  .then(parse).catch(() => null);

/** @returns {Promise<Document|null>} this page as the server renders it now, or null if it is unavailable */
export async function fetchCurrent() {
  const url = `${location.pathname}?updating=true`; // also counts the documents that are still being read
  const page = await fetch(url, { headers: { Accept: 'text/html' } }).then(parse).catch(() => null);
  return page && part('head', page) ? page : null;
}
