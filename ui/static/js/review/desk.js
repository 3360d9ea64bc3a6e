// The review workplace: one document, the keys and clicks that check it, and the way
// to the next one. The server renders every document; without scripts the same form works.
import { text } from '../texts.js';
import { onEvent } from '../live.js';
import { isSignedOut, onSessionChange } from '../session.js';
import { askBeforeLeaving } from '../unsaved.js';
import { openDocument, takeMessage } from '../viewer.js';
import { toggleArea } from './areas.js';
import { answerOf, ends, markEditedQuestions } from './before.js';
import { choosePayee, confirmAmounts, keepCalculation, roleForKey, visibleParts } from './calculation.js';
import * as claims from './claims.js';
import { choose, choosing, onChoosingKey } from './choose.js';
import { settle, showRefusal } from './conflict.js';
import { recordContradictions, showContradictions } from './contradictions.js';
import { describeForm } from './differences.js';
import * as drafts from './drafts.js';
import { entriesOf, hasChanges } from './entries.js';
import { keepFocus, toggleExplanation } from './explain.js';
import { lastPageNotNeeded } from './findings.js';
import * as grid from './grid.js';
import * as outbox from './outbox.js';
import { lastOne, remember, takeBack } from './last.js';
import { showLateAnswer } from './late.js';
import { showLearned, tellLearned } from './learned.js';
import { objection, sayAt, showInvalidEntry } from './objection.js';
import { showChoices, switchReading } from './offers.js';
import { onPainted } from './paint.js';
import { forget, startPictures } from './pictures.js';
import { letGo, pendingValue, startPointing } from './point.js';
import { prepareDocument } from './prepare.js';
import * as queue from './queue.js';
import { guardClicks, isRepeatedKey, noteShown } from './repeat.js';
import { draftToResume, showDraftNotice } from './resume.js';
import { another, changed, entryOf, mark, reach, revert, rowsOf, setDisplayed, turn, typedIn, valueOf } from './rows.js';
import { chipOfValue, overrules } from './rules.js';
import { clearSelection } from './selection.js';
import { updatePreview } from './preview.js';
import { addTags, removeTag } from './tags.js';
import { retype, startType } from './type.js';
import { later, wishOf } from './way.js';
import { chooseMethod, offerAmounts, showMethod, showMoreLines } from './wording.js';

let desk;
let acted = 0; // when the key or click came that decided
let heard = Promise.resolve(); // what came back from the node is dealt with, one after the other
let applied = false; // the node has stored the last decision on this document
let outcome = null; // the node's response to that decision
const refused = new Set(); // the documents whose last decision the node has refused

const checks = () => [...desk.querySelectorAll('[data-check]')];
const approve = () => desk.querySelector('[data-approve]');
const rowAt = (element) => element?.closest?.('[data-item], [data-cell]');
const stays = () => 'stay' in desk.dataset; // opened outside the review queue
const waits = () => desk.classList.contains('waits');

// note keeps what was done in the browser, at once: the next key may be a reload.
function note() { updatePreview(desk); showChoices(desk); markEditedQuestions(desk); showMethod(desk); drafts.save(desk); showSaved(); return true; }

function say(what) {
  const status = desk.querySelector('[data-saved]');
  if (status.textContent !== what) status.textContent = what; // a screen reader would repeat it
}
const ask = (what) => sayAt(desk, what);

const patience = 2000; // ms in which a decision reaches the node as a rule
let look = 0;

function showSaved() {
  const n = outbox.late(patience);
  const rest = outbox.pending().length > n;
  clearTimeout(look);
  if (rest) look = setTimeout(showSaved, patience);
  const isDraft = 'drafted' in desk.dataset && !('decidedNow' in desk.dataset);
  let idle = stays() ? '' : text('js.saved');
  if (isDraft) idle = text('js.draft');
  if (refused.size) idle = text(refused.size === 1 ? 'js.refused_one' : 'js.refused_other', refused.size);
  say(n ? text(n === 1 ? 'js.unsent_one' : 'js.unsent_other', n) : isSignedOut() ? text('js.signed_out') : rest ? text('js.saving') : idle);
  desk.querySelector('[data-saved]').classList.toggle('unsent', n > 0 || refused.size > 0 || isSignedOut());
  desk.querySelector('[data-signed-out]').hidden = !isSignedOut();
  desk.querySelector('[data-undo]').hidden = stays() || !lastOne();
}

