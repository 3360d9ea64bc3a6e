// Stores the values that were clicked in the type editor as corrections with their places, so that they teach the layout.
// A correction confirms only the values that it names, and approves nothing.
import { readPrinted } from '../review/clicked.js';

const maxWaits = 6; // requests of 20 seconds each, while a document is read
const maxAttempts = 3; // if the document changes in between
const isInProgress = (record) => ['received', 'queued', 'reading'].includes(record?.state);
const squash = (value) => value.toLowerCase().replace(/[^\p{L}\d]/gu, '');

/** @returns {Promise<?object>} the document once it is read, or null */
async function fetchRead(id) {
  for (let i = 0; i < maxWaits; i++) {
    const record = await fetch(`/api/v1/documents/${id}?wait=20s`).then((r) => (r.ok ? r.json() : null)).catch(() => null);
    if (!isInProgress(record)) return record;
  }
  return null;
}

/**
 * Returns the correction for the clicks on a document, and whether each click has a value in its field's format. A click
 * on a part of the extracted text, such as its first line, corrects nothing.
 */
async function correctionOf(record, clicks) {
  const correction = { fields: {}, places: {}, seen: [], revision: record.revision };
  let isComplete = true;
  for (const { field, kind, value: text, place } of clicks) {
    const found = await readPrinted(record.id, { type: kind, place, text });
    isComplete &&= Boolean(found?.value);
    if (!found?.value) continue;
    const [read, clicked] = [record.result.fields?.find(({ name }) => name === field)?.value ?? '', found.value].map(squash);
    if (['text', 'name', 'address'].includes(kind) && read !== clicked && read.includes(clicked)) continue;
    correction.fields[field] = kind === 'number' ? found.value.replace(/\.\d{3}$/, '$&0') : found.value; // 1.125 has two readings
    correction.places[field] = [place];
  }
  return { correction, isComplete };
}

/**
 * Stores the clicks on one document. It changes no document that is approved, or that had finished before.
 * @param {string} id
 * @param {string} type the name of the saved type
 * @param {import('./grid.js').FieldClick[]} clicks
 * @param {boolean} isNew whether saving has uploaded the document, or given it the type
 * @returns {Promise<boolean>} whether all clicks are stored
 */
export async function storeClicks(id, type, clicks, isNew) {
  for (let i = 0; i < maxAttempts; i++) {
    const record = await fetchRead(id);
    const isApproved = record?.review && !record.review.unapproved;
    if (record?.result?.type !== type || isApproved || (record.state !== 'review' && !isNew)) return false;
    const { correction, isComplete } = await correctionOf(record, clicks);
    if (!Object.keys(correction.fields).length) return isComplete;
    const response = await fetch(`/api/v1/documents/${id}/review`, {
      method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(correction),
    }).catch(() => null);
    if (response?.status !== 409) return Boolean(response?.ok) && isComplete;
  }
  return false;
}
