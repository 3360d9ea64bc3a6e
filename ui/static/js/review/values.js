// How people write dates and numbers, and what they mean. Canonical are 2026-11-03,
// 1234.50, and for the rest what was typed. Nothing here touches the page.

// notation gives how a language writes numbers and dates.
export function notation(language) {
  const parts = new Intl.NumberFormat(language).formatToParts(1234567.5);
  const names = (width, of = language) => Array.from({ length: 12 }, (_, i) => new Intl.DateTimeFormat(of, { month: width, timeZone: 'UTC' }).format(Date.UTC(2026, i, 1)));
  const order = new Intl.DateTimeFormat(language, { timeZone: 'UTC' }).formatToParts(Date.UTC(2026, 10, 3)).map((p) => p.type[0]).filter((c) => 'dmy'.includes(c)).join('');
  return {
    language,
    decimal: parts.find((p) => p.type === 'decimal')?.value ?? '.',
    group: parts.find((p) => p.type === 'group')?.value ?? ',',
    order,
    months: [names('long'), names('short'), ...others.map((of) => names('long', of))].map((list) => list.map((m) => bare(m))),
  };
}

// Documents come in other languages than the reader's.
const others = ['en', 'de', 'fr', 'es', 'it', 'nl', 'pt', 'da', 'sv', 'pl'];
const bare = (s) => s.toLowerCase().normalize('NFD').replace(/[^a-z]/g, '');
const decimals = { money: 2, number: undefined, percent: undefined };

// show writes a canonical value as the person does.
export function show(kind, value, how) {
  if (value === '') return '';
  if (kind === 'date' && /^\d{4}-\d\d-\d\d$/.test(value)) {
    return new Intl.DateTimeFormat(how.language, { day: 'numeric', month: 'short', year: 'numeric', timeZone: 'UTC' }).format(Date.parse(value));
  }
  if (kind === 'number' && /^(18|19|20|21)\d\d$/.test(value)) return value; // a year has no thousands separator
  if (kind in decimals && /^-?\d+(\.\d+)?$/.test(value)) {
    const [whole, part = ''] = value.replace('-', '').split('.');
    return (value[0] === '-' ? '-' : '') + whole.replace(/\B(?=(\d{3})+$)/g, how.group) + (part ? how.decimal + part : '');
  }
  if (kind === 'iban') return value.replace(/.{4}(?=.)/g, '$& '); // as on paper
  return kind === 'json' ? indentJSON(value) : value.replace(/\s*[\r\n]\s*/g, ' ');
}

// jsonTokens matches a string, an empty object or array, a punctuation mark or a literal. JSON.parse would round long numbers.
const jsonTokens = /"(?:[^"\\]|\\.)*"|\{\}|\[\]|[{}[\],:]|[^\s{}[\],:"]+/g;

// indentJSON returns JSON with one member or item on each line.
function indentJSON(json) {
  let depth = 0;
  const newLine = (by) => `\n${'  '.repeat(depth = Math.max(0, depth + by))}`;
  return json.replace(jsonTokens, (token) => {
    if (token === '{' || token === '[') return token + newLine(1);
    if (token === '}' || token === ']') return newLine(-1) + token;
    if (token === ',') return token + newLine(0);
    return token === ':' ? ': ' : token;
  });
}

// readJSON returns JSON without white space between its tokens, or null if the text is not JSON.
function readJSON(typed) {
  try {
    JSON.parse(typed);
  } catch {
    return null;
  }
  return typed.match(jsonTokens).join('');
}

// The time that some tills print behind or before a date.
const clock = /(^|[\s,;/T-]+)\d{1,2}(:\d{2}){1,2}(\s?[ap]\.?m\.?|\s?uhr|\s?h|z)?(?=$|[\s,;/-])/i;

// read gives the canonical value of what was typed, or null when it is none.
export function read(kind, typed, how) {
  const s = typed.trim().replace(/\s+/g, ' ');
  if (s === '') return '';
  if (kind === 'json') return readJSON(typed);
  if (kind === 'date') return readDate(s.replace(clock, ' ').trim(), how);
  if (kind in decimals) return readNumber(s, how, kind);
  if (kind === 'iban' || kind === 'vat_id' || kind === 'identifier') return s.replace(/ /g, '').toUpperCase();
  return s;
}

const currencies = new Set(Intl.supportedValuesOf('currency'));

