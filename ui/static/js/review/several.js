// A file in which another document may begin: a question with three answers. None of them is under
// Enter, which goes on and leaves the pages together.
import { panelOf } from './panel.js';

const question = (desk) => panelOf(desk).querySelector('[data-several]');

// isWhole says whether somebody answered that the file is one document.
export const isWhole = (desk) => question(desk)?.dataset.answered === 'one';

// unanswered gives the question as long as nobody looked at it.
export function unanswered(desk) {
  const asked = question(desk);
  return asked && !('seen' in asked.dataset) && !asked.dataset.answered ? asked : null;
}

// setWhole notes that the file is one document, or takes that back.
export function setWhole(desk, yes) {
  const asked = question(desk);
  if (!asked) return;
  asked.toggleAttribute('data-seen', yes);
  if (yes) asked.dataset.answered = 'one'; else delete asked.dataset.answered;
  asked.querySelector('[data-answer=one]').setAttribute('aria-pressed', String(yes));
}

// cutAsAsked gives the documents into which the file falls where another one may begin.
export function cutAsAsked(desk) {
  const begins = question(desk).dataset.several.split(' ').map(Number);
  const documents = [{ pages: [], confidence: 1 }];
  for (const sheet of desk.querySelectorAll('.sheet')) {
    const page = Number(sheet.dataset.page);
    if (begins.includes(page) && documents.at(-1).pages.length) documents.push({ pages: [], confidence: 1 });
    documents.at(-1).pages.push(page);
  }
  return documents;
}

const keys = { 1: 'cut', 2: 'one', 3: 'look' };

// answerOf gives the answer that a key or a click means; undefined: none.
export function answerOf(e) {
  if (e.type === 'click') return e.target.closest('[data-answer]')?.dataset.answer;
  return e.target.closest?.('[data-several]') && !e.ctrlKey && !e.metaKey && !e.altKey ? keys[e.key] : undefined;
}
