// What stands in the way of approving a document, said beside the button for it.
import { text } from '../texts.js';
import { openBox } from './findings.js';
import * as grid from './grid.js';
import { panelOf } from './panel.js';
import { changed, mark, rowsOf, valueOf } from './rows.js';
import { openRule } from './rules.js';
import { unreadWording } from './wording.js';

const titleOf = (row) => row.querySelector('label, h2').firstChild.textContent.trim();

// sayAt says something beside the buttons, or takes back what was said.
export function sayAt(desk, what) {
  const line = panelOf(desk).querySelector('[data-ask]');
  if (line.textContent !== what) line.textContent = what;
  line.hidden = !what;
}

// once says whether something is asked for the first time about a document.
function once(desk, what) {
  const asked = (desk.dataset.asked ?? '').split(' ');
  if (asked.includes(what)) return false;
  desk.dataset.asked = [...asked, what].join(' ').trim();
  return true;
}

/**
 * Points out the first value or cell that cannot be saved, and reports whether there is one.
 * @param {HTMLElement} desk
 * @param {function(HTMLElement): void} focus
 * @returns {boolean}
 */
export function showInvalidEntry(desk, focus) {
  const refused = rowsOf(desk).find((row) => valueOf(row) === null);
  if (refused) { mark(refused); focus(refused); return true; }
  return Boolean(grid.showInvalidCell(desk));
}

// objection says whether something stands in the way: a value that is none, or, once, what is missing or
// wrong, a question about the document as a whole, or another document that may begin in the file.
export function objection(desk, { checks, focus }) {
  if (showInvalidEntry(desk, focus)) return true;
  const late = desk.querySelector('[data-late]:not([data-seen])');
  if (late && once(desk, 'late')) { focus(late); sayAt(desk, text('js.late_open')); return true; }
  const unseen = 'sample' in desk.dataset && checks.find((row) => 'item' in row.dataset && !('seen' in row.dataset));
  if (unseen) { focus(unseen); sayAt(desk, text('js.sample_all', titleOf(unseen))); return true; }
  const box = openBox(desk);
  if (box) { box.focus(); sayAt(desk, text('js.finding_open')); return true; }
  const rule = openRule(desk);
  if (rule) { rule.focus(); sayAt(desk, text('js.rule_open')); return true; }
  const loose = checks.find((row) => 'loose' in row.dataset && !row.querySelector(':checked'));
  if (loose) { focus(loose); sayAt(desk, text('js.loose_open')); return true; }
  const method = checks.find((row) => row.querySelector('[data-must-choose]')?.value === '');
  if (method) { focus(method); sayAt(desk, text('js.method_open')); return true; }
  const question = desk.querySelector('.before:not([data-finding], [data-edited])');
  if (question && once(desk, 'before')) { question.focus(); sayAt(desk, text('js.before_open')); return true; }
  const wording = unreadWording(desk);
  if (wording && once(desk, 'wording')) { focus(wording); sayAt(desk, text('js.wording_open')); return true; }
  const stamp = checks.find((row) => ['new_mark', 'new_heading'].includes(row.dataset.hold) && !('seen' in row.dataset));
  if (stamp && once(desk, 'hold')) { focus(stamp); sayAt(desk, text('js.hold_open')); return true; }
  const open = checks.find((row) => !('seen' in row.dataset) && 'item' in row.dataset && !changed(row) && (('required' in row.dataset && valueOf(row) === '') || row.querySelector('[data-failed]:not([hidden])')));
  if (open && once(desk, 'value')) { focus(open); sayAt(desk, text('js.open_still', titleOf(open))); return true; }
  const difference = checks.find((row) => 'differenceIn' in row.dataset && !('seen' in row.dataset) && !row.querySelector('[aria-pressed=true]'));
  if (difference && once(desk, 'difference')) { focus(difference); sayAt(desk, text('js.difference_open')); return true; }
  const mismatch = grid.showUnconfirmedRows(desk);
  if (mismatch) { sayAt(desk, text('js.lines_confirm', mismatch)); return true; }
  return false;
}
