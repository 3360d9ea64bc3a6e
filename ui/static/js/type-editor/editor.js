// The page on which a document type is tried, created and edited. The server converts and renders the draft.
import { placeOf, rowOf, startGrid } from '../grid/grid.js';
import { text } from '../texts.js';
import { askBeforeLeaving } from '../unsaved.js';
import { add as uploadFiles } from '../upload.js';
import { chosen, files, gridRows, requestBody, showGrid } from './documents.js';
import { storedPlaces, teachingClicks, untilRead, uploaded, warnAboutLostClicks } from './examples.js';
import * as grid from './grid.js';
import { confirmLosses } from './losses.js';
import { showPlace, startPages, zoomPages } from './pages.js';
import { cancel, fetchCurrent, isBusy, part, post, replaceParts, showFailure, showStatus, untilIdle } from './requests.js';

const pollInterval = 2000; // milliseconds, while documents are updated
const byId = (id) => document.getElementById(id);
const editor = document.querySelector('[data-type-editor]');
const savedName = () => part('head').dataset.name;

/** @type {Set<File>} */
const notUploaded = new Set();
let shownSource = ''; // the option whose pages are shown
let edited = ''; // 'rows' or 'schema' if that has changed since the server rendered it
let settings = {}; // the members of the type that were edited since the server rendered it
const earlierSettings = {}; // edits that the draft has already, and that also apply to proposed fields
let isUnsaved = false;
let isStoringClicks = false;
let poll;
let selectedCell; // in the grid of documents

/** @param {boolean} isStale whether the fields have changed since the preview */
function markStale(isStale = editor.hasAttribute('data-stale')) {
  const isMarked = editor.toggleAttribute('data-stale', isStale && shownSource !== '');
  showStatus(isMarked ? text('js.editor_stale') : '');
}

function markUnsaved() {
  isUnsaved = true;
  part('saved').replaceChildren();
}

/** @param {'rows'|'schema'} what */
function markEdited(what) {
  edited = what;
  markUnsaved();
  markStale(true);
}

/**
 * Sends the draft with its edits, and shows the draft of the response.
 * @param {string} path
 * @param {object} members further members of the form
 * @param {string} source the option of the document to preview, or ''
 * @returns {Promise<Document|null>}
 */
async function submit(path, members, source = '') {
  if (isBusy()) return null;
  const replacesDraft = !savedName() && (members.propose || 'description' in members);
  const form = { settings: replacesDraft ? { ...earlierSettings, ...settings } : settings, ...members };
  if (edited === 'schema') form.schema = byId('schema-text').value;
  else if (edited || grid.hasUndecidedRows()) form.rows = grid.collectRows();
  const body = requestBody(form, source);
  const focused = document.activeElement;
  const page = await post(path, body, source || 'description' in form ? 'js.editor_reading' : 'js.editor_working');
  markStale();
  grid.clearNameError();
  if (!page) {
    grid.showNameError(part('error').textContent.trim());
    return null;
  }
  const restoreRows = grid.rememberRows(source, focused);
  replaceParts(page, 'title', 'grid', 'schema', 'settings');
  const successor = restoreRows() ?? byId(focused.id);
  if (document.activeElement === document.body) successor?.focus();
  Object.assign(earlierSettings, settings);
  [edited, settings] = ['', {}];
  return page;
}

/**
 * Previews the draft on the selected document. No model is used unless members requests one.
 * @param {object} members
 * @param {boolean} keepsGrid whether the grid of documents must stay, because the user is working in it
 * @returns {Promise<boolean>} whether the request succeeded
 */
async function preview(members = {}, keepsGrid = false) {
  const source = byId('source').value;
  const clicked = Object.fromEntries(grid.openClicks().filter((c) => c.source === source).map((c) => [c.name, { value: c.value, place: c.place }]));
  const page = await submit('/new-type/preview', { clicked, chosen: gridRows(), ...members }, source);
  if (!page) return false;
  replaceParts(page, 'notes');
  if (!source) return true;
  const scrolled = source === shownSource ? editor.querySelector('.editor-pages').scrollTop : 0;
  replaceParts(page, 'pages', 'result');
  editor.querySelector('.editor-pages').scrollTop = scrolled;
  editor.toggleAttribute('data-has-document', true);
  shownSource = source;
  if (!keepsGrid) showGrid(page, source, Boolean(members.use_model));
  editor.querySelector('[data-do=exclude]').hidden = chosen().length < 2 || !chosen().some(({ id }) => id === source);
  markStale(false);
  showStatus(text('js.editor_current'));
  return true;
}

/**
 * Shows a document. Its proposed fields replace an empty draft.
 * @param {string} source
 * @param {boolean} startsOver whether they also replace an earlier proposal that the user has not edited
 */
