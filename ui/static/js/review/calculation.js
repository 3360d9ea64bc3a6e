// The questions in an invoice's calculation: its amounts with their roles, and the payee's account.
import { panelOf } from './panel.js';
import { putValue, rowsOf, valueOf } from './rows.js';

/** @typedef {{page: number, box: number[], role: string}} AmountRole */

/**
 * Returns the roles that the reviewer has chosen, as a correction takes them.
 * @param {HTMLElement} desk
 * @returns {AmountRole[]}
 */
export function amountRoles(desk) {
  return [...panelOf(desk).querySelectorAll('[data-loose] :checked')].map((choice) => {
    const [page, ...box] = choice.closest('[data-loose]').dataset.loose.split(',').map(Number);
    return { page, box, role: choice.value };
  });
}

/**
 * Chooses the roles of a draft again, for the amounts that still have none.
 * @param {HTMLElement} desk
 * @param {AmountRole[]} roles
 */
export function restoreRoles(desk, roles) {
  for (const { page, box, role } of roles) {
    const question = panelOf(desk).querySelector(`[data-loose="${[page, ...box].join()}"]:not([data-seen])`);
    const choice = question?.querySelector(`[value="${role}"]`);
    if (!choice) continue;
    choice.checked = true;
    question.dataset.seen = '';
  }
}

/**
 * Returns the role that a number key chooses in the focused question about a loose amount.
 * @param {KeyboardEvent} e
 * @returns {HTMLInputElement|undefined}
 */
export function roleForKey(e) {
  if (e.ctrlKey || e.metaKey || e.altKey) return undefined;
  return e.target.closest?.('[data-loose]')?.querySelectorAll('input')[Number(e.key) - 1];
}

/**
 * Returns the parts of the question about the calculation that are on the screen. A key answers no others.
 * @param {HTMLElement} question
 * @returns {HTMLElement[]}
 */
export function visibleParts(question) {
  const panel = question.closest('[data-panel]').getBoundingClientRect();
  return [...question.querySelectorAll('[data-check]')].filter((part) => {
    const { top, bottom } = part.querySelector('[data-entry], p').getBoundingClientRect();
    return top >= Math.max(panel.top, 0) && bottom <= Math.min(panel.bottom, innerHeight);
  });
}

/**
 * Confirms parts of the question. An amount stays open if it lacks its role, is invalid, or is required and empty.
 * @param {HTMLElement[]} parts
 */
export function confirmAmounts(parts) {
  const isAnswered = (part) => {
    if ('loose' in part.dataset) return part.querySelector(':checked') !== null;
    return !('item' in part.dataset) || (valueOf(part) !== null && (valueOf(part) !== '' || !('required' in part.dataset)));
  };
  for (const part of parts.filter(isAnswered)) part.dataset.seen = '';
}

/**
 * Answers that the loose amounts among parts do not change the calculation, unless they have a role.
 * @param {HTMLElement[]} parts
 */
export function keepCalculation(parts) {
  for (const part of parts) if (part.matches('[data-loose]:not(:has(:checked))')) part.querySelector('[value=note]').click();
}

/**
 * Enters the account of a button as the payee's, and empties the other account field.
 * @param {HTMLElement} desk
 * @param {HTMLElement} button
 */
export function choosePayee(desk, { dataset: { payee, payeeField } }) {
  for (const row of rowsOf(desk).filter(({ dataset }) => ['iban', 'account_number'].includes(dataset.item))) {
    putValue(row, { value: row.dataset.item === payeeField ? payee : '' });
    row.dataset.seen = '';
  }
}
