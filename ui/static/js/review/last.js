// The last decision of this tab can be taken back, also after a reload and when nothing
// waits any more.
import { text } from '../texts.js';
import { showContradictions } from './contradictions.js';
import { name, pending } from './outbox.js';
import { addressOf, carryLater, parseFilter } from './way.js';

const key = 'recto-last';

// remember keeps what was decided last: {id, path, wish}.
export function remember(decision) { try { sessionStorage.setItem(key, JSON.stringify(decision)); } catch { /* forbidden here: there is no way back after a reload */ } }
export function lastOne() { try { return JSON.parse(sessionStorage.getItem(key)); } catch { return null; } }

const pause = (ms) => new Promise((done) => { setTimeout(done, ms); });

// readAgain waits while a file whose pages were put together again is being read.
async function readAgain(id) {
  for (let i = 0; i < 60; i++) {
    const answer = await fetch(`/api/v1/documents/${id}`).catch(() => null);
    if (answer?.ok && ['review', 'done', 'held', 'failed'].includes((await answer.json()).state)) return;
    await pause(500);
  }
}

// takeBack opens the last document again. say is told how it goes.
export async function takeBack(say) {
  const last = lastOne();
  if (!last?.id) return;
  say(text('js.taking_back'));
  while (pending().some((entry) => entry.id === last.id)) await pause(50);
  const cut = last.path === 'parts';
  const answer = await fetch(`/api/v1/documents/${last.id}/${cut ? 'parts' : 'reopen'}`, {
    method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ once: name(), ...(cut && { undo: true }) }),
  }).catch(() => null);
  if (!answer?.ok) { say(text('js.not_back')); return; }
  try { sessionStorage.removeItem(key); } catch { /* as above */ }
  if (cut) await readAgain(last.id);
  location.assign(addressOf(last.id, last.wish ?? {}));
}

// startQueue lets the page of what waits take the last decision back.
export function startQueue() {
  const button = document.querySelector('[data-undo]');
  const said = document.querySelector('[data-said]');
  const act = () => takeBack((what) => { said.textContent = what; });
  button.hidden = !lastOne();
  showContradictions();
  button.addEventListener('click', act);
  // The forms are replaced whenever the filter or the inbox changes.
  document.addEventListener('submit', (e) => { if (e.target.matches('[method=post][action="/review"]')) carryLater([e.target]); });
  document.addEventListener('keydown', (e) => { if (e.key.toLowerCase() === 'z' && (e.ctrlKey || e.metaKey) && !e.target.matches('input:not([type=checkbox])')) { e.preventDefault(); act(); } });
}

// startStack has a cut remembered, as any decision.
export function startStack() {
  const form = document.querySelector('[data-stack-page] form');
  carryLater([form]);
  for (const kind of ['keydown', 'keypress']) form.addEventListener(kind, (e) => { if (e.key === 'Enter' && e.target.matches('[name=begin]')) e.preventDefault(); }); // nothing is cut by it
  form.addEventListener('submit', (e) => {
    const said = new FormData(form, e.submitter);
    if (!said.get('do')) remember({ id: location.pathname.split('/')[2], path: 'parts', wish: parseFilter(said.get('filter')) });
  });
}
