// Keeps the grid of a type current. Unchanged rows keep their elements, with their ticks, open tables and focus.
import { onEvent } from '../live.js';

/** Milliseconds over which the node's events are collected for one refresh. */
const refreshDelay = 700;

/** @type {WeakMap<Element, string>} the HTML that the node sent for a row */
const sources = new WeakMap();
let lastRefresh = Promise.resolve();

const containerOf = (page) => page.querySelector('[data-type-grid]');
const tableOf = (page) => page.querySelector('.doc-grid > table');

/**
 * Returns a key that identifies a cell among the revisions of its document.
 * @param {HTMLTableCellElement} cell
 * @returns {string}
 */
export const keyOf = ({ dataset, parentElement }) => [dataset.name, dataset.column, parentElement.sectionRowIndex].join('/');

/**
 * Highlights the cells of a waiting document that differ from those that the grid has shown.
 * @param {Element} old
 * @param {Element} fresh
 */
function markChanges(old, fresh) {
  const before = new Map([...old.querySelectorAll('[data-name]')].map((cell) => [keyOf(cell), cell]));
  if (!before.size || fresh.querySelector('[data-state=done]')) return;
  for (const cell of fresh.querySelectorAll('[data-name]')) {
    const former = before.get(keyOf(cell));
    cell.toggleAttribute('data-changed', former?.textContent !== cell.textContent || 'changed' in former.dataset);
  }
}

/** @param {HTMLTableElement} freshTable */
function mergeRows(freshTable) {
  const table = tableOf(document);
  const shown = new Map([...table.tBodies].map((row) => [row.dataset.document, row]));
  const rows = [...freshTable.tBodies].map((fresh) => {
    const old = shown.get(fresh.dataset.document);
    if ('unchanged' in fresh.dataset || sources.get(old) === fresh.outerHTML) return old;
    sources.set(fresh, fresh.outerHTML);
    if (old) markChanges(old, fresh);
    return fresh;
  });
  for (const old of shown.values()) if (!rows.includes(old)) old.remove();
  rows.forEach((row, i) => { if (table.tBodies[i] !== row) table.insertBefore(row, table.tBodies[i] ?? null); });
  containerOf(document).hidden = !rows.length;
}

/** @param {boolean} readsAll whether to request the unchanged rows too */
async function load(readsAll) {
  const url = new URL(location.href);
  const kept = [...tableOf(document).tBodies].filter((row) => !row.querySelector('.grid-notes')); // a note may end without a revision
  url.searchParams.set('have', readsAll ? '' : kept.map(({ dataset }) => `${dataset.document}.${dataset.revision}`).join(' '));
  const html = await fetch(url, { headers: { Accept: 'text/html' } }).then((response) => response.text()).catch(() => '');
  const page = new DOMParser().parseFromString(html, 'text/html');
  const container = containerOf(document);
  if (!containerOf(page)) return; // live.js reports a lost connection or session, and sends an event when it is back
  if (containerOf(page).dataset.typeGrid !== container.dataset.typeGrid) {
    if (!readsAll) { await load(true); return; }
    container.dataset.typeGrid = containerOf(page).dataset.typeGrid;
    tableOf(document).tHead.replaceWith(tableOf(page).tHead);
  }
  const hadFocus = tableOf(document).contains(document.activeElement);
  mergeRows(tableOf(page));
  for (const fresh of page.querySelectorAll('[data-grid-part]')) {
    const old = document.querySelector(`[data-grid-part=${fresh.dataset.gridPart}]`);
    if (!old.isEqualNode(fresh)) old.replaceWith(fresh);
  }
  container.dispatchEvent(new CustomEvent('recto:rows', { detail: { hadFocus } }));
}

/**
 * Updates the rows, after any earlier update. The grid's container then receives the event recto:rows.
 * @param {boolean} [readsAll]
 * @returns {Promise<void>}
 */
export function refreshRows(readsAll = false) {
  lastRefresh = lastRefresh.then(() => load(readsAll)).catch(reportError);
  return lastRefresh;
}

/** Refreshes the rows whenever a document changes. */
export function startRefreshing() {
  for (const row of tableOf(document).tBodies) sources.set(row, row.outerHTML);
  let isScheduled = false;
  const schedule = async () => {
    if (isScheduled) return;
    isScheduled = true;
    await lastRefresh;
    setTimeout(() => { isScheduled = false; refreshRows(); }, refreshDelay);
  };
  onEvent(({ kind }) => { if (kind !== 'progress') schedule(); });
  schedule(); // events may have arrived before this module was loaded
}