function focus(row) {
  if (entryOf(row)) { reach(row); return; }
  row.closest('details')?.setAttribute('open', '');
  row.focus({ preventScroll: true });
  row.scrollIntoView({ block: row.offsetHeight > (row.closest('[data-panel]')?.clientHeight ?? Infinity) ? 'start' : 'nearest' });
}

// goOn focuses the next value that nobody looked at, or Approve. First come the questions about the document as a whole:
// their answers may spare the values.
function goOn(from) {
  const question = from === null && desk.querySelector('.before');
  if (question) { question.focus(); return; }
  const all = checks();
  const at = all.indexOf(from);
  const open = [...all.slice(at + 1), ...all.slice(0, Math.max(at, 0))].find((row) => !('seen' in row.dataset));
  open?.closest('[data-amounts]')?.scrollIntoView({ block: 'nearest' }); // one key confirms all of them
  if (open) focus(open);
  else approve().focus();
}

// answerAmounts confirms the calculation as a whole, and focuses what is still open.
function answerAmounts(question, { parts = visibleParts(question), asCalculated = false } = {}) {
  if (asCalculated) keepCalculation(parts);
  confirmAmounts(parts);
  note();
  const open = question.querySelector('[data-check]:not([data-seen])');
  if (open && !parts.includes(open)) open.scrollIntoView({ block: 'start' });
  if (open) focus(open);
  else goOn([...question.querySelectorAll('[data-check]')].at(-1));
}

// confirmWording confirms the payment that the question about unread wording shows. If nothing else is open, that
// approves the invoice, so that a run of invoices takes one key each.
function confirmWording(question) {
  if (showMoreLines(question)) return;
  question.dataset.seen = '';
  note();
  if (checks().every((row) => 'seen' in row.dataset)) approveAll();
  else goOn(question);
}

function confirm(row) {
  if ('wording' in row.dataset) { confirmWording(row); return; }
  if ('loose' in row.dataset && !row.querySelector(':checked')) { ask(text('js.loose_open')); return; }
  if ('item' in row.dataset && valueOf(row) === null) { mark(row); focus(row); return; }
  row.dataset.seen = '';
  // A corrected amount confirms no other, because the next may need a correction too.
  const amounts = 'check' in row.dataset && !('item' in row.dataset && changed(row)) && row.closest('[data-amounts]');
  if (amounts) { answerAmounts(amounts); return; }
  note();
  const filled = 'repeated' in row.dataset && valueOf(row) !== '' && changed(row);
  if (filled && row.nextElementSibling?.dataset.item !== row.dataset.item) focus(another(row));
  else goOn(row);
}

/**
 * Sends a decision, and goes on to the next document.
 * @param {string} path the route below the document
 * @param {Object} body
 * @param {{label: (string|undefined), mayStay: (boolean|undefined)}} [options] mayStay is set if the document may still
 *   need its reviewer, so that the screen waits for the node's response
 */
async function decide(path, body, { label, mayStay } = {}) {
  if (waits() || 'decidedNow' in desk.dataset) return; // on its way already
  desk.dataset.decidedNow = '';
  const { user, doc: id, revision } = desk.dataset;
  const entry = { id, user, path, label, name: desk.dataset.title, draft: drafts.snapshot(desk), ...describeForm(desk), body: { revision: Number(revision), once: outbox.name(), ...body } };
  entry.needsColleague = desk.querySelector('[data-elsewhere]') !== null;
  entry.isAwaited = Boolean(mayStay);
  remember({ id, path, revision: Number(revision) + 1, wish: wishOf(desk) });
  refused.delete(id);
  const kept = outbox.add(entry).then(() => drafts.handOver(entry));
  await (stays() || mayStay ? showOutcome(kept) : goNext());
  await kept;
}

/**
 * Sends a decision other than an approval together with the reviewer's entries.
 * @param {string} path
 * @param {Object} body
 * @param {string} [answer] the label of the button, if the decision answers a question
 */
function saveAndDecide(path, body, answer) {
  if (defer(() => saveAndDecide(path, body, answer))) return;
  const isInvalid = showInvalidEntry(desk, focus);
  const isRejection = path === 'reject' || body.answer === 'fraud'; // which an entry that is no value must not prevent
  if (isInvalid && !isRejection) return;
  const entries = isInvalid ? null : entriesOf(desk);
  const goesOn = Boolean(answer) && !ends(body);
  const isSent = entries && (hasChanges(entries) || (goesOn && entries.seen.length > 0));
  if (answer) queue.noteApproval(desk);
  decide(path, { ...body, ...(isSent && { correction: entries }) }, { label: answer, mayStay: goesOn || Boolean(answer && isSent) });
}

