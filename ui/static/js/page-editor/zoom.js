// The dialog that shows one page large.
import { nameOf } from './pages.js';

// startZoom returns a function that opens the dialog on a page. onClose receives the page that was shown last.
export function startZoom(dialog, onClose) {
  let shown;
  function show(tile) {
    if (!tile) return;
    shown = tile;
    dialog.querySelector('h2').textContent = nameOf(tile);
    dialog.querySelector('[data-zoomed]').replaceChildren(Object.assign(new Image(), { src: tile.querySelector('[data-enlarge]').href, alt: nameOf(tile) }));
  }
  const step = (by) => show(by < 0 ? shown.previousElementSibling : shown.nextElementSibling);
  dialog.addEventListener('click', (e) => {
    const button = e.target.closest('[data-step]');
    if (button) step(Number(button.dataset.step));
  });
  dialog.addEventListener('keydown', (e) => {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[e.key];
    if (by) step(by);
    if (e.key === 'Escape') { e.preventDefault(); dialog.close(); onClose(shown); }
  });
  return (tile) => { show(tile); dialog.showModal(); };
}
