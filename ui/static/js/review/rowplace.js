// Finds a table's row on the page image, marks it there and scrolls to it.
import { cellsOf, placeOf } from './rows.js';

const boxesByDesk = new WeakMap(); // review screen to its boxes by key

// extractedPlace returns {page, box} of the value that was extracted for a cell, or null.
export function extractedPlace(cell) {
  const desk = cell.closest('[data-desk]');
  if (!boxesByDesk.has(desk)) boxesByDesk.set(desk, new Map([...desk.querySelectorAll('.box[data-field]:not(.moved)')].map((box) => [box.dataset.field, box])));
  const rect = boxesByDesk.get(desk).get(cell.dataset.field);
  if (!rect) return null;
  const [x, y, width, height] = ['x', 'y', 'width', 'height'].map((name) => Number(rect.getAttribute(name)));
  return { page: Number(rect.closest('.sheet').dataset.page), box: [x, y, x + width, y + height] };
}

// onSameLine reports whether two places overlap vertically.
const onSameLine = (a, b) => Boolean(a && b) && a.page === b.page && a.box[1] < b.box[3] && b.box[1] < a.box[3];

// locateRow returns {page, box} around the cells on a row's printed line, or null. A cell that was derived from
// elsewhere, such as a tax rate from the totals, loses the link to its box, so that the page stays at the row.
export function locateRow(row) {
  const cells = cellsOf(row);
  const places = cells.map((cell) => placeOf(cell) ?? extractedPlace(cell));
  const line = places.map((one) => places.filter((other) => onSameLine(one, other))).reduce((a, b) => (b.length > a.length ? b : a), []);
  cells.forEach((cell, i) => { if (!line.includes(places[i])) cell.removeAttribute('data-field'); });
  if (!line.length) return null;
  return { page: line[0].page, box: [Math.min, Math.min, Math.max, Math.max].map((pick, side) => pick(...line.map(({ box }) => box[side]))) };
}

export function clearRowMark(desk) { desk.querySelector('[data-viewer]').querySelector('.row-mark')?.remove(); }

// followRow marks a row on its page and scrolls the page until the mark is in view.
export function followRow(row) {
  const desk = row.closest('[data-desk]');
  clearRowMark(desk);
  const place = locateRow(row);
  const overlay = place && desk.querySelector(`#page-${place.page} .overlay`);
  if (!overlay) return;
  const [left, top, right, bottom] = place.box;
  const mark = document.createElementNS('http://www.w3.org/2000/svg', 'rect');
  for (const [name, value] of Object.entries({ class: 'row-mark', x: left - 8, y: top - 2, width: right - left + 16, height: bottom - top + 4, rx: 4 })) mark.setAttribute(name, value);
  overlay.prepend(mark);
  requestAnimationFrame(() => { if (mark.isConnected) scrollToMark(mark); }); // once the editor has taken its space
}

function scrollToMark(mark) {
  const area = mark.closest('[data-sheets]');
  const frame = area.getBoundingClientRect();
  const at = mark.getBoundingClientRect();
  const margin = Math.min(56, frame.height / 5); // clear of the zoom buttons
  if (at.top >= frame.top + margin && at.bottom <= frame.bottom - margin) return;
  area.scrollTo({ top: area.scrollTop + at.top - frame.top - (frame.height - at.height) / 2 });
}
