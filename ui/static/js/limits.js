// The form for two-person approval limits: adds a row for another currency.

// startLimits handles the form's "Add currency" buttons.
export function startLimits() {
  document.querySelector('[data-limits]').addEventListener('click', (e) => {
    const button = e.target.closest('[data-add-limit]');
    if (!button) return;
    const row = button.previousElementSibling.cloneNode(true);
    for (const input of row.querySelectorAll('input')) input.value = '';
    button.before(row);
    row.querySelector('input').focus();
  });
}
