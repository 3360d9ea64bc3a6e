// The page editor. Moving, dropping and splitting change the form in the browser. Changes that need to know the
// documents, such as adding or interleaving, are rendered by the node, whose form then replaces this one.
import { takeBack } from '../review/last.js';
import { guardClicks, isRepeatedKey, noteShown } from '../review/repeat.js';
import { carryLater, later, parseFilter } from '../review/way.js';
import { text } from '../texts.js';
import { showTimes } from '../times.js';
import { remember } from '../undo.js';
import { askBeforeLeaving } from '../unsaved.js';
import { startDragging } from './drag.js';
import {
  beginBox, currentOf, describe, dropBox, moveBeside, moveBy, moveTo, nameOf, select, selectionOf, showNumbers, snapshot, thumbOf, tilesOf,
} from './pages.js';
import { post, upload } from './requests.js';
import { startZoom } from './zoom.js';

let root;
let form;
let enlarge;
let rangeStart; // the page from which Shift extends the selection
let replacing = false; // added pages take the place of the selected page
let leaving = false;
const undoSteps = [];

const find = (selector) => form.querySelector(selector);
const announce = (message) => { root.querySelector('[data-announce]').textContent = message; };
const isQuestion = () => 'question' in form.dataset; // the editor asks about a document's boundaries, and has fewer tools
const blankPages = () => tilesOf(form).filter((tile) => tile.dataset.role === 'blank' && !dropBox(tile).checked);
const isSelectionDropped = () => selectionOf(form).every((tile) => dropBox(tile).checked);

// update shows what follows from the arrangement and the selection.
function update() {
  const documents = showNumbers(form);
  if (isQuestion()) {
    const label = find('[data-split-label]');
    if (label) label.textContent = documents > 1 ? text('js.pages_split', documents) : text('js.pages_accept');
    return;
  }
  find('[data-drop-label]').textContent = text(isSelectionDropped() ? 'js.pages_restore' : 'js.pages_drop');
  find('[data-act=blanks]').ariaDisabled = String(!blankPages().length);
  find('[data-act=undo]').ariaDisabled = String(!undoSteps.length);
}

// focusPage selects a page or, if extend is set, the range up to it.
function focusPage(tile, extend = false) {
  if (!tile) return;
  const tiles = tilesOf(form);
  if (!extend || !tiles.includes(rangeStart)) rangeStart = tile;
  const [from, to] = [tiles.indexOf(rangeStart), tiles.indexOf(tile)].sort((a, b) => a - b);
  select(form, tile, tiles.slice(from, to + 1));
  thumbOf(tile).focus();
  update();
}

function togglePage(tile) {
  const others = selectionOf(form).filter((other) => other !== tile);
  if (others.length && others.length < selectionOf(form).length) select(form, others[0], others);
  else select(form, tile, [...others, tile]);
  update();
}

// change runs edit as one step that can be undone.
function change(edit) {
  const [before, restore, focused] = [describe(form), snapshot(form), document.activeElement];
  edit();
  if (describe(form) !== before) undoSteps.push(restore);
  if (document.activeElement !== focused) focused.focus({ preventScroll: true }); // an element loses the focus when it moves
  update();
  announce(find('[data-counts]').textContent);
}

function move(how) {
  const pages = selectionOf(form);
  const [order, chosen] = [tilesOf(form), find('[name=order][aria-pressed=true]')];
  change(() => how(pages));
  if (chosen && tilesOf(form).some((tile, i) => tile !== order[i])) {
    const restore = undoSteps.pop();
    chosen.ariaPressed = 'false';
    undoSteps.push(() => { restore(); chosen.ariaPressed = 'true'; });
  }
  currentOf(form).scrollIntoView({ block: 'nearest' });
  announce(text('js.pages_moved', nameOf(pages[0]), tilesOf(form).indexOf(pages[0]) + 1));
}

function openAddDialog(replaces) {
  replacing = replaces;
  find('[data-add-hint]').textContent = replaces ? text('js.pages_replaces', nameOf(currentOf(form))) : text('js.pages_appends');
  find('#add-pages').showModal();
  find('[name=q]').focus();
}