const isQuestionChanged = (news) => news?.body?.error?.detail === 'question_changed';

// showOutcome waits until a decision has reached the node, and then shows the document's new state or, in the queue,
// the next document. If the decision was not applied, the page stays as it is, with the reason.
async function showOutcome(stored) {
  ask('');
  outcome = null;
  desk.classList.add('waits');
  await stored;
  do { await outbox.empty(); await heard; } while (outbox.pending().length);
  if (isQuestionChanged(outcome)) { await showAgain(text('js.question_changed')); return; }
  const message = desk.querySelector('[data-ask]');
  const isRefused = outcome?.ok === false && outcome.status !== 409;
  if (isRefused && outcome.entry.body.correction) { await showAgain(message.textContent); return; } // the entries may be saved
  if (!stays() && !isRefused) { await (outcome?.body?.state === 'review' ? showAgain('') : goNext()); return; }
  if (message.hidden) { openDocument(desk.dataset.doc, applied); return; }
  desk.classList.remove('waits');
  delete desk.dataset.decidedNow;
  showSaved();
}

// showAgain shows the latest revision of the open document, which still needs its reviewer, with a message.
async function showAgain(message) {
  const { doc: id, left } = desk.dataset;
  if (stays()) { openDocument(id, false, message); return; }
  const found = await queue.load(id, wishOf(desk)).catch(() => null);
  if (!found) { location.reload(); return; }
  show(found, Number(left));
  ask(message);
}

// defer runs action once the node has read the clicked value, and reports whether it has to wait. If the click took no
// value, the action is dropped, because it would confirm the former value.
function defer(action) {
  const shown = desk;
  return Boolean(pendingValue()?.then((isTaken) => { if (isTaken && desk === shown) action(); }));
}

function approveAll() {
  if (defer(approveAll)) return;
  if (waits() || objection(desk, { checks: checks(), focus })) return;
  queue.noteApproval(desk);
  const overrule = overrules(desk);
  decide('review', {
    approve: true, ...entriesOf(desk), ...(lastPageNotNeeded(desk) && { last_page_not_needed: true }), ...(overrule.length && { overrule }),
  });
}

// goNext shows the next document: at once when it is ready. While the node is away the page stays, and says why.
async function goNext() {
  const was = desk;
  const wish = wishOf(was);
  if (!queue.ready()) { was.classList.add('waits'); was.inert = true; ask(''); say(text('js.next')); }
  for (;;) {
    const found = await queue.next(was.dataset.doc, wish);
    if (found) { show(found, found.desk && queue.left(found, Number(was.dataset.left))); return; }
    if (found === null) {
      do { await outbox.empty(); await heard; } while (outbox.pending().length); // what comes back is settled here
      if (queue.ready()) continue;
      location.assign('/review');
      return;
    }
    if (!isSignedOut()) ask(text('js.away'));
    await new Promise((done) => { setTimeout(done, 1000); });
  }
}

// painted measures the time from the key that decided to the next document on the screen.
function painted() {
  const start = acted;
  onPainted(() => performance.measure('recto:next', { start }));
}

// leaveFor opens another page, once the decisions have reached the node.
async function leaveFor(address) {
  desk.classList.add('waits');
  do { await outbox.empty(); await heard; } while (outbox.pending().length);
  location.assign(address);
}

function show(found, left) {
  if (!found.desk) { leaveFor(found.address); return; }
  found.desk.dataset.left = left;
  found.desk.querySelector('[data-left-count]').textContent = text(left === 1 ? 'js.left_one' : 'js.left_other', left);
  const next = document.adoptNode(found.desk);
  if (found.picture) next.querySelector('.sheet img').replaceWith(found.picture); // decoded already
  const { doc } = desk.dataset;
  const message = desk.querySelector('[data-ask]').textContent;
  if (desk.inert && message !== text('js.away')) sayAt(next, message); // it concerns the decision
  desk.replaceWith(next);
  queue.reportShown(next);
  if (found.id !== doc) forget(doc);
  history.replaceState(null, '', found.address);
  begin();
  document.title = `${desk.dataset.title} · Recto`;
  document.dispatchEvent(new CustomEvent('recto:swapped', { detail: { region: 'desk' } }));
  painted();
}

