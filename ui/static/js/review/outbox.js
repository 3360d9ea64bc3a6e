// What a person decided is sent until the node has it. It is kept in the browser
// (IndexedDB) from the moment it was decided, so that neither a reload nor a broken
// line loses it, and each request has a name, so that sending it twice changes nothing.
import { isSignedOut, promptSignIn, reportUnauthorized } from '../session.js';
import { afterPaint } from './paint.js';

const listeners = new Set();
const waiting = new Map(); // name to entry
const since = new Map(); // name to when it was decided
const asked = new Set(); // names of those that somebody else was faster with: the person chooses, and a reload asks again
const decisions = new Map(); // document to when it was decided, and when the node had that, by performance.now()
let timer = 0;
let busy = false;
let tries = 0;

// requestTimeout is how long the review screen waits for a response before it repeats the request, in ms.
export const requestTimeout = 20000;

// onSent calls f with what became of an entry: {entry, ok, status, body}, or with
// nothing when only the number of those that wait has changed.
export const onSent = (f) => listeners.add(f);
export const pending = () => [...waiting.values()];
const toSend = () => pending().filter((entry) => !asked.has(entry.body.once));
const tell = (news) => { for (const f of listeners) f(news); };

// name makes a random name. No randomUUID: over plain HTTP there is none.
export const name = () => [...crypto.getRandomValues(new Uint8Array(12))].map((b) => b.toString(16).padStart(2, '0')).join('');

let opening;
function store() {
  opening ??= new Promise((done) => {
    const ask = indexedDB.open('recto-review', 1);
    ask.onupgradeneeded = () => { ask.result.createObjectStore('sent'); ask.result.createObjectStore('typed'); };
    ask.onsuccess = () => done(ask.result);
    ask.onerror = () => done(null); // forbidden here: memory has it as long as the page is open
  });
  return opening;
}

// Browser storage is only a safety net, and it can fail or stall, for example on a full or busy disk. Neither may stop
// the review. A stalled write still completes later, and a decision that is sent again changes nothing.
const storageTimeout = 5000; // ms
const withTimeout = (promise) => Promise.race([promise, new Promise((done) => { setTimeout(done, storageTimeout); })]);
const read = (where, act) => transact(where, 'readonly', act).catch(() => undefined);
const write = (where, act) => withTimeout(transact(where, 'readwrite', act).catch(() => undefined));

async function transact(where, mode, act) {
  const db = await store();
  if (!db) return undefined;
  return new Promise((done) => {
    const work = db.transaction(where, mode);
    const ask = act(work.objectStore(where));
    if (mode === 'readwrite') work.commit(); // by itself it waits for an answer, and a page that is left gets none
    work.oncomplete = () => done(ask?.result);
    work.onerror = () => done(undefined);
    work.onabort = () => done(undefined);
  });
}

// keep remembers what was typed on a document, and kept gives it back; null forgets.
export const keep = (key, value) => write('typed', (s) => (value === null ? s.delete(key) : s.put(value, key)));
export const kept = (key) => read('typed', (s) => s.get(key));

// add takes a decision: {id, path, body}. It answers once it is kept.
export async function add(entry) {
  waiting.set(entry.body.once, entry);
  since.set(entry.body.once, performance.now());
  decisions.set(entry.id, { made: performance.now(), heard: Infinity });
  tell();
  if (isSignedOut()) promptSignIn();
  const done = write('sent', (s) => s.put(entry, entry.body.once));
  afterPaint().then(() => soon(0));
  await done;
}

// late counts the decisions that have waited longer than some milliseconds; those of an earlier page have.
export const late = (ms) => pending().filter((entry) => !(performance.now() - since.get(entry.body.once) < ms)).length;

async function drop(entry) {
  for (const all of [waiting, since, asked]) all.delete(entry.body.once);
  await write('sent', (s) => s.delete(entry.body.once));
}

// chosen ends the question about an entry, and again sends it once more.
export async function chosen(entry) { await drop(entry); tell(); }
export function again(entry) { asked.delete(entry.body.once); soon(); }

// resume takes up what an earlier page of this person left; what others left waits for them.
let resumed = Promise.resolve();
export function resume(user) {
  resumed = withTimeout(read('sent', (s) => s.getAll()).then((left) => {
    for (const entry of left ?? []) if (entry.user === user) { waiting.set(entry.body.once, entry); decisions.set(entry.id, { made: 0, heard: Infinity }); }
    if (waiting.size) { tell(); soon(0); }
  }));
}

// unheard counts the decisions that an answer of the node, asked for and given at these times, cannot hold, and those
// that it may not hold: they were on their way.
export function unheard(asked, given) {
  const all = [...decisions.values()];
  return { surely: all.filter((one) => one.made > given).length, perhaps: all.filter((one) => one.heard > asked).length };
}

// decided names the documents whose decision the node does not have yet: nobody decides on them again.
export async function decided() {
  await resumed;
  return pending().map((entry) => entry.id);
}

// soon sends what waits, after a while that grows with each failure up to half a minute.
export function soon(delay = Math.min(30, 2 ** tries) * 1000) {
  clearTimeout(timer);
  timer = setTimeout(() => { timer = 0; send(); }, delay);
}

// empty waits until all is sent.
export const empty = () => new Promise((done) => {
  const look = () => { if (!waiting.size) { listeners.delete(look); done(); } };
  listeners.add(look);
  look();
});

/**
 * Waits until the node has every decision, or until an attempt to send one has failed.
 * @returns {Promise<boolean>} whether the node has every decision
 */
export const delivered = () => new Promise((done) => {
  const check = () => { if (!waiting.size || tries > 0) { listeners.delete(check); done(!waiting.size); } };
  listeners.add(check);
  check();
});

async function send() {
  if (busy || isSignedOut()) return; // back is called after signing in
  busy = true;
  try {
    for (const entry of toSend()) {
      const requestedAt = performance.now();
      const answer = await post(entry);
      if (!answer || answer.status >= 500 || answer.status === 429) { tries++; soon(); tell(); return; }
      tries = 0;
      if (answer.status === 401) { reportUnauthorized(requestedAt); soon(0); return; }
      const body = await answer.json().catch(() => null);
      if (!answer.ok && body === null) { tries++; soon(); return; } // not the node's own words: a proxy's
      if (answer.ok && decisions.has(entry.id)) decisions.get(entry.id).heard = performance.now(); else decisions.delete(entry.id);
      if (answer.status === 409) asked.add(entry.body.once); else await drop(entry);
      tell({ entry, ok: answer.ok, status: answer.status, body });
    }
  } finally { busy = false; }
  if (toSend().length && !timer) soon(0);
}

async function post({ id, path, body }) {
  try {
    return await fetch(`/api/v1/documents/${id}/${path}`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body), signal: AbortSignal.timeout(requestTimeout) });
  } catch { return null; } // no line, or no node
}

// back is called when the node answers again: what waits is sent without further patience.
export function back() { tries = 0; if (waiting.size) soon(0); }
addEventListener('online', back);
