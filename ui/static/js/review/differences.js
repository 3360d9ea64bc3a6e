// Compares a refused decision with the revision that was stored first. Both start from the revision that the reviewer
// saw, so each side's changes are its differences from that revision.
import { stateText, text } from '../texts.js';
import { how, rowsOf, show, valueOf } from './rows.js';

/** @typedef {Object<string, string>} Row the values of a table row, by column */
/** @typedef {{entry: Object, seen: Object, now: Object}} Conflict an outbox entry, and the two revisions */

/**
 * Returns the values and titles on a review form, with which a conflict is described after the form has gone.
 * @param {HTMLElement} desk
 * @returns {{values: Object<string, string[]>, titles: Object<string, {title: string, kind: (string|undefined)}>}}
 */
export function describeForm(desk) {
  const values = {};
  const titles = {};
  for (const row of rowsOf(desk)) {
    const name = row.dataset.item;
    if (values[name] && !('repeated' in row.dataset)) continue;
    values[name] = [...(values[name] ?? []), valueOf(row)].filter(Boolean);
    titles[name] = { title: row.querySelector('label').textContent, kind: row.dataset.kind };
  }
  for (const table of desk.querySelectorAll('[data-table]')) titles[table.dataset.table] = { title: table.ariaLabel };
  return { values, titles };
}

const fieldsOf = (record, name) => (record.result?.fields ?? []).filter((field) => field.name === name);
const valuesOf = (record, name) => fieldsOf(record, name).map((field) => field.value).filter(Boolean);
const tableOf = (record, name) => (fieldsOf(record, name)[0]?.rows ?? [])
  .map((row) => Object.fromEntries(row.map((cell) => [cell.name, cell.value])));
const columnsOf = (...rows) => [...new Set(rows.flatMap(Object.keys))];

// A submitted number with three decimals has a fourth, so that its point is not read as a thousands separator.
const padDecimals = (value) => value.replace(/^-?\d+\.\d{3}$/, '$&0');
const isSameCell = (a = '', b = '') => padDecimals(a) === padDecimals(b);
const isSameRow = (a, b) => columnsOf(a, b).every((column) => isSameCell(a[column], b[column]));

// An approval is itself a correction. Any other decision may have one.
const valuesIn = (body) => body.correction ?? body;
const isChangedByMe = ({ entry: { body } }, name) => name in { ...valuesIn(body).fields, ...valuesIn(body).values, ...valuesIn(body).rows };

/**
 * Reports whether the stored revision has other values or rows in the named field than the reviewer saw.
 * @param {Conflict} conflict
 * @param {string} name
 * @returns {boolean}
 */
export function isChangedByThem({ seen, now }, name) {
  const contentOf = (record) => JSON.stringify([valuesOf(record, name), tableOf(record, name)]);
  return contentOf(seen) !== contentOf(now);
}

/**
 * Returns the stored rows of a table with the cells that the reviewer edited. If either side has added, deleted or
 * moved a row, the rows cannot be paired, and it returns the reviewer's rows.
 * @param {Conflict} conflict
 * @param {string} name
 * @returns {Row[]}
 */
function mergeTable({ entry, seen, now }, name) {
  const [base, mine, theirs] = [tableOf(seen, name), valuesIn(entry.body).rows[name], tableOf(now, name)];
  const isInPlace = (row, i) => isSameRow(row, base[i]) || !base.some((other) => isSameRow(row, other));
  if (![mine, theirs].every((rows) => rows.length === base.length && rows.every(isInPlace))) return mine;
  return mine.map((row, i) => {
    const merged = { ...row };
    for (const column of columnsOf(base[i], theirs[i])) {
      if (!isSameCell(row[column], base[i][column])) continue;
      const cell = fieldsOf(now, name)[0].rows[i].find((other) => other.name === column);
      if (cell) merged[column] = cell.type === 'number' ? padDecimals(cell.value) : cell.value;
      else delete merged[column];
    }
    return merged;
  });
}

/**
 * Returns the request body that applies the reviewer's decision, and only the reviewer's changes, to the stored revision.
 * @param {Conflict} conflict
 * @returns {Object}
 */
export function rebase(conflict) {
  const { path, body } = conflict.entry;
  const { revision } = conflict.now;
  if (path !== 'review' && !body.correction) return { ...body, revision };
  const applies = (name) => isChangedByMe(conflict, name) || !isChangedByThem(conflict, name);
  const mine = valuesIn(body);
  const rebased = {
    ...mine,
    seen: mine.seen.filter(applies),
    places: Object.fromEntries(Object.entries(mine.places).filter(([name]) => applies(name))),
    rows: Object.fromEntries(Object.keys(mine.rows).map((name) => [name, mergeTable(conflict, name)])),
  };
  if (path === 'review') return { ...rebased, revision };
  return { ...body, revision, correction: hasOtherType(conflict) ? undefined : rebased };
}

