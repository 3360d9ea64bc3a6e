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
 * Confirms all amounts of the question about the calculation. An amount stays open if it lacks its role, is invalid, or
 * is required and empty.
 * @param {HTMLElement} question
 * @returns {HTMLElement|undefined} the first amount that stays open
 */
export function confirmAmounts(question) {
  const isAnswered = (part) => {
    if ('loose' in part.dataset) return part.querySelector(':checked') !== null;
    return !('item' in part.dataset) || (valueOf(part) !== null && (valueOf(part) !== '' || !('required' in part.dataset)));
  };
  for (const part of [...question.querySelectorAll('[data-check]')].filter(isAnswered)) part.dataset.seen = '';
  return question.querySelector('[data-check]:not([data-seen])') ?? undefined;
}

/**
 * Answers that the loose amounts without a role do not change the calculation.
 * @param {HTMLElement} question
 */
export function keepCalculation(question) {
  for (const choice of question.querySelectorAll('[data-loose]:not(:has(:checked)) [value=note]')) choice.click();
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