// activate makes a review form respond, once it is on the page.
function activate(next) {
  desk = next;
  noteShown();
  setDisplayed(desk);
  prepareDocument(desk);
  grid.watchWidths(desk);
  showSaved();
  showLearned(desk);
  showContradictions(desk.dataset.doc);
  startType(desk);
  startPointing(desk);
  startPictures(desk);
  claims.begin(desk);
}

// followModel shows the revision that a language model has added to the open document, if there is one.
function followModel(isOutdated) {
  showLateAnswer(desk, (fresh) => {
    const wasClaimed = claims.wanted();
    fresh.dataset.left = desk.dataset.left;
    fresh.querySelector('[data-left-count]')?.replaceWith(desk.querySelector('[data-left-count]'));
    const showsDraft = !desk.querySelector('[data-draft]').hidden;
    activate(fresh);
    if (showsDraft) showDraftNotice(fresh);
    if (wasClaimed) claims.edited();
    showChoices(desk);
    drafts.save(desk);
    showSaved();
    document.dispatchEvent(new CustomEvent('recto:swapped', { detail: { region: 'desk' } }));
  }, isOutdated);
}

const awaitsModel = () => desk.querySelector('[data-model-reading]') !== null;

// begin takes up the document that the page holds.
async function begin() {
  const now = document.querySelector('[data-desk]');
  activate(now);
  const message = takeMessage(now.dataset.doc);
  if (message) ask(message);
  if (awaitsModel()) followModel(); // the answer may have arrived while the document was loading
  const start = () => { if (!stays() || (!desk.querySelector('.found') && desk.querySelector('[data-check], .before'))) goOn(null); };
  start(); // outside the queue, neither Approve nor a value takes the focus from a search result
  // The page goes to the place of the value as soon as it has its size.
  requestAnimationFrame(() => document.activeElement.dispatchEvent(new FocusEvent('focusin', { bubbles: true })));
  if (!stays()) queue.fill(desk.dataset.doc, wishOf(desk));
  const [focused, lastAction] = [document.activeElement, acted];
  const resumed = await draftToResume(now, () => now.dataset.doc === desk.dataset.doc && !('decidedNow' in desk.dataset));
  if (!resumed) return;
  const hasBegun = document.activeElement !== focused || acted !== lastAction; // the browser's storage can take seconds
  const editor = document.activeElement.closest('[data-dock]');
  drafts.restore(desk, resumed.draft, resumed.unchangedTables);
  showDraftNotice(desk);
  if (editor && document.activeElement === document.body) grid.open(desk, editor.dataset.dock); // the draft has replaced the focused row
  note();
  if (!hasBegun) start();
}

// discardDraft drops the entries on the screen, and then opens address, or else the document again.
async function discardDraft(address) {
  if (waits()) return;
  desk.classList.add('waits');
  refused.delete(desk.dataset.doc);
  await drafts.forget(desk);
  if (address) location.assign(address);
  else if (stays()) location.reload();
  else await showAgain('');
}

// hasUnsaved reports whether the screen has entries, ticks or notes that no decision has sent.
function hasUnsaved() {
  if (!desk.isConnected || waits() || 'decidedNow' in desk.dataset) return false;
  const answers = [...desk.querySelectorAll('.before input, [data-hold] input')];
  return drafts.hasEntries(drafts.snapshot(desk)) || answers.some((input) => input.checked !== input.defaultChecked || (input.type === 'text' && input.value !== input.defaultValue));
}

// takeReading turns a value to one of its alternatives, from which the arrow keys then continue.
function takeReading(row, chip) {
  const wanted = chip.dataset.reading && chip.textContent; // the chip that clears the value has a label
  for (let n = row.querySelectorAll('[data-reading]').length; n >= 0 && entryOf(row).value !== wanted; n--) turn(row, 1);
  focus(row);
  return note();
}

const keys = {
  Enter(e, at) {
    if (e.shiftKey) { const all = checks(); focus(all[Math.max(0, all.indexOf(at) - 1)] ?? at); } else confirm(at);
  },
  Escape(e, at) { if (revert(at)) note(); else entryOf(at).blur(); },
  ArrowDown(e, at) {
    const suggestion = !changed(at) && at.querySelector('[data-suggestion]');
    return suggestion ? takeReading(at, suggestion) : turn(at, 1) && note();
  },
  ArrowUp(e, at) { return turn(at, -1) && note(); },
};

