// Dragging pages with a mouse or pen. On a touch screen, the same gesture scrolls, and the buttons move pages.
import { thumbOf } from './pages.js';

const threshold = 6; // pixels before a press becomes a drag
const edge = 130; // distance from the window's top or bottom within which it scrolls

// placeAt returns the page at a point, and whether the point is on its second half.
function placeAt(x, y) {
  const tile = document.elementFromPoint(x, y)?.closest('[data-page]');
  if (!tile) return null;
  const box = thumbOf(tile).getBoundingClientRect();
  return { tile, after: x > box.left + box.width / 2 };
}

// follow tracks one press until it ends.
function follow(press, tile, { onStart, onDrop }) {
  const list = tile.parentElement;
  const listening = new AbortController();
  const on = (kind, f) => addEventListener(kind, f, { signal: listening.signal });
  let pointer = null; // set once the drag has begun
  let place = null;

  function mark(now) {
    if (place) delete place.tile.dataset.insert;
    place = now;
    if (place) place.tile.dataset.insert = place.after ? 'after' : 'before';
  }
  function scrollNearEdges() {
    if (listening.signal.aborted) return;
    const by = Math.min(0, pointer.y - edge) + Math.max(0, pointer.y - innerHeight + edge);
    if (by) { scrollBy(0, by / 4); mark(placeAt(pointer.x, pointer.y)); }
    requestAnimationFrame(scrollNearEdges);
  }
  function end() {
    listening.abort();
    mark(null);
    delete list.dataset.dragging;
  }
  on('pointermove', (e) => {
    if (!pointer) {
      if (Math.hypot(e.clientX - press.clientX, e.clientY - press.clientY) < threshold) return;
      onStart(tile);
      list.dataset.dragging = '';
      requestAnimationFrame(scrollNearEdges);
    }
    pointer = { x: e.clientX, y: e.clientY };
    mark(placeAt(pointer.x, pointer.y));
  });
  on('pointerup', () => {
    const target = place;
    end();
    if (target) onDrop(target.tile, target.after);
  });
  on('pointercancel', end);
  on('keydown', (e) => { if (e.key === 'Escape') end(); });
}

// startDragging calls onStart with the page on which a drag begins, and onDrop with the page beside which it ends.
export function startDragging(root, handlers) {
  root.addEventListener('pointerdown', (e) => {
    const thumb = e.target.closest('[data-thumb]');
    if (thumb && e.button === 0 && e.pointerType !== 'touch') follow(e, thumb.closest('[data-page]'), handlers);
  });
}
