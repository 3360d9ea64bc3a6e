// Shows the derived values, the sums and the calculation that follow from unsaved changes. The node calculates them in
// a dry run of the correction, so the screen shows what an approval stores.
import { text } from '../texts.js';
import { amountRoles } from './calculation.js';
import { docksOf, refreshTables, rowsOfTable } from './grid.js';
import { requestTimeout } from './outbox.js';
import { panelOf } from './panel.js';
import { changed, correction, replaceExtracted, rowsOf, storedValue, updateDecimals, valueOf } from './rows.js';

const typingPause = 150; // ms without a change before a request
const retryDelay = 3000; // ms
const noChanges = JSON.stringify({ fields: {}, rows: {}, amount_roles: [] });

/** @type {WeakMap<HTMLElement, {wanted: ?string, timer?: number, isLoading?: boolean}>} */
const states = new WeakMap();

/**
 * Returns the changes on which the preview depends, as JSON, or null if one of them is invalid.
 * @param {HTMLElement} desk
 * @returns {?string}
 */
function describeChanges(desk) {
  const inputs = panelOf(desk).dataset.previewInputs.split(' ');
  if (rowsOf(desk).some((row) => inputs.includes(row.dataset.item) && valueOf(row) === null)) return null;
  const fields = Object.entries(correction(desk).fields).filter(([name]) => inputs.includes(name));
  const rows = docksOf(desk).filter((dock) => inputs.includes(dock.dataset.dock))
    .map((dock) => [dock.dataset.dock, rowsOfTable(dock)]).filter(([, edited]) => edited);
  return JSON.stringify({
    fields: Object.fromEntries(fields.sort()), rows: Object.fromEntries(rows), amount_roles: amountRoles(desk),
  });
}

/**
 * Records whether the preview is current, and shows the reason if it cannot be updated.
 * @param {HTMLElement} desk
 * @param {'current'|'loading'|'failed'} status
 * @param {string} [problem]
 */
function showStatus(desk, status, problem) {
  const panel = panelOf(desk);
  panel.dataset.previewStatus = status;
  if (status === 'loading') return;
  panel.querySelector('[data-preview-problem]').textContent = problem ? text('js.preview_failed', problem) : '';
}

/**
 * Gives a list of the calculation the order, lines and signs of its preview. The focused row is never moved, because
 * it would lose the focus.
 * @param {HTMLElement} list
 * @param {HTMLElement} fresh
 */
function arrangeRows(list, fresh) {
  for (const line of list.querySelectorAll('.calculation-line')) line.remove();
  const unplaced = new Set(list.children);
  const rows = [...fresh.children].flatMap((model) => {
    if (!model.dataset.item) return model;
    const row = [...unplaced].find((own) => own.dataset.item === model.dataset.item);
    if (!unplaced.delete(row)) return [];
    row.querySelector('label').replaceWith(
      Object.assign(model.querySelector('label'), { htmlFor: row.querySelector('label').htmlFor }));
    const [option, freshOption] = [row, model].map((one) => one.querySelector('[data-default]'));
    if (option && freshOption) option.textContent = freshOption.textContent;
    return row;
  });
  let next = list.firstElementChild;
  for (const row of rows) {
    if (row === next || row.contains(document.activeElement)) next = row.nextElementSibling;
    else list.insertBefore(row, next);
  }
}

/**
 * Shows a preview. Values that the reviewer has typed stay as they are.
 * @param {HTMLElement} desk
 * @param {HTMLElement} preview
 */
function showPreview(desk, preview) {
  const panel = panelOf(desk);
  const values = new Map([...preview.querySelectorAll('data')].map((data) => [data.dataset.name, data.value]));
  const rows = rowsOf(desk);
  const typed = new Set(rows.filter(changed).map((row) => row.dataset.item));
  for (const row of rows.filter(({ dataset }) => !typed.has(dataset.item))) {
    replaceExtracted(row, values.get(row.dataset.item) ?? storedValue(row));
  }
  for (const part of panel.querySelectorAll('[data-previewed]')) {
    const fresh = preview.querySelector(`[data-previewed=${part.dataset.previewed}]`);
    if (fresh?.innerHTML !== part.innerHTML) part.replaceChildren(...fresh?.cloneNode(true).childNodes ?? []);
  }
  const lists = preview.querySelectorAll('[data-calculation-rows]');
  panel.querySelectorAll('[data-calculation-rows]').forEach((list, i) => { if (lists[i]) arrangeRows(list, lists[i]); });
  const wrong = new Set([...panel.querySelectorAll('[data-sum-check] [data-term]')].map((term) => term.dataset.term));
  for (const reason of panel.querySelectorAll('[data-item] [data-failed=sum]')) {
    reason.hidden = !wrong.has(reason.closest('[data-item]').dataset.item);
  }
  refreshTables(desk);
}

/**
 * Requests the preview of the latest changes, unless a request is running: that request starts the next.
 * @param {HTMLElement} desk
 * @returns {Promise<void>}
 */
async function loadPreview(desk) {
  const state = states.get(desk);
  const changes = state.wanted;
  if (state.isLoading || !desk.isConnected) return;
  if (changes === null) { showStatus(desk, 'failed'); return; }
  state.isLoading = true;
  const response = await fetch(`/review/${desk.dataset.doc}/preview`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ ...JSON.parse(changes), revision: Number(desk.dataset.revision), seen: [] }),
    signal: AbortSignal.timeout(requestTimeout),
  }).catch(() => null);
  const html = response?.ok ? await response.text().catch(() => '') : '';
  state.isLoading = false;
  if (state.wanted !== changes) { clearTimeout(state.timer); await loadPreview(desk); return; }
  const preview = new DOMParser().parseFromString(html, 'text/html').querySelector('[data-preview]');
  const problem = preview ? preview.dataset.preview : text('js.network_away');
  if (!desk.isConnected || (problem && 'decidedNow' in desk.dataset)) return;
  if (!problem) showPreview(desk, preview);
  if (!preview) state.timer = setTimeout(loadPreview, retryDelay, desk);
  showStatus(desk, problem ? 'failed' : 'current', problem);
}

/**
 * Checks the tables, and updates the preview if a value on which it depends has changed.
 * @param {HTMLElement} desk
 */
export function updatePreview(desk) {
  updateDecimals(desk);
  refreshTables(desk);
  if (!states.has(desk)) states.set(desk, { wanted: noChanges });
  const [state, changes] = [states.get(desk), describeChanges(desk)];
  if (changes === state.wanted) return;
  state.wanted = changes;
  clearTimeout(state.timer);
  state.timer = setTimeout(loadPreview, typingPause, desk);
  showStatus(desk, 'loading');
}
