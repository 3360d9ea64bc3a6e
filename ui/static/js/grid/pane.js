// The page image beside the grid: the place of the selected value, zooming, and pointing at words.
import { around, textOf, touched, withTickBoxes, wordAt } from '../review/words.js';
import { text } from '../texts.js';
import { placeOf, rowOf } from './grid.js';

const zoomSteps = [100, 150, 200, 300, 400];
/** Page pixels that the pointer has to move to select an area instead of a word. */
const minDrag = 12;

const pane = document.querySelector('.grid-pane');
const svg = pane.querySelector('.grid-view svg');
let zoom = 1;
/** @type {{id?: string, number?: number, count?: number, words?: object[], loaded?: Promise<void>}} */
let shown = {};

/** @param {?number[]} [box] the area to outline; none removes the outline */
export function outline(box) {
  const [left, top, right, bottom] = box ? [box[0] - 4, box[1] - 4, box[2] + 4, box[3] + 4] : [0, 0, 0, 0];
  const shape = { x: left, y: top, width: right - left, height: bottom - top };
  for (const [name, value] of Object.entries(shape)) svg.querySelector('rect').setAttribute(name, value);
}

function centreOutline() {
  const [box, view] = [svg.querySelector('rect'), svg.parentElement].map((element) => element.getBoundingClientRect());
  if (box.width) svg.parentElement.scrollBy((box.left + box.right - view.left - view.right) / 2, (box.top + box.bottom - view.top - view.bottom) / 2);
}

/** @param {number} step an index of zoomSteps */
function setZoom(step) {
  zoom = Math.max(0, Math.min(zoomSteps.length - 1, step));
  svg.style.width = `${zoomSteps[zoom]}%`;
  centreOutline();
}

/** @param {typeof shown} page */
async function loadPage(page) {
  const path = `/api/v1/documents/${page.id}/pages/${page.number}`;
  const read = await fetch(`${path}/words`).then((response) => (response.ok ? response.json() : null)).catch(() => null);
  if (page !== shown) return;
  if (!read) {
    page.loaded = undefined;
    pane.querySelector('[role=alert]').textContent = text('js.network_away');
    return;
  }
  page.words = withTickBoxes({ ...read, words: read.words ?? [] });
  svg.setAttribute('viewBox', `0 0 ${read.width} ${read.height}`);
  svg.querySelector('image').setAttribute('href', `${path}.jpg`);
}

/**
 * Shows a page of a document that has count pages.
 * @param {string} id
 * @param {number} number
 * @param {number} count
 */
function showPage(id, number, count) {
  if (shown.loaded && id === shown.id && number === shown.number) return;
  shown = { id, number, count };
  outline();
  svg.querySelector('image').removeAttribute('href');
  pane.querySelector('[data-page-number]').textContent = count > 1 ? text('js.page_of', number, count) : '';
  for (const button of pane.querySelectorAll('[data-tool=previous], [data-tool=next]')) button.hidden = count < 2;
  if (count) shown.loaded = loadPage(shown);
}

/**
 * Shows the page and the place of a cell's value.
 * @param {HTMLElement} cell
 */
export async function showPlace(cell) {
  const { document: id, pages, firstPage } = rowOf(cell).dataset;
  const { href, textContent } = rowOf(cell).querySelector('a');
  const place = placeOf(cell);
  Object.assign(pane.querySelector('a'), { href, textContent });
  showPage(id, place?.page ?? (id === shown.id ? shown.number : Number(firstPage)), Number(pages));
  outline(place?.box);
  await shown.loaded;
  centreOutline();
}

/**
 * Returns the indexes of the words that a click or a drag selects.
 * @param {DOMPoint} from
 * @param {DOMPoint} to
 * @returns {{words: number[], text?: string}} only a drag has a text
 */
function selectWords(from, to) {
  if (Math.hypot(to.x - from.x, to.y - from.y) < minDrag) return { words: [wordAt(shown.words, to.x, to.y)].filter((i) => i >= 0) };
  const { words } = touched(shown.words, [Math.min(from.x, to.x), Math.min(from.y, to.y), Math.max(from.x, to.x), Math.max(from.y, to.y)]);
  return { words, text: textOf(shown.words, words.filter((i) => !shown.words[i].isDrawn)) };
}

/** @param {(selection: {place: import('./grid.js').Place, text?: string}, printed: string) => void} onPoint */
export function startPane(onPoint) {
  const turn = (by) => showPage(shown.id, Math.max(1, Math.min(shown.count, shown.number + by)), shown.count);
  const tools = { previous: () => turn(-1), next: () => turn(1), zoomIn: () => setZoom(zoom + 1), zoomOut: () => setZoom(zoom - 1) };
  const pointOf = (e) => new DOMPoint(e.clientX, e.clientY).matrixTransform(svg.getScreenCTM().inverse());
  let from = null;
  const follow = (e) => {
    const selection = from && shown.words && selectWords(from, pointOf(e));
    if (!selection?.words.length) return;
    const place = { page: shown.number, box: around(shown.words, selection.words) };
    outline(place.box);
    if (e.type === 'pointerup') onPoint({ place, text: selection.text }, textOf(shown.words, selection.words));
  };
  pane.addEventListener('click', (e) => tools[e.target.closest('[data-tool]')?.dataset.tool]?.());
  svg.addEventListener('mousedown', (e) => e.preventDefault()); // keeps the focus, and prevents dragging the image
  svg.addEventListener('pointerdown', (e) => { from = e.button === 0 ? pointOf(e) : null; });
  svg.addEventListener('pointermove', follow);
  svg.addEventListener('pointerup', follow);
  for (const type of ['pointerup', 'pointercancel']) addEventListener(type, () => { from = null; });
  setZoom(zoom);
}
