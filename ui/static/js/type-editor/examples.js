// Turns the clicked values that no label finds into the places of their fields, which are saved with the type.
import { text } from '../texts.js';
import { files } from './documents.js';
import { openClicks } from './grid.js';
import { part, showFailure } from './requests.js';

/** @type {Map<File, string>} The documents that files have become. */
export const uploaded = new Map();

/**
 * @param {string} source
 * @returns {string|undefined} the ID of the stored document
 */
function documentOf(source) {
  if (files.has(source)) return uploaded.get(files.get(source));
  return source === 'sample' ? undefined : source;
}

/** @returns {import('./grid.js').FieldClick[]} the clicks whose places Recto has to learn, and can */
export const teachingClicks = () => openClicks().filter((click) => click.isMissed && !click.obstacle);

/** @returns {object[]} the places of those clicks that are on stored documents */
export const storedPlaces = () => teachingClicks().filter(({ source }) => documentOf(source))
  .map(({ field, source, place }) => ({ field, document: documentOf(source), page: place.page, box: place.box.map(Math.round) }));

/**
 * Lists the clicks that saving would not teach, and offers to save without them.
 * @param {boolean} uploadsFiles whether saving stores the chosen files
 * @returns {boolean} whether there are such clicks
 */
export function warnAboutLostClicks(uploadsFiles) {
  const isStored = (source) => documentOf(source) || (uploadsFiles && files.has(source));
  const lost = openClicks().filter((click) => click.isMissed && (click.obstacle || !isStored(click.source)));
  if (!lost.length) return false;
  showFailure(lost.map((click) => `${text('js.editor_click_lost', click.name, click.value)} ${click.obstacle || text('js.editor_click_unstored')}`).join(' '));
  part('error').append(document.querySelector('template[data-save-anyway]').content.cloneNode(true));
  part('error').scrollIntoView({ block: 'nearest' });
  return true;
}

/**
 * Waits until a document has been read, for at most two minutes.
 * @param {string} id
 */
export async function untilRead(id) {
  for (let i = 0; i < 6; i++) {
    const record = await fetch(`/api/v1/documents/${id}?wait=20s`).then((r) => (r.ok ? r.json() : null)).catch(() => null);
    if (!['received', 'queued', 'reading'].includes(record?.state)) return;
  }
}