const actions = {
  earlier: () => move((pages) => moveBy(form, pages, -1)),
  later: () => move((pages) => moveBy(form, pages, 1)),
  first: () => move((pages) => moveTo(form, pages, 1)),
  last: () => move((pages) => moveTo(form, pages, Infinity)),
  position() {
    const field = find('[data-position]');
    const position = Math.round(field.valueAsNumber);
    if (Number.isNaN(position)) { field.focus(); return; }
    move((pages) => moveTo(form, pages, position));
    field.value = '';
    thumbOf(currentOf(form)).focus();
  },
  drop() {
    const drops = !isSelectionDropped();
    change(() => { for (const tile of selectionOf(form)) dropBox(tile).checked = drops; });
  },
  blanks: () => change(() => { for (const tile of blankPages()) dropBox(tile).checked = true; }),
  split: () => change(() => { const tile = currentOf(form); beginBox(tile).checked = Boolean(tile.previousElementSibling) && !beginBox(tile).checked; }),
  add: () => openAddDialog(false),
  replace: () => openAddDialog(true),
  enlarge: () => enlarge(currentOf(form)),
  undo() {
    if (!undoSteps.length) {
      if (isQuestion()) takeBack(showNotice); // the answer to the previous question
      return;
    }
    undoSteps.pop()();
    thumbOf(currentOf(form)).focus();
    update();
    announce(find('[data-counts]').textContent);
  },
};

// show makes next the editor's form.
function show(next) {
  find('#add-pages')?.close();
  if (next !== form) form.replaceWith(next);
  form = next;
  if (!currentOf(form)) return;
  showTimes(form);
  select(form, currentOf(form));
  update();
}

const showError = (message) => showNotice(message, 'bad');

function showNotice(message, kind = '') {
  const notice = Object.assign(document.createElement('p'), { className: `notice ${kind}`, role: 'alert', textContent: message });
  find('#add-pages')?.close();
  find('[data-problems]').replaceChildren(notice);
  find('[data-problems]').focus();
}

// showResponse shows the form that the node rendered after the button with a name and value was pressed.
function showResponse(next, name, value) {
  if (value === 'search') {
    find('[data-candidates]').replaceWith(next.querySelector('[data-candidates]'));
    showTimes(find('[data-candidates]'));
    return;
  }
  const [previous, restore] = [form, snapshot(form)];
  if (next.querySelector('[data-problem=edited_meanwhile]')) undoSteps.length = 0; // they would bring back the outdated arrangement
  else if (describe(next) !== describe(previous)) undoSteps.push(() => { show(previous); restore(); });
  show(document.adoptNode(next));
  const pressed = name && name !== 'add' && [...form.querySelectorAll(`button[name=${name}]`)].find((button) => button.value === value);
  (find('[data-problems]:not(:empty)') ?? (pressed || thumbOf(currentOf(form)))).focus();
  announce(find('[data-counts]')?.textContent ?? '');
}

// submit sends the form as the button with a name and value would. Whatever fails, the arrangement stays.
async function submit(action, name, value) {
  if (form.ariaBusy) return;
  const sent = form;
  const body = new URLSearchParams(new FormData(form));
  body.set('current', currentOf(form).dataset.page);
  if (name) body.set(name, value);
  if (name === 'add' && replacing) body.set('replace', 'true');
  if (value === 'skip') later.add(form.dataset.anchor);
  if (!action.endsWith('/preview')) {
    const postponed = document.createElement('form');
    carryLater([postponed]);
    for (const [key, id] of new FormData(postponed)) body.append(key, id);
  }
  sent.ariaBusy = 'true';
  try {
    const response = await post(action, body);
    if (response.form) { showResponse(response.form, name, value); return; }
    if (value !== 'skip') remember({ id: sent.dataset.anchor, path: 'split', wish: parseFilter(body.get('filter')) });
    leaving = true;
    location.assign(response.next);
  } catch (error) {
    showError(error.message);
  } finally {
    if (!leaving) sent.ariaBusy = null;
  }
}

// addFile uploads a file and adds its pages. If the user closes the dialog first, the file stays a document of its own.
async function addFile(file) {
  const [dialog, status] = [find('#add-pages'), find('[data-upload-status]')];
  if (!file || !status) return;
  if (!dialog.open) openAddDialog(false);
  status.classList.remove('bad-text');
  status.textContent = text('js.pages_reading', file.name);
  try {
    const id = await upload(file, () => dialog.open);
    status.textContent = '';
    if (id) await submit(`${form.getAttribute('action')}/preview`, 'add', id);
  } catch (error) {
    status.classList.add('bad-text');
    status.textContent = error.message;
  }
}

