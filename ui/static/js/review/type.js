// "This is a …": a document is read as another type, at once, and stays on the desk.
import { text } from '../texts.js';
import { remember } from '../undo.js';
import * as drafts from './drafts.js';
import { name } from './outbox.js';
import { load } from './queue.js';
import { wishOf } from './way.js';

const choice = (desk) => desk.querySelector('[data-type-choice] select');

// startType offers to read a document as the type that somebody chooses. With the mouse that is said at once;
// by keys one passes by other types, so that Enter says it.
export function startType(desk) {
  const select = choice(desk);
  const button = desk.querySelector('[data-retype]');
  const was = select.value;
  let pointed = false;
  button.hidden = true;
  select.addEventListener('pointerdown', () => { pointed = true; });
  select.addEventListener('keydown', (e) => {
    pointed = false;
    if (e.key !== 'Enter' || e.ctrlKey || e.metaKey) return;
    e.preventDefault();
    e.stopPropagation();
    if (select.value !== was) desk.requestSubmit(button);
  });
  select.addEventListener('change', () => {
    button.hidden = select.value === was;
    if (pointed && !button.hidden) desk.requestSubmit(button);
  });
}

// retype has a document read as the chosen type, and shows it again.
export async function retype(desk, { ask, show }) {
  const { doc: id, revision } = desk.dataset;
  desk.classList.add('waits');
  const answer = await fetch(`/api/v1/documents/${id}/review`, {
    method: 'POST', headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ type: choice(desk).value, seen: [], revision: Number(revision), once: name() }),
  }).catch(() => null);
  if (answer?.ok) {
    const stored = await answer.clone().json();
    remember({ id, revision: stored.revision, wish: wishOf(desk) });
    await drafts.save(desk, stored.revision);
  }
  if (answer?.ok && 'stay' in desk.dataset) { location.reload(); return; }
  const found = answer?.ok ? await load(id, wishOf(desk)).catch(() => null) : null;
  desk.classList.remove('waits');
  if (found) { show(found); return; }
  const said = await answer?.json().catch(() => null);
  ask(said?.error?.message ?? text('js.network_away'));
}
