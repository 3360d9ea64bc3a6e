// Decides what becomes of a stored draft when its document is opened. If the document has changed meanwhile, the
// reviewer compares the values and chooses.
import { text } from '../texts.js';
import { authorOf, showComparison, showModal } from './conflict.js';
import { describeForm, isChangedByThem } from './differences.js';
import * as drafts from './drafts.js';
import { docksOf } from './grid.js';
import { requestTimeout } from './outbox.js';
import { cellsOf, entryOf, formatTyped, rowsOf, tableRows } from './rows.js';

const systemAuthors = ['', 'intake', 'worker', 'models'];

/**
 * Returns a line for each drafted value or table row that differs from the review form: its title, the stored content
 * and the draft's content.
 * @param {HTMLElement} desk
 * @param {Object} draft
 * @returns {string[][]}
 */
function listDifferences(desk, draft) {
  const { titles } = describeForm(desk);
  const join = (texts, separator) => (texts ?? []).filter(Boolean).join(separator);
  const lines = [];
  for (const name of new Set(draft.rows.filter((row) => row.changed).map((row) => row.name))) {
    const rows = rowsOf(desk).filter((row) => row.dataset.item === name);
    const texts = draft.rows.filter((row) => row.name === name).map((row) => row.typed);
    if (!rows.length) { lines.push([name, '', join(texts, ', ')]); continue; } // the document's type no longer has the field
    const typed = texts.map((one) => formatTyped(rows[0], one));
    const label = (value) => [...entryOf(rows[0]).options ?? []].find((option) => value && option.value === value)?.text ?? value;
    lines.push([titles[name].title, join(rows.map((row) => label(entryOf(row).value)), ', '), join(typed.map(label), ', ')]);
  }
  for (const { name, rows, range = 0 } of draft.tables ?? []) {
    const dock = docksOf(desk).find((one) => one.dataset.dock === name);
    const stored = dock && range === 0 ? tableRows(dock).map((row) => cellsOf(row).map((cell) => entryOf(cell).value)) : [];
    for (let i = 0; dock && i < Math.max(stored.length, rows.length); i++) {
      lines.push([text('js.conflict_row', titles[name]?.title ?? name, i + 1), join(stored[i], ' · '), join(rows[i], ' · ')]);
    }
  }
  return lines.filter(([, stored, typed]) => stored !== typed);
}

/**
 * Finds out what has changed between the revision of a draft and the revision on the screen. If the revisions cannot be
 * loaded, everything counts as changed.
 * @param {HTMLElement} desk
 * @param {Object} draft
 * @returns {Promise<{isConflict: boolean, author: (string|undefined), unchangedTables: string[]}>}
 */
async function findChanges(desk, draft) {
  const answer = await fetch(`/api/v1/documents/${desk.dataset.doc}/revisions`, { signal: AbortSignal.timeout(requestTimeout) }).catch(() => null);
  const revisions = (answer?.ok && await answer.json().catch(() => null)) || [];
  const [seen, accepted, now] = [draft.revision, draft.acceptedRevision ?? draft.revision, Number(desk.dataset.revision)]
    .map((number) => revisions.find((record) => record.revision === number));
  if (!seen || !accepted || !now) return { isConflict: true, unchangedTables: [] };
  const byPerson = revisions.findLast(({ revision, by }) => revision > accepted.revision && revision <= now.revision && !systemAuthors.includes(by));
  return {
    isConflict: Boolean(byPerson) || drafts.editedNames(draft).some((name) => isChangedByThem({ seen: accepted, now }, name)),
    author: byPerson && authorOf(byPerson),
    unchangedTables: (draft.tables ?? []).map(({ name }) => name).filter((name) => !isChangedByThem({ seen, now }, name)),
  };
}

/**
 * Returns the draft to restore on a review form, or null if there is none or the reviewer has discarded it.
 * @param {HTMLElement} desk
 * @param {function(): boolean} isOpen reports whether the document is still on the screen and undecided
 * @returns {Promise<?{draft: Object, unchangedTables: string[]}>}
 */
export async function draftToResume(desk, isOpen) {
  const draft = await drafts.before(desk);
  if (!draft || !isOpen()) return null;
  if (draft.revision === Number(desk.dataset.revision) || !drafts.editedNames(draft).length) return { draft, unchangedTables: [] };
  const lines = listDifferences(desk, draft);
  if (!lines.length) return { draft: { ...draft, rows: [], tables: [] }, unchangedTables: [] }; // its values are stored
  const { isConflict, author, unchangedTables } = await findChanges(desk, draft);
  if (!isOpen()) return null;
  if (!isConflict) return { draft, unchangedTables };

  const dialog = document.querySelector('[data-draft-conflict]');
  dialog.querySelector('h2').textContent = author ? text('js.draft_changed_by', author, desk.dataset.title) : text('js.draft_changed', desk.dataset.title);
  showComparison(dialog, lines);
  const choice = await showModal(dialog);
  if (choice === 'discard') await drafts.forget(desk);
  return choice === 'use' && isOpen() ? { draft, unchangedTables } : null;
}

/**
 * Shows that the entries on a review form come from a draft, or hides that notice if it has none.
 * @param {HTMLElement} desk
 */
export function showDraftNotice(desk) {
  const draft = drafts.snapshot(desk);
  const { titles } = describeForm(desk);
  const edited = drafts.editedNames(draft).map((name) => titles[name]?.title ?? name);
  const notice = desk.querySelector('[data-draft]');
  notice.firstElementChild.textContent = edited.length ? text('js.draft_of', edited.join(', ')) : text('js.draft');
  notice.hidden = !drafts.hasEntries(draft);
}
