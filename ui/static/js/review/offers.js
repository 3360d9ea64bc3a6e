// The cells and rows of a table on which two language models differ. Taking the other model's reading is an ordinary
// edit in the table's editor, so that undo, drafts and the sums apply to it.
import { announceChange, createRow, docksOf, removePreview } from './grid.js';
import { panelOf } from './panel.js';
import { cellsOf, entryOf, format, putValue, readRow, revert, tableRows } from './rows.js';
import * as steps from './steps.js';

const originals = new WeakMap(); // editor to the rows that the server sent, including those deleted since
const added = new WeakMap(); // difference to the row that stands for it

const differencesOf = (desk) => [...panelOf(desk).querySelectorAll('[data-difference-in]')];
const dockOf = (difference) => docksOf(difference.closest('[data-desk]')).find((dock) => dock.dataset.dock === difference.dataset.differenceIn);
const contentOf = (difference) => JSON.parse(difference.dataset.content);
const originOf = (difference, dock) => Number(difference.dataset.row) + 1 - Number(dock.dataset.firstRow ?? 1);
const originalOf = (difference, dock) => originals.get(dock)[originOf(difference, dock)];
const offeredCells = (row, content) => cellsOf(row).filter((cell) => cell.dataset.cell in content);
const hasContent = (row, content) => offeredCells(row, content).every((cell) => entryOf(cell).value === format(cell, content[cell.dataset.cell].value));

/**
 * Reports whether the table has the other model's reading.
 * @param {HTMLElement} difference
 * @param {HTMLElement} dock
 * @returns {boolean}
 */
function isTaken(difference, dock) {
  const { change } = difference.dataset;
  if (change === 'row') return dock.contains(added.get(difference) ?? null);
  const row = originalOf(difference, dock);
  return change === 'surplus' ? !dock.contains(row) : dock.contains(row) && hasContent(row, contentOf(difference));
}

/**
 * Finds the row that a draft or the reviewer has added for a difference, unless another difference has it.
 * @param {HTMLElement} difference
 * @param {HTMLElement} dock
 * @param {HTMLElement[]} all the differences of the document
 */
function adoptRow(difference, dock, all) {
  const content = contentOf(difference);
  const isFree = (row) => !('origin' in row.dataset) && !all.some((other) => added.get(other) === row);
  const row = tableRows(dock).find((one) => isFree(one) && hasContent(one, content));
  if (row) added.set(difference, row);
}

/**
 * Shows at each difference which reading the table has. The first call must precede all edits.
 * @param {HTMLElement} desk
 */
export function showChoices(desk) {
  const all = differencesOf(desk);
  for (const difference of all) {
    const dock = dockOf(difference);
    if (!originals.has(dock)) originals.set(dock, tableRows(dock));
    if (difference.dataset.change === 'row' && !isTaken(difference, dock)) adoptRow(difference, dock, all);
    difference.querySelector('[data-take-other]').setAttribute('aria-pressed', String(isTaken(difference, dock)));
  }
}

/**
 * Switches a cell or a row between the readings of the two models.
 * @param {HTMLElement} difference
 */
export function switchReading(difference) {
  const dock = dockOf(difference);
  const { change } = difference.dataset;
  const [content, wasTaken, origin] = [contentOf(difference), isTaken(difference, dock), originOf(difference, dock)];
  const following = tableRows(dock).find((one) => Number(one.dataset.origin) >= origin) ?? null;
  steps.record(dock);
  if (change === 'row' && !wasTaken) added.set(difference, createRow(dock, following));
  const row = change === 'row' ? added.get(difference) : originalOf(difference, dock);
  if (change === (wasTaken ? 'row' : 'surplus')) {
    row.classList.remove('current');
    row.remove();
  } else {
    if (!dock.contains(row)) dock.querySelector('tbody').insertBefore(row, following);
    for (const cell of offeredCells(row, content)) {
      if (wasTaken) revert(cell); else putValue(cell, content[cell.dataset.cell]);
    }
  }
  for (const one of tableRows(dock)) if (!('origin' in one.dataset) && readRow(one).empty) one.remove();
  if (!tableRows(dock).length) createRow(dock); // an editor always has a row
  removePreview(dock);
  announceChange(dock);
}
