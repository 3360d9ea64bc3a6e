// The grid on a type's page: it connects the selection, the page image, corrections and the approval.
import { reportUnauthorized } from '../session.js';
import { text } from '../texts.js';
import { focusValue, isEdited, saveValue, showValue, startCorrecting, takePrinted } from './correct.js';
import { markSelected, rowOf, startGrid, toggleTable } from './grid.js';
import { showPlace, startPane } from './pane.js';
import { keyOf, refreshRows, startRefreshing } from './refresh.js';
import { observeRows, startTicking } from './seen.js';

const container = document.querySelector('[data-type-grid]');
const grid = container.querySelector('.doc-grid');
const pane = container.querySelector('.grid-pane');
const outcome = document.querySelector('[data-grid-outcome]');

/** @type {?HTMLTableCellElement} */
let selected = null;
let isSubmitting = false;

/**
 * Returns the same cell in the current revision of its document, if the grid has that cell.
 * @param {HTMLTableCellElement} cell
 * @returns {HTMLTableCellElement|undefined}
 */
function findCurrent(cell) {
  const cells = grid.querySelectorAll(`[data-document="${rowOf(cell).dataset.document}"] [data-line] > [tabindex]`);
  return [...cells].find((other) => keyOf(other) === keyOf(cell));
}

/**
 * Shows the selected cell, which a refresh may have replaced.
 * @param {boolean} takesFocus
 */
function showSelected(takesFocus) {
  const cell = findCurrent(selected);
  if (cell) {
    selected = cell;
    if (cell.closest('[data-table-of][hidden]')) toggleTable(rowOf(cell).querySelector(`[data-name="${CSS.escape(cell.dataset.name)}"]`));
    markSelected(cell);
    showValue(cell);
    if (!isEdited()) showPlace(cell);
  } else {
    grid.tabIndex = 0;
    pane.hidden = !isEdited();
  }
  if (takesFocus) (cell ?? grid).focus({ preventScroll: true });
}

/**
 * Saves any correction, and then selects a cell. After a failure, the corrected cell stays selected.
 * @param {HTMLTableCellElement} cell
 */
async function moveTo(cell) {
  const isSaved = !isEdited() || await saveValue();
  if (isSaved) selected = cell;
  showSelected(isSaved && !cell.contains(document.activeElement));
}

function openPane() {
  if (!pane.hidden || !selected?.isConnected || !selected.matches('td')) return;
  pane.hidden = false;
  selected.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  showPlace(selected);
}

/** @param {KeyboardEvent} e */
function handleKey(e) {
  if (!e.target.matches('td') || e.ctrlKey || e.metaKey || e.altKey) return;
  const isCommand = e.key === 'Enter' || e.key === 'F2';
  if (e.defaultPrevented || !(isCommand || /^(\S|Backspace|Delete)$/u.test(e.key))) return;
  e.stopPropagation(); // typing triggers no shortcut
  if (isCommand) e.preventDefault();
  openPane();
  focusValue();
}

/**
 * Sends the approval or its undoing, and shows the outcome above the grid.
 * @param {SubmitEvent} e
 */
async function submit(e) {
  e.preventDefault();
  if (isEdited()) { await moveTo(selected); return; } // the correction may change other rows, which have to be seen first
  if (isSubmitting) return;
  isSubmitting = true;
  const [body, requestedAt] = [new URLSearchParams(new FormData(e.target)), performance.now()];
  outcome.textContent = text('js.grid_saving');
  const response = await fetch(e.target.action, { method: 'POST', body, headers: { Accept: 'text/html' } }).catch(() => null);
  if (response && (response.status === 401 || new URL(response.url).pathname === '/login')) reportUnauthorized(requestedAt);
  const page = new DOMParser().parseFromString(await response?.text().catch(() => '') ?? '', 'text/html');
  const result = page.querySelector('[data-bulk-result]');
  const heading = result?.querySelector('h1');
  heading?.replaceWith(Object.assign(document.createElement('strong'), { textContent: heading.textContent }));
  outcome.replaceChildren(result ?? page.querySelector('main .door p') ?? text('js.network_away'));
  outcome.focus();
  await refreshRows(true);
  isSubmitting = false;
}

/** Shows, once, the notice that the type editor has left. */
function showEditorNotice() {
  try {
    outcome.textContent = sessionStorage.getItem('typeNotice');
    sessionStorage.removeItem('typeNotice');
  } catch { /* the browser allows no storage */ }
}

/** Starts the grid of a type's page. */
export function startTypePage() {
  showEditorNotice();
  startRefreshing();
  startTicking(container);
  startPane(takePrinted);
  startCorrecting(() => moveTo(selected));
  startGrid(grid, (cell) => { if (cell !== selected) moveTo(cell); });
  grid.addEventListener('keydown', handleKey);
  grid.addEventListener('dblclick', focusValue);
  // The pane narrows the grid, so it opens only after a click has ended.
  grid.addEventListener('click', openPane);
  grid.addEventListener('keyup', (e) => { if (e.key.startsWith('Arrow')) openPane(); });
  pane.querySelector('[data-tool=close]').addEventListener('click', async () => {
    await moveTo(selected);
    pane.hidden = !isEdited();
  });
  container.addEventListener('recto:rows', (e) => {
    observeRows();
    if (selected && !selected.isConnected) showSelected(e.detail.hadFocus);
  });
  for (const element of [document.getElementById('grid-approval'), outcome]) element.addEventListener('submit', submit);
}
