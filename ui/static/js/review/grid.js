// The table editor below the page image: opening it, moving between cells, and adding, deleting and pasting rows.
import { text } from '../texts.js';
import { rowsLike } from './like.js';
import { wordsOf } from './point.js';
import { clearRowMark, extractedPlace, followRow, locateRow, onSameLine } from './rowplace.js';
import { cellsOf, currentRow, entryOf, formatTyped, how, placeOf, prepare, put, readRow, tableRows, submittedValue, valueOf } from './rows.js';
import * as steps from './steps.js';
import { isEdited, originalValues, rememberOriginal, showRowProblem, showTableChecks, suggestFix, unconfirmedProblem } from './tablecheck.js';

export const docksOf = (desk) => [...desk.children].filter((child) => 'dock' in child.dataset);
const dockNamed = (desk, name) => docksOf(desk).find((dock) => dock.dataset.dock === name);
const focusedColumn = () => document.activeElement.closest?.('[data-cell]')?.cellIndex ?? 0;

// A row takes two lines if the editor is narrower than this many pixels for each column, plus the row's buttons.
const columnWidth = 76;
const buttonsWidth = 110;
const layOut = (dock) => dock.classList.toggle('compact', dock.clientWidth < columnWidth * (dock.querySelector('thead tr').cells.length - 1) + buttonsWidth);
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
    for (const kind of ['input', 'recto:taken']) dock.addEventListener(kind, (e) => { if (e.detail !== 'rows') steps.recordEdit(); });
    dock.addEventListener('input', (e) => suggestUnits(dock, e.target));
    dock.addEventListener('paste', (e) => paste(e, dock));
    dock.addEventListener('mousedown', (e) => { if (e.target.closest('button')) e.preventDefault(); }); // the cell keeps the focus
    dock.addEventListener('click', (e) => onClick(dock, e.target.closest('button')));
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
function announceChange(dock) {
  steps.enterCell(dock);
  entryOf(dock.querySelector('tbody')).dispatchEvent(new CustomEvent('recto:taken', { bubbles: true, detail: 'rows' }));
}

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

// suggestUnits links a unit's cell to the list of units once the reviewer types there.
// Linking on focus would swallow the click that selects the text.
function suggestUnits(dock, entry) {
  if (entry.matches('[data-cell=unit] > :not([list])')) entry.setAttribute('list', dock.querySelector(':scope > datalist').id);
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
  if ('deleteRow' in button.dataset) deleteRow(dock, row);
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
  if (!isEdited(dock)) return null;
  return tableRows(dock).filter((row) => !readRow(row).empty)
    .map((row) => Object.fromEntries(cellsOf(row).filter(valueOf).map((cell) => [cell.dataset.cell, submittedValue(cell)])));
}

