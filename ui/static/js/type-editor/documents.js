// The chosen documents of the type editor, and their grid. A source is the value of a document's option in #source.
// Files stay in this page's memory, and are never written to the browser's storage.
import { text } from '../texts.js';
import { part, previewInBackground, replaceParts } from './requests.js';

const maxRows = 50;
const maxOthers = 4; // further documents for a proposal
const maxOtherBytes = 5 << 20; // of each such file

/** @type {Map<string, File>} Files, by their source. */
export const files = new Map();
let shownState = ''; // the draft and the documents of the grid
let filling = new AbortController();

/** @returns {{id: string, name: string}[]} the chosen documents */
export const chosen = () => [...document.querySelectorAll('#source [data-chosen]')].map((o) => ({ id: o.value, name: o.text }));

/** @returns {{id: string, name: string}[]} the documents of the grid. A single document needs no grid. */
export const gridRows = () => (chosen().length > 1 ? chosen().slice(0, maxRows) : []);

/** Returns the documents that a proposal compares with source. Distant documents differ more than neighbours do. */
function othersFor(source) {
  const all = chosen().map(({ id }) => id).filter((id) => id !== source)
    .filter((id) => !files.has(id) || (files.has(source) && files.get(id).size <= maxOtherBytes));
  const length = Math.min(all.length, maxOthers);
  return Array.from({ length }, (_, i) => all[Math.ceil((i + 1) * all.length / length) - 1]);
}

/**
 * Returns the body of a request.
 * @param {object} members of the form
 * @param {string} source the document to preview, or ''
 * @param {string} draft
 * @returns {FormData}
 */
export function requestBody(members, source, draft = part('title').dataset.draft) {
  const others = members.propose ? othersFor(source) : [];
  const form = { ...members, shown: source, others: others.filter((id) => !files.has(id)) };
  if (source === 'sample') form.sample = true;
  else if (source && !files.has(source)) form.document = source;
  const body = new FormData();
  // Parsing the draft here would reorder numeric keys and round large numbers in its schema.
  body.set('form', `{"draft":${draft},${JSON.stringify(form).slice(1)}`);
  for (const id of [source, ...others]) if (files.has(id)) body.append('file', files.get(id));
  return body;
}

const rowOf = (id, page = document) => part('documents', page)?.querySelector(`[data-document="${id}"]`);

/** Replaces a row with that of a response, or shows why the response has no row. */
function replaceRow(id, page) {
  const [old, next] = [rowOf(id), page && rowOf(id, page)];
  if (next) {
    old.replaceWith(next);
    return;
  }
  const textContent = (page && part('error', page)?.textContent.trim()) || text('js.network_away');
  old.querySelector('th').append(Object.assign(document.createElement('span'), { role: 'alert', textContent }));
  shownState = ''; // the next preview tries again
}

/**
 * Shows the grid of a preview if the draft or the documents have changed, and reads the other rows without a model.
 * @param {Document} page
 * @param {string} source the document whose values page has
 * @param {boolean} usedModel
 */
export async function showGrid(page, source, usedModel) {
  const [{ draft }, rows, section] = [part('title').dataset, gridRows(), document.getElementById('chosen')];
  const state = JSON.stringify([draft, rows]);
  if (state === shownState) {
    if (usedModel && rowOf(source)) replaceRow(source, page);
    return;
  }
  filling.abort();
  [shownState, filling] = [state, new AbortController()];
  replaceParts(page, 'documents');
  section.hidden = part('documents').childElementCount === 0;
  if (section.hidden) return;
  const { signal } = filling;
  const unread = rows.filter(({ id }) => id !== source);
  const showProgress = () => {
    section.ariaBusy = String(unread.length > 0);
    section.querySelector('[data-chosen-status]').textContent = text('js.editor_previewed', rows.length - unread.length, chosen().length);
  };
  for (showProgress(); unread.length; showProgress()) {
    const row = unread.shift();
    const response = await previewInBackground(requestBody({ chosen: [row], without_pages: true }, row.id, draft), signal);
    if (signal.aborted) return;
    replaceRow(row.id, response);
  }
}
