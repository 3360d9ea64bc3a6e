// The dialog that lists the stored values that a change of a type affects.
import { whenClosed } from '../dialogs.js';

/**
 * Opens the dialog if the last response has one, and adds the user's decisions to form.
 * @param {{renamed: Record<string, string>, discard: string[]}} form
 * @returns {Promise<boolean>} whether to save again
 */
export async function confirmLosses(form) {
  const dialog = document.getElementById('losses');
  if (!dialog) return false;
  dialog.showModal();
  await whenClosed(dialog);
  dialog.remove();
  if (dialog.returnValue !== 'save') return false;
  for (const { name, value } of dialog.querySelectorAll('[data-loss]')) {
    if (value === '-') form.discard.push(name);
    else form.renamed[name] = value;
  }
  return true;
}
