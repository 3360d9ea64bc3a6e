// Finding the rows of a table on a page by one of them: the others stand above and below it, in the
// same columns. Each value is one piece of the page. Nothing here touches the page.
import { read } from './values.js';

const figures = ['money', 'number', 'percent'];
const union = (a, b) => [Math.min(a[0], b[0]), Math.min(a[1], b[1]), Math.max(a[2], b[2]), Math.max(a[3], b[3])];
const middle = (box) => (box[1] + box[3]) / 2;
const median = (list) => [...list].sort((a, b) => a - b)[list.length >> 1] ?? 0;

// leaning says how much lower a line is for each pixel to the right: scans lie askew. From word to word a box is
// some pixels too high or too low; over whole lines that evens out.
const steepest = 0.04;
function leaning(words, high) {
  let [across, down] = [0, 0];
  words.forEach((word, i) => {
    const next = words[i + 1];
    const wide = next ? next.box[0] - word.box[0] : 0;
    const lower = next ? middle(next.box) - middle(word.box) : 0;
    if (wide > 0 && Math.abs(lower) < 0.5 * high + steepest * wide) [across, down] = [across + wide, down + lower]; // on the same line
  });
  return across ? down / across : 0;
}

// linesOf gives the words of a page line by line, each from left to right, with the height at which they stand.
function linesOf(words, lean, high) {
  const at = (word) => middle(word.box) - lean * word.box[0];
  const lines = [];
  for (const word of [...words].sort((a, b) => at(a) - at(b))) {
    const line = lines.at(-1);
    if (line && at(word) - line.y < 0.5 * high) {
      line.words.push(word);
      line.y += (at(word) - line.y) / line.words.length;
    } else lines.push({ words: [word], y: at(word) });
  }
  for (const line of lines) line.words.sort((a, b) => a.box[0] - b.box[0]);
  return lines;
}

const piece = (words) => ({ words, text: words.map((word) => word.text).join(' '), box: words.map((word) => word.box).reduce(union) });

// piecesOf cuts a line where its gaps are wider than a blank, and where a column of the example begins.
function piecesOf(line, columns, high) {
  const out = [];
  for (const word of line.words) {
    const before = out.at(-1)?.at(-1);
    const other = before && columns.some(({ box }) => Math.abs(word.box[0] - box[0]) < 0.4 * high && before.box[2] < box[0]);
    if (before && !other && word.box[0] - before.box[2] < 0.9 * high) out.at(-1).push(word);
    else out.push([word]);
  }
  return out.map(piece);
}

// away says how far a piece is from a column: columns stand at their left, at their right or in the middle.
const away = ([l, , r], [left, , right]) => Math.min(Math.abs(l - left), Math.abs(r - right), Math.abs(l + r - left - right) / 2);

// cellsOf gives for each column of an example the piece of a line that stands in it, or null.
function cellsOf(line, example, high) {
  const cells = example.map(() => null);
  const columns = example.filter((cell) => cell.box);
  let spare = 0; // pieces in no column
  for (const one of piecesOf(line, columns, high)) {
    const nearest = columns.reduce((a, b) => (away(one.box, b.box) < away(one.box, a.box) ? b : a));
    const k = example.indexOf(nearest);
    if (away(one.box, nearest.box) > 1.5 * high) spare++;
    else if (!cells[k] || away(one.box, nearest.box) < away(cells[k].box, nearest.box)) cells[k] = one;
  }
  return { cells, spare };
}

// isRow says whether a line has what the example has: all its figures, and most of the rest.
function isRow(cells, example, how) {
  const filled = example.map((_, i) => i).filter((i) => example[i].box);
  const good = (i) => cells[i] && read(example[i].kind, cells[i].text, how);
  const needed = filled.filter((i) => figures.includes(example[i].kind));
  return (needed.length ? needed : filled).every(good) && 2 * filled.filter(good).length > filled.length;
}

// totalAt gives the first row that is the sum of those before it, and the end where there is none.
function totalAt(rows, example, how) {
  for (const k of example.keys()) {
    if (example[k].kind !== 'money' || !example[k].box) continue;
    let sum = 0;
    for (const [i, row] of rows.entries()) {
      const cents = Math.round(Number(read('money', row[k].text, how)) * 1000);
      if (i > 1 && cents === sum && sum !== 0) return i;
      sum += cents;
    }
  }
  return rows.length;
}

// How many lines that are no rows may stand between two rows, and how far apart rows may be, in heights of
// a line.
const between = 2;
const apart = 4.5;

// rowsLike gives the rows of a page that are like the example, from top to bottom: an array of
// cells, each {text, box} or null. An example is a cell for each column: {kind, box}; without a box
// the column is not looked for. A line of text alone belongs to the row above it. On a whole page the
// example is from another one.
export function rowsLike(words, example, how, whole = false) {
  if (!words.length) return [];
  const high = median(words.map(({ box }) => box[3] - box[1]));
  const lean = leaning(words, high);
  const lines = linesOf(words, lean, high);
  const found = lines.map((line) => cellsOf(line, example, high));
  const rows = found.map(({ cells }) => isRow(cells, example, how));
  const first = example.find((cell) => cell.box).box;
  const y = middle(first) - lean * first[0];
  const own = whole ? rows.indexOf(true) : lines.findIndex((line) => Math.abs(line.y - y) < 0.5 * high);
  if (own < 0) return [];
  const walk = (by) => {
    const out = [];
    let last = own;
    for (let i = own + by; lines[i] && Math.abs(i - last) <= between + 1 && Math.abs(lines[i].y - lines[last].y) < apart * high; i += by) {
      if (rows[i]) { out.push(i); last = i; }
    }
    return out;
  };
  const all = [...walk(-1).reverse(), own, ...walk(1)];
  const out = all.map((i) => {
    const cells = found[i].cells.map((cell) => cell && { text: cell.text, box: cell.box });
    for (let next = i + 1; lines[next] && !all.includes(next) && lines[next].y - lines[next - 1].y < 1.6 * high; next++) {
      const more = found[next];
      const text = more.cells.findIndex(Boolean);
      if (more.spare || more.cells.filter(Boolean).length !== 1 || figures.includes(example[text].kind) || !cells[text]) break;
      cells[text] = { text: `${cells[text].text} ${more.cells[text].text}`, box: union(cells[text].box, more.cells[text].box) };
    }
    return cells;
  });
  return out.slice(0, Math.max(totalAt(out, example, how), all.indexOf(own) + 1));
}