async function openSource(source, startsOver = shownSource === 'sample') {
  const select = byId('source');
  select.value = source;
  const isEmpty = edited !== 'schema' && grid.collectRows().length === 0;
  if (!await preview({ propose: !savedName() && (isEmpty || (startsOver && !isUnsaved)) })) select.value = shownSource;
}

/** @param {HTMLElement} cell a cell of the grid of documents, whose place is then shown */
async function showCell(cell) {
  selectedCell = cell;
  const [source, place] = [rowOf(cell).dataset.document, placeOf(cell)];
  await untilIdle();
  if (selectedCell !== cell) return;
  if (source !== shownSource && !rowOf(cell).querySelector('[role=alert]')) {
    byId('source').value = source;
    if (!await preview({}, !editor.hasAttribute('data-stale'))) byId('source').value = shownSource;
  }
  showPlace(source === shownSource ? place : null);
}

/** @param {File[]} dropped documents, and perhaps a schema */
async function takeFiles(dropped) {
  if (!dropped.length) return;
  await untilIdle();
  const options = [];
  for (const file of dropped) {
    if (file.name.toLowerCase().endsWith('.json')) {
      byId('schema-text').value = await file.text();
      markEdited('schema');
      showTab(byId('tab-schema'));
    } else {
      options.push(new Option(file.name, `file-${files.size}`));
      options.at(-1).dataset.chosen = '';
      files.set(options.at(-1).value, file);
    }
  }
  byId('source').firstElementChild.after(...options);
  await openSource(options[0]?.value ?? shownSource, true);
  if (shownSource !== options[0]?.value) options.shift()?.removeAttribute('data-chosen'); // the file could not be read
  for (const option of options) notUploaded.add(files.get(option.value));
  offerUpload();
}

function offerUpload() {
  const label = byId('upload')?.parentElement;
  if (!label) return;
  label.hidden = notUploaded.size === 0;
  label.lastElementChild.textContent = text(notUploaded.size === 1 ? 'js.editor_upload_one' : 'js.editor_upload_other', notUploaded.size);
}

/**
 * @param {File[]} sent
 * @returns {Promise<boolean>} whether the node has accepted all files
 */
async function upload(sent) {
  const ids = await uploadFiles(sent, savedName());
  sent.forEach((file, i) => { if (ids[i] && notUploaded.delete(file)) uploaded.set(file, ids[i]); });
  offerUpload();
  return ids.every(Boolean);
}

/** @returns {Promise<boolean>} whether the present fields have been previewed on each document with a click */
async function previewClicks() {
  const clicked = new Set(grid.openClicks().map(({ source }) => source));
  const shown = shownSource;
  if (clicked.delete(shown) || clicked.size) clicked.add(shown); // last, so that it stays on screen
  for (const source of clicked) {
    byId('source').value = source;
    if (byId('source').value !== source) grid.forgetClicks((click) => click.source === source); // the user has left it out
    else if (!await preview()) return false;
  }
  return true;
}

/**
 * Saves the draft with the places of the clicks on stored documents.
 * @param {object} members further members of the form
 * @returns {Promise<Document|null>}
 */
async function saveDraft(members) {
  const form = { version: part('head').dataset.version, renamed: {}, discard: [], places: storedPlaces(), ...members };
  let page;
  do page = await submit(location.pathname, form); while (!page && await confirmLosses(form));
  if (!page) return null;
  grid.forgetClicks(({ source, isMissed, obstacle }) => !isMissed || obstacle || !notUploaded.has(files.get(source)));
  replaceParts(page, 'head');
  history.replaceState(null, '', `/types/${savedName()}/edit`);
  return page;
}

/**
 * Uploads the files that have clicks, and adds their places to the saved type. A file can be uploaded as a type only once
 * that type exists.
 * @param {boolean} isNew whether the type is new, so that its documents are updated without a question
 */
async function teachFromFiles(isNew) {
  const clicks = teachingClicks();
  const clicked = [...new Set(clicks.map(({ source }) => files.get(source)))];
  if (!clicked.length) return;
  isStoringClicks = true;
  showStatus(text('js.editor_storing_clicks'));
  await upload(clicked);
  await Promise.all(clicked.filter((file) => uploaded.has(file)).map((file) => untilRead(uploaded.get(file))));
  await untilIdle();
  const page = isUnsaved ? null : await saveDraft({});
  if (page) showUpdate(page, false);
  if (page && isNew && editor.querySelector('[data-do=update]')) await actions.update();
  isStoringClicks = false;
  markStale();
  if (teachingClicks().length) showFailure(text('js.editor_clicks_pending', teachingClicks().map((click) => click.value).join(', ')));
}

