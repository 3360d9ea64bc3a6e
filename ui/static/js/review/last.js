// Undo: it applies to the last action of this tab, also after a reload and when nothing waits any more.
import { text } from '../texts.js';
import { lastOne, remember, rememberResult } from '../undo.js';
import { showContradictions } from './contradictions.js';
import { name, onSent, pending } from './outbox.js';
import { addressOf, carryLater } from './way.js';

export { lastOne, remember };

// A decision is remembered before the node has it. Its response has the revision that it really created.
onSent((news) => {
  const last = lastOne();
  if (news?.ok && last?.id === news.entry.id && last.path === news.entry.path) remember({ ...last, revision: news.body?.revision });
});

const pause = (ms) => new Promise((done) => { setTimeout(done, ms); });

// readAgain waits while a file whose pages were put together again is being read.
async function readAgain(id) {
  for (let i = 0; i < 60; i++) {
    const answer = await fetch(`/api/v1/documents/${id}`).catch(() => null);
    if (answer?.ok && ['review', 'done', 'held', 'failed'].includes((await answer.json()).state)) return;
    await pause(500);
  }
}

// undoSplit joins the parts of a file again, and opens it.
async function undoSplit(last, say) {
  const answer = await fetch(`/api/v1/documents/${last.id}/split`, {
    method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ once: name(), undo: true }),
  }).catch(() => null);
  if (!answer?.ok) { say(text('js.not_back')); return; }
  remember(null);
  await readAgain(last.id);
  location.assign(addressOf(last.id, last.wish ?? {}));
}

// undoChanges undoes an action on one or several documents. It opens a single document again, and otherwise reports
// what was undone and what was not.
async function undoChanges(last, say) {
  const body = new URLSearchParams(last.form ?? { id: last.id, [`revision.${last.id}`]: last.revision });
  const answer = await fetch('/many/undo', { method: 'POST', headers: { Accept: 'text/html' }, body }).catch(() => null);
  const page = new DOMParser().parseFromString(await answer?.text().catch(() => '') ?? '', 'text/html');
  const result = page.querySelector('[data-bulk-result]');
  if (!result) { say(page.querySelector('main h1 + p')?.textContent ?? text('js.bulk_failed')); return; } // it may be tried again
  const refusals = [...result.querySelectorAll('[data-refused]')].map((item) => item.textContent);
  if (!last.form && !refusals.length) {
    remember(null);
    location.assign(addressOf(last.id, last.wish ?? {}));
    return;
  }
  if (last.form || !result.querySelector('[data-bulk-undo]')) rememberResult(page);
  say([`${result.querySelector('h1').textContent}.`, ...refusals].join(' '));
  const shownInList = !document.dispatchEvent(new CustomEvent('recto:undone', { detail: page, cancelable: true }));
  if (shownInList) say('');
  const open = document.querySelector('[data-desk]')?.dataset.doc;
  if (body.getAll('id').includes(open) && !result.querySelector(`[data-refused="${open}"]`)) location.reload();
}

let undoing = false;

// takeBack undoes the last action. say receives the progress and the outcome.
export async function takeBack(say) {
  if (undoing || !lastOne()) return;
  undoing = true;
  try {
    say(text('js.taking_back'));
    while (pending().some((entry) => entry.id === lastOne()?.id)) await pause(50);
    const last = lastOne();
    if (last) await (last.path === 'split' ? undoSplit : undoChanges)(last, say);
  } finally {
    undoing = false;
  }
}

// startListUndo lets the inbox and the document list undo the last action.
export function startListUndo() {
  const button = document.querySelector('[data-list-undo]');
  const said = document.querySelector('[data-said]');
  const act = () => takeBack((what) => { said.textContent = what; });
  const update = () => { button.hidden = !lastOne(); };
  update();
  document.addEventListener('recto:action', update);
  addEventListener('pageshow', update);
  button.addEventListener('click', act);
  document.addEventListener('keydown', (e) => {
    if (e.key.toLowerCase() !== 'z' || !(e.ctrlKey || e.metaKey) || e.target.matches('input:not([type=checkbox]), dialog *')) return;
    e.preventDefault();
    act();
  });
}

// startQueue prepares the inbox.
export function startQueue() {
  showContradictions();
  // The forms are replaced whenever the filter or the inbox changes.
  document.addEventListener('submit', (e) => { if (e.target.matches('[method=post][action="/review"]')) carryLater([e.target]); });
}