function toggleTable(at) {
  const closed = grid.close(desk);
  const name = at?.dataset.table ?? desk.querySelector('[data-table][data-check], [data-table]')?.dataset.table;
  if (closed) focus(desk.querySelector(`[data-table="${CSS.escape(closed)}"]`));
  else if (name) grid.open(desk, name);
}

// undo takes back a step in a table, or else, where nothing was typed, the last document.
function undo() {
  const at = document.activeElement.closest?.('[data-item]');
  if (at && changed(at)) return false; // the browser takes back what is typed
  if (grid.undo(desk)) return note();
  if (rowsOf(desk).some(changed) || desk.querySelector('[data-dock]:not([hidden])')) return false; // nobody leaves by one key too many
  if (!stays()) takeBack(say);
  return true;
}

// onCommand acts on the keys that mean the same everywhere on the page, and says whether that was all.
function onCommand(e) {
  const command = e.ctrlKey || e.metaKey;
  if (e.key === 'Enter' && command) { approveAll(); return true; }
  if (e.key === 'F1') return toggleExplanation(desk, e.target);
  if (e.key === 'F2') { choose(e.target.closest('[data-item], [data-cell]') ?? checks().find(entryOf) ?? rowsOf(desk)[0]); return true; }
  if (e.key === 'F4') { toggleTable(e.target.closest('[data-table]')); return true; }
  return command && e.key.toLowerCase() === 'z' && undo();
}

// onKey acts on a key, and says whether there was nothing more to it.
function onKey(e) {
  if (e.key === 'Enter' && (waits() || isRepeatedKey(e))) return true;
  if (e.key === 'Escape' && letGo()) return true;
  if (choosing() && onChoosingKey(e)) return true;
  const repeatKey = () => document.activeElement.dispatchEvent(new KeyboardEvent('keydown', e));
  const usesValue = ['Enter', 'Escape', 'F4'].includes(e.key) || ((e.ctrlKey || e.metaKey) && ['d', 'z'].includes(e.key));
  if ((usesValue && defer(repeatKey)) || onCommand(e)) return true;
  const loose = e.target.closest?.('[data-loose]');
  if (roleForKey(e)) { if (!isRepeatedKey(e)) { roleForKey(e).click(); confirm(loose); } return true; }
  if (loose && e.key === 'Enter') { confirm(loose); return true; }
  if (loose && e.key === '0' && !e.ctrlKey && !e.metaKey && !e.altKey) {
    if (!isRepeatedKey(e)) answerAmounts(loose.closest('[data-amounts]'), { asCalculated: true });
    return true;
  }
  const cell = e.target.closest?.('[data-cell]');
  if (cell && e.key === 'Escape') {
    if (clearSelection(cell.closest('[data-dock]'))) return true;
    if (revert(cell)) onInput({ target: entryOf(cell) }); else toggleTable();
    return true;
  }
  if (cell) return grid.onGridKey(e, cell); // a key that changes rows raises recto:taken
  if (e.key === 'Enter' && e.target.matches?.('[name=last_page_not_needed]')) { confirm(e.target.closest('[data-hold]')); return true; }
  if (e.key === 'Enter' && e.target.matches?.('[data-table], [data-hold], [data-difference-in]')) { confirm(e.target); return true; }
  if (['ArrowDown', 'ArrowUp'].includes(e.key) && e.target.matches?.('[data-difference-in]')) { switchReading(e.target); return true; }
  if (e.key === 'Enter' && !e.isTrusted && e.target === approve()) { approveAll(); return true; } // a deferred key presses no button
  if (e.key === 'Enter' && e.target.matches?.('.before, [name=acknowledge], [name=remember_buyer], [data-overrule]')) { goOn(); return true; }
  if (e.target.matches?.('textarea') && (e.shiftKey || e.key.startsWith('Arrow'))) return false; // they edit the lines of JSON
  const at = e.target.matches?.('[data-entry]') && rowAt(e.target);
  return Boolean(at && keys[e.key] && !e.altKey && !e.ctrlKey && !e.metaKey) && keys[e.key](e, at) !== false;
}

