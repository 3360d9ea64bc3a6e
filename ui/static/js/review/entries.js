// The one place that turns what is on the review screen into a correction. Every decision sends its result.
import { amountRoles } from './calculation.js';
import { acknowledged, thisDocumentOnly } from './findings.js';
import { docksOf, rowsOfTable } from './grid.js';
import { correction } from './rows.js';

/**
 * Returns everything that the reviewer has entered, checked or acknowledged, as a correction without an approval.
 * @param {HTMLElement} desk
 * @returns {Object}
 */
export function entriesOf(desk) {
  const rows = Object.fromEntries(docksOf(desk).map((dock) => [dock.dataset.dock, rowsOfTable(dock)]).filter(([, edited]) => edited));
  const roles = amountRoles(desk);
  return {
    ...correction(desk), rows, ...(roles.length && { amount_roles: roles }), acknowledge: acknowledged(desk), this_document_only: thisDocumentOnly(desk),
  };
}

/**
 * Reports whether entries change the document. Values that were only confirmed do not.
 * @param {Object} entries the result of entriesOf
 * @returns {boolean}
 */
export function hasChanges({ fields, values, rows, places, amount_roles: roles, acknowledge }) {
  return [fields, values, rows, places, roles ?? [], acknowledge].some((part) => Object.keys(part).length > 0);
}
