// Applies clicks on an example document to the type editor's list of fields and to its preview.
import { text } from './texts.js';

/** @typedef {{document: string, value: string, place: {page: number, box: number[]}, label: string, kind: string}} Click */

const clean = (label) => label.replace(/[:#.*\s]+$/, '').replace(/[,\s]+/g, ' ').trim();
const list = (value) => value.split(/[,\n]/).map((word) => word.trim()).filter(Boolean);
const same = (a, b) => a.toLowerCase() === b.toLowerCase();
const rowsOf = (form) => [...form.querySelectorAll('.field-edit:not(.inner)')];
const part = (row, name) => row.querySelector(`[name$=".${name}"]`);
const keyOf = (row) => part(row, 'title').name.split('.')[1];
const keepBox = (row) => row.closest('form').querySelector(`[name=keep][value="${keyOf(row)}"]`);
const keptRows = (form) => rowsOf(form).filter((row) => part(row, 'title').value && keepBox(row)?.checked !== false);
const findKept = (form, title, except) => keptRows(form).find((row) => row !== except && same(part(row, 'title').value, title));
const previewCell = (row, id) => keepBox(row)?.closest('tr').querySelector(`[data-document="${id}"]`);
const clicksOf = (row) => JSON.parse(part(row, 'clicked').value || '[]');
const isCheckbox = (kind) => kind === 'choice' || kind === 'yes_no'; // a click identifies the field, not its value

/**
 * Gives each named field a row with its current title in the preview, and hides unticked fields in the list of fields.
 * @param {HTMLFormElement} form
 */
export function updatePreview(form) {
  const template = form.querySelector('[data-preview-row]');
  if (!template) return;
  let isUnticked = false;
  for (const row of form.querySelectorAll('.field-edit')) {
    if (!row.matches('.inner')) { // a table's columns follow its row
      const title = part(row, 'title').value;
      if (title && !keepBox(row)) {
        const added = template.content.cloneNode(true);
        added.querySelector('input').value = keyOf(row);
        template.before(added);
        form.elements.previewed.value = Math.max(form.elements.previewed.value, Number(keyOf(row)) + 1);
      }
      if (title) keepBox(row).nextElementSibling.textContent = title;
      isUnticked = keepBox(row)?.checked === false;
    }
    row.classList.toggle('unticked', isUnticked);
  }
}

/**
 * Stores a field's clicked value, one for each example, and shows it in the preview.
 * @param {HTMLElement} row
 * @param {Click} click
 */
function storeClick(row, click) {
  const others = clicksOf(row).filter((other) => other.document !== click.document);
  part(row, 'clicked').value = JSON.stringify([...others, { document: click.document, value: click.value, place: click.place }]);
  row.querySelector('summary').textContent = click.value;
  updatePreview(row.closest('form'));
  if (isCheckbox(part(row, 'kind').value)) return;
  previewCell(row, click.document)?.replaceChildren(Object.assign(document.createElement('span'), { className: 'read-lines', textContent: click.value }));
}

// The formats that a click leaves unchanged, because their values also look like the key's format.
const specificFormats = {
  text: ['name', 'address', 'date', 'currency', 'country', 'phone', 'vat_id', 'duration', 'choice', 'yes_no'],
  number: ['money', 'percent', 'identifier', 'phone', 'duration'],
  identifier: ['money', 'phone', 'vat_id'],
};

/**
 * Gives a field the format and the value of a click.
 * @param {HTMLElement} row
 * @param {Click} click
 */
function applyClick(row, click) {
  const format = part(row, 'kind');
  if (!(specificFormats[click.kind] ?? []).includes(format.value)) format.value = click.kind;
  storeClick(row, click);
}

/**
 * Reports whether a field has another value in the clicked document. The preview's values are normalised, so the
 * comparison ignores separators and the order of day and month.
 * @param {HTMLElement} row
 * @param {Click} click
 * @returns {boolean}
 */
function hasOtherValue(row, click) {
  const clicked = clicksOf(row).find((other) => other.document === click.document);
  if (clicked) return clicked.value !== click.value;
  const shown = previewCell(row, click.document)?.querySelector('.read-lines')?.textContent;
  if (!shown) return false;
  const [got, want] = [shown, click.value].map((value) => value.match(/\d+/g) ?? []);
  if (click.kind === 'date') return !want.every((a) => got.some((b) => a % 100 === b % 100));
  const digits = (numbers) => numbers.join('').replace(/^0+|0+$/g, '');
  if (['money', 'number', 'percent'].includes(click.kind)) return digits(got) !== digits(want);
  const squash = (value) => value.toLowerCase().replace(/[^\p{L}\d]/gu, '');
  return !squash(shown).includes(squash(click.value));
}

/**
 * Sets a field's title, with a number if another ticked field has that title.
 * @param {HTMLElement} row
 * @param {string} title
 */
function setUniqueTitle(row, title) {
  let unique = title;
  for (let n = 2; findKept(row.closest('form'), unique, row); n++) unique = `${title} ${n}`;
  part(row, 'title').value = unique;
}

/**
 * Appends an empty row after a row of the list of fields or columns, unless the list has a further row.
 * @param {HTMLElement} row
 */
export function appendEmptyRow(row) {
  const { form, name } = part(row, 'title');
  const prefix = name.replace(/title$/, '');
  const nextPrefix = prefix.replace(/(\d+)\.$/, (_, key) => `${Number(key) + 1}.`);
  if (form.elements[`${nextPrefix}title`]) return;
  const next = row.cloneNode(true);
  for (const input of next.querySelectorAll('[name]')) input.name = input.name.replace(prefix, nextPrefix);
  next.querySelector('details').open = false;
  const blank = document.createElement('form'); // discards what was entered in the copied row
  blank.append(next);
  blank.reset();
  row.after(next);
}

/**
 * Applies a click to the field that has its label and no other value, or else fills the empty row and appends another.
 * @param {HTMLFormElement} form
 * @param {Click} click
 */
export function fill(form, click) {
  const label = clean(click.label);
  const rows = rowsOf(form);
  const isClicked = (row) => clicksOf(row).some((other) => JSON.stringify([other.document, other.place]) === JSON.stringify([click.document, click.place]));
  const hasLabel = (row) => list(part(row, 'labels').value).some((one) => same(clean(one), label));
  const known = rows.find((row) => part(row, 'title').value && (isClicked(row) || (hasLabel(row) && (isCheckbox(click.kind) || !hasOtherValue(row, click)))));
  if (known) {
    if (click.kind === 'choice' && part(known, 'kind').value === 'choice') part(known, 'repeated').checked = true;
    if (keepBox(known)) keepBox(known).checked = true;
    setUniqueTitle(known, part(known, 'title').value);
    applyClick(known, click);
    return;
  }
  const row = rows.at(-1);
  appendEmptyRow(row);
  const name = /^\p{Cased}?$/u.test(label) ? text('js.unnamed_field', String(keptRows(form).length + 1)) : label; // one letter is no title
  setUniqueTitle(row, name.charAt(0).toUpperCase() + name.slice(1));
  part(row, 'kind').value = click.kind;
  part(row, 'labels').value = label;
  part(row, 'needed').checked = true;
  applyClick(row, click);
  part(row, 'title').focus({ preventScroll: true }); // the page image stays in place for the next click
  part(row, 'title').select();
}

/**
 * Moves a field's labels and clicked values to another field with the same title, if there is one.
 * @param {HTMLFormElement} form
 * @param {HTMLElement} row
 */
export function merge(form, row) {
  const other = findKept(form, part(row, 'title').value, row);
  if (!other || !part(row, 'labels').value) return;
  const labels = list(part(other, 'labels').value);
  const added = list(part(row, 'labels').value).filter((label) => !labels.some((one) => same(one, label)));
  part(other, 'labels').value = [...labels, ...added].join(', ');
  for (const click of clicksOf(row)) storeClick(other, click);
  for (const name of ['clicked', 'title', 'labels']) part(row, name).value = '';
  keepBox(row)?.closest('tr').remove();
  row.hidden = true;
}

/**
 * Applies a click and its label to the field with a given title, and tests the type again.
 * @param {HTMLFormElement} form
 * @param {string} title
 * @param {Click} click
 * @returns {boolean} whether the field exists
 */
export function assign(form, title, click) {
  const row = findKept(form, title);
  if (!row) return false;
  const labels = part(row, 'labels');
  labels.value = [...list(clean(click.label)), ...list(labels.value)].join(', ');
  applyClick(row, click);
  form.querySelector('[name=do][value=try]').click();
  return true;
}

/**
 * Handles the preview's checkboxes. The checkbox in the header ticks or unticks every field.
 * @param {HTMLFormElement} form
 */
export function startPreview(form) {
  const all = form.querySelector('[data-keep-all]');
  all?.closest('table').addEventListener('change', ({ target }) => {
    const boxes = [...form.querySelectorAll('[name=keep]')];
    if (target === all) for (const box of boxes) box.checked = all.checked;
    for (const row of keptRows(form).reverse()) setUniqueTitle(row, part(row, 'title').value);
    updatePreview(form);
  });
}
