// Files are added by dropping them anywhere or choosing them; each has a line in
// the tray with its own progress: first bytes sent, then pages read, then the
// answer. What is not read yet stays in the tray on the next page, too.
import { onEvent, progressText } from './live.js';
import { stateText, text } from './texts.js';
import { askBeforeLeaving } from './unsaved.js';
import { collect, startJoin } from './upload-join.js';

const settled = ['review', 'done', 'held', 'failed', 'erased'];
const read = ['review', 'done'];
const atOnce = 3; // files sent at the same time
const maxUnfolded = 3; // finished files that stay in view
const waiting = [];
const items = new Map(); // document id to its lines in the tray
const before = []; // what the tray holds, for the next page
let sending = 0;
let asking = false;
let foldedWhenDone = false;
let tray;

function line(name) {
  const item = document.getElementById('tray-item').content.firstElementChild.cloneNode(true);
  item.querySelector('.tray-name').textContent = name;
  tray.hidden = false;
  tray.querySelector('[data-tray-list]').prepend(item);
  return item;
}

function show(item, state, badge, note = '') {
  item.dataset.state = state;
  const mark = item.querySelector('[data-tray-badge]');
  mark.dataset.state = state;
  mark.textContent = badge;
  item.querySelector('.tray-note').textContent = note;
  item.toggleAttribute('data-settled', settled.includes(state));
  sum();
}

function sum() {
  const all = [...tray.querySelectorAll('.tray-item')];
  const ready = all.filter((item) => read.includes(item.dataset.state));
  const failed = all.filter((item) => item.dataset.state === 'failed');
  tray.querySelector('[data-tray-sum]').textContent = text('js.sum', ready.length, all.length) + (failed.length ? ` · ${text('js.sum_failed', failed.length)}` : '');
  // The list below shows the same documents. A long tray folds once, unless it has something to report.
  const finished = hears() && all.length > maxUnfolded && ready.length === all.length && !all.some((item) => item.dataset.note || item.hasAttribute('data-stack'));
  if (finished && !foldedWhenDone) fold(true);
  foldedWhenDone = finished;
}

/**
 * Uploads files, and shows their progress in the tray.
 * @param {File[]} files
 * @param {string} type the name of their type, or ''
 * @returns {Promise<string[]>} the document of each file, or '' if the node has not accepted it
 */
export function add(files, type) {
  if (files.length) fold(false);
  return Promise.all(files.map((file) => enqueue(file.name, file, type)));
}

// addJoined uploads files as one document, and resolves like enqueue.
function addJoined(files, order) {
  const form = new FormData();
  form.append('join', order);
  for (const file of files) form.append('file', file, file.name || 'document');
  fold(false);
  return enqueue(files.length > 1 ? text('js.join_name', files[0].name, files.length) : files[0].name, form, chosenType());
}

// enqueue uploads body, a file or the form of a joined upload, and resolves to its document, or to ''.
function enqueue(name, body, type) {
  return new Promise((resolve) => {
    const item = line(name);
    show(item, 'upload', text('js.waiting'));
    waiting.push({ name, body, type, item, done: () => resolve(['upload', 'failed'].includes(item.dataset.state) ? '' : item.dataset.received) });
    next();
  });
}

// receive uploads the files that the user has chosen or dropped, unless they are collected for one document.
function receive(files, type) { if (!collect(files)) add(files, type); }

function next() {
  while (sending < atOnce && waiting.length) {
    sending++;
    const upload = waiting.shift();
    send(upload).catch(() => {}).finally(() => { sending--; upload.done(); next(); });
  }
}

