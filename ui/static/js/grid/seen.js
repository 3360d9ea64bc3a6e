// Ticks the rows that the user has seen. A new revision of a document is a new element, and so has to be seen again.
import { text } from '../texts.js';
import { rowOf } from './grid.js';

/** Milliseconds between seeing a row and ticking it, so that a click never approves values that have just arrived. */
const tickDelay = 1500;

const seen = new WeakSet();
const scheduled = new WeakSet();
/** @type {Set<string>} the documents that the user has unticked */
const unticked = new Set();
/** @type {IntersectionObserver} */
let observer;

const boxes = () => [...document.querySelectorAll('.doc-grid [type=checkbox]')];
const columns = () => [...document.querySelectorAll('.doc-grid > table > thead th')];
const areSeen = (elements) => elements.every((element) => seen.has(element));

/**
 * Returns what has to be on screen once: each line of a document and of its tables, and each cell that stands out.
 * @param {HTMLInputElement} box
 * @returns {Element[]}
 */
const partsOf = (box) => [...rowOf(box).querySelectorAll('[data-line], [scope=col], [data-doubt], [data-changed]')];

function showCount() {
  const form = document.getElementById('grid-approval');
  const all = boxes();
  const ticked = all.filter((box) => box.checked).length;
  const hint = text(areSeen(columns()) ? 'js.grid_scroll' : 'js.grid_scroll_right');
  const hasUnseen = all.some((box) => !box.checked && !unticked.has(box.value));
  form.hidden = !all.length;
  form.querySelector('button').disabled = !ticked;
  form.querySelector('span').textContent = `${hasUnseen ? hint : ''} ${text('js.grid_ticked', ticked, all.length)}`;
}

/** @param {IntersectionObserverEntry[]} entries */
function markSeen(entries) {
  for (const { target, intersectionRect: visible, boundingClientRect: whole } of entries) {
    const isWideEnough = target.matches('tr') || visible.width > whole.width / 2;
    if (document.hidden || visible.height <= whole.height / 2 || !isWideEnough) continue;
    seen.add(target);
    observer.unobserve(target);
  }
  for (const box of areSeen(columns()) ? boxes() : []) {
    if (scheduled.has(box) || !areSeen(partsOf(box))) continue;
    scheduled.add(box);
    setTimeout(() => { box.checked = !unticked.has(box.value); showCount(); }, tickDelay);
  }
  showCount();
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
  document.addEventListener('visibilitychange', observeRows);
  observeRows();
}
