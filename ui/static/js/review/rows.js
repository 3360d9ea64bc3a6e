// One value on the panel: what is typed, what it means, and whether somebody looked.
import { text } from '../texts.js';
import { how as language } from '../times.js';
import { moveCrop } from './crop.js';
import { moveHighlight } from './highlight.js';
import { panelOf } from './panel.js';
import { isOption, showPassage } from './passage.js';
import { notation, read, show, spell, splitUnit } from './values.js';
export { show };

let displayed = null; // the document in which the reviewer types

export const how = { ...notation(language), get decimals() { return displayed ? decimalsOf(displayed) : 2; } };
export const setDisplayed = (desk) => { displayed = desk; };

// decimalsOf returns the number of decimals of the amounts in the document that contains element.
export const decimalsOf = (element) => Number(element.closest('[data-decimals]')?.dataset.decimals ?? 2);

// currencyOf returns the currency of a document, as the reviewer has typed it.
export function currencyOf(desk) {
  const panel = panelOf(desk);
  const currency = panel.querySelector('[data-item][data-kind=currency] [data-entry]')?.value || panel.querySelector('[data-currency]')?.dataset.currency;
  return currency?.trim().toUpperCase();
}

// updateDecimals records the number of decimals of a document's currency.
export function updateDecimals(desk) {
  desk.dataset.decimals = panelOf(desk).dataset.threeDecimals.split(' ').includes(currencyOf(desk)) ? 3 : 2;
}

export const rowsOf = (desk) => [...panelOf(desk).querySelectorAll('[data-item]')];
export const entryOf = (row) => row.querySelector('[data-entry]');

// reach puts the focus on a value, wherever it is folded away.
export function reach(row) {
  const fold = row.closest('details');
  if (fold) fold.open = true;
  delete row.dataset.unused;
  entryOf(row).focus({ preventScroll: true });
  entryOf(row).select?.();
  row.scrollIntoView({ block: 'nearest' });
}

const states = new WeakMap(); // row to {shown, place, reading, stored}
const stateOf = (row) => states.get(row) ?? states.set(row, { shown: '', place: null, reading: 0 }).get(row);

const codeLists = new WeakMap(); // datalist to its [code, name] pairs

/**
 * Returns the list of named codes that a cell offers: units, or tax categories.
 * @param {HTMLElement} cell
 * @returns {?HTMLDataListElement}
 */
export function codeListOf(cell) {
  const column = cell.dataset.cell;
  if (column !== 'unit' && column !== 'category') return null;
  return [...cell.closest('[data-dock]')?.children ?? []].find((child) => child.dataset.codesOf === column) ?? null;
}

// codesFor returns the [code, name] pairs that a cell offers.
function codesFor(cell) {
  const list = codeListOf(cell);
  if (!list) return [];
  if (!codeLists.has(list)) codeLists.set(list, [...list.options].map((option) => [option.dataset.code, option.value]));
  return codeLists.get(list);
}

// withoutUnit returns the text for a row and the unit after it. Number fields take a unit, and so do cells with data-unit.
const withoutUnit = (row, typed) => (row.dataset.kind === 'number' && ('item' in row.dataset || 'unit' in row.dataset) ? splitUnit(typed) : [typed, '']);
const withUnit = (number, unit) => (number && unit ? `${number} ${unit}` : number);
const typedUnit = (row) => withoutUnit(row, entryOf(row).value)[1];
const hasNewUnit = (row) => entryOf(row).value !== stateOf(row).shown && !['', row.dataset.unit].includes(typedUnit(row));

/**
 * Returns the value of a field or cell as the API takes it. The server reads a number in the document's notation, in
 * which 1.125 may have a thousands separator. 1.1250 cannot.
 * @param {HTMLElement} row
 * @returns {?string}
 */
export function submittedValue(row) {
  const value = valueOf(row);
  if (row.dataset.kind !== 'number' || !value) return value;
  return withUnit(/\.\d{3}$/.test(value) ? `${value}0` : value, changed(row) && typedUnit(row));
}

// format returns the text for a canonical value. In a table, a code has its name and a price at least two decimals.
export function format(row, value) {
  const { kind, cell } = row.dataset;
  if (kind === 'json' && cell) return value; // a cell has one line
  if (kind === 'number' && cell?.endsWith('unit_price') && /^-?\d+(\.\d)?$/.test(value)) return show(kind, value + (value.includes('.') ? '0' : '.00'), how);
  return codesFor(row).find(([code]) => code === value)?.[1] ?? show(kind, value, how);
}

// isDateTime reports whether a text is a date with a time, which a field that was imported from a JSON Schema may hold.
const isDateTime = (typed) => /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d/.test(typed) && !Number.isNaN(Date.parse(typed));