function onSubmit(e) {
  if (e.target !== desk) return;
  const dialog = desk.querySelector('dialog[open]');
  if (dialog && !dialog.contains(e.submitter)) { e.preventDefault(); return; } // a key in a dialog never approves
  const whole = answerOf(e.submitter, desk);
  e.preventDefault();
  if (waits()) return;
  const form = new FormData(desk, e.submitter);
  dialog?.close();
  if (whole) { saveAndDecide(...whole, e.submitter.textContent.trim()); return; }
  switch (e.submitter?.value) {
    case 'skip': later.add(desk.dataset.doc); goNext(); break;
    case 'reject': saveAndDecide('reject', { reason: form.get('reason'), note: form.get('note') }); break;
    case 'assign': saveAndDecide('assign', { to: form.get('to'), note: form.get('assign_note') }); break;
    case 'tag': addTags(desk, ask).then((done) => { if (done) goOn(); }); break;
    case 'type': retype(desk, { ask, show: (found) => show(found, Number(desk.dataset.left)) }); break;
    default: approveAll();
  }
}

function onInput(e) {
  const loose = e.target.closest('[data-loose]');
  if (loose) { loose.dataset.seen = ''; ask(''); note(); }
  if (e.target.matches('[data-overrule]')) note();
  const at = e.target.matches('[data-entry]') && rowAt(e.target);
  if (!at) return;
  ask('');
  if (e.type === 'input') typedIn(at);
  note();
}

let fresh = null; // value into which somebody clicks who was elsewhere

function onClick(e) {
  if (e.detail) acted = e.timeStamp; // a pointer's: a key that pressed something has its own time
  if (fresh === e.target && fresh.selectionStart === fresh.selectionEnd) fresh.select(); // typing replaces it
  const chip = chipOfValue(desk, e.target.closest('[data-reading]'));
  if (chip) takeReading(rowAt(chip), chip);
  const difference = e.target.closest('[data-take-other]')?.closest('[data-difference-in]');
  if (difference) { switchReading(difference); focus(difference); }
  const tag = e.target.closest('[data-remove-tag]');
  if (tag) { e.preventDefault(); removeTag(desk, tag.value, ask); }
  const to = e.target.closest('[data-to]')?.dataset.to;
  const row = to && rowsOf(desk).find((one) => one.dataset.item === to);
  if (row) { e.target.closest('[data-add-amount]')?.removeAttribute('open'); focus(row); }
  const amounts = e.target.closest('[data-confirm-amounts]')?.closest('[data-amounts]');
  if (amounts) answerAmounts(amounts, { parts: [...amounts.querySelectorAll('[data-check]')], asCalculated: true });
  const payee = e.target.closest('[data-payee]');
  if (payee) { choosePayee(desk, payee); claims.edited(); note(); goOn(); }
  const wording = e.target.closest('[data-wording]');
  if (e.target.closest('[data-wording-unchanged]')) confirmWording(wording);
  if (e.target.closest('[data-other-amount]')) offerAmounts(desk);
  const method = e.target.closest('[data-method]');
  if (method) { chooseMethod(desk, method.ariaPressed === 'true' ? '' : method.dataset.method); claims.edited(); note(); focus(wording); }
  if (e.target.closest('[data-toggle-area]') && e.detail < 2) toggleArea(desk, e.target.closest('[data-area]')); // a double click would undo the choice
  if (e.target.closest('[data-undo]')) takeBack(say);
  if (e.target.closest('[data-discard-draft]')) discardDraft();
  const cancel = e.target.closest('[data-desk] a[data-cancel]');
  if (cancel) { e.preventDefault(); discardDraft(cancel.href); }
  if (e.target.closest('[data-open-table]')) toggleTable(e.target.closest('[data-table]'));
  if (e.target.closest('[data-close-table]')) toggleTable();
}

// stillWaits reports whether an approved document waits for more than a second approval.
const stillWaits = (record) => (record?.review_reasons ?? []).some(({ code }) => code !== 'second_approval');

// isInterrupted reports whether an approved document still needs its reviewer because a language model answered first.
const isInterrupted = ({ entry, body }) => body?.revision > entry.body.revision + 1 && stillWaits(body);

// hasOpenQuestion reports whether a document has a question that no approval answers.
function hasOpenQuestion(record) {
  const questions = ['duplicate', 'missing_invoice', 'new_account', 'expired_account', 'rejected_account', 'rule_failed', 'contradicted_entry'];
  return (record?.review_reasons ?? []).some(({ code }) => questions.includes(code));
}

