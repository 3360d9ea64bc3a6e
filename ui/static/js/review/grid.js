// The table editor below the page image: opening it, moving between cells, and adding, merging, deleting and pasting rows.
import { text } from '../texts.js';
import { chooseColumn } from './columns.js';
import { findSimilarRows } from './printed.js';
import * as ranges from './ranges.js';
import { clearRowMark, followRow } from './rowplace.js';
import { cellsOf, codeListOf, currentRow, entryOf, formatTyped, placeOf, prepare, put, putValue, readRow, submittedValue, tableRows, valueOf } from './rows.js';
import * as selection from './selection.js';
import * as steps from './steps.js';
import { isEdited, originalValues, panelEntry, rememberOriginal, showRowProblem, showTableChecks, suggestFix, unconfirmedProblem } from './tablecheck.js';

export const docksOf = (desk) => [...desk.children].filter((child) => 'dock' in child.dataset);
const dockNamed = (desk, name) => docksOf(desk).find((dock) => dock.dataset.dock === name);
const focusedColumn = () => document.activeElement.closest?.('[data-cell]')?.cellIndex ?? 0;

// A row takes two lines if the editor is narrower than this many pixels for each column, plus the row's buttons.
const columnWidth = 76;
const buttonsWidth = 134;
const layOut = (dock) => dock.classList.toggle('compact', dock.clientWidth < columnWidth * dock.querySelectorAll('[data-reassign]').length + buttonsWidth);
const widths = new ResizeObserver((entries) => { for (const { target } of entries) if (!target.hidden) requestAnimationFrame(() => layOut(target)); });

// watchWidths adapts the layout of the displayed document's editors to their width.
export function watchWidths(desk) {
  widths.disconnect();
  for (const dock of docksOf(desk)) widths.observe(dock);
}

// prepareTables formats the cells of a document's tables and makes their editors respond.
export function prepareTables(desk) {
  for (const dock of docksOf(desk)) {
    for (const cell of dock.querySelectorAll('[data-cell]')) prepare(cell);
    rememberOriginal(dock);
    dock.addEventListener('focusin', (e) => onFocus(dock, e.target.closest('[data-cell]')));
    dock.addEventListener('focusout', (e) => tidy(e.target.closest('[data-cell]')));
    for (const kind of ['input', 'recto:taken']) dock.addEventListener(kind, (e) => { if (e.detail !== 'rows' && e.target.matches('[data-entry]')) steps.recordEdit(); });
    dock.addEventListener('input', (e) => suggestCodes(e.target));
    dock.addEventListener('paste', (e) => paste(e, dock));
    dock.addEventListener('mousedown', (e) => { if (e.target.closest('button, .row-select')) e.preventDefault(); }); // the cell keeps the focus
    dock.addEventListener('click', (e) => onClick(dock, e.target.closest('button')));
    dock.addEventListener('click', (e) => selection.onClick(dock, e));
  }
  // On a phone the editor takes the place of the panel, so it closes when a value there needs attention.
  desk.querySelector('[data-panel]')?.addEventListener('focusin', (e) => { if (e.currentTarget.clientHeight === 0) close(desk); });
}

// refreshTables checks all tables again, after a change to a cell or to one of the document's totals.
export function refreshTables(desk) {
  const problems = docksOf(desk).map((dock) => {
    dock.querySelector('[data-undo-row]').disabled = !steps.canUndo(dock);
    return showTableChecks(dock);
  });
  desk.classList.toggle('rows-mismatch', problems.includes(true));
}

// announceChange makes the review screen check and save a table whose rows were changed other than by typing.
export function announceChange(dock) {
  steps.enterCell(dock);
  selection.showSelection(dock);
  entryOf(dock.querySelector('tbody')).dispatchEvent(new CustomEvent('recto:taken', { bubbles: true, detail: 'rows' }));
}

function showStatus(dock, message) { dock.querySelector('[data-found]').textContent = message; }

function onFocus(dock, cell) {
  if (!cell) return;
  const row = cell.parentElement;
  if (row !== currentRow(dock)) {
    currentRow(dock)?.classList.remove('current');
    row.classList.add('current');
  }
  steps.enterCell(dock);
  followRow(row);
  showRowProblem(dock);
}

// suggestCodes links a cell to its list of codes once the reviewer types there.
// Linking on focus would swallow the click that selects the text.
function suggestCodes(entry) {
  const list = entry.matches('[data-cell] > :not([list])') && codeListOf(entry.parentElement);
  if (list) entry.setAttribute('list', list.id);
}

