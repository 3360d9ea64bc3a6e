// The dialog for a retention period shows the stored rule of the chosen document type.

export function startRetention() {
  const { type, years, days, erase } = document.querySelector('[data-period]').elements;
  function showRule() {
    const rule = type.selectedOptions[0].dataset;
    [years.value, days.value, erase.checked] = [rule.years ?? '', rule.days ?? '', 'erase' in rule];
  }
  type.addEventListener('change', showRule);
  document.addEventListener('click', (e) => {
    const link = e.target.closest('[data-period-of]');
    if (!link) return;
    type.value = link.dataset.periodOf;
    showRule();
  }, true); // before the dialog opens, so that the rule does not count as unsaved input
}
