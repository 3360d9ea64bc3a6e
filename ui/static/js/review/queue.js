// The documents after this one: claimed, fetched as the server renders them, with
// their pictures, while a person works on the one before.
import { onEvent } from '../live.js';
import { reportUnauthorized, whenSignedIn } from '../session.js';
import { decided, requestTimeout, unheard } from './outbox.js';
import { afterPaint } from './paint.js';
import { addresses, forget, place, prefetchHeader, shown } from './pictures.js';
import { prepareDocument } from './prepare.js';
import { addressOf, asked, later } from './way.js';

const ahead = []; // {id, desk, picture, address, since, given}
const broken = new Set(); // that cannot be shown
let filling = null;
let at = {}; // where the person is: {current, wish}

// load fetches a document, with the picture of its first page. Call reportShown when a prefetched document is displayed.
export async function load(id, wish, prefetch = false) {
  const since = performance.now();
  const answer = await fetch(addressOf(id, wish), { headers: { Accept: 'text/html', ...(prefetch ? prefetchHeader : {}) } });
  if (!answer.ok || answer.redirected) return null;
  const desk = new DOMParser().parseFromString(await answer.text(), 'text/html').querySelector('[data-desk]');
  const given = performance.now();
  if (!desk) return null;
  if (prefetch) desk.dataset.prefetched = '';
  for (const spare of desk.querySelectorAll('noscript')) spare.remove(); // read as elements where nothing runs scripts
  prepareDocument(desk);
  const first = desk.querySelector('.sheet img')?.getAttribute('src');
  const loaded = { id, desk, address: addressOf(id, wish), since, given };
  if (!first || !await place(desk, first)) return loaded; // the page requests the picture itself once it is displayed
  const picture = new Image(); // takes the place of the page's own, which would be decoded only then
  for (const { name, value } of desk.querySelector('.sheet img')?.attributes ?? []) picture.setAttribute(name, value);
  picture.decoding = 'sync';
  await picture.decode().catch(() => {});
  return { ...loaded, picture };
}

// reportShown has the audit log record that a prefetched document is now displayed. It retries while the node is
// unreachable, and after the user has signed in again.
export async function reportShown(desk) {
  if (!('prefetched' in desk.dataset)) return;
  delete desk.dataset.prefetched;
  await afterPaint();
  for (;;) {
    await whenSignedIn();
    const requestedAt = performance.now();
    const answer = await fetch(`/api/v1/documents/${desk.dataset.doc}`, { method: 'HEAD', keepalive: true }).catch(() => null);
    if (answer?.status === 401) { reportUnauthorized(requestedAt); continue; }
    if (answer && answer.status < 500) return;
    await new Promise((retry) => { setTimeout(retry, 5000); });
  }
}

// left says how many documents wait, with one that was fetched. What was decided since had been counted; of what was on
// its way then nobody knows, so it is one less than before if that can be.
export function left({ desk, since, given }, before) {
  const counted = Number(desk.dataset.left);
  const { surely, perhaps } = unheard(since, given);
  return Math.max(1, Math.min(Math.max(before - 1, counted - perhaps), counted - surely));
}

// claim asks for the next documents, and says whether the node answered.
async function claim(current, wish, n) {
  await whenSignedIn();
  const skip = [...await decided(), current, at.current, ...ahead.map((a) => a.id), ...later.all(), ...broken];
  const requestedAt = performance.now();
  const answer = await fetch('/api/v1/review/claims', {
    method: 'POST', headers: { 'Content-Type': 'application/json' }, signal: AbortSignal.timeout(requestTimeout),
    body: JSON.stringify({ n, skip: [...new Set(skip)].filter(Boolean), ...asked({ ...wish, mine: Boolean(wish.mine), sample: Boolean(wish.sample) }) }),
  });
  if (answer.status === 401) reportUnauthorized(requestedAt);
  if (!answer.ok) throw new Error(`claims: ${answer.status}`);
  return answer.json();
}

// fill has two documents ready behind the current one, then their other pages. Who goes on meanwhile
// takes one of them, and another one follows.
export function fill(current, wish) {
  at = { current, wish };
  filling ??= (async () => {
    try {
      await afterPaint();
      while (ahead.length < 2) {
        const claims = await claim(at.current, at.wish, 2 - ahead.length);
        let more = false;
        for (const { id } of claims) {
          const next = await load(id, at.wish, true);
          if (!next) continue;
          ahead.push(next);
          more = true;
          for (const address of shown(next.desk)) await place(next.desk, address); // before another document
        }
        if (!more) return;
      }
    } catch { /* no line: what is ready is there, and next asks again */ }
  })().finally(() => { filling = null; complete(); });
  return filling;
}

// complete fetches the other pages of what is ready, one after the other.
async function complete() {
  for (const next of [...ahead]) {
    for (const address of addresses(next.desk)) {
      if (!ahead.includes(next) || !await place(next.desk, address)) break;
    }
  }
}

// next gives the document after this one; null: nothing waits; undefined: the node is away.
export async function next(current, wish) {
  if (!ahead.length && filling) await filling;
  if (ahead.length) return ahead.shift();
  try {
    for (;;) {
      const claims = await claim(current, wish, 1);
      if (!claims.length && later.any()) { later.clear(); continue; }
      if (!claims.length) return null;
      const found = await load(claims[0].id, wish);
      if (found) return found;
      broken.add(claims[0].id);
    }
  } catch { return undefined; }
}

// again brings a document back that was refused: it is the next one.
export async function again(id, wish) {
  const found = await load(id, wish).catch(() => null);
  if (found) ahead.unshift(found);
}

// mine names the documents that are ready behind the current one; leave gives all back.
export const mine = () => ahead.map((a) => a.id);
export function leave(id) {
  for (const one of [id, ...mine()]) fetch(`/api/v1/documents/${one}/claim`, { method: 'DELETE', keepalive: true }).catch(() => {});
}

export const ready = () => ahead.length > 0;

// What somebody else changed meanwhile is fetched again.
onEvent((event) => {
  if (event.kind !== 'revision') return;
  const i = ahead.findIndex((a) => a.id === event.id && Number(a.desk.dataset.revision) !== event.revision);
  if (i >= 0) { forget(event.id); ahead.splice(i, 1); }
});
