// The page on which a schema is tried. The server renders the result. This module sends the form without a reload, so
// that the chosen file stays, and links each value in the JSON with its box on the page.
import { reportUnauthorized } from './session.js';

/**
 * find returns the element that the page is known to have.
 * @param {ParentNode} parent
 * @param {string} selector
 * @returns {HTMLElement}
 */
const find = (parent, selector) => /** @type {HTMLElement} */ (parent.querySelector(selector));

/**
 * send sends the form as the given button would, and shows the result or the error. A saved type is opened.
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null} button
 * @param {HTMLElement} result
 * @returns {Promise<void>}
 */
async function send(form, button, result) {
  const data = new FormData(form);
  const savePath = button?.getAttribute('formaction');
  if (savePath) data.delete('file');
  const body = savePath ? new URLSearchParams([...data].map(([name, value]) => [name, String(value)])) : data;
  const requestedAt = performance.now();
  const response = await fetch(savePath ?? '/try', { method: 'POST', body, headers: { Accept: 'text/html' } });
  if (response.status === 401 || new URL(response.url).pathname === '/login') {
    reportUnauthorized(requestedAt);
    return;
  }
  if (response.redirected) {
    location.assign(response.url);
    return;
  }
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  result.replaceChildren(...find(page, '[data-try-result], main .door').childNodes);
}

/**
 * startForm sends the form in the background, one request at a time.
 * @param {HTMLFormElement} form
 * @param {HTMLElement} result
 */
function startForm(form, result) {
  const status = find(form, '[data-running]');
  form.addEventListener('submit', async (e) => {
    e.preventDefault();
    if (form.ariaBusy) return;
    form.ariaBusy = 'true';
    if (!e.submitter?.hasAttribute('formaction')) status.textContent = status.dataset.running ?? '';
    try {
      await send(form, e.submitter, result);
    } catch {
      result.replaceChildren(/** @type {HTMLTemplateElement} */ (find(document, '[data-try-error]')).content.cloneNode(true));
    }
    form.ariaBusy = null;
    status.textContent = '';
    result.focus({ preventScroll: true });
    result.scrollIntoView({ block: result.querySelector('.try-sides') ? 'start' : 'nearest' });
  });
  form.addEventListener('keydown', (e) => {
    if (e.key !== 'Enter' || !(e.target instanceof Element)) return;
    const isTitle = e.target.matches('[name=title]');
    if (!isTitle && !e.ctrlKey && !e.metaKey) return;
    e.preventDefault();
    form.requestSubmit(isTitle ? find(form, '[data-try-save]') : undefined);
  });
}

/**
 * startFiles takes the schema from a chosen or dropped JSON file, and the document from any other dropped file.
 * @param {HTMLFormElement} form
 */
function startFiles(form) {
  const schema = /** @type {HTMLTextAreaElement} */ (find(form, '[name=schema]'));
  const documentInput = /** @type {HTMLInputElement} */ (find(form, '[name=file]'));
  const schemaInput = /** @type {HTMLInputElement} */ (find(form, '[data-schema-file]'));
  find(form, '[data-schema-choose]').addEventListener('click', () => schemaInput.click());
  schemaInput.addEventListener('change', async () => {
    if (schemaInput.files?.length) schema.value = await schemaInput.files[0].text();
    schemaInput.value = '';
  });
  form.addEventListener('recto:drop', async (e) => {
    e.preventDefault();
    for (const file of /** @type {CustomEvent<File[]>} */ (e).detail) {
      if (file.name.toLowerCase().endsWith('.json')) {
        schema.value = await file.text();
      } else {
        const chosen = new DataTransfer();
        chosen.items.add(file);
        documentInput.files = chosen.files;
      }
    }
    if (form.checkValidity()) form.requestSubmit();
    else (schema.value ? documentInput : schema).focus();
  });
}

/**
 * centre scrolls a pane, but not the window, to one of its elements unless that is in view.
 * @param {Element} element
 * @param {Element} pane
 */
function centre(element, pane) {
  const [own, visible] = [element.getBoundingClientRect(), pane.getBoundingClientRect()];
  const [top, bottom] = [Math.max(visible.top, 0), Math.min(visible.bottom, innerHeight)];
  if (top < bottom && (own.top < top || own.bottom > bottom)) pane.scrollTop += own.top - (top + bottom) / 2;
}

/**
 * startHighlights marks a value and its box when either is pointed at or has the focus.
 * @param {HTMLElement} result
 */
function startHighlights(result) {
  /** @param {Event} e */
  const highlight = (e) => {
    const origin = e.target instanceof Element ? e.target.closest('[data-line]') : null;
    if (!origin) return;
    for (const marked of result.querySelectorAll('.current')) marked.classList.remove('current');
    for (const element of result.querySelectorAll(`[data-line="${origin.getAttribute('data-line')}"]`)) {
      element.classList.add('current');
      const pane = element.closest('.try-lines, .try-pages');
      if (pane && element !== origin && e.type !== 'pointerover') centre(element, pane);
    }
  };
  for (const type of ['pointerover', 'focusin', 'click']) result.addEventListener(type, highlight);
}

/** startTry starts the page. */
export function startTry() {
  const form = /** @type {HTMLFormElement} */ (find(document, '[data-try]'));
  const result = find(document, '[data-try-result]');
  startForm(form, result);
  startFiles(form);
  startHighlights(result);
}
