// Ticks the rows that the user has seen. A new revision of a document is a new element, and so has to be seen again.
// A cell is seen only with its images, and a doubt about handwriting only once the user has selected its cell.
import { text } from '../texts.js';
import { rowOf } from './grid.js';
import { keyOf } from './refresh.js';

/** Milliseconds between seeing a row and ticking it, so that a click never approves values that have just arrived. */
const tickDelay = 1500;

const seen = new WeakSet();
const scheduled = new WeakSet();
/** @type {Set<string>} the documents that the user has unticked */
const unticked = new Set();
/** @type {Set<string>} the entries that the user has selected. The correction of another cell does not reset them. */
const inspected = new Set();
/** @type {IntersectionObserver} */
let observer;

const boxes = () => [...document.querySelectorAll('.doc-grid [type=checkbox]')];
const columns = () => [...document.querySelectorAll('.doc-grid > table > thead th')];
const areSeen = (elements) => elements.every((element) => seen.has(element));
const hasImages = (cell) => [...cell.querySelectorAll('page-crop')].every((crop) => crop.isDrawn);
const entryKeyOf = (cell) => [rowOf(cell).dataset.document, keyOf(cell), cell.dataset.place, cell.title, cell.textContent].join('|');
const isInspected = (box) => [...rowOf(box).querySelectorAll('[data-needs-image]')].every((cell) => inspected.has(entryKeyOf(cell)));

/**
 * Returns what has to be on screen once: each line of a document and of its tables, each changed text, each cell that stands out,
 * and each image.
 * @param {HTMLInputElement} box
 * @returns {Element[]}
 */
const partsOf = (box) => [...rowOf(box).querySelectorAll('[data-line], [data-change], [scope=col], [data-doubt], [data-changed], page-crop')];

function showCount() {
  const form = document.getElementById('grid-approval');
  const all = boxes();
  const ticked = all.filter((box) => box.checked).length;
  const unseen = all.filter((box) => !box.checked && !unticked.has(box.value));
  const rowHint = text(unseen.every(isInspected) ? 'js.grid_scroll' : 'js.grid_select_doubts');
  const hint = areSeen(columns()) ? rowHint : text('js.grid_scroll_right');
  form.hidden = !all.length;
  form.querySelector('button').disabled = !ticked;
  form.querySelector('span').textContent = `${unseen.length ? hint : ''} ${text('js.grid_ticked', ticked, all.length)}`;
}

function tickSeenRows() {
  const selected = document.querySelector('.doc-grid [data-needs-image][aria-selected]');
  if (selected && hasImages(selected)) inspected.add(entryKeyOf(selected));
  for (const box of areSeen(columns()) ? boxes() : []) {
    if (scheduled.has(box) || !areSeen(partsOf(box)) || !isInspected(box)) continue;
    scheduled.add(box);
    setTimeout(() => { box.checked = !unticked.has(box.value); showCount(); }, tickDelay);
  }
  showCount();
}

/** @param {IntersectionObserverEntry[]} entries */
function markSeen(entries) {
  for (const { target, intersectionRect: visible, boundingClientRect: whole } of entries) {
    const isWideEnough = target.matches('tr') || visible.width > whole.width / 2;
    if (document.hidden || visible.height <= whole.height / 2 || !isWideEnough) continue;
    if (target.matches('page-crop') && !target.isDrawn) continue;
    seen.add(target);
    observer.unobserve(target);
  }
  tickSeenRows();
}

/** Observes the rows that the grid has now. */
export function observeRows() {
  observer.disconnect();
  for (const element of [...columns(), ...boxes().flatMap(partsOf)]) if (!seen.has(element)) observer.observe(element);
  showCount();
}

/** @param {HTMLElement} container */
export function startTicking(container) {
  observer = new IntersectionObserver(markSeen, { threshold: Array.from({ length: 21 }, (_, i) => i / 20) });
  container.addEventListener('change', ({ target }) => {
    if (target.type !== 'checkbox') return;
    if (target.checked) unticked.delete(target.value);
    else unticked.add(target.value);
    showCount();
  });
  container.addEventListener('focusin', tickSeenRows);
  container.addEventListener('recto:drawn', ({ target }) => { // observing an element anew reports its position again
    observer.unobserve(target);
    observer.observe(target);
  });
  document.addEventListener('visibilitychange', observeRows);
  observeRows();
}
