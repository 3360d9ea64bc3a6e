// A document that somebody has open is kept from others for some minutes, and for
// longer while something is done with it. Before that ends, the page says so.
import { isSignedOut, onSessionChange, reportUnauthorized } from '../session.js';
import { text } from '../texts.js';
import { afterPaint } from './paint.js';
import { mine } from './queue.js';

const minute = 60000;
let desk;
let ends = Infinity; // when the claim ends, by this browser's clock, which goes on while a laptop sleeps
let asked = 0;
let claiming = false;

function tell(key) {
  const line = desk.querySelector('[data-claim]');
  const said = key ? text(key) : '';
  if (line.textContent !== said) line.textContent = said;
  line.hidden = !key;
}

// look warns a minute before the end, and says when it has come.
function look() {
  if (!desk?.isConnected || ends === Infinity) return;
  const left = ends - Date.now();
  tell(isSignedOut() ? null : left <= 0 ? 'js.claim_over' : left <= minute ? 'js.claim_ends' : null);
}

// hold asks for some more minutes, for this document and for those that are ready behind it.
async function hold() {
  const start = asked = Date.now(); // the claim's time counts from here, however late the response is
  const was = desk;
  await afterPaint();
  if (was !== desk || isSignedOut()) return;
  const requestedAt = performance.now();
  const [answer] = await Promise.all([was.dataset.doc, ...mine()].map((id) => fetch(`/api/v1/documents/${id}/claim`, { method: 'PUT' }).catch(() => null)));
  if (was !== desk || !answer) return; // a courtesy: without it the revision decides
  const holder = desk.querySelector('[data-holder]'); // the notice that names the other reviewer
  if (answer.status === 401) reportUnauthorized(requestedAt);
  if (answer.status === 409) { ends = Infinity; tell(holder ? null : 'js.claim_taken'); return; }
  if (!answer.ok) return;
  const { until } = await answer.json();
  ends = start + Date.parse(until) - (Date.parse(answer.headers.get('Date')) || Date.now());
  look();
}

// begin takes a document that is shown now. Only a waiting document in the review queue is claimed at once.
export function begin(next) {
  desk = next;
  ends = Infinity;
  claiming = false;
  if (!('stay' in desk.dataset)) edited();
}

// edited claims a waiting document, unless that has happened already. It resolves once its request has ended.
export async function edited() {
  if (!desk || claiming || 'decided' in desk.dataset) return;
  claiming = true;
  await hold();
}

// wanted reports whether this page has requested a claim on its document.
export const wanted = () => claiming;

// busy is called whenever something is typed or moved.
export function busy() {
  if (!claiming) return;
  const now = Date.now();
  if (now - asked > minute || (ends - now < minute && now - asked > 2000)) hold();
}

setInterval(look, 5000);
onSessionChange(() => { look(); if (claiming) hold(); });