// hear takes what became of a decision.
async function hear(news) {
  if (news?.ok === false && news.status !== 409) refused.add(news.entry.id);
  showSaved();
  if (!news) return;
  const isShown = news.entry?.id === desk.dataset.doc;
  if (isShown) [applied, outcome] = [news.ok === true, news];
  const reason = news.body?.error?.message ?? '';
  if (isQuestionChanged(news)) {
    remember(null);
    await outbox.chosen(news.entry);
    if (!waits() || !isShown) ask(text('js.question_returned', news.entry.name)); // sent by an earlier page
  } else if (news.status === 409) {
    const said = await settle(news.entry, reason);
    if (said) ask(said);
  } else if (news.ok === false) {
    await drafts.putBack(news.entry);
    if (!stays() && !(isShown && news.entry.isAwaited)) { // a message on the form would disappear with the form
      await queue.again(news.entry.id, wishOf(desk));
      await showRefusal(news.entry, reason);
    }
    ask(text('js.refused', news.entry.name, reason));
  } else if (news.entry.path === 'review' && !stays()) {
    const hasConflict = news.body?.result?.holds?.some((hold) => hold.code === 'totals_conflict' && !hold.cleared_by);
    if (hasConflict || isInterrupted(news)) {
      ask(hasConflict ? text('js.totals_returned', news.entry.name) : text('js.late_returned', news.entry.name));
      await queue.again(news.entry.id, wishOf(desk));
    } else if (hasOpenQuestion(news.body) && !news.entry.needsColleague) {
      await queue.again(news.entry.id, wishOf(desk));
      ask(text('js.question_returned', news.entry.name));
    } else if (stillWaits(news.body)) {
      ask(text('js.still_waits', news.entry.name));
    }
    recordContradictions(news.entry, news.body);
    if (news.entry.id !== desk.dataset.doc) showContradictions(desk.dataset.doc);
    tellLearned(news.entry, () => desk);
  }
}

export function startDesk() {
  // What a key did is done: its character must neither press nor fill what has the focus now.
  let taken = false;
  document.addEventListener('keydown', (e) => { acted = e.timeStamp; }, true); // also of a key that answers a question
  document.addEventListener('keydown', (e) => {
    taken = !e.isComposing && desk.isConnected && !document.querySelector('dialog[open]') && onKey(e);
    if (taken) e.preventDefault();
  });
  document.addEventListener('keypress', (e) => { if (taken) e.preventDefault(); });
  guardClicks();
  document.addEventListener('submit', onSubmit);
  for (const kind of ['input', 'recto:taken']) document.addEventListener(kind, onInput);
  document.addEventListener('mousedown', (e) => {
    fresh = e.target.matches('input[data-entry]') && document.activeElement !== e.target ? e.target : null;
  });
  document.addEventListener('mousedown', keepFocus);
  // Alternatives stay open when the focus leaves: closing them would move the target of a click between press and release.
  document.addEventListener('focusin', (e) => e.target.closest?.('.sure-row')?.classList.add('visited'));
  document.addEventListener('click', onClick);
  document.addEventListener('recto:outdated', () => followModel(true));
  askBeforeLeaving(() => outbox.pending().length > 0 || hasUnsaved());
  addEventListener('pagehide', () => { if (!stays() || claims.wanted()) queue.leave(desk.dataset.doc); });
  for (const kind of ['input', 'recto:taken']) document.addEventListener(kind, claims.edited);
  for (const kind of ['keydown', 'pointerdown', 'pointermove', 'wheel']) document.addEventListener(kind, claims.busy, { passive: true });
  outbox.onSent((news) => { heard = heard.catch(() => {}).then(() => hear(news)); });
  onSessionChange(() => { showSaved(); if (!isSignedOut()) outbox.back(); });
  // The line is back: what waits is sent, and pictures that did not come are asked for again.
  onEvent((event) => {
    const isNewer = event.kind === 'revision' && event.id === desk.dataset.doc && event.revision > Number(desk.dataset.revision);
    if ((isNewer && !('decidedNow' in desk.dataset)) || (event.kind === 'hello' && awaitsModel())) followModel();
    if (event.kind !== 'hello') return;
    outbox.back();
    for (const img of desk.querySelectorAll('img[src]')) if (img.complete && !img.naturalWidth) img.src = img.getAttribute('src');
    startPictures(desk);
  });
  outbox.resume(document.querySelector('[data-desk]').dataset.user);
  begin();
}
