// The form that corrects the selected cell. A correction refers to the revision in which the cell was selected.
import { readPrinted } from '../review/clicked.js';
import { notation, read, show, splitUnit } from '../review/values.js';
import { reportUnauthorized } from '../session.js';
import { text } from '../texts.js';
import { how as language } from '../times.js';
import { askBeforeLeaving } from '../unsaved.js';
import { rowOf } from './grid.js';
import { outline } from './pane.js';
import { refreshRows } from './refresh.js';

const form = document.querySelector('.grid-pane form');
const input = form.querySelector('textarea');
const how = notation(language);

/** @type {?{cell: HTMLTableCellElement, column: DOMStringMap, original: string, place?: object, isStale?: boolean}} */
let edit = null;
/** @type {?Promise<boolean>} */
let saving = null;

const valuesOf = (cell) => [...cell.querySelectorAll('data')].map((data) => data.value);
const currencyOf = (cell) => rowOf(cell).querySelector('[data-format=money] .currency')?.textContent;
const optionsOf = (column) => column.options?.split('\n').filter(Boolean) ?? [];
const showError = (message) => { form.querySelector('[role=alert]').textContent = message; };

/** The node reads a number in the document's notation, in which 1.125 may have a thousands separator. 1.1250 cannot. */
const padNumber = (format, value) => (format === 'number' ? value.replace(/\.\d{3}$/, '$&0') : value);

/** @returns {boolean} whether the form has a correction that is not saved */
export const isEdited = () => edit !== null && (input.value !== edit.original || Boolean(edit.place));

/**
 * Shows a cell in the form. An unsaved correction stays, and moves to the cell only after its conflict was reported.
 * @param {HTMLTableCellElement} cell
 */
export function showValue(cell) {
  if (isEdited()) {
    if (edit.isStale) Object.assign(edit, { cell, isStale: false });
    return;
  }
  const heading = cell.closest('table').tHead.rows[0].cells[cell.cellIndex];
  const { format } = heading.dataset;
  form.hidden = !format || format === 'table';
  how.decimals = form.dataset.threeDecimals.split(' ').includes(currencyOf(cell)) ? 3 : 2;
  input.value = valuesOf(cell).map((value) => show(format, value, how)).join('\n');
  input.readOnly = form.hidden || !cell.matches('[data-correctable] td:not([data-truncated] *)');
  edit = { cell, column: heading.dataset, original: input.value };
  form.querySelector('label').textContent = heading.textContent;
  form.querySelector('button').hidden = input.readOnly;
  form.querySelector('.hint').textContent = `${cell.title} ${input.readOnly ? '' : text('js.grid_correct')}`;
  form.querySelector('[data-choices]').replaceChildren(...(input.readOnly ? [] : optionsOf(edit.column))
    .map((option) => Object.assign(document.createElement('button'), { type: 'button', className: 'button small', textContent: option })));
  showError('');
}

/** Moves the focus to the value, so that typing replaces it. */
export function focusValue() {
  if (input.readOnly) return;
  input.focus();
  input.select();
}

/**
 * Enters the value that the node reads at a place. An option keeps its value unless the words spell another option.
 * @param {{place: import('./grid.js').Place, text?: string}} selection
 * @param {string} printed
 */
export async function takePrinted(selection, printed) {
  if (input.readOnly) return;
  const [own, typed, { cell, column }] = [edit, input.value, edit];
  const found = await readPrinted(rowOf(cell).dataset.document, { ...selection, type: column.format, currency: currencyOf(cell) });
  if (own !== edit || typed !== input.value) return;
  const options = column.format === 'yes_no' ? [] : optionsOf(column);
  const value = options.length ? options.find((option) => option.toLowerCase() === found?.value?.toLowerCase()) : found?.value;
  if (!found || (!value && !(typed && 'options' in column))) {
    showError(found ? text('js.no_printed_value', printed) : text('js.network_away'));
    return;
  }
  if (value) input.value = ('repeated' in column && typed ? `${typed}\n` : '') + show(column.format, value, how);
  edit.place = value ? found.place : selection.place;
  outline(edit.place.box);
  showError('');
  input.focus({ preventScroll: true });
}

/**
 * Returns a typed value as the API takes it.
 * @param {string} typed
 * @returns {?string} null if the text does not have the field's format
 */
function parseTyped(typed) {
  const { format } = edit.column;
  const [number, unit] = format === 'number' ? splitUnit(typed) : [typed, ''];
  const value = read(format, number, how);
  return value && `${padNumber(format, value)} ${unit}`.trim();
}

/**
 * Returns the members of a correction that gives the edited cell these values.
 * @param {string[]} values
 * @returns {object}
 */
function correctionOf(values) {
  const { cell, column, place } = edit;
  const { name } = cell.dataset;
  if (cell.dataset.column) {
    const valueOf = (other) => (other === cell ? values[0] : padNumber(other.dataset.format, valuesOf(other)[0] ?? ''));
    const rows = [...cell.closest('tbody').rows]
      .map((row) => [...row.cells].map((other) => [other.dataset.column, valueOf(other)]).filter(([, value]) => value));
    return { rows: { [name]: rows.filter((row) => row.length).map(Object.fromEntries) } };
  }
  const places = place && values.length === 1 ? { [name]: [place] } : {};
  return 'repeated' in column ? { values: { [name]: values }, places } : { fields: { [name]: values[0] ?? null }, places };
}

/** @returns {Promise<string>} the reason why the correction was not saved, or '' */
async function send() {
  const values = ('repeated' in edit.column ? input.value.split('\n') : [input.value]).map(parseTyped);
  if (values.includes(null)) return text('js.grid_invalid', input.value);
  const [{ document: id, revision }, requestedAt] = [rowOf(edit.cell).dataset, performance.now()];
  const body = JSON.stringify({ ...correctionOf(values.filter(Boolean)), revision: Number(revision), seen: [] });
  input.readOnly = true;
  const response = await fetch(`/api/v1/documents/${id}/review`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body })
    .catch(() => null);
  if (response?.status === 401) reportUnauthorized(requestedAt);
  const isConflict = response?.status === 409;
  if (response?.ok || isConflict) await refreshRows();
  input.readOnly = false;
  if (response?.ok) {
    edit = null;
    return '';
  }
  edit.isStale = isConflict;
  return isConflict ? text('js.grid_conflict') : (await response?.json().catch(() => null))?.error?.message ?? text('js.network_away');
}

/** @returns {Promise<boolean>} whether the correction was saved; otherwise the form has the error and the focus */
export function saveValue() {
  saving ??= send().then((error) => {
    showError(error);
    if (error) input.focus();
    return !error;
  }).finally(() => { saving = null; });
  return saving;
}

/** @param {() => void} finish saves any correction, and returns to the grid */
export function startCorrecting(finish) {
  form.addEventListener('submit', (e) => { e.preventDefault(); finish(); });
  form.addEventListener('click', (e) => {
    if (!e.target.matches('[data-choices] button') || input.readOnly) return;
    input.value = e.target.textContent;
    input.focus();
  });
  input.addEventListener('keydown', (e) => {
    if (e.isComposing || e.shiftKey || !['Enter', 'Escape'].includes(e.key)) return;
    e.preventDefault();
    if (e.key === 'Escape' && !saving) edit = null;
    finish();
  });
  askBeforeLeaving(isEdited);
}