// tidy rewrites a cell that was edited in the column's format: 5.8 becomes 5.80.
function tidy(cell) {
  if (!cell || !document.hasFocus()) return; // the reviewer will come back to the cell from another window
  const entry = entryOf(cell);
  const formatted = formatTyped(cell, entry.value);
  if (formatted !== entry.value) put(cell, formatted, placeOf(cell));
}

function onClick(dock, button) {
  if (!button) return;
  const row = button.closest('tr');
  if ('addRow' in button.dataset) insertRow(dock, null, 0);
  if ('insertRow' in button.dataset) insertRow(dock, row, 0);
  if ('deleteRow' in button.dataset) deleteRows(dock, [row]);
  if ('deleteRows' in button.dataset) deleteRows(dock, selection.selectedRows(dock));
  if ('mergeRows' in button.dataset) mergeRows(dock, selection.selectedRows(dock));
  if ('reassign' in button.dataset) reassignColumn(dock, button.parentElement.cellIndex);
  if ('undoRow' in button.dataset) undo(dock.closest('[data-desk]'));
  if ('like' in button.dataset) addSimilarRows(dock);
  if ('fixRow' in button.dataset) applyFix(dock);
}

function applyFix(dock) {
  const { cell, value } = suggestFix(dock);
  focusCell(cell.parentElement, cell.cellIndex);
  if (!value) return;
  steps.record(dock);
  put(cell, value);
  announceChange(dock);
}

// rowsOfTable returns a table's rows as the API takes them, or null if the reviewer has not changed them.
export function rowsOfTable(dock) {
  if (!isEdited(dock) && !ranges.otherDrafts(dock).length) return null;
  return ranges.wholeTable(dock, submittedRows(dock), 'submitted');
}

/** @type {function(HTMLElement): import('./ranges.js').Row[]} */
function submittedRows(dock) {
  return tableRows(dock).filter((row) => !readRow(row).empty)
    .map((row) => Object.fromEntries(cellsOf(row).filter(valueOf).map((cell) => [cell.dataset.cell, submittedValue(cell)])));
}

// showInvalidCell goes to the first cell whose text is not a value of its column, and reports whether there is one.
export function showInvalidCell(desk) {
  const cell = docksOf(desk).flatMap(tableRows).map((row) => readRow(row).invalid).find(Boolean);
  if (cell) open(desk, cell.closest('[data-dock]').dataset.dock, cell);
  return Boolean(cell) || docksOf(desk).some(openInvalidRange);
}

/**
 * Loads a range of rows in which the reviewer has left an invalid cell, and reports whether there is such a range.
 * @param {HTMLElement} dock
 * @returns {boolean}
 */
function openInvalidRange(dock) {
  const draft = ranges.otherDrafts(dock).find((one) => one.isInvalid);
  if (draft) location.assign(panelEntry(dock).querySelectorAll('[data-row-pager] a')[draft.range].href);
  return Boolean(draft);
}

// showUnconfirmedRows opens a table that does not add up and returns the reason, once for each reason. Otherwise it
// returns an empty string.
export function showUnconfirmedRows(desk) {
  for (const dock of docksOf(desk)) {
    const problem = unconfirmedProblem(dock);
    if (problem) { open(desk, dock.dataset.dock, problem.cell); return problem.message; }
  }
  return '';
}

/**
 * Removes the read-only rows of a table from the panel, because edits would outdate them.
 * @param {HTMLElement} dock the table's editor
 */
export function removePreview(dock) {
  dock.closest('[data-desk]').querySelector(`[data-table="${CSS.escape(dock.dataset.dock)}"] [data-table-preview]`)?.remove();
}

// open shows the editor of the named table, at cell or else at the row that was edited last.
export function open(desk, name, cell = null) {
  const dock = dockNamed(desk, name);
  if (!dock) return;
  if (dock.hidden) close(desk);
  dock.hidden = false;
  removePreview(dock);
  desk.classList.add('editing-table');
  layOut(dock);
  const row = cell?.parentElement ?? currentRow(dock) ?? dock.querySelector('.doubted')
    ?? tableRows(dock)[0] ?? createRow(dock);
  focusCell(row, cell?.cellIndex ?? 0);
  followRow(row); // also if the cell had the focus already
}

// close hides the open editor and returns the name of its table, or null if none was open.
export function close(desk) {
  const dock = docksOf(desk).find((one) => !one.hidden);
  if (!dock) return null;
  dock.hidden = true;
  desk.classList.remove('editing-table');
  clearRowMark(desk);
  return dock.dataset.dock;
}

// createRow adds an empty row above the row before, or at the end.
export function createRow(dock, before = null) {
  const row = [...dock.children].find((child) => child.matches('template')).content.firstElementChild.cloneNode(true);
  dock.querySelector('tbody').insertBefore(row, before);
  for (const cell of cellsOf(row)) prepare(cell);
  return row;
}

