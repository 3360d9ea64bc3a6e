// A new document type from examples: a click on a value of a page makes a field, with the
// words beside it as its name and label. On the next example a click on what has another
// caption there adds that to the field, once it is given the same name. Everything that it
// fills in can be typed as well.
import { text } from './texts.js';

const unit = String.raw`(?:°\s?[CFK]|%|[\p{L}µ][\p{L}µ²³/.]{0,7})`;
// The whole part of a number. All its groups have the same separator, so "318,400 319,900" is two numbers.
const whole = String.raw`(?:\d+|\d{1,3}(?:(?: \d{3})+|(?:\.\d{3})+|(?:,\d{3})+|(?:'\d{3})+))`;
const forms = [
  ['date', /^(\d{1,2}[./-]\d{1,2}[./-]\d{2,4}|\d{4}-\d{2}-\d{2}|\d{1,2}\.? \p{L}{3,9}\.?,? \d{4}|\p{L}{3,9}\.? \d{1,2},? \d{4})$/u],
  ['iban', /^[A-Z]{2}\d{2}[A-Z0-9 ]{11,30}$/],
  ['email', /^\S+@\S+\.\S+$/],
  ['percent', /^\d+([.,]\d+)? ?%$/],
  ['money', new RegExp(String.raw`^([€$£] ?-?${whole}([.,]\d{2})?|-?${whole}([.,]\d{2})? ?([€$£]|EUR|CHF|USD|GBP)|-?${whole}[.,]\d{2})$`)],
  ['identifier', /^(\d{7,}|0\d+)$/],
  ['number', new RegExp(String.raw`^${whole}([.,]\d+)?( ?${unit})?$`, 'u')],
  ['identifier', /^(?=.*\d)[\p{L}\d][\p{L}\d/-]{3,}$/u],
];
const kindOf = (value) => forms.find(([, form]) => form.test(value))?.[0] ?? 'text';
const middle = (word) => (word.box[1] + word.box[3]) / 2;
const height = (word) => word.box[3] - word.box[1];
const join = (words) => words.map((word) => word.text).join(' ');
const isBox = (word) => /^[☐☑☒□]$|^[([][xX ]?[)\]]$/u.test(word?.text ?? '');
const charWidth = (word) => (word.box[2] - word.box[0]) / Math.max(word.text.length, 3);
const isLabelWord = (word) => kindOf(word.text) === 'text' && !isBox(word);
const yesNo = /^(yes|no|ja|nein|oui|non)$/i;
const numberLabel = /(#|№|(^|\P{L})(no|nr|num|n\.?[°º])|number|nummer|num[eé]ro)[.:\s]*$/iu;

/**
 * Returns the format of a value. Plain digits after a label such as "Order no." are an identifier.
 * @param {string} value
 * @param {string} label
 * @returns {string}
 */
const formatOf = (value, label) => (/^\d+$/.test(value) && numberLabel.test(label) ? 'identifier' : kindOf(value));

/**
 * Returns the words with each colon that stands apart appended to the label before it.
 * @param {Word[]} words
 * @returns {Word[]}
 */
function attachColons(words) {
  const colons = new Map(); // by the last word of the label
  for (const colon of words.filter((word) => word.text === ':')) {
    const before = words.filter((word) => word.box[2] <= colon.box[0] && word.box[1] <= middle(colon) && middle(colon) <= word.box[3]);
    const last = before.sort((a, b) => a.box[2] - b.box[2]).at(-1);
    if (last && !/[\d:]$/.test(last.text)) colons.set(last, colon);
  }
  const attached = new Set(colons.values());
  return words.filter((word) => !attached.has(word)).map((word) => (colons.has(word) ? { ...word, text: `${word.text}:` } : word));
}

// wordsOf gives the words of a page, its boxes to tick among them.
export function wordsOf(page) {
  const ticks = (page.ticks ?? []).filter((tick) => !page.words.some((word) => isBox(word) && word.box[0] < tick.box[2] && tick.box[0] < word.box[2] && word.box[1] < tick.box[3] && tick.box[1] < word.box[3]));
  return [...attachColons(page.words), ...ticks.map((tick) => ({ text: tick.on ? '☒' : '☐', box: tick.box }))];
}

// lineOf gives the words on the line of a word, from left to right.
export function lineOf(words, word) {
  return words.filter((other) => Math.abs(middle(other) - middle(word)) < height(word) * 0.6).sort((a, b) => a.box[0] - b.box[0]);
}

// runOf gives the value that a click on a word means: the longest run around it that has
// the form of a kind, else the words that stand close together.
export function runOf(words, word) {
  const line = lineOf(words, word);
  const at = line.indexOf(word);
  if (isBox(word) && line[at + 1]) return runOf(words, line[at + 1]);
  for (let size = 4; size > 1; size--) {
    for (let from = Math.max(0, at - size + 1); from <= at && from + size <= line.length; from++) {
      const run = line.slice(from, from + size);
      const close = run.every((w, i) => !i || w.box[0] - run[i - 1].box[2] < height(word));
      if (close && !['text', 'identifier'].includes(kindOf(join(run)))) return run;
    }
  }
  if (!['text', 'identifier'].includes(kindOf(word.text))) return [word];
  const near = (a, b) => b.box[0] - a.box[2] < height(word) * 0.9 && !/:$/.test(a.text) && !isBox(a) && !isBox(b);
  let [from, to] = [at, at];
  while (from > 0 && near(line[from - 1], line[from])) from--;
  while (to + 1 < line.length && near(line[to], line[to + 1])) to++;
  return line.slice(from, to + 1);
}

/** @typedef {{text: string, box: number[]}} Word */

/**
 * Returns the bounding box of a run of words.
 * @param {Word[]} run
 * @returns {number[]}
 */
const boxOf = (run) => [run[0].box[0], Math.min(...run.map((w) => w.box[1])), run.at(-1).box[2], Math.max(...run.map((w) => w.box[3]))];

/**
 * Estimates the height of the capitals in a run of words, whose boxes include descenders.
 * @param {Word[]} run
 * @returns {number}
 */
const capHeight = (run) => Math.max(...run.map((word) => height(word) * (/[gjpqy(),;@]/.test(word.text) ? 0.78 : 1)));

/**
 * Returns the left-aligned words directly above or below a run, or an empty list.
 * @param {Word[]} words
 * @param {Word[]} run
 * @param {-1|1} direction -1 for above
 * @returns {Word[]}
 */
function adjacentLine(words, run, direction) {
  const size = capHeight(run);
  const start = words.find((word) => {
    const distance = direction * (middle(word) - middle(run[0]));
    return Math.abs(word.box[0] - run[0].box[0]) < size * 0.6 && distance > size * 0.6 && distance < size * 2.1;
  });
  return start ? runOf(words, start) : [];
}

/**
 * Returns the text of a label with the lines onto which it wraps, which begin in lower case.
 * @param {Word[]} words
 * @param {Word[]} line any line of the label
 * @returns {string}
 */
function wrappedLabel(words, line) {
  const continues = (run) => /^[\p{Ll}(]/u.test(join(run));
  const lines = [line];
  while (lines.length < 3 && continues(lines[0])) {
    const above = adjacentLine(words, lines[0], -1);
    if (!above.length) break;
    lines.unshift(above);
  }
  if (continues(lines[0])) return join(line);
  while (lines.length < 3) {
    const below = adjacentLine(words, lines.at(-1), 1);
    if (!continues(below) || capHeight(below) > capHeight(lines[0]) * 1.12) break;
    lines.push(below);
  }
  return join(lines.flat());
}

/**
 * Returns the label with which a list of words ends, or an empty list.
 * @param {Word[]} before the words to the left of a value
 * @returns {Word[]}
 */
function trailingLabel(before) {
  const label = [];
  for (const word of before.slice(-6).reverse()) {
    const [next] = label;
    const isApart = next && (/:$/.test(word.text) || next.box[0] - word.box[2] >= Math.max(height(word), height(next), 1.5 * charWidth(word)));
    if (isApart || !isLabelWord(word)) break;
    label.unshift(word);
  }
  return label;
}

/**
 * Returns the label of a value: the words before it, else those above it, else those before the other figures in its
 * row. The label of a group of checkboxes applies to all of them.
 * @param {Word[]} words
 * @param {Word[]} run
 * @returns {string}
 */
export function captionOf(words, run) {
  const above = adjacentLine(words, run, -1);
  if (above.length && kindOf(join(above)) === 'text' && capHeight(run) >= capHeight(above) * 1.12) return wrappedLabel(words, above); // a small label above its value
  const line = lineOf(words, run[0]);
  let before = line.slice(0, line.indexOf(run[0]));
  if (isOption(words, run)) before = before.slice(0, before.findIndex(isBox));
  const close = trailingLabel(before);
  if (close.length) return wrappedLabel(words, close);
  const over = words.filter((word) => word.box[3] <= run[0].box[1] && run[0].box[1] - word.box[3] < height(run[0]) * 2.5 && word.box[2] > run[0].box[0] && word.box[0] < run.at(-1).box[2]);
  const heading = over.length ? runOf(words, over.reduce((a, b) => (middle(b) > middle(a) ? b : a))).filter(isLabelWord) : [];
  return join(heading.length ? heading.slice(0, 6) : trailingLabel(before.slice(0, before.findLastIndex(isLabelWord) + 1)));
}

/**
 * Reports whether a run is the text of a checkbox. A figure must stand close to the box, because the corner of a frame
 * may have been detected as a checkbox.
 * @param {Word[]} words
 * @param {Word[]} run
 * @returns {boolean}
 */
function isOption(words, run) {
  const line = lineOf(words, run[0]);
  const box = line[line.indexOf(run[0]) - 1];
  return isBox(box) && (kindOf(join(run)) === 'text' || run[0].box[0] - box.box[2] < height(run[0]));
}

const clean = (label) => label.replace(/[:#.*\s]+$/, '').trim();
const list = (value) => value.split(/[,\n]/).map((word) => word.trim()).filter(Boolean);
const same = (a, b) => a.toLowerCase() === b.toLowerCase();
const rowsOf = (form) => [...form.querySelectorAll('.field-edit:not(.inner)')];
const part = (row, name) => row.querySelector(`[name$=".${name}"]`);

// addLabels puts words beside those of a field that is there.
function addLabels(row, labels) {
  const all = list(part(row, 'labels').value);
  for (const label of labels) if (!all.some((one) => same(one, label))) all.push(label);
  part(row, 'labels').value = all.join(', ');
}

/** @typedef {{document: string, value: string, place: {page: number, box: number[]}, label: string, kind: string}} Click */

/**
 * Gives a field the format of a clicked value, and stores the value so that the next test can compare its result.
 * @param {HTMLElement} row
 * @param {Click} click
 */
function applyClick(row, click) {
  const format = part(row, 'kind');
  if (!(specificFormats[click.kind] ?? []).includes(format.value)) format.value = click.kind;
  part(row, 'clicked').value = JSON.stringify({ document: click.document, value: click.value, place: click.place });
  format.form.elements.untested.value = 'true';
}

// The formats that a click leaves unchanged, because their values also look like the key's format.
const specificFormats = {
  text: ['name', 'address', 'identifier', 'date', 'currency', 'country', 'phone', 'vat_id', 'duration', 'choice', 'yes_no'],
  number: ['money', 'percent', 'identifier', 'phone', 'duration'],
  identifier: ['money', 'phone', 'vat_id'],
};

/**
 * Reports whether another value of the same document was clicked for a field, such as another cell of a table row.
 * @param {HTMLElement} row
 * @param {Click} click
 * @returns {boolean}
 */
function hasOtherValue(row, click) {
  const clicked = JSON.parse(part(row, 'clicked').value || '{}');
  return clicked.document === click.document && clicked.value !== click.value;
}

/**
 * Appends an empty row after a row of the list of fields or columns, unless the list has a further row.
 * @param {HTMLElement} row
 */
function appendEmptyRow(row) {
  const { form, name } = part(row, 'title');
  const prefix = name.replace(/title$/, '');
  const nextPrefix = prefix.replace(/(\d+)\.$/, (_, key) => `${Number(key) + 1}.`);
  if (form.elements[`${nextPrefix}title`]) return;
  const next = row.cloneNode(true);
  for (const input of next.querySelectorAll('[name]')) input.name = input.name.replace(prefix, nextPrefix);
  next.querySelector('details').open = false;
  const blank = document.createElement('form'); // discards what was entered in the copied row
  blank.append(next);
  blank.reset();
  row.after(next);
}

/**
 * Applies a click to the field that has its label, or else fills the empty row and appends another.
 * @param {HTMLFormElement} form
 * @param {Click} click
 * @returns {HTMLElement} the field's row
 */
function fill(form, click) {
  const { value, label, kind } = click;
  const rows = rowsOf(form);
  const labelled = rows.filter((row) => part(row, 'title').value && list(part(row, 'labels').value).some((one) => same(clean(one), clean(label))));
  const known = labelled.find((row) => kind === 'choice' || kind === 'yes_no' || !hasOtherValue(row, click));
  if (known) {
    if (kind === 'choice' && part(known, 'kind').value === 'choice') part(known, 'repeated').checked = true;
    applyClick(known, click);
    known.querySelector('summary').textContent = value;
    const keep = form.querySelector(`[name=keep][value="${rows.indexOf(known)}"]`);
    if (keep) keep.checked = true;
    return known;
  }
  const row = rows.at(-1);
  appendEmptyRow(row);
  const title = part(row, 'title');
  const numbered = labelled.length ? `${clean(label)} ${labelled.length + 1}` : clean(label);
  const name = /^\p{Cased}?$/u.test(clean(label)) ? text('js.unnamed_field', String(rows.length)) : numbered; // one letter is no title
  title.value = name.charAt(0).toUpperCase() + name.slice(1);
  part(row, 'kind').value = kind;
  applyClick(row, click);
  part(row, 'labels').value = clean(label).replaceAll(',', ' ');
  part(row, 'needed').checked = true;
  row.querySelector('summary').textContent = value;
  title.focus({ preventScroll: true }); // the page image stays in place for the next click
  title.select();
  return row;
}

// merge gives a field the words of another one that was just given the same name.
function merge(form, title) {
  const row = title.closest('.field-edit');
  const other = rowsOf(form).find((one) => one !== row && part(one, 'title').value && same(part(one, 'title').value, title.value));
  if (!other || !title.value || !part(row, 'labels').value) return;
  addLabels(other, list(part(row, 'labels').value));
  if (part(row, 'clicked').value) part(other, 'clicked').value = part(row, 'clicked').value;
  part(row, 'clicked').value = '';
  part(row, 'title').value = '';
  part(row, 'labels').value = '';
  row.hidden = true;
}

// headingOf gives the largest words in the upper half of a page: what the paper is.
function headingOf(page) {
  const upper = page.words.filter((word) => word.box[3] < page.height / 2 && /\p{L}{3}/u.test(word.text));
  if (!upper.length) return '';
  const tallest = upper.reduce((a, b) => (height(b) > height(a) * 1.02 ? b : a));
  return join(lineOf(upper, tallest).filter((word) => height(word) > height(tallest) * 0.6));
}

// lead gives a field that is there the words that lead to its value, and has the form tried with them.
function lead(form, title, click) {
  const row = rowsOf(form).find((one) => same(part(one, 'title').value, title));
  if (!row) return false;
  const labels = part(row, 'labels');
  labels.value = [...list(clean(click.label).replaceAll(',', ' ')), ...list(labels.value)].join(', ');
  applyClick(row, click);
  form.querySelector('[name=do][value=try]').click();
  return true;
}

let wanted = null; // the field whose value is clicked next

// startWanted lets people show where the value of a field stands that was not found.
function startWanted(form, figure) {
  for (const button of form.querySelectorAll('[data-show]')) {
    button.addEventListener('click', () => {
      wanted = button.dataset.show;
      const said = figure.querySelector('figcaption');
      said.textContent = text('js.show', wanted);
      figure.scrollIntoView({ block: 'start' });
    });
  }
}

async function startSheet(sheet, form, said) {
  const answer = await fetch(sheet.dataset.words);
  if (!answer.ok) return null;
  const page = await answer.json();
  const words = wordsOf(page);
  const svg = sheet.querySelector('svg');
  svg.setAttribute('viewBox', `0 0 ${page.width} ${page.height}`);
  Object.assign(sheet.querySelector('img'), { width: page.width, height: page.height }); // its place, until it is there
  const at = (e) => {
    const box = svg.getBoundingClientRect();
    const [x, y] = [(e.clientX - box.left) * page.width / box.width, (e.clientY - box.top) * page.height / box.height];
    const away = (word) => Math.max(word.box[0] - x, x - word.box[2], 0);
    const [nearest] = words.filter((word) => y >= word.box[1] - 3 && y <= word.box[3] + 3).sort((a, b) => away(a) - away(b));
    return nearest && away(nearest) < height(nearest) / 2 ? nearest : undefined; // between two words means both
  };
  const draw = (run, name) => {
    const rect = document.createElementNS('http://www.w3.org/2000/svg', 'rect');
    const [x0, y0, x1, y1] = boxOf(run);
    for (const [key, value] of Object.entries({ x: x0 - 4, y: y0 - 4, width: x1 - x0 + 8, height: y1 - y0 + 8, class: name })) rect.setAttribute(key, value);
    svg.append(rect);
    return rect;
  };
  let hint = null;
  svg.addEventListener('pointermove', (e) => {
    hint?.remove();
    const word = at(e);
    hint = word ? draw(runOf(words, word), 'example-hint') : null;
  });
  svg.addEventListener('click', (e) => {
    const word = at(e);
    if (!word) return;
    const run = runOf(words, word);
    const label = captionOf(words, run);
    const kind = isOption(words, run) ? (yesNo.test(join(run)) ? 'yes_no' : 'choice') : formatOf(join(run), label);
    const place = { page: Number(sheet.dataset.page), box: boxOf(run) };
    const click = { document: sheet.closest('[data-document]').dataset.document, value: join(run), place, label, kind };
    draw(run, 'example-taken');
    if (wanted && lead(form, wanted, click)) return;
    fill(form, click);
    said.textContent = text('js.took', join(run));
  });
  return page;
}

// startSchemaImport imports the JSON Schema in a file as if it had been pasted. The import keeps the title and keywords.
function startSchemaImport() {
  const input = document.querySelector('[data-schema-file]');
  if (!input) return;
  input.form.addEventListener('submit', () => {
    const draft = document.querySelector('[data-draft]');
    for (const name of ['title', 'keywords']) input.form.elements[`draft_${name}`].value = draft.elements[name].value;
  });
  document.querySelector('[data-schema-choose]').addEventListener('click', () => input.click());
  input.addEventListener('change', async () => {
    if (!input.files.length) return;
    input.form.elements.schema.value = await input.files[0].text();
    input.form.requestSubmit();
  });
}

/** Lets the checkbox in the preview's header tick or untick every field. */
function startKeepAll() {
  const all = document.querySelector('[data-keep-all]');
  all?.addEventListener('change', () => {
    for (const box of all.form.querySelectorAll('[name=keep]')) box.checked = all.checked;
  });
}

export async function startExample() {
  startSchemaImport();
  startKeepAll();
  const form = document.querySelector('[data-draft]');
  form?.addEventListener('input', (e) => {
    if (e.target.name?.endsWith('.title') && e.target.value.trim()) appendEmptyRow(e.target.closest('.field-edit'));
  });
  const figure = document.querySelector('[data-examples]');
  if (!figure) return;
  const tabs = [...figure.querySelectorAll('[data-sheet]')];
  for (const tab of tabs) {
    tab.addEventListener('click', () => {
      for (const other of tabs) other.setAttribute('aria-pressed', String(other === tab));
      for (const sheets of figure.querySelectorAll('[data-example]')) sheets.hidden = sheets.dataset.example !== tab.dataset.sheet;
    });
  }
  startWanted(form, figure);
  form.addEventListener('change', (e) => { if (e.target.name?.endsWith('.title')) merge(form, e.target); });
  form.addEventListener('keydown', (e) => { // the next value is clicked, nothing is sent yet
    if (e.key !== 'Enter' || !e.target.name?.endsWith('.title')) return;
    e.preventDefault();
    e.target.blur();
  });
  const pages = await Promise.all([...figure.querySelectorAll('[data-words]')].map((sheet) => startSheet(sheet, form, figure.querySelector('[role=status]'))));
  const heading = pages[0] && headingOf(pages[0]);
  const [title, keywords] = [form.querySelector('[name=title]'), form.querySelector('[name=keywords]')];
  if (heading && !title.value && !keywords.value) [title.value, keywords.value] = [heading.slice(0, 100), heading.replaceAll(',', ' ')];
  figure.dataset.ready = '';
}
