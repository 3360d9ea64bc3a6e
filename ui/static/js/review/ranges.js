// The editor of a long table shows one range of rows. This module holds the other ranges, with the edits that the
// draft has for them, so that sums and corrections always cover the whole table.

/** @typedef {Object<string, string>} Row the values of a row by column, as the API takes them */
/** @typedef {{range: number, base: string, submitted: Row[], values: Row[], isInvalid: boolean}} RangeDraft */

const states = new WeakMap();

/**
 * Returns the stored rows of each range, and the drafts of the ranges that are not shown.
 * @param {HTMLElement} dock
 * @returns {{stored: Row[][], drafts: Map<number, RangeDraft>}}
 */
function stateOf(dock) {
  if (!states.has(dock)) {
    const cells = dock.querySelector(':scope > template').content.querySelectorAll('[data-cell]');
    const names = [...cells].map((cell) => cell.dataset.cell);
    const toRow = (row) => Object.fromEntries(names.map((name, i) => [name, row[i]]).filter(([, v]) => v !== null));
    const stored = JSON.parse(dock.dataset.ranges ?? '[[]]').map((rows) => rows.map(toRow));
    states.set(dock, { stored, drafts: new Map() });
  }
  return states.get(dock);
}

/** @type {function(HTMLElement): boolean} */
export const isLong = (dock) => 'range' in dock.dataset;

/** @type {function(HTMLElement): number} */
export const shownRange = (dock) => Number(dock.dataset.range ?? 0);

/** @type {function(HTMLElement): RangeDraft[]} */
export const otherDrafts = (dock) => [...stateOf(dock).drafts.values()];

/** @type {function(HTMLElement, RangeDraft): void} */
export const addDraft = (dock, draft) => { stateOf(dock).drafts.set(draft.range, draft); };

/**
 * Returns the stored rows of a range as one text, or undefined if the table is shown whole. A draft applies only to
 * the same text: on other rows, the draft would overwrite values that the reviewer has not seen.
 * @param {HTMLElement} dock
 * @param {number} range
 * @returns {string|undefined}
 */
export const baseOf = (dock, range) => (isLong(dock) ? JSON.stringify(stateOf(dock).stored[range] ?? []) : undefined);

/**
 * Returns all rows of a table.
 * @param {HTMLElement} dock
 * @param {Row[]} shown the rows in the editor
 * @param {'values'|'submitted'} form the form of the edited rows: for calculations, or for the API
 * @returns {Row[]}
 */
export function wholeTable(dock, shown, form) {
  const { stored, drafts } = stateOf(dock);
  return stored.flatMap((rows, range) => (range === shownRange(dock) ? shown : drafts.get(range)?.[form] ?? rows));
}
