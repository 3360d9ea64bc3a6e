// The failed rules of a document's type. A reviewer corrects the values, or overrules a rule with a reason.
import { docksOf, rowsOfTable } from './grid.js';
import { changed, rowsOf } from './rows.js';

const reasonsOf = (desk) => [...desk.querySelectorAll('[data-overrule]')];

// overrules returns the rules for which the reviewer has entered a reason.
export function overrules(desk) {
  return reasonsOf(desk).map((input) => ({ id: input.dataset.overrule, reason: input.value.trim() })).filter(({ reason }) => reason);
}

// ruleOf identifies the rule of an input for a reason. The ID of its failure would change with the values.
const ruleOf = (input) => input.closest('[data-rule]').querySelector('h2').textContent;

// typedReasons returns the entered reasons for a draft, and restoreReasons enters them again.
export const typedReasons = (desk) => reasonsOf(desk).filter((input) => input.value.trim()).map((input) => [ruleOf(input), input.value]);
export function restoreReasons(desk, reasons) {
  const byRule = new Map(reasons);
  for (const input of reasonsOf(desk)) input.value ||= byRule.get(ruleOf(input)) ?? '';
}

// openRule returns the empty input for the reason of the first rule whose values are unchanged. The server checks changed values.
export function openRule(desk) {
  const corrected = (field) => rowsOf(desk).some((row) => row.dataset.item === field && changed(row))
    || docksOf(desk).some((dock) => dock.dataset.dock === field && rowsOfTable(dock));
  return reasonsOf(desk).find((input) => !input.value.trim() && !input.closest('[data-rule]').dataset.rule.split(' ').some(corrected));
}

// chipOfValue returns chip or, if chip is a list entry in the card of a failed rule, the same entry in the row of its field.
export function chipOfValue(desk, chip) {
  if (!chip?.closest('[data-rule]')) return chip;
  const row = rowsOf(desk).find((one) => one.dataset.item === chip.closest('[data-nearest]').dataset.nearest);
  return row?.querySelector(`[data-reading="${CSS.escape(chip.dataset.reading)}"]`);
}
