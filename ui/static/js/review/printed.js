// Requests what the server's table reader finds on the pages for the rows in a table editor.
import { text } from '../texts.js';
import { cellsOf, placeOf, readRow, tableRows, valueOf } from './rows.js';

/**
 * @typedef {{value: string, place?: ?{page: number, box: number[]}}} Cell a canonical value and its position
 * @typedef {{rows: HTMLTableRowElement[], found: Array, error?: string}} Answer rows are the editor's rows in the request
 */

const timeout = 30000; // ms

/**
 * Sends the rows of a table to a route of its document.
 * @param {HTMLElement} dock the table's editor
 * @param {string} route
 * @param {object} members further members of the request
 * @returns {Promise<?Answer>} null if the table was edited or left the page in the meantime
 */
async function request(dock, route, members) {
  const rows = tableRows(dock);
  const contents = () => JSON.stringify(tableRows(dock).map((row) => readRow(row).values));
  const sent = contents();
  const body = JSON.stringify({
    table: dock.dataset.dock,
    rows: rows.map((row) => Object.fromEntries(cellsOf(row).filter(valueOf).map((cell) => [cell.dataset.cell, { value: valueOf(cell), place: placeOf(cell) ?? undefined }]))),
    ...members,
  });
  dock.setAttribute('aria-busy', 'true');
  const response = await fetch(`/api/v1/documents/${dock.closest('[data-desk]').dataset.doc}/${route}`, {
    method: 'POST', headers: { 'Content-Type': 'application/json' }, body, signal: AbortSignal.timeout(timeout),
  }).catch(() => null);
  const found = await response?.json().catch(() => null);
  dock.removeAttribute('aria-busy');
  if (!dock.isConnected || contents() !== sent) return null;
  if (response?.ok && found) return { rows, found };
  const isNotPrinted = response?.status === 400 && route === 'similar-rows';
  return { rows, found: [], error: isNotPrinted ? text('js.like_how') : found?.error?.message ?? text('js.network_away') };
}

/**
 * Finds the printed rows that the table lacks and that look like example. Each is {before: number, cells: Object<string, Cell>}.
 * @param {HTMLElement} dock
 * @param {HTMLTableRowElement} example
 * @returns {Promise<?Answer>}
 */
export const findSimilarRows = (dock, example) => request(dock, 'similar-rows', { example: example.sectionRowIndex });

/**
 * Finds the printed columns that can fill the named column. Each is {heading?: string, cells: Cell[]}.
 * @param {HTMLElement} dock
 * @param {string} column
 * @returns {Promise<?Answer>}
 */
export const findPrintedColumns = (dock, column) => request(dock, 'printed-columns', { column });
