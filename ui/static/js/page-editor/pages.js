// The list of pages. The form is the only state: a page's place is that of its element, and two checkboxes say whether it
// begins a document and whether it is dropped.
import { text } from '../texts.js';

const boundary = Symbol('boundary');

export const tilesOf = (form) => [...form.querySelectorAll('[data-page]')];
export const thumbOf = (tile) => tile.querySelector('[data-thumb]');
export const nameOf = (tile) => tile.querySelector('img').alt;
export const beginBox = (tile) => tile.querySelector('[name=begin]');
export const dropBox = (tile) => tile.querySelector('[name=drop]');
export const currentOf = (form) => form.querySelector('[data-current]');
export const selectionOf = (form) => tilesOf(form).filter((tile) => thumbOf(tile).ariaPressed === 'true');

// select makes current the page that Tab reaches, and selects pages.
export function select(form, current, pages = [current]) {
  const selected = new Set(pages);
  for (const tile of tilesOf(form)) {
    tile.toggleAttribute('data-current', tile === current);
    thumbOf(tile).ariaPressed = String(selected.has(tile));
    for (const control of tile.querySelectorAll('a, button, select, [type=checkbox]')) control.tabIndex = tile === current ? 0 : -1;
  }
}

// sequenceOf returns the pages with the boundaries between documents as items of their own, so that a boundary stays
// where it is when a page moves.
const sequenceOf = (form) => tilesOf(form).flatMap((tile, i) => (i && beginBox(tile).checked ? [boundary, tile] : [tile]));

// arrange puts the elements in the order of a sequence.
function arrange(form, sequence) {
  const list = form.querySelector('[data-pages]');
  let next = list.firstElementChild;
  sequence.forEach((item, i) => {
    if (item === boundary) return;
    if (item === next) next = next.nextElementSibling; else list.insertBefore(item, next);
    beginBox(item).checked = item !== list.firstElementChild && sequence[i - 1] === boundary;
  });
}

// moveBeside moves pages before or after the page target, into its document.
export function moveBeside(form, pages, target, after) {
  if (pages.includes(target)) return;
  const rest = sequenceOf(form).filter((item) => !pages.includes(item));
  rest.splice(rest.indexOf(target) + Number(after), 0, ...pages);
  arrange(form, rest);
}

// moveBy moves pages one step. Crossing into the next or previous document is a step of its own.
export function moveBy(form, pages, step) {
  const sequence = sequenceOf(form);
  const rest = sequence.filter((item) => !pages.includes(item));
  rest.splice(Math.max(0, sequence.indexOf(pages[0]) + step), 0, ...pages);
  arrange(form, rest);
}

// moveTo moves pages so that the first has a position, counted from 1.
export function moveTo(form, pages, position) {
  const tiles = tilesOf(form);
  const rest = tiles.filter((tile) => !pages.includes(tile));
  const from = tiles.indexOf(pages[0]) + 1;
  if (!rest.length || position === from) return;
  if (position < from) moveBeside(form, pages, rest[Math.max(position, 1) - 1], false);
  else moveBeside(form, pages, rest[Math.min(position - 2, rest.length - 1)], true);
}

// describe returns a text that differs whenever the arrangement does.
export const describe = (form) => tilesOf(form).map((tile) => [tile.dataset.page, beginBox(tile).checked, dropBox(tile).checked]).join();

// snapshot returns a function that restores the arrangement of a form.
export function snapshot(form) {
  const [sequence, current, selection] = [sequenceOf(form), currentOf(form), selectionOf(form)];
  const dropped = new Set(tilesOf(form).filter((tile) => dropBox(tile).checked));
  return () => {
    arrange(form, sequence);
    for (const tile of tilesOf(form)) dropBox(tile).checked = dropped.has(tile);
    select(form, current, selection);
  };
}

// showNumbers numbers the pages and the documents, and shows their counts. It returns the number of documents.
export function showNumbers(form) {
  const tiles = tilesOf(form);
  const starts = [];
  let begins = true;
  for (const tile of tiles) {
    begins ||= beginBox(tile).checked;
    if (begins && !dropBox(tile).checked) { starts.push(tile); begins = false; }
  }
  const write = (element, value) => { if (element.textContent !== value) element.textContent = value; };
  tiles.forEach((tile, i) => {
    write(tile.querySelector('[data-position-of]'), String(i + 1));
    write(tile.querySelector('[data-start]'), starts.length > 1 && starts.includes(tile) ? text('js.pages_document', starts.indexOf(tile) + 1) : '');
  });
  const dropped = tiles.filter((tile) => dropBox(tile).checked).length;
  write(form.querySelector('[data-counts]'), text('js.pages_counts', starts.length, tiles.length - dropped, dropped));
  return starts.length;
}
