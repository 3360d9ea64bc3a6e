// Forms in dialogs. A link to the ID of a "form-dialog" opens it, also from another page. The server sets data-open
// on a dialog that edits something or shows an error. Without scripts, the dialog is an ordinary card on the page.
// Cancelling a dialog discards its input.
import { discardInput } from './unsaved.js';

// dialogAt returns the form dialog that the fragment of a URL on this page names, or null.
function dialogAt(url) {
  if (url.pathname !== location.pathname || url.search !== location.search) return null;
  return document.getElementById(url.hash.slice(1))?.closest('dialog.form-dialog') ?? null;
}

/**
 * Resolves when a dialog closes. The browser delivers the event "close" with its next frame, so on a busy machine the event
 * of the dialog's previous use can arrive after the dialog has opened again.
 * @param {HTMLDialogElement} dialog
 * @returns {Promise<void>}
 */
export function whenClosed(dialog) {
  return new Promise((resolve) => { dialog.onclose = () => { if (!dialog.open) resolve(); }; });
}

function open(dialog) {
  if (!dialog || dialog.open) return;
  dialog.showModal();
  // An error stands at the top, and must stay in view.
  dialog.querySelector('input:not([type=hidden], [readonly]), select, textarea')?.focus({ preventScroll: true });
}

export function startDialogs() {
  document.addEventListener('click', (e) => {
    const cancelled = e.target.closest('[data-close-dialog]')?.closest('dialog');
    if (cancelled?.matches('.form-dialog')) discardInput(cancelled);
    cancelled?.close();
    const link = e.target.closest('a[href*="#"]');
    const dialog = link && dialogAt(link);
    if (!dialog) return;
    e.preventDefault();
    open(dialog);
  });
  document.addEventListener('cancel', (e) => { if (e.target.matches('.form-dialog')) discardInput(e.target); }, true);
  document.addEventListener('close', (e) => { // so that reloading the page does not open the dialog again
    if (e.target === dialogAt(location)) history.replaceState(null, '', location.pathname + location.search);
  }, true);
  document.addEventListener('change', (e) => {
    const name = e.target.closest('.file-field')?.querySelector('[data-file-name]');
    if (name) name.textContent = e.target.files[0]?.name ?? name.dataset.fileName;
  });
  addEventListener('hashchange', () => open(dialogAt(location)));
  open(document.querySelector('dialog.form-dialog[data-open]') ?? dialogAt(location));
}