// These review reasons ask nothing beyond the values, whose changes the dialog lists.
const plainReasons = ['unverified_field', 'missing_field', 'approval_required', 'second_approval'];

/**
 * Reports whether the stored revision has an open hold or a finding that the reviewer has not seen.
 * @param {Conflict} conflict
 * @returns {boolean}
 */
export function hasNewQuestion({ seen, now }) {
  const questionsOf = (record) => [
    ...(record.result?.holds ?? []).filter((hold) => !hold.cleared_by),
    ...(record.review_reasons ?? []).filter((reason) => !plainReasons.includes(reason.code)),
  ].map(({ code, field, page, quote, value, warning }) => [code, field, page, quote, value, warning].join());
  return questionsOf(now).some((question) => !questionsOf(seen).includes(question));
}

/**
 * Reports whether the document has another type than the reviewer saw.
 * @param {Conflict} conflict
 * @returns {boolean}
 */
export const hasOtherType = ({ seen, now }) => Boolean(now.result) && seen.result?.type !== now.result.type;

const textOf = (selector) => document.querySelector(selector)?.textContent;
const describeType = ({ result }) => textOf(`[data-type-choice] [value="${CSS.escape(result?.type)}"]`) ?? result?.type;
const describeRejection = (code, note) => text('js.conflict_rejected',
  [textOf(`[data-rejection="${CSS.escape(code)}"]`), note].filter(Boolean).join(', '));

/**
 * Returns the names of the stored decision and of the refused decision.
 * @param {Conflict} conflict
 * @returns {string[]}
 */
function describeDecisions({ entry: { path, body, label }, now }) {
  const rejection = now.reason?.rejection;
  const mine = {
    review: text('js.conflict_approved'),
    reject: describeRejection(body.reason, body.note),
    assign: text('js.conflict_assigned', body.to || '–'),
    split: text('js.conflict_split'),
  }[path] ?? label;
  if (rejection) return [describeRejection(rejection.code, rejection.note), mine];
  if (now.state === 'review' && now.assigned) return [text('js.conflict_assigned', now.assigned.to), mine];
  return [now.state === 'done' && now.review ? text('js.conflict_approved') : stateText(now.state), mine];
}

/**
 * Returns a line for each row in which the stored table differs from the reviewer's table, or from what the reviewer saw.
 * @param {Conflict} conflict
 * @param {string} name
 * @param {string} title
 * @returns {string[][]}
 */
function compareTable(conflict, name, title) {
  const [base, theirs] = [tableOf(conflict.seen, name), tableOf(conflict.now, name)];
  const mine = isChangedByMe(conflict, name) ? mergeTable(conflict, name) : theirs;
  const lines = [];
  for (let i = 0; i < Math.max(base.length, theirs.length, mine.length); i++) {
    const [was, their, my] = [base, theirs, mine].map((rows) => rows[i] ?? {});
    if (isSameRow(their, my) && isSameRow(their, was)) continue;
    const describe = (row) => columnsOf(their, my).map((column) => row[column]).filter(Boolean).join(' · ');
    const myText = isSameRow(their, my) ? text('js.conflict_unchanged') : describe(my);
    lines.push([text('js.conflict_row', title, i + 1), describe(their), myText]);
  }
  return lines;
}

/**
 * Returns the lines of the comparison. Each has a title, the stored content and the reviewer's content.
 * @param {Conflict} conflict
 * @returns {string[][]}
 */
export function listDifferences(conflict) {
  const { entry, seen, now } = conflict;
  const lines = [[text('js.conflict_decision'), ...describeDecisions(conflict)]];
  if (hasOtherType(conflict)) lines.push([text('js.conflict_type'), describeType(now), describeType(seen)]);
  const isComparable = Boolean(now.result) && !hasOtherType(conflict);
  for (const [name, { title, kind }] of Object.entries(entry.titles)) {
    const isMine = isChangedByMe(conflict, name);
    if (!isMine && !(isComparable && isChangedByThem(conflict, name))) continue;
    if (!(name in entry.values)) { lines.push(...compareTable(conflict, name, title)); continue; }
    const describe = (values) => values.map((value) => show(kind, value, how)).join(', ');
    lines.push([title, describe(valuesOf(now, name)), isMine ? describe(entry.values[name]) : text('js.conflict_unchanged')]);
  }
  return lines;
}