// send delivers one upload. XMLHttpRequest, because fetch does not tell how much
// of a body has been sent.
function send({ name, body, type, item }) {
  const bar = item.querySelector('progress');
  return new Promise((resolve) => {
    const request = new XMLHttpRequest();
    const query = type ? `?type=${encodeURIComponent(type)}` : '';
    if (body instanceof FormData) request.open('POST', `/api/v1/documents${query}`);
    else {
      request.open('PUT', `/api/v1/documents/${encodeURIComponent(name || 'document')}${query}`);
      request.setRequestHeader('Content-Type', 'application/octet-stream');
    }
    request.responseType = 'json';
    request.upload.onprogress = (e) => {
      if (!e.lengthComputable) return;
      const done = Math.floor(100 * e.loaded / e.total);
      bar.value = done;
      show(item, 'upload', `${done} %`, text('js.uploading'));
    };
    request.onload = () => {
      const receipt = [request.response].flat()[0];
      if (request.status < 300 && receipt?.id) arrived(item, name, receipt);
      else if (request.status === 401) location.reload();
      else show(item, 'failed', text('js.failed'), request.response?.error?.message ?? text('js.network'));
    };
    request.onerror = () => show(item, 'failed', text('js.failed'), text('js.network'));
    request.onloadend = resolve;
    request.send(body);
  });
}

// arrived follows a document that the node has taken.
function arrived(item, name, receipt) {
  item.dataset.received = receipt.id;
  item.dataset.note = receipt.duplicate ? text('js.duplicate') : '';
  item.querySelector('progress').removeAttribute('value');
  show(item, receipt.state, stateText(receipt.state), item.dataset.note);
  follow(item, name, receipt.id);
  look(receipt.id);
}

function follow(item, name, id) {
  const link = item.querySelector('.tray-name');
  if (hears()) link.href = `/documents/${id}`;
  if (!items.has(id)) items.set(id, []);
  items.get(id).push(item);
  if (!before.some((b) => b.id === id)) before.push({ id, name });
  keep();
  askOn();
}

// hears says whether events come to this page: to those who may read documents.
const hears = () => 'events' in document.body.dataset;

// look asks how a document stands. Answers may overtake each other, so an older
// revision changes nothing.
async function look(id) {
  let answer;
  try {
    answer = await fetch(`/api/v1/documents/${id}/state`);
  } catch { return; } // the node is away: it is asked again when it is back
  if (answer.status === 401) { location.reload(); return; }
  if (answer.status === 404) { drop(id); return; }
  if (!answer.ok) return;
  const now = await answer.json();
  if (now.joined) { followJoined(id, now.joined); return; }
  for (const item of items.get(id) ?? []) {
    if (Number(item.dataset.revision ?? 0) > now.revision) continue;
    item.dataset.revision = now.revision;
    const state = now.state === 'done' && now.stack ? stackState(now.stack) : now.state;
    const notes = [now.reason?.message ?? item.dataset.note, now.stack && stackText(now.stack)];
    item.toggleAttribute('data-stack', Boolean(now.stack));
    show(item, state, stateText(state), notes.filter(Boolean).join(' · '));
  }
  if (now.stack?.processing) { askOn(); return; }
  if (hears() && read.includes(now.state)) forget(id); // the lists have it: the next page need not tell
}

// stackState returns the state that stands for the documents of a stack.
function stackState(stack) {
  if (stack.processing) return 'reading';
  return stack.waiting ? 'review' : 'done';
}

// stackText states how many documents of which types a stack became, and how many are unfinished.
function stackText(stack) {
  const count = (key) => stack[key] && text(`js.parts_${key}_${stack[key] === 1 ? 'one' : 'other'}`, stack[key]);
  const types = stack.types.map((t) => `${t.count} × ${t.title}`).join(', ');
  return [count('documents'), types, ...['processing', 'waiting', 'undecided', 'failed'].map(count)].filter(Boolean).join(' · ');
}

// followJoined moves the lines of a joined upload to the document that was made from its files.
function followJoined(upload, id) {
  const lines = items.get(upload) ?? [];
  items.delete(upload);
  forget(upload);
  for (const item of lines) {
    delete item.dataset.revision;
    follow(item, item.querySelector('.tray-name').textContent, id);
  }
  if (lines.length) look(id);
}

// askOn looks again and again at what is under way, where no events come. A stack has no event when its parts finish.
async function askOn() {
  if (asking) return;
  asking = true;
  const isOpen = (item) => !item.hasAttribute('data-settled') || item.dataset.state === 'held'; // somebody may give its password
  const open = () => [...items.keys()].filter((id) => items.get(id).some((item) => isOpen(item) && (!hears() || item.hasAttribute('data-stack'))));
  while (open().length) {
    await new Promise((resolve) => { setTimeout(resolve, 1500); });
    for (const id of open()) await look(id);
  }
  asking = false;
}

