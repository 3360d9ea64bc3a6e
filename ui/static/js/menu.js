// Menus of actions: opening by key, moving with the arrow keys, and Enter in the dialogs that the actions open.

const itemsOf = (menu) => [...menu.querySelectorAll('.menu-items :is(a, button)')];

// moveFocus handles a key in an open menu that holds only actions, and reports whether the key moved the focus.
function moveFocus(e) {
  const menu = e.target.closest?.('details.menu.actions[open]');
  if (!menu) return false;
  const items = itemsOf(menu);
  const at = items.indexOf(e.target);
  const to = { ArrowDown: (at + 1) % items.length, ArrowUp: Math.max(at, 0) - 1, Home: 0, End: -1 }[e.key];
  if (to !== undefined) items.at(to).focus();
  return to !== undefined;
}

// onKey handles a key, and reports whether it has no other effect.
function onKey(e) {
  // A dialog inside the review form is not a form of its own, and Enter would press the form's first button: Approve.
  const confirm = e.key === 'Enter' && e.target.matches?.('input, select') && e.target.closest('.action-dialog')?.querySelector('.form-acts .primary');
  if (confirm) { if (!e.repeat) confirm.click(); return true; }
  if (document.querySelector('dialog[open]')) return false;
  const more = e.key === 'F8' && document.querySelector('[data-more]');
  if (more) { more.open = true; itemsOf(more)[0]?.focus(); return true; }
  const reject = e.key === 'F9' && document.querySelector('[data-open-reject]');
  if (reject) { reject.click(); return true; }
  return moveFocus(e);
}

export function startMenus() {
  let handled = false;
  document.addEventListener('keydown', (e) => {
    handled = !e.isComposing && onKey(e);
    if (handled) { e.preventDefault(); e.stopImmediatePropagation(); }
  });
  document.addEventListener('keypress', (e) => { // the Enter that opened a dialog must not act on its first field
    if (handled || (e.key === 'Enter' && e.target.matches?.('.action-dialog :is(input, select)'))) e.preventDefault();
  });
  document.addEventListener('click', (e) => {
    const menu = e.target.closest('.menu-items a')?.closest('details.menu.actions');
    if (!menu) return;
    menu.open = false;
    menu.querySelector('summary').focus(); // a dialog returns the focus to here
  }, true);
}
