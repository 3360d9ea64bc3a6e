// Shows whether the rows of a table add up: in the rows, in the editor's footer and on the table's entry in the panel.
import { text } from '../texts.js';
import { panelOf } from './panel.js';
import { otherDrafts, wholeTable } from './ranges.js';
import { addsUp, checkRows, sumColumn, toCents } from './rowcheck.js';
import { cellsOf, currentRow, decimalsOf, entryOf, how, readRow, show, tableRows, valueOf } from './rows.js';

const originals = new WeakMap(); // editor to {rows, sum} as the server sent them
const results = new WeakMap(); // editor to the last result of evaluate

const formatCents = (element, cents) => show('money', (cents / 10 ** decimalsOf(element)).toFixed(decimalsOf(element)), how);
const cellNamed = (row, name) => cellsOf(row).find((cell) => cell.dataset.cell === name);
// footerOf avoids searching the rows, of which there may be hundreds.
const footerOf = (dock) => [...dock.children].find((child) => child.matches('footer'));
export const panelEntry = (dock) => panelOf(dock.parentElement).querySelector(`[data-table="${CSS.escape(dock.dataset.dock)}"]`);
const filledRows = (dock) => tableRows(dock).filter((row) => !readRow(row).empty);

function setText(element, content) {
  if (element.textContent !== content) element.textContent = content; // an unchanged status is not announced again
}

// rememberOriginal records a table's rows before any edit.
export function rememberOriginal(dock) {
  const rows = filledRows(dock);
  const values = wholeTable(dock, rows.map((row) => readRow(row).values), 'values');
  originals.set(dock, { rows, sum: sumColumn(values, footerOf(dock).dataset.sumColumn, decimalsOf(dock)) });
}

// originalValues returns the cells that the server sent, as one text.
export const originalValues = (dock) => dock.dataset.ranges
  ?? JSON.stringify(originals.get(dock).rows.map((row) => cellsOf(row).map((cell) => cell.dataset.was)));

// isEdited reports whether the rows in the editor differ from the rows that the server sent.
export function isEdited(dock) {
  const rows = filledRows(dock);
  const before = originals.get(dock).rows;
  return rows.length !== before.length || rows.some((row, i) => row !== before[i] || readRow(row).changed);
}

// readTargets returns the totals that the table may add up to, as {title, cents}, from the values now on the screen.
function readTargets(dock) {
  const fields = [...panelOf(dock.parentElement).querySelectorAll('[data-item][data-kind=money]')];
  return [...footerOf(dock).querySelectorAll('[data-sum-target]')].flatMap((target) => {
    let cents = 0;
    let title = '';
    for (const term of target.children) {
      const field = fields.find((one) => one.dataset.item === term.dataset.fieldName);
      const value = field ? valueOf(field) : term.dataset.value;
      if (!value && 'optional' in term.dataset) continue;
      if (!value) return [];
      const minus = 'minus' in term.dataset;
      cents += toCents(Number(value), decimalsOf(dock)) * (minus ? -1 : 1);
      title += (minus ? ' − ' : title && ' + ') + term.textContent;
    }
    return [{ title: title.trim(), cents }];
  });
}

// evaluate checks a table. Of several totals it takes the one that matches, else the one that matched before the
// edits, else the nearest.
function evaluate(dock) {
  const rows = filledRows(dock);
  const values = rows.map((row) => readRow(row).values);
  const checks = checkRows(values, rows.map((row) => Number(row.dataset.factor ?? 1)), decimalsOf(dock));
  const { sumColumn: column, exact } = footerOf(dock).dataset;
  const whole = wholeTable(dock, values, 'values');
  const sum = sumColumn(whole, column, decimalsOf(dock));
  const before = originals.get(dock).sum;
  const hasAmounts = sum.count + before.count > 0;
  const targets = hasAmounts ? readTargets(dock).sort((a, b) => Math.abs(a.cents - sum.cents) - Math.abs(b.cents - sum.cents)) : [];
  const matching = (one) => targets.find(({ cents }) => one.count > 0 && addsUp(one, cents, exact !== undefined));
  const target = matching(sum) ?? matching(before) ?? targets[0];
  return {
    count: whole.length, sum, hasAmounts, target,
    sumWrong: Boolean(target) && !matching(sum),
    sumChanged: sum.cents !== before.cents,
    expected: new Map(rows.map((row, i) => [row, checks[i]?.expected])),
    wrongRows: rows.filter((_, i) => checks[i]?.wrong),
  };
}

// describeRow returns why a row does not add up. It shows the multiplication unless a discount or the like applies.
function describeRow(row, expected) {
  const typed = (name) => entryOf(cellNamed(row, name)).value;
  const { quantity, unit_price: price } = readRow(row).values;
  const number = row.sectionRowIndex + Number(row.closest('[data-dock]').dataset.firstRow ?? 1);
  if (toCents(quantity * price, decimalsOf(row)) !== expected) return text('js.lines_row_expected', number, formatCents(row, expected), typed('line_total'));
  return text('js.lines_row_product', number, typed('quantity'), typed('unit_price'), formatCents(row, expected), typed('line_total'));
}