function onClick(e) {
  const tile = e.target.closest('[data-page]');
  const action = actions[e.target.closest('[data-act]')?.dataset.act];
  if (e.target.closest('[data-cancel]')) leaving = true;
  if (action) {
    e.preventDefault();
    e.stopPropagation(); // dialogs.js would open the link's dialog too
    if (!form.ariaBusy) action();
  } else if (e.target.closest('[data-enlarge]')) {
    e.preventDefault();
    enlarge(tile);
  } else if (e.target.closest('[data-thumb]')) {
    if (e.ctrlKey || e.metaKey) togglePage(tile); else focusPage(tile, e.shiftKey);
  } else if (tile && e.target.matches('[type=checkbox]')) {
    const box = e.target;
    box.checked = !box.checked; // the browser has toggled it already, and the step must begin before that
    change(() => { box.checked = !box.checked; });
  }
}

const pageKeys = { Delete: 'drop', Backspace: 'drop', s: 'split', S: 'split', m: 'position', a: 'add', r: 'replace' };

// onPageKey handles a key on the list of pages, and reports whether it has a meaning there.
function onPageKey(e, tile) {
  const tiles = tilesOf(form);
  const at = tiles.indexOf(tile);
  const columns = getComputedStyle(tile.parentElement).gridTemplateColumns.split(' ').length;
  const modified = e.ctrlKey || e.metaKey;
  const to = { ArrowLeft: at - 1, ArrowRight: at + 1, ArrowUp: at - columns, ArrowDown: at + columns, Home: 0, End: tiles.length - 1 }[e.key];
  const name = modified
    ? { ArrowLeft: 'earlier', ArrowRight: 'later', Home: 'first', End: 'last' }[e.key]
    : { ...pageKeys, Enter: e.target === thumbOf(tile) && 'enlarge' }[e.key];
  if (isQuestion() && ['position', 'add', 'replace'].includes(name)) return false;
  if (name) {
    if (!selectionOf(form).includes(tile)) focusPage(tile);
    actions[name]();
  } else if (to !== undefined && !modified) {
    focusPage(tiles[to], e.shiftKey);
  } else {
    return e.key === 'Enter' && e.target.matches('input'); // the browser would submit the form
  }
  return true;
}

function onKey(e) {
  if (e.altKey || form.ariaBusy || document.querySelector('dialog[open]')) return;
  const modified = e.ctrlKey || e.metaKey;
  const tile = e.target.closest('[data-page]');
  const answer = !modified && ['1', '2'].includes(e.key) && find(`[data-answer="${e.key}"]`);
  const saves = modified && e.key === 'Enter';
  if (isQuestion() && (answer || saves) && isRepeatedKey(e)) { e.preventDefault(); return; } // it was meant for the previous screen
  if (answer) answer.click();
  else if (saves) find('[data-save]')?.click();
  else if (modified && e.key.toLowerCase() === 'z' && !e.shiftKey) actions.undo();
  else if (e.key === 'Enter' && e.target.matches('[data-position]')) actions.position();
  else if (!tile || e.target.matches('select') || !onPageKey(e, tile)) return;
  e.preventDefault();
}

export function startPageEditor() {
  root = document.querySelector('[data-page-editor]');
  form = root.querySelector('[data-anchor]');
  root.addEventListener('recto:drop', (e) => { e.preventDefault(); addFile(e.detail[0]); });
  if (!currentOf(form)) return;
  show(form);
  noteShown();
  guardClicks();
  enlarge = startZoom(root.querySelector('[data-page-zoom]'), focusPage);
  startDragging(root, {
    onStart(tile) { if (!selectionOf(form).includes(tile)) focusPage(tile); },
    onDrop(target, after) { move((pages) => moveBeside(form, pages, target, after)); },
  });
  root.addEventListener('click', onClick);
  root.addEventListener('dblclick', (e) => { if (e.target.closest('[data-thumb]')) actions.enlarge(); });
  let handled = false; // a key that opens a dialog must not also type into it
  document.addEventListener('keydown', (e) => { onKey(e); handled = e.defaultPrevented; });
  document.addEventListener('keypress', (e) => { if (handled) e.preventDefault(); });
  root.addEventListener('change', (e) => {
    if (!e.target.matches('[data-upload-page]')) return;
    addFile(e.target.files[0]);
    e.target.value = '';
  });
  root.addEventListener('submit', (e) => {
    if (e.target !== form) return;
    e.preventDefault();
    submit(e.submitter?.getAttribute('formaction') ?? form.getAttribute('action'), e.submitter?.name, e.submitter?.value);
  });
  askBeforeLeaving(() => undoSteps.length > 0 && !leaving);
  thumbOf(currentOf(form)).focus({ preventScroll: Boolean(find('[data-orders][open], [data-problem]')) });
}
