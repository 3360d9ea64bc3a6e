// The arithmetic of a table, without the DOM. A row is an object of canonical values by column name.
// node/review/rowcheck.go and tablesum.go apply the same rules to the corrections that the server stores; both sides
// are tested against node/review/testdata/rowchecks.json.

const maxImpliedDiscount = 49; // per cent; from 50 on, a wrong quantity is the likelier cause
const maxRoundingCents = 5;

// toCents returns an amount in the minor unit of a currency with the given decimals.
export const toCents = (amount, decimals = 2) => Math.sign(amount) * Math.round(Math.abs(amount) * 10 ** decimals + 1e-6);

// readFigures returns the line total that a row's other cells imply, or null without a quantity or unit price.
function readFigures(row) {
  if (!row.quantity || !row.unit_price) return null;
  const number = (name) => Number(row[name]) || 0;
  const units = number('quantity') / (number('price_quantity') || 1);
  const decimals = Math.max(2, row.unit_price.split('.')[1]?.length ?? 0);
  const expected = units * (number('unit_price') - number('unit_discount')) * (1 - number('discount_percent') / 100) - number('allowances') + number('charges');
  const priceSlip = Math.abs(units) * 0.5 / 10 ** decimals;
  const total = number('line_total');
  const matches = (factor) => Math.abs(expected * factor - total) <= Math.max(0.01, 0.005 + priceSlip * Math.abs(factor)) + 1e-6;
  return { expected, total, matches, taxRate: number('tax_rate'), complete: Boolean(row.line_total) };
}

// impliedAdjustment returns what would explain a different line total: 'tax', a discount in whole per cent, or 0.
function impliedAdjustment({ expected, total, matches, taxRate }) {
  const gross = 1 + taxRate / 100;
  if (taxRate > 0 && (matches(gross) || matches(1 / gross))) return 'tax';
  const percent = Math.round(100 - 100 * total / expected);
  return percent >= 1 && percent <= maxImpliedDiscount && matches(1 - percent / 100) ? percent : 0;
}

// checkRows returns for each row {expected, wrong}, with the expected line total in cents, or null if the row has no
// quantity or unit price. factors holds each row's confirmed ratio of line total to quantity × unit price.
export function checkRows(rows, factors, decimals) {
  const all = rows.map(readFigures);
  const shared = new Map();
  let plain = 0;
  for (const figures of all.filter((one) => one?.complete)) {
    if (figures.matches(1)) { plain++; continue; }
    const adjustment = impliedAdjustment(figures);
    shared.set(adjustment, (shared.get(adjustment) ?? 0) + 1);
  }
  const isExplained = (adjustment) => (adjustment !== 0 && shared.get(adjustment) > 1) || (adjustment === 'tax' && plain === 0);
  return all.map((figures, i) => figures && {
    expected: toCents(figures.expected * factors[i], decimals),
    wrong: figures.complete && !figures.matches(1) && !figures.matches(factors[i]) && !isExplained(impliedAdjustment(figures)),
  });
}

// sumColumn returns the sum of a column in cents and the number of its amounts. It skips the rows of an e-invoice
// that only group or describe other rows.
export function sumColumn(rows, column, decimals) {
  const counted = rows.filter((row) => row[column] && row.kind !== 'group' && row.kind !== 'information');
  return { cents: counted.reduce((sum, row) => sum + toCents(Number(row[column]), decimals), 0), count: counted.length };
}

// addsUp reports whether a result of sumColumn equals a total in cents. Unless exact is set, each row may be off by
// half a cent.
export const addsUp = (sum, cents, exact) => Math.abs(sum.cents - cents) <= (exact ? 0 : Math.min(sum.count >> 1, maxRoundingCents));
