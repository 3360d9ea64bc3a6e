// The offer "Text here may vary". The choice concerns the layout, so it is saved at once, whatever becomes of the document.
import { reportUnauthorized } from '../session.js';
import { text } from '../texts.js';
import * as claims from './claims.js';
import { sayAt } from './objection.js';
import { requestTimeout } from './outbox.js';

/**
 * @param {string} id the document
 * @param {string} area
 * @param {boolean} frees false undoes the choice
 * @returns {Promise<string>} the reason why the choice was not saved, or ''
 */
async function saveChoice(id, area, frees) {
  const [path, requestedAt] = [`/api/v1/documents/${id}/free-areas`, performance.now()];
  const signal = AbortSignal.timeout(requestTimeout);
  const request = frees
    ? fetch(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ area }), signal })
    : fetch(`${path}/${encodeURIComponent(area)}`, { method: 'DELETE', signal });
  const response = await request.catch(() => null);
  if (response?.status === 401) reportUnauthorized(requestedAt);
  if (response?.ok || (!frees && response?.status === 404)) return ''; // 404: another user has undone the choice
  return (await response?.json().catch(() => null))?.error?.message ?? text('js.network_away');
}

/**
 * Frees the area of an offer, or undoes that. The hold gets the focus, so that the next Enter continues the review.
 * @param {HTMLElement} desk
 * @param {HTMLElement} offer
 */
export async function toggleArea(desk, offer) {
  if (offer.ariaBusy === 'true') return;
  const frees = !('free' in offer.dataset);
  offer.ariaBusy = 'true';
  offer.closest('[data-hold]').focus();
  await claims.edited(); // the node would finish an unclaimed document while it is on the screen
  const error = await saveChoice(desk.dataset.doc, offer.dataset.area, frees);
  offer.ariaBusy = null;
  if (!error) offer.toggleAttribute('data-free', frees);
  const shown = document.querySelector('[data-desk]'); // the reviewer may have moved on to the next document
  if (error || shown === desk) sayAt(shown, error && text('js.area_not_saved', error));
}
