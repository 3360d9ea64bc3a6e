// What a person answers about a document as a whole: whether it came before, and whether its account is right.
import { text } from '../texts.js';
import { sayAt } from './objection.js';
import { isRepeatedKey } from './repeat.js';
import { changed, rowsOf } from './rows.js';

// ends says whether an answer settles a document, whatever else is open.
export const ends = ({ answer }) => ['same', 'missing', 'book', 'file', 'fraud'].includes(answer);

// answerOf returns the path below the document in the API, and the body, that a button stands for; null for other buttons.
export function answerOf(button, desk) {
  if (!button?.dataset.answers) return null;
  const [answer, of] = button.value.split(' ');
  const asked = desk.querySelector('[name=asked]')?.value;
  return [button.dataset.answers, { answer, ...(of && { of }), ...(asked && { asked }) }];
}

/**
 * Marks the questions about values that the reviewer has changed. The node evaluates these questions again.
 * @param {HTMLElement} desk
 */
export function markEditedQuestions(desk) {
  for (const question of desk.querySelectorAll('[data-depends-on]')) {
    const names = question.dataset.dependsOn.split(' ');
    const isEdited = rowsOf(desk).some((row) => names.includes(row.dataset.item) && changed(row));
    question.toggleAttribute('data-edited', isEdited);
    question.querySelector('[data-question-edited]').hidden = !isEdited;
  }
}

// 1, 2 and 3 press the buttons of the question whether a document came before, unless somebody types or another question is open.
document.addEventListener('keydown', (e) => {
  if (!'123'.includes(e.key) || e.ctrlKey || e.altKey || e.metaKey || e.target.closest?.('input, textarea, select, [data-loose], dialog')) return;
  const button = document.querySelector('[data-desk] [data-before]')?.querySelectorAll('[data-answers]')[e.key - 1];
  if (!button) return;
  e.preventDefault();
  e.stopPropagation(); // elsewhere these keys set the size of the pages
  if (e.target.closest?.('[data-account]')) button.closest('[data-before]').focus(); // its answers may be out of sight
  else if (!isRepeatedKey(e)) button.click();
}, true);

// Enter behind the name of who confirmed an account approves nothing: it leads to the answers.
document.addEventListener('keydown', (e) => {
  if (e.key !== 'Enter' || !e.target.matches?.('[data-desk] [name=asked]')) return;
  e.preventDefault();
  e.target.closest('.before').querySelector('[data-answers]').focus();
});

// Who vouches for an account has asked somebody: without a name nothing is sent.
document.addEventListener('click', (e) => {
  const button = e.target.closest?.('[data-answers=bank-account][value=right]');
  const name = button?.closest('.before').querySelector('[name=asked]');
  if (!name || name.value.trim()) return;
  e.preventDefault();
  name.focus();
  sayAt(button.closest('[data-desk]'), text('js.account_asked'));
});
