// Selecting several rows of a table editor, and merging their cells.
import { text } from '../texts.js';
import { toCents } from './rowcheck.js';
import { cellsOf, decimalsOf, entryOf, placeOf, put, putValue, tableRows, valueOf } from './rows.js';

/** @type {WeakMap<HTMLElement, HTMLTableRowElement>} the row of each editor at which a range starts */
const rangeStarts = new WeakMap();

/** @type {(row: HTMLTableRowElement) => boolean} */
const isSelected = (row) => row.classList.contains('selected');

/** @type {(dock: HTMLElement) => HTMLTableRowElement[]} */
export const selectedRows = (dock) => tableRows(dock).filter(isSelected);

/**
 * Selects or deselects a row. Call showSelection afterwards.
 * @param {HTMLTableRowElement} row
 * @param {boolean} selected
 */
export function setSelected(row, selected) {
  row.classList.toggle('selected', selected);
  row.querySelector('[data-select-row]').checked = selected;
}

/**
 * Shows the number of selected rows, and the buttons that act on them.
 * @param {HTMLElement} dock
 */
export function showSelection(dock) {
  const rows = selectedRows(dock);
  const all = dock.querySelector('[data-select-all]');
  all.checked = rows.length > 0 && rows.length === tableRows(dock).length;
  all.indeterminate = rows.length > 0 && !all.checked;
  dock.querySelector('[data-selection]').hidden = rows.length === 0;
  dock.querySelector('[data-merge-rows]').disabled = rows.length < 2;
  dock.querySelector('[data-selected-count]').textContent = rows.length ? text(rows.length === 1 ? 'js.lines_selected_one' : 'js.lines_selected_other', rows.length) : '';
}

/**
 * Deselects all rows.
 * @param {HTMLElement} dock
 * @returns {boolean} whether any row was selected
 */
export function clearSelection(dock) {
  const rows = selectedRows(dock);
  for (const row of rows) setSelected(row, false);
  showSelection(dock);
  return rows.length > 0;
}

/** @param {HTMLTableRowElement} row */
export function toggle(row) {
  const dock = row.closest('[data-dock]');
  setSelected(row, !isSelected(row));
  rangeStarts.set(dock, row);
  showSelection(dock);
}

/**
 * Extends the selection from a row to its neighbour. Moving back onto a selected row shrinks it.
 * @param {HTMLTableRowElement} row
 * @param {?HTMLTableRowElement} next null at the end of the table
 */
export function extend(row, next) {
  setSelected(row, !(next && isSelected(row) && isSelected(next)));
  if (next) setSelected(next, true);
  showSelection(row.closest('[data-dock]'));
}

/**
 * Handles a click on a checkbox. With Shift, the click applies to all rows from the previous click.
 * @param {HTMLElement} dock
 * @param {MouseEvent} e
 */
export function onClick(dock, e) {
  const box = e.target.closest('.row-select')?.querySelector('input');
  if (!box) return;
  const selected = e.target === box ? box.checked : !box.checked;
  let rows = tableRows(dock);
  if ('selectRow' in box.dataset) {
    const row = box.closest('tr');
    const start = e.shiftKey && rangeStarts.get(dock)?.isConnected ? rangeStarts.get(dock) : row;
    const ends = [start.sectionRowIndex, row.sectionRowIndex];
    rows = rows.slice(Math.min(...ends), Math.max(...ends) + 1);
    rangeStarts.set(dock, row);
  }
  for (const row of rows) setSelected(row, selected);
  showSelection(dock);
}

/**
 * Enters the contents of all rows in the first. Texts are joined and amounts are added. Any other column takes its first value.
 * @param {HTMLTableRowElement[]} rows
 */
export function mergeCells(rows) {
  cellsOf(rows[0]).forEach((target, column) => {
    const filled = rows.map((row) => cellsOf(row)[column]).filter((cell) => entryOf(cell).value !== '');
    const { kind, cell: name } = target.dataset;
    if (filled.length > 1 && ['text', 'name', 'address'].includes(kind) && name !== 'unit') {
      put(target, filled.map((cell) => entryOf(cell).value).join(' '));
    } else if (filled.length > 1 && kind === 'money' && filled.every(valueOf)) {
      const decimals = decimalsOf(target);
      const cents = filled.reduce((sum, cell) => sum + toCents(Number(valueOf(cell)), decimals), 0);
      putValue(target, { value: (cents / 10 ** decimals).toFixed(decimals) });
    } else if (filled.length && filled[0] !== target) {
      put(target, entryOf(filled[0]).value, placeOf(filled[0]));
    }
  });
}
