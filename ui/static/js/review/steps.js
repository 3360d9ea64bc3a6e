// The undo history of each table. A step lists the rows and their cached contents, so it costs no copy of the cells.
import { cellsOf, put, readRow, tableRows } from './rows.js';

const maxSteps = 100;
const histories = new WeakMap(); // editor to its steps, oldest first
let pending = null; // the table when the reviewer entered the current cell

const capture = (dock) => ({ dock, rows: tableRows(dock).map((row) => [row, readRow(row)]) });

function push(step) {
  if (!histories.has(step.dock)) histories.set(step.dock, []);
  const steps = histories.get(step.dock);
  steps.push(step);
  if (steps.length > maxSteps) steps.shift();
}

// record adds an undo step. Call it before changing a table's rows.
export function record(dock) { push(capture(dock)); pending = null; }

// enterCell starts the editing of a cell. The first call of recordEdit after it adds one step for all that is typed.
export function enterCell(dock) { pending = capture(dock); }
export function recordEdit() { if (pending) push(pending); pending = null; }

export const canUndo = (dock) => Boolean(histories.get(dock)?.length);

// undo reverts the last step, and returns the first row that it brought back or changed, if any.
export function undo(dock) {
  const step = histories.get(dock).pop();
  const kept = new Set(step.rows.map(([row]) => row));
  for (const row of tableRows(dock)) if (!kept.has(row)) row.remove();
  const body = dock.querySelector('tbody');
  let next = null;
  let first = null;
  for (const [row, before] of step.rows.toReversed()) {
    if (!row.isConnected) first = body.insertBefore(row, next);
    if (readRow(row).typed.some((typed, i) => typed !== before.typed[i])) {
      cellsOf(row).forEach((cell, i) => put(cell, before.typed[i], before.places[i]));
      first = row;
    }
    next = row;
  }
  return first;
}