// showInvalidCell goes to the first cell whose text is not a value of its column, and reports whether there is one.
export function showInvalidCell(desk) {
  const cell = docksOf(desk).flatMap(tableRows).map((row) => readRow(row).invalid).find(Boolean);
  if (cell) open(desk, cell.closest('[data-dock]').dataset.dock, cell);
  return Boolean(cell);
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
function removePreview(dock) {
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
  const row = cell?.parentElement ?? currentRow(dock) ?? tableRows(dock)[0] ?? createRow(dock);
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
function createRow(dock, before = null) {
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

// deleteRow removes a row. An empty row replaces the last one, so that the focus has somewhere to go.
function deleteRow(dock, row) {
  steps.record(dock);
  const next = row.nextElementSibling ?? row.previousElementSibling ?? createRow(dock);
  if (row === currentRow(dock)) focusCell(next, focusedColumn());
  row.classList.remove('current');
  row.remove();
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
  dock.querySelector('[data-found]').textContent = '';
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
    const command = { d: () => addSimilarRows(dock), i: () => insertRow(dock, row, column), delete: () => deleteRow(dock, row) }[e.key.toLowerCase()];
    if (command) { command(); return true; }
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

// exampleOf returns the kind of each cell of a row, with the page and box of its value if they are known.
function exampleOf(row) {
  locateRow(row);
  return cellsOf(row).map((cell) => ({ kind: cell.dataset.kind, ...(placeOf(cell) ?? (valueOf(cell) && valueOf(cell) === cell.dataset.was ? extractedPlace(cell) : null)) }));
}

// firstPlace returns {page, box} of the first cell that has a box.
function firstPlace(cells, page) {
  const cell = cells.find((one) => one?.box);
  return cell && { page: cell.page ?? page, box: cell.box };
}

const isAbove = (a, b) => a.page < b.page || (a.page === b.page && a.box[1] < b.box[1]);

// findSimilarRows returns the printed rows with the same columns as example, from its page onwards.
async function findSimilarRows(example, page) {
  const found = [];
  const pages = document.querySelectorAll('.sheet').length;
  for (let number = page; number <= pages; number++) { // a long table continues at the top of the next page
    const rows = rowsLike(await wordsOf(number), example.map((cell) => (cell.page === page ? cell : { kind: cell.kind })), how, number !== page);
    if (!rows.length) break;
    found.push(...rows.map((cells) => ({ at: firstPlace(cells, number), cells })));
  }
  return found;
}

// addSimilarRows adds the printed rows that have the same columns as the current row. Existing rows stay as they are.
async function addSimilarRows(dock) {
  const row = currentRow(dock) ?? tableRows(dock)[0];
  const example = exampleOf(row);
  const page = firstPlace(example)?.page;
  const status = dock.querySelector('[data-found]');
  if (!page) { status.textContent = text('js.like_how'); return; }
  const found = await findSimilarRows(example, page);
  if (!dock.isConnected) return; // the next document is shown already
  const existing = tableRows(dock).map((one) => ({ row: one, at: firstPlace(exampleOf(one)) }));
  const onPage = new Map(); // rows are compared within a page only
  for (const old of existing) if (old.at) (onPage.get(old.at.page) ?? onPage.set(old.at.page, []).get(old.at.page)).push(old);
  const missing = found.filter(({ at }) => !onPage.get(at.page)?.some((old) => onSameLine(old.at, at)));
  status.textContent = text(missing.length === 0 ? 'js.like_none' : missing.length === 1 ? 'js.like_one' : 'js.like_other', missing.length);
  if (!missing.length) return;
  steps.record(dock);
  let below = 0; // the first existing row that is printed below the added one; missing is in reading order
  for (const { at, cells } of missing) {
    while (below < existing.length && !(existing[below].at && isAbove(at, existing[below].at))) below++;
    const added = createRow(dock, existing[below]?.row);
    cellsOf(added).forEach((cell, i) => { if (cells[i]) put(cell, formatTyped(cell, cells[i].text), { page: at.page, box: cells[i].box }); });
  }
  for (const old of existing) if (!old.at && readRow(old.row).empty) old.row.remove();
  focusCell(row, 0);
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
    return { name: dock.dataset.dock, columns: columnsOf(dock), rows: rows.map((row) => readRow(row).typed), origins: rows.map((row) => row.dataset.origin) };
  });
}

// restoreTables restores the result of snapshotTables, except in tables that have been edited since the page loaded.
// isUnchanged reports whether the named table still has the rows that were edited. If not, the draft's rows replace them.
export function restoreTables(desk, tables, isUnchanged) {
  for (const { name, columns, rows, origins } of tables) {
    const dock = dockNamed(desk, name);
    if (!dock || isEdited(dock) || (!isUnchanged(name) && columns !== columnsOf(dock))) continue;
    removePreview(dock);
    const originals = isUnchanged(name) ? tableRows(dock) : [];
    dock.querySelector('tbody').replaceChildren();
    rows.forEach((typed, n) => {
      const original = originals[origins ? origins[n] : n]; // drafts of earlier releases have no origins
      const row = original ? dock.querySelector('tbody').appendChild(original) : createRow(dock);
      cellsOf(row).forEach((cell, i) => { if (entryOf(cell).value !== typed[i]) put(cell, typed[i] ?? ''); });
    });
  }
}
