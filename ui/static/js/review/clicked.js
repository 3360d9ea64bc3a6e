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
    const printed = isFigure ? textContent.replace(currencyOrUnit, (word) => (word === 'CR' ? word : '')) : textContent;
    const value = read(dataset.kind, printed, how);
    if (!value) continue;
    if (!drafts.has(dataset.document)) drafts.set(dataset.document, { revision: -1, rows: [] }); // applies to any revision, by field name
    const place = { page: Number(dataset.page), box: dataset.box.trim().split(' ').map(Number) };
    const dependsOnCurrency = dataset.kind === 'money' && /^\D*\d{1,3}[.,]\d{3}\D*$/.test(printed); // 131.775 has three decimals in OMR
    const typed = dependsOnCurrency ? printed.trim() : show(dataset.kind, value, how);
    drafts.get(dataset.document).rows.push({ name: dataset.name, typed, changed: true, place });
  }
  await Promise.all([...drafts].map(([id, draft]) => putBack({ user: list.dataset.user, id, draft })));
  location.replace(document.querySelector('[data-continue]').href);
}
