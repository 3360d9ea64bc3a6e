// The documents after this one: claimed, fetched as the server renders them, with
// their pictures, while a person works on the one before.
import { onEvent } from '../live.js';
import { reportUnauthorized, whenSignedIn } from '../session.js';
import { decided, delivered, late, requestTimeout, unheard } from './outbox.js';
import { afterPaint } from './paint.js';
import { addresses, forget, place, prefetchHeader, shown } from './pictures.js';
import { prepareDocument } from './prepare.js';
import { addressOf, asked, later } from './way.js';

const ahead = []; // {id, desk, picture, address, since, given}
const broken = new Set(); // that cannot be shown
let filling = null;
let at = {}; // where the person is: {current, wish}

// load fetches a document, with the picture of its first page. Call reportShown when a prefetched document is displayed.
// The result has no desk if the document asks about its boundaries, which is a page of its own.
export async function load(id, wish, prefetch = false) {
  const since = performance.now();
  const answer = await fetch(addressOf(id, wish), { headers: { Accept: 'text/html', ...(prefetch ? prefetchHeader : {}) } });
  if (!answer.ok || answer.redirected) return null;
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
  const desk = page.querySelector('[data-desk]');
  const given = performance.now();
  if (page.querySelector('[data-question]')) return { id, address: addressOf(id, wish) };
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
          for (const address of next.desk ? shown(next.desk) : []) await place(next.desk, address); // before another document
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
    for (const address of next.desk ? addresses(next.desk) : []) {
      if (!ahead.includes(next) || !await place(next.desk, address)) break;
    }
  }
}

const approvedSeries = new Set(); // the types or suppliers of the documents that were approved on this page
const savePatience = 2000; // ms for which the next document waits until the approvals before it are stored
const reevaluationTimeout = 5000; // ms

/**
 * Records the approval of a document, from which the node may learn how to read the next documents.
 * @param {HTMLElement} desk
 */
export function noteApproval(desk) { approvedSeries.add(desk.dataset.series); }

const mayBeOutdated = ({ desk, isReturned }) => Boolean(desk) && !isReturned && !('decided' in desk.dataset) && approvedSeries.has(desk.dataset.series);

/**
 * Has the node evaluate a loaded document with what the approvals have taught. If the node does not respond in time, the
 * document is shown as it was loaded.
 * @param {Object} found the result of load
 * @param {Object} wish the queue's filter
 * @returns {Promise<?Object>} the document to show, or null if it no longer awaits review
 */
async function reevaluate(found, wish) {
  const timeout = new Promise((done) => { setTimeout(done, savePatience, false); });
  if (late(savePatience) || !await Promise.race([delivered(), timeout])) return found;
  const address = `/api/v1/documents/${found.id}/claim`;
  const latest = await fetch(`${address}?reevaluate=true`, { method: 'PUT', signal: AbortSignal.timeout(reevaluationTimeout) })
    .then((answer) => (answer.ok ? answer.json() : null)).catch(() => null);
  if (!latest || latest.revision === Number(found.desk.dataset.revision)) return found;
  const fresh = await load(found.id, wish, true).catch(() => null);
  if (fresh && !fresh.desk?.hasAttribute('data-decided')) return fresh;
  forget(found.id);
  fetch(address, { method: 'DELETE' }).catch(() => {}); // otherwise the claim expires
  return null;
}

/**
 * Returns the document after the current one, null if none awaits review, or undefined if the node is unreachable.
 * @param {string} current
 * @param {Object} wish the queue's filter
 * @returns {Promise<?Object|undefined>}
 */
export async function next(current, wish) {
  for (;;) {
    const found = await take(current, wish);
    if (!found || !mayBeOutdated(found)) return found;
    at.current = found.id; // fill must not claim it meanwhile
    const latest = await reevaluate(found, wish);
    if (latest) return latest;
  }
}

// take is next without the evaluation.
async function take(current, wish) {
  if (!ahead.length && filling) await filling;
  if (ahead.length) return ahead.shift();
  try {
    for (;;) {
      const claims = await claim(current, wish, 1);
      if (!claims.length && later.any()) { later.clear(); continue; }
      if (!claims.length) return null;
      const found = await load(claims[0].id, wish, approvedSeries.size > 0); // it may then never be displayed
      if (found) return found;
      broken.add(claims[0].id);
    }
  } catch { return undefined; }
}

// again brings a document back that was refused: it is the next one.
export async function again(id, wish) {
  const found = await load(id, wish).catch(() => null);
  if (found) ahead.unshift({ ...found, isReturned: true });
}

// mine names the documents that are ready behind the current one; leave gives all back.
export const mine = () => ahead.map((a) => a.id);
export function leave(id) {
  for (const one of [id, ...mine()]) fetch(`/api/v1/documents/${one}/claim`, { method: 'DELETE', keepalive: true }).catch(() => {});
}

export const ready = () => ahead.length > 0 && !mayBeOutdated(ahead[0]);

// What somebody else changed meanwhile is fetched again.
onEvent((event) => {
  if (event.kind !== 'revision') return;
  const i = ahead.findIndex((a) => a.id === event.id && Number(a.desk?.dataset.revision) !== event.revision);
  if (i >= 0) { forget(event.id); ahead.splice(i, 1); }
});
