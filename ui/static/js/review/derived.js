// Derived values, such as an amount due that is not printed, follow their inputs while the reviewer types. The node
// supplies the formulas, and evaluates them in the same way when it stores the correction: see node/internal/derive.
import { termsAfterTax } from './calculation.js';
import { rowsOfTable } from './grid.js';
import { panelOf } from './panel.js';
import { changed, replaceExtracted, rowsOf, valueOf } from './rows.js';

const formulasOf = (desk) => JSON.parse(panelOf(desk).querySelector('[data-formulas]')?.dataset.formulas ?? '[]');
const decimalsOf = (value) => value.split('.')[1]?.length ?? 0;

// derivedNames returns the names of the fields that follow other values.
export const derivedNames = (desk) => new Set(formulasOf(desk).map((formula) => formula.field));

// columnValues returns the amounts of a term that refers to a table. It returns none unless the table was edited.
function columnValues(desk, term) {
  const dock = desk.querySelector(`[data-dock="${CSS.escape(term.field)}"]`);
  const rows = (dock && rowsOfTable(dock)) ?? [];
  const selected = { first: rows.slice(0, 1), last: rows.slice(-1) }[term.row] ?? rows;
  return selected.map((row) => row[term.column]).filter(Boolean);
}

// evaluate returns the value of a formula for the values of each term, or null if it has none.
function evaluate({ terms, days, keepsSign }, values) {
  if (terms.some((term, i) => !term.optional && !values[i].length)) return null;
  if (days !== undefined) {
    const date = new Date(`${values[0][0]}T00:00:00Z`);
    date.setUTCDate(date.getUTCDate() + days);
    return date.toJSON()?.slice(0, 10) ?? null;
  }
  const decimals = values.flat().reduce((most, value) => Math.max(most, decimalsOf(value)), 0);
  const units = values.map((all) => all.reduce((sum, value) => sum + Math.round(Number(value) * 10 ** decimals), 0));
  const total = terms.reduce((sum, term, i) => {
    const amount = term.unsigned && (units[i] < 0) !== (units[0] < 0) ? -units[i] : units[i];
    return term.minus ? sum - amount : sum + amount;
  }, 0);
  return keepsSign && total * units[0] < 0 ? null : (total / 10 ** decimals).toFixed(decimals);
}

const stored = new WeakMap(); // row to the value that the node has stored

// updateDerived shows the derived values that follow from what is typed. It leaves alone those that the reviewer typed.
export function updateDerived(desk) {
  let formulas = formulasOf(desk);
  if (!formulas.length) return;
  const rows = new Map(rowsOf(desk).reverse().map((row) => [row.dataset.item, row]));
  formulas = formulas.filter(({ field }) => rows.has(field) && !changed(rows.get(field)));
  const results = new Map();
  for (const { field } of formulas) {
    const row = rows.get(field);
    if (!stored.has(row)) stored.set(row, row.dataset.was);
    results.set(field, stored.get(row));
  }
  const current = (field) => results.get(field) ?? (rows.has(field) && valueOf(rows.get(field)));
  const valuesOf = (term) => {
    if (term.column) return columnValues(desk, term);
    if (term.unlessInTotal && termsAfterTax(current).includes(term.field)) return [];
    return [current(term.field)].filter(Boolean);
  };
  const isOpen = (name) => formulas.some(({ field }) => field === name);
  while (formulas.length) {
    const formula = formulas.shift();
    const values = formula.terms.map(valuesOf);
    if (formula.terms.some((term, i) => isOpen(term.field) || (term.column && !values[i].length))) continue;
    const value = evaluate(formula, values);
    if (value !== null) {
      if (!formula.neverZero || Number(value) !== 0) results.set(formula.field, value);
      formulas = formulas.filter(({ field }) => field !== formula.field);
    } else if (!isOpen(formula.field) && Number(results.get(formula.field)) !== 0) {
      results.set(formula.field, '');
    }
  }
  for (const [name, value] of results) replaceExtracted(rows.get(name), value);
}