function drop(id) {
  for (const item of items.get(id) ?? []) item.remove();
  items.delete(id);
  forget(id);
}

function forget(id) {
  before.splice(0, before.length, ...before.filter((b) => b.id !== id));
  keep();
}

function keep() {
  try { sessionStorage.setItem('tray', JSON.stringify(before.slice(-20))); } catch { /* then not */ }
}

function hear(event) {
  if (event.kind === 'hello') { for (const id of items.keys()) look(id); return; }
  const lines = items.get(event.id);
  if (!lines) return;
  if (event.kind === 'revision') { look(event.id); return; }
  for (const item of lines) {
    show(item, 'reading', stateText('reading'), progressText(event));
    if (event.parts) item.querySelector('progress').value = Math.round(100 * (event.part - 1) / event.parts);
    if (event.pages) item.querySelector('progress').value = Math.round(100 * (event.page ?? 0) / event.pages);
  }
}

// fold leaves of the list its first line, which says how it stands: on the next page it must not cover what one works on.
function fold(yes) {
  tray.classList.toggle('folded', yes);
  tray.querySelector('[data-tray-fold]').setAttribute('aria-expanded', String(!yes));
}

function recall() {
  let kept = [];
  try { kept = JSON.parse(sessionStorage.getItem('tray') ?? '[]'); } catch { /* nothing kept */ }
  for (const { id, name } of kept) {
    const item = line(name);
    item.querySelector('progress').removeAttribute('value');
    follow(item, name, id);
    look(id);
  }
  if (kept.length && hears()) fold(true);
}

function chosenType() { return document.querySelector('[data-type]')?.value ?? ''; }

function listenForDrops() {
  const veil = document.querySelector('[data-veil]');
  const files = (e) => e.dataTransfer?.types.includes('Files');
  const own = document.querySelector('[data-takes-drop]'); // a form of the page for a file that is no document
  if (own) veil.querySelector('span').textContent = own.dataset.takesDrop;
  let depth = 0;
  addEventListener('dragenter', (e) => { if (files(e)) { depth++; veil.hidden = false; } });
  addEventListener('dragleave', (e) => { if (files(e) && --depth <= 0) { depth = 0; veil.hidden = true; } });
  addEventListener('dragover', (e) => { if (files(e)) { e.preventDefault(); e.dataTransfer.dropEffect = 'copy'; } });
  addEventListener('drop', (e) => {
    if (!files(e)) return;
    e.preventDefault();
    depth = 0;
    veil.hidden = true;
    if (own) {
      if (!own.dispatchEvent(new CustomEvent('recto:drop', { cancelable: true, detail: [...e.dataTransfer.files] }))) return;
      own.querySelector('input[type=file]').files = e.dataTransfer.files;
      own.requestSubmit();
      return;
    }
    receive([...e.dataTransfer.files], chosenType());
  });
}

export function startUpload() {
  tray = document.querySelector('[data-tray]');
  if (!tray) return;
  const picker = document.querySelector('input[data-files]');
  let pickedType = ''; // of the button that opened the picker
  const take = (input, type) => { receive([...input.files], type || chosenType()); input.value = ''; };
  picker.addEventListener('change', () => take(picker, pickedType));
  document.addEventListener('change', (e) => { if (e.target.matches('[data-drop-files]')) take(e.target); });
  document.addEventListener('click', (e) => {
    const pick = e.target.closest('[data-pick]');
    if (pick) { pickedType = pick.dataset.pick; picker.click(); }
    if (e.target.closest('[data-tray-fold]')) fold(!tray.classList.contains('folded'));
    if (e.target.closest('[data-tray-close]')) { tray.hidden = true; before.length = 0; keep(); }
  });
  askBeforeLeaving(() => Boolean(sending));
  onEvent(hear);
  startJoin(addJoined);
  listenForDrops();
  recall();
}
