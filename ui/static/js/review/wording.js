// The question about wording that nobody has read. An approval counts as reading, so the lines must have been on the
// screen before it.
import { panelOf } from './panel.js';
import { changed, entryOf, putValue, rowsOf } from './rows.js';

const questionOf = (desk) => panelOf(desk).querySelector('[data-wording]');
const methodRow = (desk) => rowsOf(desk).find((row) => row.dataset.item === 'payment_method');

/**
 * Returns how many pixels of the question's text lie below the visible part of the panel.
 * @param {HTMLElement} question
 * @returns {number}
 */
function hiddenHeight(question) {
  const last = [...question.querySelectorAll('#wording-cause, .wording-quote')].at(-1);
  const limit = Math.min(question.closest('[data-panel]').getBoundingClientRect().bottom, innerHeight);
  return Math.max(0, Math.floor(last.getBoundingClientRect().bottom - limit));
}

/**
 * Scrolls to the next lines of a question that is longer than the panel, and reports whether there were any.
 * @param {HTMLElement} question
 * @returns {boolean}
 */
export function showMoreLines(question) {
  if (!hiddenHeight(question)) return false;
  const panel = question.closest('[data-panel]');
  const area = panel.scrollHeight > panel.clientHeight ? panel : document.scrollingElement;
  const former = area.scrollTop;
  area.scrollBy({ top: 0.8 * Math.min(panel.clientHeight, innerHeight), behavior: 'instant' });
  return area.scrollTop > former;
}

/**
 * Returns the question if it is unanswered and a part of its text is out of sight.
 * @param {HTMLElement} desk
 * @returns {?HTMLElement}
 */
export function unreadWording(desk) {
  const question = questionOf(desk);
  if (!question || 'seen' in question.dataset) return null;
  const top = Math.max(question.closest('[data-panel]').getBoundingClientRect().top, 0);
  return hiddenHeight(question) || question.getBoundingClientRect().top < top - 1 ? question : null;
}

/**
 * Enters a payment method as the answer. An empty method restores the one that was read.
 * @param {HTMLElement} desk
 * @param {string} method
 */
export function chooseMethod(desk, method) {
  const row = methodRow(desk);
  if (row && (method || changed(row))) putValue(row, { value: method || row.dataset.was });
}

/**
 * Offers the amounts that can change what is due. An amount due that nothing explains could not be booked.
 * @param {HTMLElement} desk
 */
export function offerAmounts(desk) {
  const list = panelOf(desk).querySelector('[data-add-amount]');
  list.open = true;
  list.querySelector('summary').focus();
  list.scrollIntoView({ block: 'nearest' });
}

/**
 * Shows in the question which payment method the reviewer has chosen.
 * @param {HTMLElement} desk
 */
export function showMethod(desk) {
  const question = questionOf(desk);
  const row = question && methodRow(desk);
  if (!row) return;
  for (const button of question.querySelectorAll('[data-method]')) {
    button.setAttribute('aria-pressed', String(changed(row) && entryOf(row).value === button.dataset.method));
  }
}
