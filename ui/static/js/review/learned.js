// What Recto learned from the last document: a message over the page image, for some seconds.
import { text } from '../texts.js';

const shown = 7000; // ms
let line = '';
let until = 0;

// sentence says the most telling thing that was learned; nothing: ''.
function sentence({ vendor, day_first: dayFirst, labels = [], places = [] }) {
  if (!vendor && !labels.length) return '';
  if (labels.length) {
    const { label, title } = labels.reduce((a, b) => (b.label.length > a.label.length ? b : a)); // a currency says little
    return text('js.learned_label', label, title);
  }
  if (places.length) return text('js.learned_place', places[0], vendor);
  if (dayFirst !== undefined) return text(dayFirst ? 'js.learned_day' : 'js.learned_month', vendor);
  return ''; // that a supplier is new is no news on the first days
}

// showLearned puts the line on a desk that came meanwhile.
export function showLearned(desk) {
  const at = desk.querySelector('[data-learned]');
  at.textContent = performance.now() < until ? line : '';
}

// tellLearned asks what a decision taught, and says it on the desk that is shown then.
export async function tellLearned({ id, name }, desk) {
  const answer = await fetch(`/api/v1/documents/${id}/learned`).catch(() => null);
  if (!answer?.ok) return;
  const said = sentence(await answer.json());
  if (!said) return;
  line = text('js.learned_from', name, said);
  until = performance.now() + shown;
  showLearned(desk());
  setTimeout(() => showLearned(desk()), shown + 50);
}
