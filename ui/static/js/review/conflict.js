// Shows a decision that the node has refused. The decision stays in the outbox until the reviewer has answered.
import { whenClosed } from '../dialogs.js';
import { text } from '../texts.js';
import { lastOne, remember } from '../undo.js';
import { hasNewQuestion, hasOtherType, listDifferences, rebase } from './differences.js';
import * as drafts from './drafts.js';
import * as outbox from './outbox.js';
import * as queue from './queue.js';
import { wishOf } from './way.js';

// cell has the head of its column with it, which a phone shows beside it.
function cell(value, head) {
  const td = document.createElement('td');
  td.textContent = value || '–';
  td.dataset.label = head.textContent;
  return td;
}

/**
 * Fills the table of a dialog that compares stored values with the reviewer's.
 * @param {HTMLDialogElement} dialog
 * @param {string[][]} lines each has a title and the two contents
 */
export function showComparison(dialog, lines) {
  const [, ...heads] = dialog.querySelectorAll('thead th');
  dialog.querySelector('tbody').replaceChildren(...lines.map(([title, ...contents]) => {
    const line = document.createElement('tr');
    const head = Object.assign(document.createElement('th'), { scope: 'row', textContent: title });
    line.append(head, ...contents.map((content, i) => cell(content, heads[i])));
    return line;
  }));
}

/**
 * Shows a decision that met a conflict, and carries out the reviewer's choice.
 * @param {Object} entry the decision in the outbox
 * @param {string} reason the node's error message
 * @returns {Promise<string>} a message for the review screen, or ''
 */
export async function settle(entry, reason) {
  const answer = await fetch(`/api/v1/documents/${entry.id}/revisions`).catch(() => null);
  const revisions = answer?.ok ? await answer.json().catch(() => null) : null;
  if (!revisions && ![403, 404, 410].includes(answer?.status)) { outbox.again(entry); return ''; }
  if (lastOne()?.id === entry.id) remember(null); // Undo would revert the other decision
  const now = revisions?.at(-1);
  const seen = revisions?.find((record) => record.revision === entry.body.revision);
  const isRejected = now?.state === 'failed' && now.reason?.detail === 'rejected' && !now.replaced;
  let message = '';
  if (isRejected && entry.path === 'review') message = await offerReopening(entry, now);
  else if (seen && seen !== now) message = await choose({ entry, seen, now });
  else await showRefusal(entry, reason);
  await outbox.chosen(entry);
  return message;
}

/**
 * Shows why a decision was refused, and keeps the reviewer's entries as a draft.
 * @param {Object} entry
 * @param {string} reason
 * @returns {Promise<void>}
 */
export async function showRefusal(entry, reason) {
  await drafts.putBack(entry);
  const dialog = document.querySelector('[data-not-saved]');
  dialog.querySelector('h2').textContent = text('js.not_saved', entry.name);
  dialog.querySelector('p').textContent = reason;
  await showModal(dialog);
}

// authorOf names who made a revision. The ID of a key would mean nothing to a reviewer.
export const authorOf = ({ by }) => (by.startsWith('key:') ? text('js.by_api_key') : by.replace(/^\w+:/, ''));

// showModal shows a dialog, and returns the value of the button that closed it.
export async function showModal(dialog) {
  const closed = whenClosed(dialog);
  dialog.returnValue = '';
  dialog.showModal();
  dialog.querySelector('h2').focus(); // an Enter that was meant for the next document must not answer
  await closed;
  return dialog.returnValue;
}

// offerReopening says who has rejected the document and why. A rejected document cannot be approved, so the reviewer
// can only accept the rejection, or reopen the document with the entries as a draft.
async function offerReopening(entry, now) {
  const dialog = document.querySelector('[data-rejected]');
  const { code, note } = now.reason.rejection ?? {};
  dialog.querySelector('h2').textContent = text('js.rejected', authorOf(now), entry.name);
  for (const reason of dialog.querySelectorAll('[data-rejection]')) reason.hidden = reason.dataset.rejection !== code;
  dialog.querySelector('[data-rejection-note]').textContent = code ? note ?? '' : now.reason.message;
  if (await showModal(dialog) !== 'reopen') return '';
  await drafts.putBack(entry);
  const answer = await fetch(`/api/v1/documents/${entry.id}/reopen`, {
    method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ revision: now.revision, once: outbox.name() }),
  }).catch(() => null);
  if (!answer?.ok) return text('js.not_reopened', entry.name, (await answer?.json().catch(() => null))?.error?.message ?? text('js.network_away'));
  await drafts.putBack(entry, (await answer.json().catch(() => null))?.revision);
  const desk = document.querySelector('[data-desk]');
  if ('stay' in desk.dataset) return ''; // the page shows the document's new state
  await queue.again(entry.id, wishOf(desk));
  return text('js.reopened', entry.name);
}

/**
 * Reports whether a refused decision can be applied to the stored revision without another review.
 * @param {import('./differences.js').Conflict} conflict
 * @returns {boolean}
 */
function canResend(conflict) {
  switch (conflict.entry.path) {
    case 'review': return !hasOtherType(conflict) && !hasNewQuestion(conflict);
    case 'assign': return conflict.now.state === 'review';
    default: return conflict.entry.path === 'reject';
  }
}

/**
 * Shows both decisions, and carries out the reviewer's choice.
 * @param {import('./differences.js').Conflict} conflict
 * @returns {Promise<string>} a message for the review screen, or ''
 */
async function choose(conflict) {
  const { entry, now } = conflict;
  const dialog = document.querySelector('[data-both]');
  dialog.querySelector('h2').textContent = text('js.both', authorOf(now), entry.name);
  showComparison(dialog, listDifferences(conflict));
  const isEditable = ['review', 'done', 'held'].includes(now.state);
  const offer = canResend(conflict) ? 'mine' : 'again';
  for (const part of dialog.querySelectorAll('[data-offer]')) part.hidden = !isEditable || part.dataset.offer !== offer;

  const choice = await showModal(dialog);
  const desk = document.querySelector('[data-desk]');
  if (choice === 'mine') {
    remember({ id: entry.id, path: entry.path, revision: now.revision + 1, wish: wishOf(desk) });
    await outbox.add({ ...entry, body: { ...rebase(conflict), once: outbox.name() } });
  }
  if (choice === 'again' || !isEditable) await drafts.putBack(entry, choice === 'again' ? now.revision : undefined);
  if (choice !== 'again' || 'stay' in desk.dataset) return '';
  await queue.again(entry.id, wishOf(desk));
  return text('js.conflict_returns', entry.name);
}
