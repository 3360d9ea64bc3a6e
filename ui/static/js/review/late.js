// A language model may answer while its document is open. This module fetches the model's revision, and shows it in
// place of the former one with the reviewer's entries, focus and scroll positions.
import { text } from '../texts.js';
import { choosing } from './choose.js';
import * as drafts from './drafts.js';
import * as grid from './grid.js';
import { requestTimeout } from './outbox.js';
import { panelOf } from './panel.js';
import { pendingValue } from './point.js';
import { prepareDocument } from './prepare.js';
import { cellsOf, changed, entryOf, rowsOf, setDisplayed, storedValue, tableRows } from './rows.js';
import { updatePreview } from './preview.js';
import { addressOf, wishOf } from './way.js';

const questions = '.before, section[data-hold], [data-loose]';
const busyPoll = 200; // ms between checks whether the reviewer has finished an action

let isPressed = false;
let isComposing = false;
addEventListener('pointerdown', () => { isPressed = true; }, true);
for (const kind of ['pointerup', 'pointercancel', 'blur']) addEventListener(kind, () => { isPressed = false; });
addEventListener('compositionstart', () => { isComposing = true; }, true);
addEventListener('compositionend', () => { isComposing = false; }, true);

/**
 * Reports whether replacing the review form would interrupt the reviewer.
 * @param {HTMLElement} desk
 * @returns {boolean}
 */
const isBusy = (desk) => isPressed || isComposing || choosing() || 'decidedNow' in desk.dataset || desk.classList.contains('waits')
  || pendingValue() !== null || document.querySelector('dialog[open], .menu[open]') !== null;

/**
 * Fetches the review form of the latest revision of a document. It returns null if the request fails.
 * @param {HTMLElement} desk
 * @returns {Promise<?HTMLElement>}
 */
async function fetchLatest(desk) {
  const { doc: id } = desk.dataset;
  const query = new URLSearchParams(location.search);
  query.set('edit', 'true'); // the model may have finished the document
  const path = 'stay' in desk.dataset ? `/documents/${id}?${query}` : addressOf(id, wishOf(desk));
  const address = new URL(path, location.href);
  address.searchParams.set('values', 'true'); // a boundary that the model has found must not take the entries away
  for (const { dataset } of grid.docksOf(desk)) { // a long table stays at its range of rows
    if (dataset.firstRow) address.searchParams.set(`row.${dataset.dock}`, dataset.firstRow);
  }
  const answer = await fetch(address.pathname + address.search, { headers: { Accept: 'text/html' }, signal: AbortSignal.timeout(requestTimeout) }).catch(() => null);
  const html = answer?.ok && !answer.redirected ? await answer.text().catch(() => '') : '';
  const fresh = new DOMParser().parseFromString(html, 'text/html').querySelector('[data-desk]');
  for (const spare of fresh?.querySelectorAll('noscript') ?? []) spare.remove(); // DOMParser parses their content as elements
  return fresh;
}

/**
 * Shows the latest revision in place of desk if a language model made it. If the request fails, desk stays: the node
 * applies a decision to the revision that it names.
 * @param {HTMLElement} desk
 * @param {function(HTMLElement): void} activate makes the new review form respond
 * @param {boolean} [isOutdated] show the latest revision whoever made it
 * @returns {Promise<void>}
 */
export async function showLateAnswer(desk, activate, isOutdated = false) {
  const fresh = await fetchLatest(desk);
  if (!fresh || !(isOutdated || 'byModel' in fresh.dataset)) return;
  const current = () => document.querySelector(`[data-desk][data-doc="${fresh.dataset.doc}"]`);
  while (current() && isBusy(current())) await new Promise((done) => { setTimeout(done, busyPoll); });
  const old = current();
  if (old && Number(fresh.dataset.revision) > Number(old.dataset.revision)) replaceDesk(old, document.adoptNode(fresh), activate);
}