/** @param {HTMLElement} button has the version to overwrite after a conflict, or confirms that clicks are lost */
async function save(button) {
  if (edited === 'schema' && !await submit('/new-type/preview', {})) return; // the schema may have the title
  if (grid.hasPendingNames() && !await preview()) return;
  if (!byId('title').reportValidity()) return;
  const uploadsFiles = byId('upload').checked;
  const isConfirmed = 'anyway' in button.dataset || 'version' in button.dataset;
  if (!await previewClicks() || (!isConfirmed && warnAboutLostClicks(uploadsFiles))) return;
  const isUsed = (option) => option.selected || grid.openClicks().some((click) => click.source === option.value);
  const isExample = (option) => 'example' in option.dataset || ('untyped' in option.dataset && isUsed(option));
  const isNew = !savedName();
  const examples = isNew ? [...byId('source').options].filter(isExample).map((option) => option.value) : [];
  const page = await saveDraft({ examples, version: button.dataset.version ?? part('head').dataset.version });
  if (!page && byId('checks').value) byId('advanced').open = true; // a check may name a removed field
  if (!page) return;
  if (isNew) replaceParts(page, 'describe');
  [isUnsaved, document.title] = [false, page.title];
  grid.settleKinds();
  replaceParts(page, 'saved');
  showUpdate(page, false);
  editor.querySelector('[data-after-save]').focus({ preventScroll: true });
  part('saved').scrollIntoView({ block: 'center' });
  if (!uploadsFiles || !notUploaded.size) return;
  await teachFromFiles(isNew); // first, so that the other files are read with those places
  const hasUploaded = await upload([...notUploaded]);
  const hasWarning = editor.querySelector('[data-on-request], [data-part=error] > *');
  if (hasUploaded && isNew && !hasWarning && !isUnsaved) openTypePage();
}

/** Opens the page of the saved type, which repeats the number of reprocessed documents. */
function openTypePage() {
  try {
    sessionStorage.setItem('typeNotice', editor.querySelector('[data-reprocessed]')?.textContent ?? '');
    sessionStorage.removeItem('tray'); // the grid lists all uploads, and the tray would list only the unfinished ones
  } catch { /* the browser allows no storage */ }
  location.assign(`/types/${savedName()}`);
}

/**
 * Shows how many documents are out of date, and follows a running update.
 * @param {Document|null} page
 * @param {boolean} wasStarted whether to confirm that no document is left
 */
function showUpdate(page, wasStarted) {
  if (page && !part('update').isEqualNode(part('update', page))) replaceParts(page, 'update');
  editor.querySelector('[data-updated]').hidden = !wasStarted || part('update').childElementCount > 0;
  clearTimeout(poll);
  if ('running' in part('update').dataset) poll = setTimeout(async () => showUpdate(await fetchCurrent(), true), pollInterval);
}

/** Detects a model that was set up in another tab. */
async function refreshModel() {
  const page = document.hidden ? null : await fetchCurrent();
  if (page) editor.toggleAttribute('data-has-model', page.querySelector('[data-has-model]') !== null);
}

function showTab(selected) {
  for (const tab of editor.querySelectorAll('[role=tab]')) {
    Object.assign(tab, { ariaSelected: String(tab === selected), tabIndex: tab === selected ? 0 : -1 });
    byId(tab.getAttribute('aria-controls')).hidden = tab !== selected;
  }
}

/**
 * Opens a tab after applying the edits of the present tab, which stays open if they are invalid.
 * @param {HTMLElement} tab
 * @returns {Promise<boolean>} whether the tab is open
 */
async function openTab(tab) {
  if (tab.ariaSelected === 'true') return true;
  const needsValues = edited === 'schema' || grid.hasPendingNames() || tab.id === 'tab-result';
  if (edited && !await (needsValues ? preview() : submit('/new-type/preview', {}))) return false;
  showTab(tab);
  tab.focus();
  return true;
}

/** @type {Record<string, (button: HTMLElement, row: HTMLElement) => unknown>} The actions of buttons, by data-do. */
const actions = {
  save,
  cancel,
  choose: () => byId('files').click(),
  preview: () => preview(),
  askModel: () => preview({ use_model: true }),
  unfold: (_, row) => grid.toggleSettings(row),
  async sample() {
    await openSource('sample');
    byId('tab-fields').focus({ preventScroll: true });
  },
  add(button) {
    button.previousElementSibling.focus();
    if (grid.hasPendingNames()) preview();
  },
  async draft() {
    if (!await preview({ description: byId('describe').value, use_model: true })) return;
    markUnsaved();
    showTab(byId('tab-fields'));
    byId('tab-fields').focus();
  },
  point(button, row) {
    for (const other of editor.querySelectorAll('[data-do=point]')) {
      other.ariaPressed = String(other === button && other.ariaPressed !== 'true');
    }
    showStatus(grid.wantedRow() ? text('js.show', row.ariaLabel) : '');
    part('pages').scrollIntoView({ block: 'nearest' });
  },
  zoomIn: () => zoomPages(0.5),
  zoomOut: () => zoomPages(-0.5),
  async exclude() {
    notUploaded.delete(files.get(shownSource));
    byId('source').selectedOptions[0]?.remove();
    offerUpload();
    byId('source').focus();
    if (chosen().length) await openSource(chosen()[0].id, true);
  },
  async update() {
    const page = await post(`/types/${savedName()}/update?updating=true`, null, 'js.editor_working');
    markStale();
    if (page) showUpdate(page, true);
    editor.querySelector('[data-after-save]').focus({ preventScroll: true });
  },
};