// parse returns the canonical value of a text, or null. It is the inverse of format.
function parse(row, typed) {
  if (typed === stateOf(row).shown) return row.dataset.was;
  const { kind, cell } = row.dataset;
  if (kind === 'date' && row.dataset.was.includes('T') && isDateTime(typed.trim())) return typed.trim();
  if (kind === 'identifier' && !cell) return typed.replace(/\s/g, ''); // the node decides on the case
  const value = read(kind, withoutUnit(row, typed)[0], how);
  if (!cell || !value) return value;
  if (kind === 'number' || kind === 'percent') return value.includes('.') ? value.replace(/\.?0*$/, '') : value;
  const typedName = read('text', typed, how).toLowerCase();
  return codesFor(row).find(([, name]) => name.toLowerCase() === typedName)?.[0] ?? value;
}

// formatTyped returns a text in the format of a cell's column, or unchanged if it is not a value of that column.
export function formatTyped(cell, typed) {
  const value = parse(cell, typed);
  return value === null ? typed : withUnit(format(cell, value), withoutUnit(cell, typed)[1]);
}

export const tableRows = (dock) => [...dock.querySelector('tbody').rows];
export const currentRow = (dock) => tableRows(dock).find((row) => row.classList.contains('current'));
export const cellsOf = (tableRow) => [...tableRow.cells].filter((cell) => 'cell' in cell.dataset);

const contents = new WeakMap(); // table row to the result of readRow, until mark is called for one of its cells

// readRow returns the contents of a table row. It is cached, so that a keystroke reads only the row that changed.
export function readRow(tableRow) {
  if (!contents.has(tableRow)) {
    const cells = cellsOf(tableRow);
    const values = cells.map(valueOf);
    const edited = cells.filter((cell, i) => values[i] !== cell.dataset.was || hasNewUnit(cell));
    const total = cells.find((cell) => cell.dataset.cell === 'line_total');
    contents.set(tableRow, {
      typed: cells.map((cell) => entryOf(cell).value),
      places: cells.map(placeOf),
      values: Object.fromEntries(cells.map((cell, i) => [cell.dataset.cell, values[i]])),
      empty: values.every((value) => value === ''),
      changed: edited.length > 0,
      figuresChanged: edited.some((cell) => ['money', 'number', 'percent'].includes(cell.dataset.kind)),
      invalid: cells[values.indexOf(null)],
      totalEntry: total && entryOf(total),
    });
  }
  return contents.get(tableRow);
}

// prepare writes a row's value as the person does.
export function prepare(row) {
  const { kind, was } = row.dataset;
  const entry = entryOf(row);
  entry.value = stateOf(row).shown = withUnit(format(row, was), row.dataset.unit);
  for (const chip of row.querySelectorAll('[data-reading]:not([data-reading=""])')) chip.textContent = show(kind, chip.dataset.reading, how);
  showPassage(row, was, false);
}

// storedValue returns the value that the node has stored for a row, whatever the preview shows.
export const storedValue = (row) => stateOf(row).stored ?? row.dataset.was;

// replaceExtracted shows value in a row as if the node had sent it, so that it does not count as a correction.
export function replaceExtracted(row, value) {
  if (value === row.dataset.was) return;
  stateOf(row).stored = storedValue(row);
  row.dataset.was = value;
  row.classList.toggle('recalculated', value !== storedValue(row));
  entryOf(row).value = stateOf(row).shown = format(row, value);
  if (document.activeElement === entryOf(row)) entryOf(row).select?.(); // typing still replaces the value
  mark(row);
}

// valueOf gives the canonical value of a row, or null when what is typed is none.
export const valueOf = (row) => parse(row, entryOf(row).value);

export const placeOf = (row) => stateOf(row).place;
export const changed = (row) => valueOf(row) !== row.dataset.was || hasNewUnit(row);