/**
 * Replaces the review form in one task, so that no input falls between the two revisions.
 * @param {HTMLElement} old
 * @param {HTMLElement} fresh
 * @param {function(HTMLElement): void} activate
 */
function replaceDesk(old, fresh, activate) {
  const draft = drafts.snapshot(old);
  const restoreView = captureView(old);
  const pictures = old.querySelectorAll('.sheet img');
  fresh.querySelectorAll('.sheet img').forEach((img, i) => { if (pictures[i]) img.replaceWith(pictures[i]); });
  old.replaceWith(fresh);
  setDisplayed(fresh);
  prepareDocument(fresh);
  const unchangedTables = grid.docksOf(old).filter((dock) => grid.hasSameRows(dock, fresh)).map((dock) => dock.dataset.dock);
  drafts.restore(fresh, draft, unchangedTables);
  updatePreview(fresh);
  copyAnswers(old, fresh);
  const message = markChanges(old, fresh, unchangedTables);
  activate(fresh);
  Object.assign(fresh.querySelector('[data-late-notice]'), { textContent: message, hidden: false });
  document.querySelector('[data-late-status]').textContent = message; // a live region must exist before its text changes
  restoreView(fresh);
}

/**
 * Returns a key by which an element other than a value is found again in another revision. It includes the text of a
 * question, so that an answer never passes to another question.
 * @param {HTMLElement} element
 * @returns {string}
 */
function keyOf(element) {
  const value = element.matches('button, [type=checkbox], [type=radio]') ? element.value : '';
  const label = element.matches('a, summary') ? element.textContent.replace(/\d+/g, '') : '';
  return [element.tagName, element.name, value, label, element.closest('[data-table]')?.dataset.table, element.closest(questions)?.textContent].join('|');
}

/**
 * Returns the element of desk that corresponds to an element of another revision.
 * @param {HTMLElement} desk
 * @param {HTMLElement} element
 * @returns {HTMLElement|undefined}
 */
const counterpart = (desk, element) => [...panelOf(desk).querySelectorAll(element.tagName)].find((other) => keyOf(other) === keyOf(element));

/**
 * Copies the ticks, notes and confirmed questions, and opens the same sections.
 * @param {HTMLElement} old
 * @param {HTMLElement} fresh
 */
function copyAnswers(old, fresh) {
  const copy = (selector, apply) => {
    for (const from of panelOf(old).querySelectorAll(selector)) { const to = counterpart(fresh, from); if (to) apply(from, to); }
  };
  copy('input:not([type=hidden], [data-entry])', (from, to) => Object.assign(to, { value: from.value, checked: from.checked }));
  copy('section[data-hold][data-seen]', (_, to) => { to.dataset.seen = ''; });
  copy('.desk-fold[open] > summary', (_, to) => { to.parentElement.open = true; });
}

/**
 * Marks the values, tables and questions of fresh that the reviewer has not seen, and returns a message that names them.
 * @param {HTMLElement} old
 * @param {HTMLElement} fresh
 * @param {string[]} unchangedTables
 * @returns {string}
 */
