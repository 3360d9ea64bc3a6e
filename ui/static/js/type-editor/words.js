// Derives the text, the format and the label of a clicked value from the words of a page.
// A capitalised word is no unit: "12 Dock" begins an address.
const unit = String.raw`(?:°\s?[CFK]|%|(?!\p{Lu}\p{Ll}{3})[\p{L}µ][\p{L}µ²³/.]{0,7})`;
// The whole part of a number. All its groups have the same separator, so "318,400 319,900" is two numbers.
const whole = String.raw`(?:\d+|\d{1,3}(?:(?: \d{3})+|(?:\.\d{3})+|(?:,\d{2})*(?:,\d{3})+|(?:'\d{3})+))`;
const currencyCodes = Intl.supportedValuesOf('currency').filter((code) => !['ALL', 'CUP', 'TOP'].includes(code)); // also words
const currency = String.raw`(?:[A-Z]{0,3}\p{Sc}|(?:R[sSpM]|kr|zł|Kč)\.?|${currencyCodes.join('|')})`;
const currencyWord = new RegExp(String.raw`^\(?${currency}\)?:?$`, 'u');
const columnIndex = /^\p{Lu}\.\d{1,2}$/u; // "B.5" on official forms
const forms = [
  ['date', /^(\d{1,2}[./-]\d{1,2}[./-]\d{2,4}|\d{4}-\d{2}-\d{2}|\d{1,2}\.? \p{L}{3,9}\.?,? \d{4}|\p{L}{3,9}\.? \d{1,2},? (19|20)\d\d)$/u],
  ['date', /^\d{1,2}[/-](jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[/-]\d{2,4}$/i],
  ['iban', /^[A-Z]{2}\d{2}[A-Z0-9 ]{11,30}$/],
  ['email', /^\S+@\S+\.\S+$/],
  ['percent', /^\d+([.,]\d+)? ?%$/],
  ['identifier', /^[A-Z]{2,3}\d{2,}$/], // "RS151" is no amount
  ['money', new RegExp(String.raw`^(${currency} ?-?${whole}([.,]\d{2})?|-?${whole}([.,]\d{2})? ?${currency})$`, 'u')],
  ['identifier', /^(\d{7,}|0\d+|\d+(?!(K[GMW]|KWH|M[LMT]|[GLMTVW])$)[A-Z]+)$/], // attached capitals are rarely a unit
  ['number', new RegExp(String.raw`^-?${whole}([.,]\d+)?( ?${unit})?$`, 'u')],
  ['identifier', /^(?=.*\d)[\p{L}\d][\p{L}\d/-]{3,}$/u],
];
const kindOf = (value) => forms.find(([, form]) => form.test(value))?.[0] ?? 'text';
const middle = (word) => (word.box[1] + word.box[3]) / 2;
const height = (word) => word.box[3] - word.box[1];
const join = (words) => words.map((word) => word.text).join(' ');
const isBox = (word) => /^[☐☑☒□]$|^[([][xX ]?[)\]]$/u.test(word?.text ?? '');
const charWidth = (word) => (word.box[2] - word.box[0]) / Math.max(word.text.length, 3);
const isCurrency = (word) => currencyWord.test(word?.text ?? '');
const isLabelWord = (word) => kindOf(word.text) === 'text' && !isBox(word) && !columnIndex.test(word.text);
const isLabel = (run) => run.some((word) => isLabelWord(word) && !isCurrency(word));
const cellStarts = (line) => line.filter((word, i) => !i || word.box[0] - line[i - 1].box[2] > height(word) * 1.5);
const yesNo = /^(yes|no|ja|nein|oui|non)$/i;
const hasColon = (run) => /[:：?]$/u.test(join(run));
const numberLabel = /(#|№|(^|\P{L})(no|nr|num|n\.?[°º])|number|nummer|num[eé]ro)[.:\s]*$/iu;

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

/**
 * Returns the longest run of words around line[at] that has the form of a number, a date or the like, or undefined.
 * @param {Word[]} line
 * @param {number} at
 * @returns {Word[]|undefined}
 */
function formattedRun(line, at) {
  for (let size = 4; size > 0; size--) {
    for (let from = Math.max(0, at - size + 1); from <= at && from + size <= line.length; from++) {
      const run = line.slice(from, from + size);
      const close = run.every((w, i) => !i || w.box[0] - run[i - 1].box[2] < height(line[at]));
      if (close && !['text', 'identifier'].includes(kindOf(join(run)))) return run;
    }
  }
  return undefined;
}

/**
 * Returns the value that a click on a word means: the run that has the form of a kind, or else the words that stand close
 * together. A number that is only a part of an entry, as in "12 Dock Road", is no value of its own. One in a sentence is.
 * @param {Word[]} words
 * @param {Word} word
 * @param {IsKnown} [isKnown]
 * @returns {Word[]}
 */
export function runOf(words, word, isKnown = () => false) {
  const maxEntryWords = 6;
  const line = lineOf(words, word);
  const at = line.indexOf(word);
  if (isBox(word) && line[at + 1]) return runOf(words, line[at + 1]);
  const near = (a, b) => b.box[0] - a.box[2] < height(word) * 0.9 && !/:$/.test(a.text) && !isBox(a) && !isBox(b);
  let [from, to] = [at, at];
  while (from > 0 && near(line[from - 1], line[from])) from--;
  while (to + 1 < line.length && near(line[to], line[to + 1])) to++;
  const [entry, run] = [line.slice(from, to + 1), formattedRun(line, at)];
  if (!run || kindOf(join(run)) !== 'number') return run ?? entry;
  const [start, next] = [line.indexOf(run[0]), entry[entry.indexOf(run.at(-1)) + 1]];
  const hasWords = (part) => part.some((other) => /\p{L}{2}/u.test(other.text) && !isCurrency(other));
  const isSentence = start > from && entry.length > maxEntryWords;
  if (start < from || isSentence || line[to].text.endsWith(':')) return run; // the entry ends with the next label
  const before = line.slice(from, start);
  if (line[from - 1]?.text.endsWith(':') && hasWords(before)) return entry;
  if (!next || !entry.includes(run.at(-1)) || !hasWords([next])) return run;
  return hasWords(before) && !readsAsLabel(before, isKnown) ? entry : line.slice(start, to + 1);
}

/** @typedef {{text: string, box: number[], size?: number}} Word */
/** @typedef {(text: string) => boolean} IsKnown Reports whether a text is a built-in label or names a field of the type. */

/**
 * Reports whether the wording of a run shows that it is a label.
 * @param {Word[]} run
 * @param {IsKnown} isKnown
 * @returns {boolean}
 */
const readsAsLabel = (run, isKnown) => hasColon(run) || numberLabel.test(join(run)) || isKnown(join(run));

/**
 * Returns the bounding box of a run of words.
 * @param {Word[]} run
 * @returns {number[]}
 */
export const boxOf = (run) => [run[0].box[0], Math.min(...run.map((w) => w.box[1])), run.at(-1).box[2], Math.max(...run.map((w) => w.box[3]))];

/**
 * Estimates the height of the capitals in a run of words, whose boxes include descenders.
 * @param {Word[]} run
 * @returns {number}
 */
const capHeight = (run) => Math.max(...run.map((word) => height(word) * (/[gjpqy(),;@]/.test(word.text) ? 0.78 : 1)));

/**
 * Reports whether a run is in smaller print than another. Only a text layer states the size of its font.
 * @param {Word[]} run
 * @param {Word[]} other
 * @returns {boolean}
 */
function isSmallerPrint(run, other) {
  const hasSizes = [...run, ...other].every((word) => word.size);
  const sizeOf = hasSizes ? (part) => Math.max(...part.map((word) => word.size)) : capHeight;
  return sizeOf(other) >= sizeOf(run) * 1.12;
}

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
 * Returns the heading above a value. A heading in a table's header row may be further away, above a unit or a column index.
 * @param {Word[]} words
 * @param {Word[]} run
 * @returns {{heading: Word[], isHeaderRow: boolean}} an empty heading if there is none
 */
function headingAbove(words, run) {
  const [left, top, right] = boxOf(run);
  const isNote = (word) => isCurrency(word) || columnIndex.test(word.text) || /^\(\S{1,5}\)$/.test(word.text);
  const over = words.filter((word) => word.box[3] <= top && word.box[2] > left && word.box[0] < right && !isNote(word));
  const nearest = over.sort((a, b) => middle(a) - middle(b)).at(-1);
  if (!nearest) return { heading: [], isHeaderRow: false };
  const line = lineOf(words, nearest);
  const starts = cellStarts(line).map((word) => line.indexOf(word));
  const cell = starts.findLastIndex((start) => start <= line.indexOf(nearest));
  const isSentence = line.slice(starts[cell], starts[cell + 1]).length > 6;
  const row = lineOf(words, run[0]);
  const headsTwoFigures = starts.length === 2 && cellStarts(row).length === 2 && !isLabel(row);
  const isHeaderRow = (starts.length >= 3 || headsTwoFigures) && !/[\d:]/.test(join(line));
  const heading = runOf(words, nearest).filter(isLabelWord);
  const fits = top - nearest.box[3] < height(run[0]) * (isHeaderRow ? 6 : 2.5) && !isSentence && isLabel(heading);
  return { heading: fits ? heading : [], isHeaderRow: fits && isHeaderRow };
}

/**
 * Reports whether a label stands in a column of labels. A nearby row then has a label that is aligned with it, and that
 * has a colon or a figure in the column of the values. Blocks of names and addresses that stand side by side do not.
 * @param {Word[]} words
 * @param {Word[]} label
 * @param {Word[]} run the value
 * @returns {boolean}
 */
function isInLabelColumn(words, label, run) {
  const size = height(label[0]);
  const isAligned = (a, b) => [0, 2].some((edge) => Math.abs(boxOf(a)[edge] - boxOf(b)[edge]) < size * 0.6);
  const distance = (word) => Math.abs(middle(word) - middle(label[0])) / size;
  const pairsOf = (word) => {
    const line = lineOf(words, word);
    const starts = cellStarts(line).map((start) => line.indexOf(start));
    const cells = starts.map((start, i) => line.slice(start, starts[i + 1]));
    return cells.map((cell, i) => ({ cell, rest: cells.slice(i + 1) }));
  };
  const own = pairsOf(label[0]).find(({ cell }) => cell[0] === label[0] && !cell.includes(run[0]));
  if (!own?.rest.length) return false;
  const column = words.filter((word) => distance(word) > 0.6 && distance(word) < 8)
    .flatMap((word) => pairsOf(word).filter(({ cell }) => cell[0] === word && isAligned(cell, own.cell)));
  const isAddressLine = ({ cell }) => distance(cell[0]) < 2.1 && /\d/.test(join(cell)) && !/[%:]/.test(join(cell));
  const isEntry = ({ cell, rest }) => rest.some((next) => [own.rest[0], run].some((value) => isAligned(next, value))
    && (hasColon(cell) || (isLabel(cell) && (isBox(next[0]) || kindOf(join(next)) !== 'text'))));
  return column.some(isEntry) && !column.some(isAddressLine);
}

/**
 * Returns the label of a value: the words before it, else those above it, else those before the other figures in its
 * row. The label of a group of checkboxes applies to all of them. A currency is never a label.
 *
 * Those words may be another value, so they count only if they read as a label, stand in a column of labels or in a
 * table's header row, or are in smaller print above the value. Otherwise the result is empty.
 * @param {Word[]} words
 * @param {Word[]} run
 * @param {IsKnown} isKnown
 * @returns {string}
 */
export function captionOf(words, run, isKnown) {
  const above = adjacentLine(words, run, -1);
  if (isLabel(above) && kindOf(join(above)) === 'text' && isSmallerPrint(above, run)) return wrappedLabel(words, above);
  const line = lineOf(words, run[0]);
  let before = line.slice(0, line.indexOf(run[0]));
  if (isOption(words, run)) before = before.slice(0, before.findIndex(isBox));
  if (isCurrency(before.at(-1))) before.pop();
  const close = trailingLabel(before);
  const { heading, isHeaderRow } = headingAbove(words, run);
  // In a form, labels and values alternate. After an even number of cells, the text before a figure is a table cell.
  const isTableCell = isHeaderRow && /\d/.test(join(run)) && cellStarts(before).length % 2 === 0 && !join(close).endsWith(':');
  const isNamed = (label) => isOption(words, run) || readsAsLabel(label, isKnown);
  const labelsRow = (label) => isLabel(label) && (isNamed(label) || isInLabelColumn(words, label, run));
  if (!isTableCell && labelsRow(close)) return wrappedLabel(words, close);
  if (isLabel(close) && !isTableCell && !isHeaderRow) return '';
  const isFirstRow = () => kindOf(join(run)) !== 'text' || !adjacentLine(words, heading, -1).length;
  if (heading.length && (isNamed(heading) || (isHeaderRow && isFirstRow()))) return join(heading);
  const first = trailingLabel(before.slice(0, before.findLastIndex((word) => isLabel([word])) + 1));
  return labelsRow(first) ? join(first) : '';
}

/**
 * Returns the format of a value. Plain digits after a label such as "Order no." are an identifier. A number is an
 * amount if a currency stands before it, in its label or in its column's heading.
 * @param {Word[]} words
 * @param {Word[]} run
 * @param {string} label
 * @returns {string}
 */
export function formatOf(words, run, label) {
  const value = join(run);
  if (isOption(words, run)) return yesNo.test(value) ? 'yes_no' : 'choice';
  if (/^\d+$/.test(value) && numberLabel.test(label)) return 'identifier';
  if (kindOf(value) !== 'number' || /\p{L}/u.test(value)) return kindOf(value);
  const line = lineOf(words, run[0]);
  const { heading, isHeaderRow } = headingAbove(words, run);
  const [left, top, right] = isHeaderRow ? boxOf(heading) : [];
  const inHeading = isHeaderRow ? words.filter((word) => middle(word) > top && middle(word) < run[0].box[1] && word.box[2] > left && word.box[0] < right) : [];
  const hasCurrency = [line[line.indexOf(run[0]) - 1], ...inHeading].some(isCurrency) || label.split(' ').some((word) => currencyWord.test(word));
  return hasCurrency ? 'money' : 'number';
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
