// Turns the values that were clicked in the type editor into review drafts of the example documents.
import { putBack } from './drafts.js';
import { how } from './rows.js';
import { read, show } from './values.js';

const currencyOrUnit = /[\p{L}\p{Sc}°][\p{L}\p{Sc}²³/.]*/gu;

/**
 * Stores the drafts, and then opens the next page. A value that is invalid in its field's format is left out.
 * @returns {Promise<void>}
 */
export async function carryOverClicks() {
  const list = document.querySelector('[data-clicked-values]');
  const drafts = new Map(); // by document
  for (const { dataset, textContent } of list.querySelectorAll('[data-document]')) {
    const isFigure = ['money', 'number'].includes(dataset.kind);
    const value = read(dataset.kind, isFigure ? textContent.replace(currencyOrUnit, (word) => (word === 'CR' ? word : '')) : textContent, how);
    if (!value) continue;
    if (!drafts.has(dataset.document)) drafts.set(dataset.document, { revision: -1, rows: [] }); // applies to any revision, by field name
    const place = { page: Number(dataset.page), box: dataset.box.trim().split(' ').map(Number) };
    drafts.get(dataset.document).rows.push({ name: dataset.name, typed: show(dataset.kind, value, how), changed: true, place });
  }
  await Promise.all([...drafts].map(([id, draft]) => putBack({ user: list.dataset.user, id, draft })));
  location.replace(document.querySelector('[data-continue]').href);
}