function markChanges(old, fresh, unchangedTables) {
  const before = rowsOf(old);
  const same = (row) => before.find((other) => other.dataset.item === row.dataset.item && storedValue(other) === storedValue(row));
  const isUnseen = (former) => !former || former.matches('[data-late]:not([data-seen])');
  const values = rowsOf(fresh).filter((row) => {
    if (before.some((other) => other.dataset.item === row.dataset.item && changed(other))) return false; // the entry replaces it
    if (!same(row) && !row.dataset.was && !before.some((other) => other.dataset.item === row.dataset.item)) return false;
    return isUnseen(same(row)) || ('check' in row.dataset && !('check' in same(row).dataset));
  });
  const tables = [];
  for (const table of panelOf(fresh).querySelectorAll('[data-table]')) {
    const former = panelOf(old).querySelector(`[data-table="${CSS.escape(table.dataset.table)}"]`);
    if (isUnseen(former) || !unchangedTables.includes(table.dataset.table)) tables.push(table);
    else table.toggleAttribute('data-seen', 'seen' in former.dataset);
  }
  const asked = [...panelOf(fresh).querySelectorAll(questions)].filter((question) => isUnseen(counterpart(old, question)));
  const typeOf = (desk) => desk.querySelector('[data-type-choice] option[selected]')?.textContent;
  const type = typeOf(old) === typeOf(fresh) ? [] : [fresh.querySelector('[data-type-choice] select')];
  for (const element of [...type, ...values, ...tables, ...asked]) { element.dataset.late = ''; delete element.dataset.seen; }
  const titles = [...values.map((row) => row.querySelector('label').textContent), ...[...type, ...tables].map((element) => element.ariaLabel)];
  const sentences = [titles.length ? text('js.late_values', [...new Set(titles)].join(', ')) : text('js.late_none')];
  if (asked.length) sentences.push(text('js.late_question'));
  if (fresh.querySelector('[data-status]').dataset.state === 'done') sentences.push(text('js.late_done'));
  return sentences.join(' ');
}

/**
 * Returns a function that finds the counterpart of the focused element in the form of another revision, and opens its
 * table or section.
 * @param {HTMLElement} old
 * @param {HTMLElement} focused
 * @returns {function(HTMLElement): HTMLElement|undefined}
 */
function locateFocus(old, focused) {
  const row = focused.closest('[data-item]');
  const cell = focused.closest('[data-cell]');
  if (cell) {
    const { dock: name } = cell.closest('[data-dock]').dataset;
    return (fresh) => {
      const dock = grid.docksOf(fresh).find((one) => one.dataset.dock === name);
      const tableRow = dock && tableRows(dock)[cell.parentElement.sectionRowIndex];
      const found = tableRow && cellsOf(tableRow)[cell.cellIndex];
      grid.open(fresh, name, found);
      return found && entryOf(found);
    };
  }
  if (!row) return (fresh) => (focused.matches('[data-sheets]') ? fresh.querySelector('[data-sheets]') : counterpart(fresh, focused));
  const named = (desk) => rowsOf(desk).filter((one) => one.dataset.item === row.dataset.item);
  return (fresh) => {
    const found = named(fresh)[named(old).indexOf(row)] ?? named(fresh)[0];
    found?.removeAttribute('data-unused');
    if (found?.closest('details')) found.closest('details').open = true;
    return found && entryOf(found);
  };
}

/**
 * Records the open table, the focus, the selection and the scroll positions, and returns a function that restores them
 * in the form of another revision. The focused element keeps its height on the screen.
 * @param {HTMLElement} old
 * @returns {function(HTMLElement): void}
 */
function captureView(old) {
  const focused = old.contains(document.activeElement) ? document.activeElement : null;
  const locate = focused && locateFocus(old, focused);
  const { value, selectionStart, selectionEnd, selectionDirection } = focused ?? {};
  const top = focused?.getBoundingClientRect().top;
  const openTable = grid.docksOf(old).find((dock) => !dock.hidden)?.dataset.dock;
  const scrolled = ['[data-sheets]', '[data-panel]'].map((area) => [area, old.querySelector(area).scrollLeft, old.querySelector(area).scrollTop]);
  return (fresh) => {
    if (openTable && !focused?.closest('[data-cell]')) grid.open(fresh, openTable);
    const target = locate?.(fresh);
    target?.focus({ preventScroll: true });
    if (target?.value !== value) target?.select?.(); // typing replaces the model's value
    else if (typeof selectionStart === 'number') target.setSelectionRange(selectionStart, selectionEnd, selectionDirection);
    for (const [area, left, y] of scrolled) fresh.querySelector(area).scrollTo({ left, top: y, behavior: 'instant' });
    target?.closest('[data-panel]')?.scrollBy({ top: target.getBoundingClientRect().top - top, behavior: 'instant' });
  };
}