function insertRow(dock, before, column) {
  steps.record(dock);
  focusCell(createRow(dock, before), column);
  announceChange(dock);
}

// removeRows takes rows out of the table. If the current row is among them, the focus goes to next.
function removeRows(dock, rows, next) {
  if (rows.includes(currentRow(dock))) focusCell(next, focusedColumn());
  for (const row of rows) {
    row.classList.remove('current');
    selection.setSelected(row, false);
    row.remove();
  }
}

// deleteRows deletes rows in one step. An empty row replaces the last one, so that the focus has somewhere to go.
function deleteRows(dock, rows) {
  steps.record(dock);
  const deleted = new Set(rows);
  const rest = tableRows(dock).filter((row) => !deleted.has(row));
  const from = (currentRow(dock) ?? rows[0]).sectionRowIndex;
  removeRows(dock, rows, rest.find((row) => row.sectionRowIndex > from) ?? rest.at(-1) ?? createRow(dock));
  showStatus(dock, rows.length > 1 ? text('js.lines_deleted', rows.length) : '');
  announceChange(dock);
}

// mergeRows merges rows into the first of them. A single row is merged into the row above it.
function mergeRows(dock, chosen) {
  const rows = chosen.length > 1 ? chosen : [chosen[0].previousElementSibling, chosen[0]];
  if (!rows[0]) return;
  steps.record(dock);
  selection.mergeCells(rows);
  selection.setSelected(rows[0], false);
  removeRows(dock, rows.slice(1), rows[0]);
  showStatus(dock, text('js.lines_merged', rows.length));
  announceChange(dock);
}

// undo reverts the last step in the open table, or else in a closed one. It reports whether there was a step.
export function undo(desk) {
  const dock = docksOf(desk).find((one) => !one.hidden) ?? docksOf(desk).find(steps.canUndo);
  if (!dock || !steps.canUndo(dock)) return false;
  const column = focusedColumn();
  const index = currentRow(dock)?.sectionRowIndex ?? 0;
  currentRow(dock)?.classList.remove('current');
  const row = steps.undo(dock) ?? tableRows(dock)[index] ?? tableRows(dock).at(-1) ?? createRow(dock);
  showStatus(dock, '');
  row.classList.add('current');
  if (!dock.hidden) focusCell(row, column);
  announceChange(dock);
  return true;
}

function focusCell(row, column) {
  const entry = entryOf(cellsOf(row)[column]);
  entry.focus({ preventScroll: true });
  entry.select();
  row.scrollIntoView({ block: 'nearest' });
}

// atEdge reports whether an arrow key leaves the cell, rather than moving the caret within its text.
const atEdge = (entry, by) => (entry.selectionStart === 0 && entry.selectionEnd === entry.value.length) || entry.selectionStart === (by < 0 ? 0 : entry.value.length);

// onGridKey handles a key in a cell, and reports whether it did.
export function onGridKey(e, cell) {
  const dock = cell.closest('[data-dock]');
  const row = cell.parentElement;
  const column = cell.cellIndex;
  if (e.ctrlKey || e.metaKey) {
    const chosen = () => (selection.selectedRows(dock).length ? selection.selectedRows(dock) : [row]);
    const command = {
      ' ': () => selection.toggle(row),
      d: () => addSimilarRows(dock),
      i: () => insertRow(dock, row, column),
      k: () => reassignColumn(dock, column),
      m: () => mergeRows(dock, chosen()),
      delete: () => deleteRows(dock, chosen()),
    }[e.key.toLowerCase()];
    if (command) { command(); return true; }
  }
  if (e.shiftKey && (e.key === 'ArrowUp' || e.key === 'ArrowDown')) {
    const next = e.key === 'ArrowUp' ? row.previousElementSibling : row.nextElementSibling;
    selection.extend(row, next);
    if (next) focusCell(next, column);
    return true;
  }
  const by = { ArrowLeft: -1, ArrowRight: 1 }[e.key];
  if (by) {
    if (e.shiftKey || !atEdge(entryOf(cell), by) || !cellsOf(row)[column + by]) return false;
    focusCell(row, column + by);
  } else if (e.key === 'ArrowUp' || (e.key === 'Enter' && e.shiftKey)) {
    if (row.previousElementSibling) focusCell(row.previousElementSibling, column);
  } else if (e.key === 'ArrowDown' || e.key === 'Enter') {
    if (row.nextElementSibling) focusCell(row.nextElementSibling, column);
    else if (!readRow(row).empty) insertRow(dock, null, column);
  } else return false;
  return true;
}

