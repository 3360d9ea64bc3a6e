// The sums that a document's type checks. One that does not add up says with which figures, follows
// each change, and is gone as soon as it holds.
import { termsAfterTax, markOutdatedCalculation } from './calculation.js';
import { updateDerived } from './derived.js';
import { refreshTables } from './grid.js';
import { panelOf } from './panel.js';
import { decimalsOf, how, rowsOf, show, updateDecimals, valueOf } from './rows.js';

// centsOf gives an amount of the document; null: it has none.
function centsOf(rows, name) {
  const row = rows.find((one) => one.dataset.item === name);
  const value = row && valueOf(row);
  return value ? Math.round(Number(value) * 10 ** decimalsOf(row)) : null;
}

const written = (cents, decimals) => show('money', (cents / 10 ** decimals).toFixed(decimals), how);
const rounded = (a, b) => Math.abs(a - b) <= 2 && (a % 5 === 0 || b % 5 === 0); // to the coins of a till

/**
 * Returns the amount with which a deduction or a charge counts towards a total, or null if it belongs to another total.
 * @param {HTMLElement[]} rows the rows of all fields
 * @param {string} name the term's field
 * @param {string} total the total's field
 * @returns {?number}
 */
function countedAmount(rows, name, total) {
  const inTotal = termsAfterTax((field) => rows.filter((row) => row.dataset.item === field).map(valueOf)[0]);
  const cents = centsOf(rows, name);
  if (cents === null || inTotal.includes(name) !== (total === 'gross_total')) return null;
  if (name === 'charge_total') return cents;
  return centsOf(rows, 'gross_total') < 0 ? -Math.abs(cents) : Math.abs(cents);
}

// follow brings a sum up to date, and says whether it holds or cannot be added up.
function follow(rows, sum) {
  const terms = [...sum.querySelectorAll('[data-term]')];
  const cash = 'cash' in sum.dataset;
  const amounts = terms.map((term) => { const cents = centsOf(rows, term.dataset.term); return cash && cents !== null ? Math.abs(cents) : cents; });
  terms.forEach((term, i) => {
    const isMovable = 'deduction' in term.dataset || 'charge' in term.dataset;
    if (isMovable) amounts[i] = countedAmount(rows, term.dataset.term, terms.at(-1).dataset.term);
    term.hidden = amounts[i] === null;
    if (amounts[i] === null) return;
    const figure = written(amounts[i], decimalsOf(sum));
    term.querySelector('.figure').textContent = amounts[i] < 0 && 'minus' in term.dataset ? `(${figure})` : figure;
  });
  const total = amounts.pop();
  const parts = terms.filter((_, i) => i < amounts.length && amounts[i] !== null);
  const complete = total !== null && parts.length && terms.every((term) => !term.hidden || 'optional' in term.dataset);
  const comes = amounts.reduce((all, cents, i) => all + (cents ?? 0) * ('minus' in terms[i].dataset ? -1 : 1), 0);
  sum.querySelector('[data-comes]').textContent = written(comes, decimalsOf(sum));
  sum.querySelector('[data-equals]').hidden = parts.length < 2;
  return !complete || comes === total || (cash && rounded(comes, total));
}

// showSums shows the sums that do not add up, and takes back what was said of values because of others.
export function showSums(desk) {
  updateDecimals(desk);
  updateDerived(desk);
  markOutdatedCalculation(desk);
  refreshTables(desk);
  const rows = rowsOf(desk);
  const wrong = new Set();
  const all = panelOf(desk).querySelectorAll('[data-sum-check]');
  for (const sum of all) {
    const holds = follow(rows, sum);
    if (holds) sum.removeAttribute('data-quiet'); // what nobody had to look at is said when it holds no more
    sum.hidden = holds || 'quiet' in sum.dataset;
    if (!sum.hidden) for (const term of sum.querySelectorAll('[data-term]')) wrong.add(term.dataset.term);
  }
  if (!all.length) return;
  for (const said of panelOf(desk).querySelectorAll('[data-item] [data-failed=sum]')) said.hidden = !wrong.has(said.closest('[data-item]').dataset.item);
}
