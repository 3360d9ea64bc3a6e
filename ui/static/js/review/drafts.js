// What is typed on a document, kept until it is decided: after a reload one goes on
// where one was.
import { derivedNames, updateDerived } from './derived.js';
import { keep, kept } from './outbox.js';
import { another, changed, entryOf, mark, placeOf, put, rowsOf } from './rows.js';
import { restoreTables, snapshotTables } from './grid.js';
import { isWhole, setWhole } from './several.js';

// snapshot gives all that a person has done on a desk.
export function snapshot(desk) {
  return {
    revision: Number(desk.dataset.revision),
    whole: isWhole(desk),
    rows: rowsOf(desk).map((row) => ({ id: row.id, name: row.dataset.item, typed: entryOf(row).value, seen: 'seen' in row.dataset, changed: changed(row), place: placeOf(row) })),
    tables: snapshotTables(desk),
  };
}

// restore puts a snapshot back, but for what was typed since the page came. Of an older revision
// it is what somebody looked at or changed, by name.
export function restore(desk, draft) {
  const same = draft.revision === Number(desk.dataset.revision);
  const derived = derivedNames(desk);
  restoreRows(desk, draft.rows.filter((old) => !derived.has(old.name)), same);
  if (draft.whole) setWhole(desk, true);
  if (same) restoreTables(desk, draft.tables);
  updateDerived(desk); // before a typed value is compared with the derived one
  const following = draft.rows.filter((old) => derived.has(old.name));
  restoreRows(desk, following.map((old) => (old.changed ? old : { ...old, typed: null })), same);
}

// restoreRows restores the values of a draft. same reports whether the draft is of the revision on the screen.
function restoreRows(desk, rows, same) {
  for (const old of rows) {
    const row = same ? desk.querySelector(`#${CSS.escape(old.id)}`) : rowsOf(desk).find((r) => r.dataset.item === old.name);
    if (!row && same && old.id.startsWith('field-more')) { // one more value of a repeated field
      const all = rowsOf(desk).filter((r) => r.dataset.item === old.name);
      if (all.length) put(another(all.at(-1)), old.typed, old.place);
      continue;
    }
    if (!row || changed(row) || (!same && !old.seen && !old.changed)) continue;
    if (old.typed !== null && entryOf(row).value !== old.typed) put(row, old.typed, old.place);
    if (old.seen) row.dataset.seen = '';
    mark(row);
  }
}

const key = (desk) => `${desk.dataset.user}/${desk.dataset.doc}`;
export const save = (desk) => keep(key(desk), snapshot(desk));
export const forget = (desk) => keep(key(desk), null);
export const before = (desk) => kept(key(desk));
export const putBack = (entry) => keep(`${entry.user}/${entry.id}`, entry.draft);
