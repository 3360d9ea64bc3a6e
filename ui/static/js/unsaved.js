// Asks before a page with unsaved changes is left. This is the only module that does.
//
// A form with the method post is watched by itself, unless it has data-unguarded because it stores nothing or its script
// calls askBeforeLeaving. The server sets data-unsaved on a form that it renders with values that it has not stored.
// Following a link with data-cancel discards the changes of all forms.

const conditions = new Set();
const originals = new WeakMap(); // form to its values before the user turned to it
let submitted = null; // the form that the browser is sending
let isCancelled = false;

const isWatched = (form) => form?.matches('form[method=post]:not([data-unguarded])') ?? false;
const valuesOf = (form) => JSON.stringify([...new FormData(form)].map(([name, value]) => [name, value.name ?? value]));

/**
 * Reports whether a form shows changes that are not stored.
 * @param {HTMLFormElement} form
 * @returns {boolean}
 */
function isUnsaved(form) {
  if (!isWatched(form) || form.closest('dialog:not([open])')) return false;
  return 'unsaved' in form.dataset || (originals.has(form) && originals.get(form) !== valuesOf(form));
}

/**
 * Reports whether a part of the page has a form with unsaved changes.
 * @param {Element} region
 * @returns {boolean}
 */
export const hasUnsavedForm = (region) => [...region.querySelectorAll('form')].some(isUnsaved);

/** @returns {boolean} whether leaving the page now would lose input */
export function wouldLoseInput() {
  const isLost = (form) => form !== submitted && isUnsaved(form);
  return (!isCancelled && [...document.forms].some(isLost)) || [...conditions].some((condition) => condition());
}

/**
 * Adds input that only a script can judge, such as an editor's state or an upload.
 * @param {function(): boolean} hasUnsaved
 */
export function askBeforeLeaving(hasUnsaved) { conditions.add(hasUnsaved); }

/**
 * Records that a script has stored or discarded the changes of a form.
 * @param {HTMLFormElement} form
 */
export function markSaved(form) {
  originals.delete(form);
  delete form.dataset.unsaved;
}

/**
 * Gives the controls in a dialog the values with which the page was rendered. Their form may lie outside the dialog.
 * @param {HTMLDialogElement} dialog
 */
export function discardInput(dialog) {
  for (const control of dialog.querySelectorAll('input:not([type=hidden]), textarea, select')) {
    if (control.matches('select')) for (const option of control.options) option.selected = option.defaultSelected;
    else if (control.matches('[type=checkbox], [type=radio]')) control.checked = control.defaultChecked;
    else control.value = control.defaultValue;
    if (control.type === 'file') control.dispatchEvent(new Event('change', { bubbles: true })); // clears the file's name
    if (control.form && dialog.contains(control.form)) markSaved(control.form);
  }
}

// noteOriginal records the values of a form before the user can change them. Scripts may have prepared them by then.
function noteOriginal(e) {
  if (e.type !== 'focusin') [submitted, isCancelled] = [null, false];
  const form = e.target.form ?? e.target.closest?.('form');
  if (isWatched(form) && !originals.has(form)) originals.set(form, valuesOf(form));
}

// showState shows a form's notice about unsaved changes, and removes the message about the last save.
function showState(e) {
  const { form } = e.target;
  if (!isWatched(form)) return;
  const hasChanges = isUnsaved(form);
  form.querySelector('[data-unsaved-notice]')?.toggleAttribute('hidden', !hasChanges);
  if (hasChanges) document.querySelector('[data-saved-notice]')?.remove();
}

export function startUnsaved() {
  for (const kind of ['focusin', 'pointerdown', 'keydown']) document.addEventListener(kind, noteOriginal, true);
  document.addEventListener('input', showState);
  document.addEventListener('click', (e) => { if (e.target.closest('a[data-cancel]')) isCancelled = true; });
  // On the window, so that the listeners on the document have had the chance to take over.
  addEventListener('submit', (e) => { if (!e.defaultPrevented) submitted = e.target; });
  addEventListener('beforeunload', (e) => {
    if (!wouldLoseInput()) return;
    e.preventDefault();
    setTimeout(() => document.dispatchEvent(new CustomEvent('recto:asked'))); // the prompt suspends timers
  });
}