// describeIdentifier says how the node will store a typed identifier, unless that is exactly as typed. It follows
// CanonicalIdentifier in Go.
function describeIdentifier(row) {
  const typed = entryOf(row).value.trim();
  if (typed === '' || typed === stateOf(row).shown) return '';
  const bare = changed(row) ? valueOf(row).normalize('NFKC').replace(/^[.,:;#*"'|<>=]+|[.,:;#*"'|<>=]+$/g, '').replace(/^\((.*)\)$/, '$1') : row.dataset.was;
  if (changed(row) && bare !== bare.toUpperCase()) return text('js.stored_as_printed', bare.toUpperCase(), bare);
  return bare === typed ? '' : text('js.stored_as', bare);
}

// describeValue says what the text in a row is taken for.
function describeValue(row, value) {
  const { kind } = row.dataset;
  if (value === null) return text(`js.form_${kind}`);
  if (kind === 'identifier' && entryOf(row).matches('input')) return describeIdentifier(row);
  return value && changed(row) ? withUnit(spell(kind, value, how), typedUnit(row)) : '';
}

// mark shows what a row's value is taken for.
export function mark(row) {
  const value = valueOf(row);
  const entry = entryOf(row);
  const refused = value === null;
  if (value !== '') delete row.dataset.unused;
  row.classList.toggle('changed', !refused && changed(row));
  row.classList.toggle('refused', refused);
  if (refused) entry.setAttribute('aria-invalid', 'true');
  else entry.removeAttribute('aria-invalid');
  contents.delete(row.parentElement);
  const why = row.querySelector('.why');
  if (why) why.hidden = !refused && value !== row.dataset.was; // it was said of another value
  const line = row.querySelector('[data-understood]');
  if (!line) return; // a cell of a table
  showPassage(row, value, Boolean(placeOf(row)));
  const spoken = describeValue(row, value);
  line.hidden = spoken === '' || (spoken === entry.value && !refused);
  line.textContent = spoken;
}

// put sets what is typed; place says where it stands, when it was taken from the page.
export function put(row, typed, place = null) {
  entryOf(row).value = typed;
  stateOf(row).place = place;
  moveHighlight(row, place, 'item' in row.dataset && changed(row));
  moveCrop(row, place);
  mark(row);
}

/**
 * Enters a canonical value in a cell.
 * @param {HTMLElement} cell
 * @param {{value: string, place?: ?{page: number, box: number[]}}} content
 */
export function putValue(cell, { value, place }) { put(cell, format(cell, value), place ?? null); }

// typedIn is called for each change by hand: what was pointed at is not it any more.
export function typedIn(row) {
  if (isOption(row) && placeOf(row)) put(row, entryOf(row).value); // removes the mark from the page
  stateOf(row).place = null;
  row.removeAttribute('data-seen');
  mark(row);
}

// revert puts back what was read; false: there is nothing to put back.
export function revert(row) {
  if (entryOf(row).value === stateOf(row).shown && !(isOption(row) && placeOf(row))) return false;
  put(row, stateOf(row).shown);
  return true;
}

// another adds an empty row for one more value of a repeated field.
let added = 0;
export function another(row) {
  const next = row.cloneNode(true);
  const entry = entryOf(next);
  next.id = `field-more${++added}`;
  entry.id = `in-more${added}`;
  next.querySelector('label').htmlFor = entry.id;
  for (const part of next.querySelectorAll('.crops, .handwritten')) part.remove();
  next.querySelector('.why')?.remove();
  next.querySelector('.explain')?.remove();
  next.querySelector('.readings')?.remove();
  next.querySelector('.offers')?.remove();
  next.dataset.was = next.dataset.field = '';
  next.removeAttribute('data-seen');
  next.classList.remove('changed', 'refused', 'replaced');
  row.after(next);
  prepare(next);
  mark(next);
  return next;
}

// turn goes to the next or previous other reading.
export function turn(row, by) {
  const state = stateOf(row);
  const all = [{ reading: row.dataset.was }, ...[...row.querySelectorAll('[data-reading]')].map((chip) => chip.dataset)];
  if (all.length < 2) return false;
  state.reading = (state.reading + by + all.length) % all.length;
  const { reading, place = 'null' } = all[state.reading];
  put(row, show(row.dataset.kind, reading, how), JSON.parse(place));
  entryOf(row).select?.();
  return true;
}

// correction gives what a desk says of its document, as the node takes it.
export function correction(desk) {
  const out = { fields: {}, values: {}, places: {}, seen: [] };
  const byName = new Map();
  for (const row of rowsOf(desk)) byName.set(row.dataset.item, [...(byName.get(row.dataset.item) ?? []), row]);
  for (const [name, all] of byName) {
    const repeated = 'repeated' in all[0].dataset;
    const rows = repeated ? all : all.slice(0, 1);
    const now = rows.map(valueOf).filter((v) => v !== '');
    const was = rows.map((row) => row.dataset.was).filter((v) => v !== '');
    const differs = now.join('\n') !== was.join('\n') || rows.some(hasNewUnit);
    const submitted = rows.map(submittedValue).filter((v) => v !== '');
    if (differs && repeated) out.values[name] = submitted;
    if (differs && !repeated) out.fields[name] = submitted[0] ?? null;
    if (differs || rows.some((row) => 'seen' in row.dataset)) out.seen.push(name);
    const places = rows.map(placeOf).filter(Boolean);
    if (places.length === rows.length && places.length > 0) out.places[name] = places;
  }
  for (const table of panelOf(desk).querySelectorAll('[data-table][data-seen]')) out.seen.push(table.dataset.table);
  return out;
}
