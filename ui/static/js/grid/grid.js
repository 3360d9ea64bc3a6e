// The grid of documents and fields: the selected cell, the arrow keys, and tables that open below their row.

/** @typedef {{page: number, box: number[]}} Place */

const cells = '.doc-grid [data-line] > [tabindex]';

/**
 * Returns the place of a cell's value.
 * @param {HTMLElement} cell
 * @returns {?Place}
 */
export function placeOf(cell) {
  const [page, ...box] = cell.dataset.place?.split(' ').map(Number) ?? [];
  return page ? { page, box } : null;
}

/**
 * Returns the element that holds a document's row and its tables.
 * @param {Element} cell
 * @returns {HTMLElement}
 */
export const rowOf = (cell) => cell.closest('[data-document]');

/**
 * Opens or closes the table of a cell, if the cell has a table.
 * @param {HTMLElement} cell
 */
export function toggleTable(cell) {
  const opener = cell.querySelector('.grid-opener');
  if (!opener) return;
  const table = rowOf(cell).querySelector(`[data-table-of="${CSS.escape(cell.dataset.name)}"]`);
  table.hidden = !table.hidden;
  opener.setAttribute('aria-expanded', String(!table.hidden));
}

/**
 * Marks a cell as selected, and makes it the grid's tab stop.
 * @param {HTMLElement} cell
 */
export function markSelected(cell) {
  const grid = cell.closest('.doc-grid');
  for (const other of [grid, ...grid.querySelectorAll('[aria-selected]')]) {
    other.removeAttribute('aria-selected');
    other.tabIndex = -1;
  }
  cell.setAttribute('aria-selected', 'true');
  cell.tabIndex = 0;
}

/**
 * Returns the cell to which a key moves the selection. Page Up and Page Down skip open tables.
 * @param {HTMLTableCellElement} cell
 * @param {string} key
 * @returns {?Element|undefined} undefined for any other key
 */
function neighbour(cell, key) {
  const line = cell.parentElement;
  const inColumn = (other) => [...other?.querySelectorAll(cells) ?? []].slice(0, cell.cellIndex + 1).pop() ?? null;
  const lines = [...cell.closest('.doc-grid').querySelectorAll('[data-line]:not([hidden] *)')];
  switch (key) {
    case 'ArrowLeft': return cell.previousElementSibling;
    case 'ArrowRight': return cell.nextElementSibling;
    case 'Home': return line.firstElementChild;
    case 'End': return line.lastElementChild;
    case 'ArrowUp': return inColumn(lines[lines.indexOf(line) - 1]);
    case 'ArrowDown': return inColumn(lines[lines.indexOf(line) + 1]);
    case 'PageUp': return inColumn(rowOf(cell).previousElementSibling?.rows[0]);
    case 'PageDown': return inColumn(rowOf(cell).nextElementSibling?.rows[0]);
    default: return undefined;
  }
}

/** @param {KeyboardEvent} e */
function handleKey(e) {
  if (e.ctrlKey || e.metaKey || e.altKey) return;
  const cell = e.target.closest(cells);
  const isEntering = e.target.matches('.doc-grid') && e.key.startsWith('Arrow');
  if (!cell && !isEntering) return;
  const next = cell ? neighbour(cell, e.key) : e.target.querySelector(cells);
  if (next !== undefined) {
    e.preventDefault();
    next?.focus({ preventScroll: true });
    next?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  } else if (e.target === cell && (e.key === ' ' || e.key === 'Enter')) {
    const control = e.key === ' ' ? rowOf(cell).querySelector('[type=checkbox]') : cell.querySelector('a, button');
    if (control) e.preventDefault();
    control?.click();
  }
}

/**
 * Handles the grid in a container, whose content may be replaced at any time.
 * @param {HTMLElement} container
 * @param {(cell: HTMLTableCellElement) => void} onSelect
 */
export function startGrid(container, onSelect) {
  container.addEventListener('keydown', handleKey);
  container.addEventListener('focusin', (e) => {
    const cell = e.target.closest(cells);
    if (!cell) return;
    markSelected(cell);
    onSelect(cell);
  });
  container.addEventListener('click', (e) => {
    if (e.target.closest('.grid-opener')) toggleTable(e.target.closest(cells));
  });
}
