// A draft holds one user's entries on one revision of a document. The browser keeps it until the user decides on the
// document or discards the draft. resume.js shows it again.
import { amountRoles, restoreRoles } from './calculation.js';
import { keep, kept } from './outbox.js';
import { another, changed, entryOf, mark, placeOf, put, replaceExtracted, rowsOf, storedValue } from './rows.js';
import { restoreTables, snapshotTables } from './grid.js';
import { restoreReasons, typedReasons } from './rules.js';

// snapshot gives all that a person has done on a desk.
export function snapshot(desk) {
  return {
    revision: Number(desk.dataset.revision),
    rows: rowsOf(desk).map((row) => ({
      id: row.id, name: row.dataset.item, typed: entryOf(row).value, seen: 'seen' in row.dataset, changed: changed(row), place: placeOf(row),
      previewed: row.dataset.was === storedValue(row) ? undefined : row.dataset.was,
    })),
    roles: amountRoles(desk),
    hasNewRole: [...desk.querySelectorAll('[data-loose] input:checked')].some((choice) => !choice.defaultChecked),
    tables: snapshotTables(desk),
    reasons: typedReasons(desk),
  };
}

/**
 * Returns the names of the fields and tables that a draft edits.
 * @param {Object} draft
 * @returns {string[]}
 */
export function editedNames(draft) {
  return [...new Set([...draft.rows.filter((row) => row.changed), ...draft.tables ?? []].map(({ name }) => name))];
}

/**
 * Reports whether a draft has entries. Values that were only confirmed are none.
 * @param {Object} draft
 * @returns {boolean}
 */
export const hasEntries = (draft) => editedNames(draft).length > 0 || draft.reasons?.length > 0 || Boolean(draft.hasNewRole);

// restore puts a snapshot back, except where the reviewer has typed since the page loaded. From a snapshot of an older
// revision it restores the edits, and the confirmation of values that are still the same. unchangedTables names the
// tables that have the same rows in both revisions.
export function restore(desk, draft, unchangedTables = []) {
  const same = draft.revision === Number(desk.dataset.revision);
  const restoreValues = same ? restoreRows : carryOverRows;
  restoreValues(desk, draft.rows);
  restoreRoles(desk, draft.roles ?? []);
  restoreTables(desk, draft.tables ?? [], (name) => same || unchangedTables.includes(name));
  restoreReasons(desk, draft.reasons ?? []);
}

// restoreRows restores the values of a draft of the revision on the screen.
function restoreRows(desk, rows) {
  for (const old of rows) {
    const row = desk.querySelector(`#${CSS.escape(old.id)}`);
    if (!row && old.id.startsWith('field-more')) { // one more value of a repeated field
      const all = rowsOf(desk).filter((r) => r.dataset.item === old.name);
      if (all.length) put(another(all.at(-1)), old.typed, old.place);
      continue;
    }
    if (!row || changed(row)) continue;
    if (old.changed && old.previewed !== undefined) replaceExtracted(row, old.previewed); // the typed value may equal the stored one
    if (entryOf(row).value === old.typed ? old.place : old.changed) put(row, old.typed, old.place);
    if (old.seen) row.dataset.seen = '';
    mark(row);
  }
}

// carryOverRows restores the values of a draft of an older revision, by name. An edited field gets all its values back.
function carryOverRows(desk, rows) {
  for (const name of new Set(rows.map((old) => old.name))) {
    const olds = rows.filter((old) => old.name === name);
    const now = rowsOf(desk).filter((row) => row.dataset.item === name);
    if (!now.length || now.some(changed)) continue;
    const isEdited = olds.some((old) => old.changed);
    while (isEdited && now.length < olds.length && 'repeated' in now[0].dataset) now.push(another(now.at(-1)));
    now.forEach((row, i) => {
      if (isEdited && olds[i]?.previewed !== undefined) replaceExtracted(row, olds[i].previewed);
      if (isEdited) put(row, olds[i]?.typed ?? '', olds[i]?.place);
      else if (olds[i]?.place && entryOf(row).value === olds[i].typed) put(row, olds[i].typed, olds[i].place);
      if (olds[i]?.seen && entryOf(row).value === olds[i].typed) row.dataset.seen = '';
    });
  }
}

const key = (desk) => `${desk.dataset.user}/${desk.dataset.doc}`;
export const forget = (desk) => keep(key(desk), null);
export const before = (desk) => kept(key(desk));

/**
 * Stores the entries on a review form as its draft, and records in data-drafted whether there are any.
 * @param {HTMLElement} desk
 * @param {number} [acceptedRevision] a later revision that the reviewer has made
 * @returns {Promise<void>}
 */
export function save(desk, acceptedRevision) {
  const draft = snapshot(desk);
  desk.toggleAttribute('data-drafted', hasEntries(draft));
  return keep(key(desk), { ...draft, acceptedRevision });
}

/**
 * Ends the draft of a decision that is being sent. Only an approval stores the reasons for overruling rules, so they
 * remain after an answer or an assignment.
 * @param {Object} entry the decision in the outbox
 * @returns {Promise<void>}
 */
export function handOver({ user, id, path, draft: { revision, reasons } }) {
  const keepsReasons = reasons.length > 0 && path !== 'review' && path !== 'reject';
  return keep(`${user}/${id}`, keepsReasons ? { revision, rows: [], reasons } : null);
}

/**
 * Keeps the entries of a decision that was not applied.
 * @param {Object} entry the decision in the outbox
 * @param {number} [acceptedRevision] a later revision, with which the reviewer has already compared the entries
 * @returns {Promise<void>}
 */
export const putBack = (entry, acceptedRevision) => keep(`${entry.user}/${entry.id}`, { ...entry.draft, acceptedRevision });
