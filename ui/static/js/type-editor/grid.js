// The grid of fields. Each row keeps the server's JSON in data-row, and an edit changes only the edited member.
import { text } from '../texts.js';

/** @typedef {{source: string, value: string, place: {page: number, box: number[]}, label: string, kind: string, isMissed?: boolean, obstacle?: string}} Click */
/** @typedef {Click & {name: string, field: string}} FieldClick */

/** @type {WeakMap<Element, Click[]>} The clicked values of each row that are not stored yet, at most one for each document. */
const clicks = new WeakMap();
/** @type {WeakSet<Element>} Rows that were named before there was a document. The first preview gives them a kind. */
const undecided = new WeakSet();

// The formats that a click leaves unchanged, because their values also look like the key's format.
const specificKinds = {
  text: ['name', 'address', 'date', 'currency', 'country', 'phone', 'vat_id', 'duration', 'choice', 'yes_no'],
  number: ['money', 'percent', 'identifier', 'phone', 'duration'],
  identifier: ['money', 'phone', 'vat_id'],
};

/** @returns {string} the letters and digits of a name, in lower case */
export const fold = (name = '') => name.toLowerCase().replace(/[^\p{L}\d]/gu, '');

const topList = () => document.querySelector('#fields .def-list');
const rowsIn = (list) => [...list.querySelectorAll(':scope > .def-row')];
const control = (row, name) => row.querySelector(`[name=${name}]`);
const dataOf = (row) => JSON.parse(row.dataset.row);
const valueCell = (row) => row.querySelector('.def-value');
const pathOf = (row) => (row ? `${pathOf(row.parentElement.closest('.def-row'))}/${fold(dataOf(row).name)}` : '');
const findNamed = (name, except) => rowsIn(topList())
  .find((row) => row !== except && fold(control(row, 'name').value) === fold(name));

/** @returns {HTMLElement[]} all rows, including nested rows */
export const allRows = () => [...topList().querySelectorAll('.def-row')];

/** @returns {HTMLElement|undefined} the row whose value the user is about to click */
export const wantedRow = () => topList().querySelector('[data-do=point][aria-pressed=true]')?.closest('.def-row');

const hasLabel = (row, label) => fold(label) !== '' && [dataOf(row).name, ...dataOf(row).labels ?? []].some((known) => fold(known) === fold(label));

/**
 * Reports whether a printed text is the name or a label of a field, or has only words of the wanted field's name.
 * @param {string} printed
 * @returns {boolean}
 */
export function namesField(printed) {
  const wordsIn = (name) => splitList(name.toLowerCase(), /[^\p{L}\d]+/u);
  const [words, wanted] = [wordsIn(printed), wordsIn(wantedRow()?.ariaLabel ?? '')];
  return allRows().some((row) => hasLabel(row, printed)) || (words.length > 0 && words.every((word) => wanted.includes(word)));
}

/** @returns {boolean} whether an "Add fields" box has names that are not rows yet */
export const hasPendingNames = () => [...topList().querySelectorAll('.def-add textarea')].some((box) => box.value.trim());

/** @returns {boolean} whether a row still needs the kind of its value */
export const hasUndecidedRows = () => allRows().some((row) => undecided.has(row));

/** Keeps the present kinds of all rows. */
export const settleKinds = () => allRows().forEach((row) => undecided.delete(row));

/**
 * Splits a text into trimmed entries that are not empty.
 * @param {string} value
 * @param {string|RegExp} separator
 * @returns {string[]}
 */
export const splitList = (value, separator = '\n') => value.split(separator).map((entry) => entry.trim()).filter(Boolean);

/**
 * Returns the rows of a list as the server expects them.
 * @param {Element} list
 * @returns {object[]}
 */
export function collectRows(list = topList()) {
  const rows = rowsIn(list).map((row) => {
    const hasChildren = ['table', 'group'].includes(row.dataset.kind);
    if (undecided.has(row)) return { ...dataOf(row), kind: '' };
    return { ...dataOf(row), children: hasChildren ? collectRows(row.querySelector('.def-list')) : [] };
  });
  const names = list.querySelector(':scope > .def-add textarea').value;
  return names.trim() ? [...rows, { kind: 'names', name: names }] : rows;
}

