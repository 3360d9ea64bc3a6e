// Values that are clicked on a page. The node chooses their words and parses them: the parser for typed text would
// complete them, for example with the current year.
import { requestTimeout } from './outbox.js';

/** @typedef {{page: number, box: number[]}} Place */

/**
 * Requests the value at a place, or in a selected text. The value is empty if there is none.
 * @param {string} id the document
 * @param {{type: string, place: Place, text?: string, currency?: string}} request
 * @returns {Promise<?{value: string, place: Place}>} null if the request fails
 */
export async function readPrinted(id, request) {
  const response = await fetch(`/api/v1/documents/${id}/printed-value`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ ...request, type: request.type === 'json' ? 'text' : request.type }),
    signal: AbortSignal.timeout(requestTimeout),
  }).catch(() => null);
  return response?.ok ? response.json().catch(() => null) : null;
}