/** @type {Record<string, (row: HTMLElement) => unknown>} The actions that edit the grid. */
const rowActions = {
  remove: grid.removeRow,
  clear: () => grid.allRows().reverse().forEach(grid.removeRow),
  up: (row) => row.previousElementSibling && row.after(row.previousElementSibling),
  down: (row) => row.nextElementSibling.matches('.def-row') && row.before(row.nextElementSibling),
};

function handleClick({ target }) {
  const button = target.closest('button');
  const [action, row] = [button?.dataset.do, target.closest('.def-row')];
  if (button?.role === 'tab') openTab(button);
  actions[action]?.(button, row);
  if (!rowActions[action]) return;
  rowActions[action](row);
  markEdited('rows');
}

function handleInput({ target }) {
  const { setting } = target.dataset;
  if (setting) {
    if (setting === 'keywords') settings.keywords = grid.splitList(target.value, /[,\n]/);
    else if (setting === 'checks') settings.checks = grid.splitList(target.value.replace(/[ \t]/g, ''));
    else settings[setting] = target.type === 'checkbox' ? target.checked : target.value.trim();
    markUnsaved();
    if (['checks', 'kind', 'instructions'].includes(setting)) markStale(true);
  } else if (target.id === 'schema-text') {
    markEdited('schema');
  } else if (target.closest('#fields')) {
    grid.storeEdit(target);
    markEdited('rows');
  }
}

function handleChange({ target }) {
  if (target.id === 'source') openSource(target.value);
  if (target.matches('.def-row [name=name]')) grid.mergeClickedRow(target.closest('.def-row'));
  if (target.id !== 'files') return;
  takeFiles([...target.files]);
  target.value = '';
}

function handleKey(e) {
  const tabs = [...editor.querySelectorAll('[role=tab]')];
  const at = tabs.indexOf(e.target);
  const next = { ArrowLeft: at - 1, ArrowRight: (at + 1) % tabs.length, Home: 0, End: -1 }[e.key];
  const addsNames = e.target.matches('.def-add textarea') && !e.shiftKey && grid.hasPendingNames();
  if (at >= 0 && next !== undefined) openTab(tabs.at(next));
  else if (e.key === 'Enter' && !e.isComposing && (addsNames || e.ctrlKey || e.metaKey)) preview();
  else return;
  e.preventDefault();
}

async function handleValueClick(click, foundBy) {
  const wanted = grid.wantedRow();
  if (byId('fields').hidden && !await openTab(byId('tab-fields'))) return;
  if (foundBy && !wanted) {
    foundBy.querySelector('input').focus();
    return;
  }
  grid.applyClick({ ...click, source: shownSource }, wanted);
  markEdited('rows');
  if (wanted) await preview();
  else showStatus(`${text('js.took', click.value)} · ${text('js.editor_stale')}`);
}

/** Starts the page, and previews the first example or the type's latest document. */
export function startTypeEditor() {
  editor.addEventListener('click', handleClick);
  editor.addEventListener('input', handleInput);
  editor.addEventListener('change', handleChange);
  editor.addEventListener('keydown', handleKey);
  editor.addEventListener('recto:drop', (e) => {
    e.preventDefault();
    takeFiles(e.detail);
  });
  addEventListener('focus', refreshModel);
  document.addEventListener('visibilitychange', refreshModel);
  askBeforeLeaving(() => isStoringClicks || (isUnsaved && byId('save') !== null));
  startPages(editor, handleValueClick);
  showUpdate(null, false);
  const isPending = () => 'pending' in part('update').dataset; // a save may bring a newer count first
  if (isPending()) fetchCurrent().then((page) => { if (isPending()) showUpdate(page, false); });
  startGrid(byId('chosen'), showCell);
  const opened = chosen().length ? openSource(chosen()[0].id) : Promise.resolve();
  if (location.hash === '#update') opened.then(() => editor.querySelector('[data-after-save]').focus());
}
