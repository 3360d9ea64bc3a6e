// The calculation of an invoice's totals while the reviewer types. The node decides what is stored: see
// internal/extract/core/totals.
import { panelOf } from './panel.js';
import { changed, rowsOf } from './rows.js';

const deductions = ['discount_after_tax', 'withholding_total', 'retention_total', 'credit_total'];
const charge = 'charge_total';
const maxRounding = 0.995;

/**
 * Returns the deductions and the charge that lie between net plus tax and the gross total. Any other deduction reduces
 * only the amount due, and any other charge is part of the net total.
 * @param {(field: string) => string} valueOf returns the canonical value of a field, or an empty one
 * @returns {string[]} field names
 */
export function termsAfterTax(valueOf) {
  const size = (field) => Math.abs(Number(valueOf(field) || 0));
  if (!valueOf('net_total')) return [];
  const missing = size('net_total') + size('tax_total') - size('gross_total');
  const deducted = (field) => (field === charge ? -size(field) : size(field));
  const distance = (fields) => Math.abs(fields.reduce((rest, field) => rest - deducted(field), missing));
  const subsets = [...deductions, charge]
    .reduce((all, field) => [...all, ...all.map((subset) => [...subset, field])], [[]]);
  const best = subsets.reduce((a, b) => (distance(b) < distance(a) ? b : a));
  return distance(best) < maxRounding ? best : [];
}

/**
 * Marks the stored calculation as outdated while an amount has unsaved changes.
 * @param {HTMLElement} desk the review screen
 */
export function markOutdatedCalculation(desk) {
  const note = panelOf(desk).querySelector('[data-calculation-outdated]');
  if (note) note.hidden = !rowsOf(desk).some((row) => row.dataset.kind === 'money' && changed(row));
}
