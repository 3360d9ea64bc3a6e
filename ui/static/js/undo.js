// The last action of this tab, for Undo. It outlasts a reload. Every action replaces it or clears it, so that Undo
// never applies to an earlier action.

/**
 * @typedef {object} Action
 * @property {string} [id] the document of an action on the review screen
 * @property {number} [revision] the revision that this action created
 * @property {string} [path] the route of this action, such as review or parts
 * @property {object} [wish] the filter of the review queue, with which the document opens again
 * @property {string} [form] for a bulk action, the encoded form that undoes it
 */

const key = 'recto-last';

/**
 * Stores the last action. null means that it cannot be undone.
 * @param {Action | null} action
 * @returns {void}
 */
export function remember(action) {
  try {
    sessionStorage.removeItem(key); // first, because storing may fail
    if (action) sessionStorage.setItem(key, JSON.stringify(action));
  } catch { /* storage is disabled or full, so there is nothing to undo */ }
  document.dispatchEvent(new CustomEvent('recto:action'));
}

/**
 * Returns the last action, or null if there is none that can be undone.
 * @returns {Action | null}
 */
export function lastOne() {
  try { return JSON.parse(sessionStorage.getItem(key) ?? 'null'); } catch { return null; }
}

/**
 * Stores as the last action whatever the result page of a bulk action offers to undo.
 * @param {ParentNode} page
 * @returns {void}
 */
export function rememberResult(page) {
  const inputs = [...page.querySelectorAll('[data-bulk-undo] input')].map((input) => [input.getAttribute('name') ?? '', input.getAttribute('value') ?? '']);
  remember(inputs.length ? { form: new URLSearchParams(inputs).toString() } : null);
}

/**
 * Clears the last action whenever the browser itself submits a form that changes a document, such as Reprocess.
 * @returns {void}
 */
export function startUndo() {
  if (document.querySelector('[data-bulk-result]')) rememberResult(document);
  // On the window, so that the listeners on the document have had the chance to take over.
  addEventListener('submit', (e) => {
    const form = /** @type {HTMLFormElement} */ (e.target);
    const action = e.submitter?.getAttribute('formaction') ?? form.getAttribute('action') ?? '';
    const changesDocument = form.getAttribute('method') === 'post' && /^\/(documents|review)\/\w{26}/.test(action);
    if (changesDocument && !e.defaultPrevented) remember(null);
  });
}
