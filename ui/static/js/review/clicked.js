// Turns the values that were clicked in the type editor into review drafts of the example documents.
import { putBack } from './drafts.js';
import { how } from './rows.js';
import { read, show } from './values.js';

const currencyOrUnit = /[\p{L}\p{Sc}°][\p{L}\p{Sc}²³/.]*/gu;

/**
 * Stores the drafts. A value that is invalid in its field's format is left out.
 * @param {string} user
 * @param {{source: string, field: string, kind: string, value: string, place: object}[]} clicks
 * @returns {Promise<void>}
 */
export async function carryOverClicks(user, clicks) {
  const drafts = new Map(); // by document
  for (const { source, field, kind, value: clicked, place } of clicks) {
    const isFigure = ['money', 'number'].includes(kind);
    const printed = isFigure ? clicked.replace(currencyOrUnit, (word) => (word === 'CR' ? word : '')) : clicked;
    const value = read(kind, printed, how);
    if (!value) continue;
    if (!drafts.has(source)) drafts.set(source, { revision: -1, rows: [] }); // applies to any revision, by field name
    const dependsOnCurrency = kind === 'money' && /^\D*\d{1,3}[.,]\d{3}\D*$/.test(printed); // 131.775 has three decimals in OMR
    const typed = dependsOnCurrency ? printed.trim() : show(kind, value, how);
    drafts.get(source).rows.push({ name: field, typed, changed: true, place });
  }
  await Promise.all([...drafts].map(([id, draft]) => putBack({ user, id, draft })));
}