/**
 * Copies the value of an edited control to its row.
 * @param {HTMLInputElement} input
 */
export function storeEdit(input) {
  const row = input.closest('.def-row');
  if (!row || !input.name) return;
  const data = dataOf(row);
  if (input.name === 'kind') undecided.delete(row);
  if (input.name === 'review') data.skip_review = !input.checked;
  else if (input.type === 'checkbox') data[input.name] = input.checked;
  else if (['options', 'labels'].includes(input.name)) data[input.name] = splitList(input.value);
  else data[input.name] = input.value.trim();
  Object.assign(row.dataset, { row: JSON.stringify(data), kind: data.kind });
  row.ariaLabel = control(row, 'name').value;
}

/**
 * Records what the server does not render again.
 * @param {string} previewed the document that the next grid has values for; if empty, the present values are kept
 * @param {Element} focused
 * @returns {() => Element|undefined} restores the state in the next grid, and returns the successor of focused
 */
export function rememberRows(previewed, focused) {
  const before = new Map(allRows().map((row) => [pathOf(row), row]));
  const selector = focused.name ? `[name=${focused.name}]` : ':scope > .def-list > .def-add textarea';
  const addsNames = hasPendingNames();
  return () => {
    let successor;
    for (const row of allRows()) {
      const old = before.get(pathOf(row));
      const awaitsValue = !previewed && row.dataset.kind === 'text';
      if (awaitsValue && (old ? undecided.has(old) : addsNames)) undecided.add(row);
      if (!old) continue;
      if (!previewed) valueCell(row).replaceWith(valueCell(old).cloneNode(true));
      const isMissed = valueCell(row).querySelector('[data-missed]') !== null;
      const obstacle = valueCell(row).querySelector('[data-obstacle]')?.textContent;
      clicks.set(row, (clicks.get(old) ?? []).map((click) => (click.source === previewed ? { ...click, isMissed, obstacle } : click)));
      showClickedLabels(row);
      if (!old.querySelector('.def-more').hidden) toggleSettings(row);
      if (focused.closest('.def-row') === old) successor = row.querySelector(selector);
    }
    return successor;
  };
}

/**
 * Shows an error at the later of two fields with one name, if the error quotes that name.
 * @param {string} message
 */