// paste enters cells that were copied from a spreadsheet, starting at the cell that has the focus.
function paste(e, dock) {
  const cell = e.target.closest('[data-cell]');
  const copied = e.clipboardData.getData('text/plain').replace(/\r?\n$/, '');
  if (!cell || !/[\t\n]/.test(copied)) return;
  e.preventDefault();
  steps.record(dock);
  let row = null;
  for (const line of copied.split(/\r?\n/)) {
    row = row ? row.nextElementSibling ?? createRow(dock) : cell.parentElement;
    const values = line.split('\t');
    cellsOf(row).slice(cell.cellIndex, cell.cellIndex + values.length).forEach((to, i) => put(to, formatTyped(to, values[i])));
  }
  announceChange(dock);
}

// addSimilarRows adds the printed rows that have the same columns as the current row. Existing rows stay as they are.
async function addSimilarRows(dock) {
  if (ranges.isLong(dock)) { showStatus(dock, text('js.lines_partial')); return; }
  const row = currentRow(dock) ?? tableRows(dock)[0];
  if (readRow(row).empty) { showStatus(dock, text('js.like_how')); return; }
  const answer = await findSimilarRows(dock, row);
  if (!answer) return;
  const { rows, found, error } = answer;
  if (error) { showStatus(dock, error); return; }
  showStatus(dock, text(found.length === 0 ? 'js.like_none' : found.length === 1 ? 'js.like_one' : 'js.like_other', found.length));
  if (!found.length) return;
  steps.record(dock);
  for (const { before, cells } of found) {
    for (const cell of cellsOf(createRow(dock, rows[before]))) if (cells[cell.dataset.cell]) putValue(cell, cells[cell.dataset.cell]);
  }
  for (const old of rows) if (readRow(old).empty) old.remove();
  if (!dock.hidden) focusCell(row, 0);
  announceChange(dock);
}

// reassignColumn lets the reviewer choose the values of a whole column.
async function reassignColumn(dock, column) {
  if (ranges.isLong(dock)) { showStatus(dock, text('js.lines_partial')); return; }
  const change = await chooseColumn(dock, column);
  if (!dock.isConnected || dock.hidden) return;
  focusCell(currentRow(dock) ?? tableRows(dock)[0], column);
  if (!change) return;
  steps.record(dock);
  showStatus(dock, change());
  announceChange(dock);
}

const columnsOf = (dock) => [...dock.querySelectorAll('thead th')].map((head) => head.textContent).join('|');

// hasSameRows reports whether the node sent the same rows for a table in desk, which shows another revision.
export function hasSameRows(dock, desk) {
  const other = dockNamed(desk, dock.dataset.dock);
  return Boolean(other) && originalValues(other) === originalValues(dock);
}

// snapshotTables returns the edited tables for a draft. origins holds each row's index before the edits, if it had one.
export function snapshotTables(desk) {
  return docksOf(desk).filter(isEdited).map((dock) => {
    const rows = tableRows(dock);
    const draft = { name: dock.dataset.dock, columns: columnsOf(dock), rows: rows.map((row) => readRow(row).typed), origins: rows.map((row) => row.dataset.origin) };
    if (!ranges.isLong(dock)) return draft;
    const [range, contents] = [ranges.shownRange(dock), rows.map(readRow).filter((row) => !row.empty)];
    return {
      ...draft, range, base: ranges.baseOf(dock, range), submitted: submittedRows(dock),
      values: contents.map((row) => row.values), isInvalid: contents.some((row) => row.invalid),
    };
  }).concat(docksOf(desk).flatMap(ranges.otherDrafts));
}

// restoreTables restores the result of snapshotTables, except in tables that have been edited since the page loaded.
// isUnchanged reports whether the named table still has the rows that were edited. If not, the draft's rows replace them.
export function restoreTables(desk, tables, isUnchanged) {
  for (const draft of tables) {
    const { name, columns, rows, origins, range = 0, base } = draft;
    const dock = dockNamed(desk, name);
    if (!dock) continue;
    if (base !== ranges.baseOf(dock, range)) {
      panelEntry(dock).querySelector('[data-draft-discarded]').hidden = false;
      continue;
    }
    if (range !== ranges.shownRange(dock)) { ranges.addDraft(dock, draft); continue; }
    if (isEdited(dock) || (!isUnchanged(name) && columns !== columnsOf(dock))) continue;
    removePreview(dock);
    const originals = isUnchanged(name) ? tableRows(dock) : [];
    dock.querySelector('tbody').replaceChildren();
    rows.forEach((typed, n) => {
      const original = originals[origins[n]];
      const row = original ? dock.querySelector('tbody').appendChild(original) : createRow(dock);
      cellsOf(row).forEach((cell, i) => { if (entryOf(cell).value !== typed[i]) put(cell, typed[i] ?? ''); });
    });
  }
}
