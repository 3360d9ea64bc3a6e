// What stands under the pointer on a page. Words are a list, not elements: looking
// one up costs nothing, and drawing hundreds would.
import { read } from './values.js';

// wordAt gives the index of the word at a place, or of the nearest one close by.
export function wordAt(words, x, y) {
  let best = -1;
  let least = 12;
  words.forEach(({ box: [x0, y0, x1, y1] }, i) => {
    const away = Math.max(x0 - x, x - x1, y0 - y, y - y1, 0);
    if (away < least) [best, least] = [i, away];
  });
  return best;
}

// How many words a value of a kind can have at most; a date may have its time beside it.
const longest = { date: 5, money: 3, number: 2, percent: 2, iban: 9, vat_id: 4, phone: 6, identifier: 1, email: 1, currency: 1, country: 3, duration: 3 };
const strict = {
  iban: (v) => /^[A-Z]{2}\d\d[A-Z0-9]{11,30}$/.test(v), vat_id: (v) => /^[A-Z]{2}[A-Z0-9.-]{6,14}$/.test(v), phone: (v) => /^\+?[\d\s()/-]{6,}$/.test(v),
  percent: (v) => Number(v) <= 100,
};

// line gives the words of a word's line, from left to right, that belong together:
// no gap among them is wider than the print is high.
function line(words, at) {
  const own = words[at].box;
  const high = own[3] - own[1];
  const same = words.map((w, i) => i).filter((i) => {
    const [, y0, , y1] = words[i].box;
    return Math.min(y1, own[3]) - Math.max(y0, own[1]) > 0.5 * Math.min(high, y1 - y0);
  }).sort((a, b) => words[a].box[0] - words[b].box[0]);
  const k = same.indexOf(at);
  let [from, to] = [k, k + 1];
  const bar = (i) => /^[·•|–—]$/.test(words[i].text); // what typographers put between two things
  const near = (a, b) => !bar(a) && !bar(b) && words[b].box[0] - words[a].box[2] < 1.1 * high;
  while (from > 0 && near(same[from - 1], same[from])) from--;
  while (to < same.length && near(same[to - 1], same[to])) to++;
  return { run: same.slice(from, to), k: k - from };
}

const strip = (s) => s.replace(/^[\s:;,([]+|[\s:;,)\]]+$/g, '');

/**
 * Reports whether a text holds two numbers, such as neighbouring table cells. A space groups digits only as in "1 234".
 * @param {string} text
 * @returns {boolean}
 */
const hasTwoNumbers = (text) => /(\d[.,'’]\d+|\d{4})\s+\d|\d\s+(\d{4}|\d{1,2}(?!\d))/.test(text);

// takeAt gives the longest run of words around one that is a value of a kind, with
// its words: on "October" the whole "October 1, 2023".
export function takeAt(words, at, kind, how) {
  const { run, k } = line(words, at);
  const isNegative = (text) => ['money', 'number'].includes(kind) && /^\([\p{Sc}\d., ]+\)$/u.test(text);
  const unwrap = (text) => (isNegative(text) ? text : strip(text));
  const join = (list) => unwrap(list.map((i) => words[i].text).join(' '));
  if (!(kind in longest)) return { text: join(run), words: run };
  for (let n = Math.min(longest[kind], run.length); n > 0; n--) {
    for (let from = Math.max(0, k - n + 1); from <= k && from + n <= run.length; from++) {
      const list = run.slice(from, from + n);
      const text = join(list);
      if (['money', 'number', 'percent'].includes(kind) && hasTwoNumbers(text)) continue;
      const value = read(kind, text, how);
      if (value && (!strict[kind] || strict[kind](value))) return { text, words: list };
    }
  }
  return { text: strip(words[at].text), words: [at] };
}

// textOf writes words in reading order, with a comma where a line ends.
export function textOf(words, list) {
  let text = '';
  list.forEach((i, n) => {
    const next = n > 0 && words[i].line !== words[list[n - 1]].line;
    text += n === 0 ? words[i].text : (next && !/[,;]$/.test(text) ? ', ' : ' ') + words[i].text;
  });
  return strip(text);
}

// between gives all words from one to another in reading order.
export function between(words, a, b) {
  const from = Math.min(a, b);
  const list = Array.from({ length: Math.abs(a - b) + 1 }, (_, i) => from + i);
  return { text: textOf(words, list), words: list };
}

// touched gives the words that an area touches, in reading order: of each line, more than its edge.
export function touched(words, [x0, y0, x1, y1]) {
  const list = words.map((_, i) => i).filter((i) => {
    const [left, top, right, bottom] = words[i].box;
    const edge = (bottom - top) / 4;
    return right > x0 && left < x1 && bottom - edge > y0 && top + edge < y1;
  });
  return { text: textOf(words, list), words: list };
}

// around gives the box around words.
export const around = (words, list) => list.map((i) => words[i].box).reduce((a, b) => [Math.min(a[0], b[0]), Math.min(a[1], b[1]), Math.max(a[2], b[2]), Math.max(a[3], b[3])]);
