// The page images of the type editor: links between rows and boxes, and clicks on values.
import { fold, namesField } from './grid.js';
import { boxOf, captionOf, formatOf, runOf, wordsOf } from './words.js';

const maxZoom = 4;
const wordsByPage = new WeakMap();

/**
 * Returns the value at the pointer, or null.
 * @param {MouseEvent} e
 * @returns {{svg: SVGSVGElement, words: object[], run: object[], isKnown: (text: string) => boolean, x: number, y: number}|null}
 */
function valueAt(e) {
  const svg = e.target.closest('svg[data-words]');
  if (!svg) return null;
  if (!wordsByPage.has(svg)) {
    const page = JSON.parse(svg.dataset.words);
    wordsByPage.set(svg, { words: page.words ? wordsOf(page) : [], labels: new Set((page.labels ?? []).map((label) => fold(label))) });
  }
  const { words, labels } = wordsByPage.get(svg);
  const isKnown = (text) => labels.has(fold(text)) || namesField(text);
  const { x, y } = new DOMPoint(e.clientX, e.clientY).matrixTransform(svg.getScreenCTM().inverse());
  const distance = ({ box }) => Math.max(box[0] - x, x - box[2], 0);
  const [nearest] = words.filter(({ box }) => y >= box[1] - 3 && y <= box[3] + 3).sort((a, b) => distance(a) - distance(b));
  const isHit = nearest && distance(nearest) < (nearest.box[3] - nearest.box[1]) / 2;
  return isHit ? { svg, words, run: runOf(words, nearest, isKnown), isKnown, x, y } : null;
}

function outline({ svg, run }, rect = document.createElementNS(svg.namespaceURI, 'rect')) {
  const [left, top, right, bottom] = boxOf(run);
  const shape = { x: left - 4, y: top - 4, width: right - left + 8, height: bottom - top + 8 };
  for (const [name, value] of Object.entries(shape)) rect.setAttribute(name, value);
  if (rect.parentNode !== svg) svg.prepend(rect);
  return rect;
}

/** Returns the row whose found value is at a point of a page, if there is such a row. */
function rowAt({ svg, x, y }) {
  return [...svg.querySelectorAll('[data-value]')]
    .filter((rect) => rect.isPointInFill(Object.assign(svg.createSVGPoint(), { x, y })))
    .map((rect) => document.querySelector(`.def-value[data-value="${rect.dataset.value}"]`)?.closest('.def-row'))
    .find(Boolean);
}

/** Marks the boxes of the row that has the pointer or the focus. The focus also scrolls the first box into view. */
function highlight(e) {
  const id = e.target.closest('.def-cells')?.querySelector('.def-value')?.dataset.value;
  const pane = document.querySelector('.editor-pages');
  if (!id || !pane) return;
  for (const rect of pane.querySelectorAll('[data-value]')) rect.classList.toggle('current', rect.dataset.value === id);
  const [box, visible] = [pane.querySelector('.current')?.getBoundingClientRect(), pane.getBoundingClientRect()];
  const isOutOfView = box && (box.top < visible.top || box.bottom > visible.bottom);
  if (e.type === 'focusin' && isOutOfView) pane.scrollTop += box.top - (visible.top + visible.bottom) / 2;
}

/** @param {{page: number, box: number[]}|null} place the place to mark and scroll into view */
export function showPlace(place) {
  const pane = document.querySelector('.editor-pages');
  pane?.querySelector('.selected')?.remove();
  const svg = place && pane?.querySelector(`svg[data-page="${place.page}"]`);
  if (!svg) return;
  const rect = outline({ svg, run: [place] });
  rect.classList.add('selected');
  const [box, visible] = [rect.getBoundingClientRect(), pane.getBoundingClientRect()];
  pane.scrollBy((box.left + box.right - visible.left - visible.right) / 2, box.top - (visible.top + visible.bottom) / 2);
}

/** @param {number} step the change of the pages' width, in widths of their pane */
export function zoomPages(step) {
  const [{ style }, pane] = [document.querySelector('.editor-document'), document.querySelector('.editor-pages')];
  const before = Number(style.getPropertyValue('--zoom') || 1);
  const after = Math.min(maxZoom, Math.max(1, before + step));
  const { scrollLeft, scrollTop } = pane;
  style.setProperty('--zoom', after);
  pane.scrollTo(scrollLeft * after / before, scrollTop * after / before);
}

/**
 * Handles the pointer on the page images.
 * @param {HTMLElement} editor
 * @param {(click: object, row?: Element) => void} onClick receives a clicked value, and the row that has it already
 */
export function startPages(editor, onClick) {
  let hint;
  editor.addEventListener('pointerover', highlight);
  editor.addEventListener('focusin', highlight);
  editor.addEventListener('pointermove', (e) => {
    const found = valueAt(e);
    if (found) hint = outline(found, hint);
    else hint?.remove();
  });
  editor.addEventListener('click', (e) => {
    const found = valueAt(e);
    if (!found) return;
    const { svg, words, run, isKnown } = found;
    const [label, row] = [captionOf(words, run, isKnown), rowAt(found)];
    const place = { page: Number(svg.dataset.page), box: boxOf(run) };
    if (!row) outline(found);
    onClick({ value: run.map((word) => word.text).join(' '), place, label, kind: formatOf(words, run, label) }, row);
  });
}