// findProblem returns {message, cell} for what the reviewer must confirm, or null. cell is null if the sum is wrong.
// Only the reviewer's edits count, unless the table must be checked anyway.
function findProblem(dock) {
  const { sum, target, sumWrong, sumChanged, expected, wrongRows } = results.get(dock);
  const all = 'inconsistent' in dock.dataset || Boolean(panelEntry(dock)?.matches('[data-check]:not([data-seen])'));
  const row = wrongRows.find((one) => all || readRow(one).figuresChanged);
  const messages = [];
  if (row) messages.push(describeRow(row, expected.get(row)));
  if (sumWrong && (all || sumChanged)) messages.push(text('js.lines_sum_differs', formatCents(dock, sum.cents), target.title, formatCents(dock, target.cents)));
  return messages.length ? { message: messages.join(' '), cell: row ? cellNamed(row, 'line_total') : null } : null;
}

// unconfirmedProblem returns a table's problem, as findProblem does, but each one only once.
export function unconfirmedProblem(dock) {
  showTableChecks(dock);
  const problem = findProblem(dock);
  if (!problem || dock.dataset.asked === problem.message) return null;
  dock.dataset.asked = problem.message;
  return problem;
}

// markRows marks the rows that do not add up, and suggests the amount in empty line totals.
function markRows(dock, { expected, wrongRows }) {
  const wrong = new Set(wrongRows);
  for (const row of tableRows(dock)) {
    const entry = readRow(row).totalEntry;
    if (!entry) return;
    const suggestion = entry.value === '' && expected.get(row) !== undefined ? formatCents(dock, expected.get(row)) : '';
    if (entry.placeholder !== suggestion) entry.placeholder = suggestion;
    if (wrong.has(row) === row.classList.contains('mismatch')) continue;
    row.classList.toggle('mismatch');
    if (wrong.has(row)) entry.setAttribute('aria-describedby', footerOf(dock).querySelector('[data-row-problem]').id);
    else entry.removeAttribute('aria-describedby');
  }
}

function showTotals(dock, { sum, hasAmounts, target, sumWrong }) {
  const totals = footerOf(dock).querySelector('dl');
  const part = (name) => totals.querySelector(`[data-${name}]`);
  totals.hidden = !hasAmounts;
  totals.classList.toggle('mismatch', sumWrong);
  setText(part('sum'), formatCents(dock, sum.cents));
  part('target-title').parentElement.hidden = part('difference-title').parentElement.hidden = !target;
  if (!target) return;
  const difference = sum.cents - target.cents;
  setText(part('target-title'), target.title);
  setText(part('target-total'), formatCents(dock, target.cents));
  setText(part('difference-title'), text(difference && !sumWrong ? 'js.lines_rounding' : 'js.lines_difference'));
  setText(part('difference'), (difference > 0 ? '+' : '') + formatCents(dock, difference));
}

// suggestFix returns what the footer says about the rows, and what its button does: {message, label, cell, value}.
// The button goes to cell, and enters value if there is one. It returns null if all rows are in order.
export function suggestFix(dock) {
  const { expected, wrongRows } = results.get(dock);
  const current = currentRow(dock);
  const invalid = current && readRow(current).invalid;
  if (invalid) return { message: text(`js.form_${invalid.dataset.kind}`) };
  if (wrongRows.includes(current)) {
    const value = formatCents(dock, expected.get(current));
    return { message: describeRow(current, expected.get(current)), label: text('js.lines_use', value), cell: cellNamed(current, 'line_total'), value };
  }
  if (!wrongRows.length) return null;
  const wrong = new Set(wrongRows);
  const following = tableRows(dock).slice((current?.sectionRowIndex ?? -1) + 1);
  const next = following.find((row) => wrong.has(row)) ?? wrongRows[0];
  return { message: text(wrongRows.length === 1 ? 'js.lines_wrong_one' : 'js.lines_wrong_other', wrongRows.length), label: text('js.lines_show'), cell: cellNamed(next, 'line_total') };
}

// showRowProblem updates the footer's message, which depends on the current row.
export function showRowProblem(dock) {
  const fix = suggestFix(dock);
  const button = footerOf(dock).querySelector('[data-fix-row]');
  setText(footerOf(dock).querySelector('[data-row-problem]'), fix?.message ?? '');
  setText(button, fix?.label ?? '');
  button.hidden = !fix?.label;
}

// showTableChecks checks a table again and shows the result. It returns whether the reviewer must act on it.
export function showTableChecks(dock) {
  const result = evaluate(dock);
  results.set(dock, result);
  markRows(dock, result);
  showTotals(dock, result);
  showRowProblem(dock);
  const count = text(result.count === 1 ? 'js.rows_one' : 'js.rows_other', result.count);
  setText(dock.querySelector('[data-row-count]'), count);
  const entry = panelEntry(dock);
  const problem = findProblem(dock);
  if (entry) {
    setText(entry.querySelector('[data-row-count]'), result.sum.count ? `${count} · ${formatCents(dock, result.sum.cents)}` : count);
    setText(entry.querySelector('[data-table-problem]'), problem?.message ?? '');
    entry.querySelector('[data-table-problem]').hidden = !problem;
    entry.classList.toggle('mismatch', Boolean(problem));
    entry.classList.toggle('changed', isEdited(dock) || otherDrafts(dock).length > 0);
  }
  return Boolean(problem);
}