export function showNameError(message) {
  const nameOf = (row) => fold(control(row, 'name').value);
  const quoted = [...message.matchAll(/["“„«]([^"“”«»]+)["“”»]/g)].map((match) => fold(match[1]));
  const row = allRows().findLast((one) => quoted.includes(nameOf(one))
    && rowsIn(one.parentElement).some((other) => other !== one && nameOf(other) === nameOf(one)));
  if (!row) return;
  const note = Object.assign(document.createElement('p'), { id: 'name-error', className: 'def-error', textContent: message });
  row.querySelector('.def-cells').after(note);
  control(row, 'name').ariaInvalid = 'true';
  control(row, 'name').setAttribute('aria-describedby', note.id);
  control(row, 'name').focus();
}

/** Removes what showNameError has added. */
export function clearNameError() {
  document.getElementById('name-error')?.remove();
  const input = topList().querySelector('[aria-invalid]');
  for (const name of ['aria-invalid', 'aria-describedby']) input?.removeAttribute(name);
}

/**
 * Shows or hides the further settings of a row.
 * @param {Element} row
 */
export function toggleSettings(row) {
  const isHidden = row.querySelector('.def-more').toggleAttribute('hidden');
  row.querySelector('[data-do=unfold]').ariaExpanded = String(!isHidden);
}

/**
 * Removes a row, and moves the focus to the next row.
 * @param {Element} row
 */
export function removeRow(row) {
  const next = row.nextElementSibling;
  (next.querySelector('[data-do=remove]') ?? next.querySelector('textarea')).focus();
  row.remove();
}

const clicksOf = (row) => (clicks.get(row) ?? [])
  .map((click) => ({ ...click, name: dataOf(row).name, field: row.dataset.field, kind: row.dataset.kind }));

/** @returns {FieldClick[]} the clicks that are not stored yet, with their rows */
export const openClicks = () => allRows().flatMap(clicksOf);

/** @param {(click: Click) => boolean} isSettled selects the clicks that need no further saving */
export function forgetClicks(isSettled) {
  for (const row of allRows()) clicks.set(row, (clicks.get(row) ?? []).filter((click) => !isSettled(click)));
}

/** Shows the labels that clicks have given a row below its value. */
function showClickedLabels(row) {
  valueCell(row).querySelector('.def-labels')?.remove();
  const labels = new Set(clicksOf(row).map((click) => click.label).filter((label) => hasLabel(row, label)));
  if (!labels.size) return;
  const note = { className: 'def-labels quiet-text small-text', textContent: text('js.editor_click_label', [...labels].join(', ')) };
  valueCell(row).append(Object.assign(document.createElement('span'), note));
}

function setControl(row, name, value) {
  control(row, name).value = value;
  storeEdit(control(row, name));
}

function addLabels(row, labels) {
  setControl(row, 'labels', [...new Set([...dataOf(row).labels ?? [], ...labels])].join('\n'));
}

function appendRow(label) {
  const row = document.querySelector('[data-blank-row]').content.firstElementChild.cloneNode(true);
  const isTooShort = /^\p{Cased}?$/u.test(label);
  const title = isTooShort ? text('js.unnamed_field', rowsIn(topList()).length + 1) : label[0].toUpperCase() + label.slice(1);
  let unique = title;
  for (let n = 2; findNamed(unique); n++) unique = `${title} ${n}`;
  topList().lastElementChild.before(row);
  setControl(row, 'name', unique);
  return row;
}

/**
 * Applies a click to the wanted row, or to the row that has its label and no other value, or else to a new row.
 * @param {Click} click
 * @param {Element} [wanted]
 */
export function applyClick(click, wanted) {
  const label = click.label.replace(/[:#.*\s]+$/, '').replace(/[,\s]+/g, ' ').trim();
  const isCheckbox = ['choice', 'yes_no'].includes(click.kind); // the click identifies the field, not its value
  const fits = (row) => {
    const shown = valueCell(row).querySelector('bdi')?.textContent;
    return hasLabel(row, label) && !['table', 'group'].includes(dataOf(row).kind) && (isCheckbox || !shown || shown === click.value);
  };
  const row = wanted ?? rowsIn(topList()).find(fits) ?? appendRow(label);
  if (click.kind === 'choice' && row.dataset.kind === 'choice') { // a second option of the same group
    control(row, 'repeated').checked = true;
    storeEdit(control(row, 'repeated'));
  }
  const isOffered = control(row, 'kind').querySelector(`[value=${click.kind}]`);
  if (!specificKinds[click.kind]?.includes(row.dataset.kind)) setControl(row, 'kind', isOffered ? click.kind : 'text');
  addLabels(row, [label]);
  if (!isCheckbox) clicks.set(row, [...(clicks.get(row) ?? []).filter((other) => other.source !== click.source), { ...click, label }]);
  valueCell(row).replaceChildren(Object.assign(document.createElement('bdi'), { textContent: click.value }));
  showClickedLabels(row);
  control(row, 'name').focus({ preventScroll: matchMedia('(max-width: 960px)').matches }); // the page stays in view
  control(row, 'name').select();
}

/**
 * Merges a clicked row into the field whose name the user has given it. That field then has both labels.
 * @param {Element} row
 */
export function mergeClickedRow(row) {
  const other = findNamed(dataOf(row).name, row);
  if (!other || dataOf(row).key || !clicks.get(row)?.length) return;
  addLabels(other, dataOf(row).labels);
  clicks.set(other, [...clicks.get(other) ?? [], ...clicks.get(row)]);
  clicks.delete(row);
  valueCell(other).replaceChildren(...valueCell(row).childNodes);
  control(other, 'name').focus();
  row.remove();
}
