// What is typed on a document, kept until it is decided: after a reload one goes on
// where one was.
import { amountRoles, restoreRoles } from './calculation.js';
import { keep, kept } from './outbox.js';
import { another, changed, entryOf, mark, placeOf, put, replaceExtracted, rowsOf, storedValue } from './rows.js';
import { restoreTables, snapshotTables } from './grid.js';

// snapshot gives all that a person has done on a desk.
export function snapshot(desk) {
  return {
    revision: Number(desk.dataset.revision),
    rows: rowsOf(desk).map((row) => ({
      id: row.id, name: row.dataset.item, typed: entryOf(row).value, seen: 'seen' in row.dataset, changed: changed(row), place: placeOf(row),
      previewed: row.dataset.was === storedValue(row) ? undefined : row.dataset.was,
    })),
    roles: amountRoles(desk),
    tables: snapshotTables(desk),
  };
}

// restore puts a snapshot back, except where the reviewer has typed since the page loaded. From a snapshot of an older
// revision it restores the edits, and the confirmation of values that are still the same. unchangedTables names the
// tables that have the same rows in both revisions.
export function restore(desk, draft, unchangedTables = []) {
  const same = draft.revision === Number(desk.dataset.revision);
  const restoreValues = same ? restoreRows : carryOverRows;
  restoreValues(desk, draft.rows);
  restoreRoles(desk, draft.roles ?? []);
  restoreTables(desk, draft.tables ?? [], (name) => same || unchangedTables.includes(name));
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
export const save = (desk) => keep(key(desk), snapshot(desk));
export const forget = (desk) => keep(key(desk), null);
export const before = (desk) => kept(key(desk));
export const putBack = (entry) => keep(`${entry.user}/${entry.id}`, entry.draft);
