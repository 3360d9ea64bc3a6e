// The "Why?" of a value. It stays out of the keyboard flow: it is no tab stop, and opening it does not move the focus.

// prepareExplanations removes the explanations from the tab order. Without scripts there is no F1, so they remain in it.
export function prepareExplanations(desk) {
  for (const summary of desk.querySelectorAll('[data-explanation] > summary')) summary.tabIndex = -1;
}

// toggleExplanation opens or closes the explanation of the value or table that contains element, and announces it to
// screen readers. It reports whether there is one.
export function toggleExplanation(desk, element) {
  const details = element.closest?.('[data-item], [data-table]')?.querySelector('[data-explanation]');
  if (!details) return false;
  details.open = !details.open;
  desk.querySelector('[data-word]').textContent = details.open ? details.lastElementChild.innerText : '';
  if (details.open) details.scrollIntoView({ block: 'nearest' });
  return true;
}

// keepFocus prevents a click on "Why?" from taking the focus, so that Enter still confirms the current value.
export function keepFocus(e) {
  if (e.target.closest('[data-explanation] > summary')) e.preventDefault();
}