// signedNumber accounts for every character of a number without its currency, so that 5-7 is not 57.
const signedNumber = /^(\()?([-−–+])?([.,]?\d[\d.,']*)([-−–]|cr|dr)?(\))?$/i;

// The digits of a number, with its whole part and its decimals. Before the last group, India has groups of two digits.
const plainDigits = /^(?<whole>\d*)(?:[.,](?<part>\d*))?$/;
const groupedDigits = /^(?<whole>[1-9]\d{0,2}([.,'])(?:\d{2,3}\2)*\d{3})(?:(?!\2)[.,](?<part>\d+))?$/;

/**
 * Separates a number from the unit after it. The server parses the unit, which may also be a multiplier.
 * @param {string} typed
 * @returns {string[]} the number and the unit, which is empty if there is none
 */
export function splitUnit(typed) {
  const [, number, unit] = /^(.*?[\d)])\s*((?!(?:cr|dr)\s*$)[\p{L}\p{Sc}°%‰][\p{L}\p{Sc}°%‰²³/.]*\d?)\s*$/iu.exec(typed) ?? [];
  return unit ? [number, unit] : [typed, ''];
}

/**
 * Returns the value that entered.Parse in Go gives a number, or null. The screen needs it for every keystroke, also while
 * the node is unreachable. It may refuse more than that function, but must never return another value.
 * @param {string} s
 * @param {ReturnType<typeof notation> & {decimals?: number}} how
 * @param {string} kind money, number or percent
 * @returns {?string}
 */
function readNumber(s, how, kind) {
  const compact = s.replace(/\b[a-z]{3}$|(?<=\d)[a-z]{3}$|^[a-z]{3}(?![a-z])/gi, (code) => (currencies.has(code.toUpperCase()) ? '' : code))
    .replace(/(?<=\d)[\p{Sc}% ’]+(?=[.,]?\d)|(?<=\d[.,])[\p{Sc}% ]+(?=\d)/gu, (gap) => (/^[ ’]$/.test(gap) ? "'" : '?'))
    .replace(/[\p{Sc}% ]/gu, '').replace(/(?<=[.,])[-–—]{1,2}$/, '00').replace(/\/[-–—]{1,2}$/, '');
  const [, open, lead, text, trail = '', close] = signedNumber.exec(compact) ?? [];
  if (!text || Boolean(open) !== Boolean(close) || (lead && trail)) return null;
  const negative = Boolean(open) || /[-−–]|cr/i.test(lead ?? trail);
  const places = how.decimals ?? 2;
  const [plain, grouped] = [plainDigits, groupedDigits].map((digits) => digits.exec(text)?.groups);
  const hasTwoReadings = plain && grouped && kind !== 'percent';
  const isForeign = !text.includes(how.decimal);
  if (kind === 'money' && hasTwoReadings && isForeign === (places === 3)) return null;
  if (kind === 'money' && places === 3 && !plain && !isForeign && !grouped?.part) return null; // 1.234.567 may end in decimals
  const digits = hasTwoReadings && isForeign ? grouped : plain ?? grouped;
  if (!digits) return null;
  const whole = digits.whole.replace(/\D/g, '').replace(/^0+(?=\d)/, '') || '0';
  const part = (digits.part ?? '').padEnd(kind === 'money' ? places : 0, '0');
  if ((kind === 'money' && part.length > places) || (kind === 'percent' && Number(`${whole}.${part}`) > 1000)) return null;
  const value = part ? `${whole}.${part}` : whole;
  return negative && /[1-9]/.test(value) ? `-${value}` : value;
}

/**
 * Parses dates such as 3.11.26, 031126, 3 nov and 2026-11-03. Without a year, the date is the nearest to today.
 * If day and month are valid in both orders, a dotted date is day first, as on the server, and the locale decides otherwise.
 * @param {string} s
 * @param {ReturnType<typeof notation>} how
 * @returns {?string} YYYY-MM-DD, or null if s is not a date
 */
function readDate(s, how) {
  const compact = /^(\d{4})(\d\d)(\d\d)$/.exec(s);
  const yearFirst = compact && day(compact[1], compact[2], compact[3]);
  if (yearFirst) return yearFirst;
  const parts = /^\d{6}$|^\d{8}$/.test(s) ? [s.slice(0, 2), s.slice(2, 4), s.slice(4)] : s.toLowerCase().replace(/[年月日]/g, ' ').match(/\d+|\p{L}+/gu) ?? [];
  const word = parts.findIndex((p) => /\p{L}/u.test(p) && monthOf(p, how) > 0);
  const numbers = parts.filter((p) => /^\d+$/.test(p));
  if (word >= 0) {
    if (numbers.length < 1 || numbers.length > 2) return null;
    const [d, y] = numbers[0].length === 4 ? [numbers[1], numbers[0]] : numbers;
    return day(y, monthOf(parts[word], how), d);
  }
  if (numbers.length !== parts.length || numbers.length < 2 || numbers.length > 3) return null;
  if (numbers[0].length === 4) return day(numbers[0], numbers[1], numbers[2]);
  const monthFirst = how.order.indexOf('m') < how.order.indexOf('d') && how.order[0] !== 'y' && !/^\d+ ?\./.test(s);
  const [d, month] = monthFirst ? [numbers[1], numbers[0]] : numbers;
  return day(numbers[2], month, d) ?? day(numbers[2], d, month);
}

function monthOf(word, how) {
  const w = bare(word);
  if (w.length < 3) return 0;
  for (const list of how.months) {
    const i = list.findIndex((name) => name === w || name.startsWith(w));
    if (i >= 0) return i + 1;
  }
  return 0;
}

function day(year, month, date) {
  const now = new Date();
  let y = Number(year ?? now.getFullYear());
  if (String(year ?? '').length <= 2 && year !== undefined) y += y > (now.getFullYear() % 100) + 20 ? 1900 : 2000;
  if (y < 1900 || y > 2199) return null; // the server's range
  const at = new Date(Date.UTC(y, month - 1, date));
  if (at.getUTCFullYear() !== y || at.getUTCMonth() !== month - 1 || at.getUTCDate() !== Number(date)) return null;
  if (year === undefined && at - now > 200 * 86400e3) at.setUTCFullYear(y - 1);
  return at.toISOString().slice(0, 10);
}

// spell says a value so that nobody can take it for another: with day and month in words.
export function spell(kind, value, how) {
  if (kind === 'json') return '';
  if (kind === 'date') return new Intl.DateTimeFormat(how.language, { dateStyle: 'full', timeZone: 'UTC' }).format(Date.parse(value));
  return show(kind, value, how);
}
