// Small controls: theme, copy, forms that must not be sent twice, menus, JSON.
import { text } from './texts.js';

function toggleTheme() {
  const root = document.documentElement;
  const dark = root.dataset.theme ? root.dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  root.dataset.theme = dark ? 'light' : 'dark';
  try { localStorage.setItem('theme', root.dataset.theme); } catch { /* for this page only, then */ }
}

// put gives a text to the clipboard. Browsers keep the new way from pages without TLS,
// as in a network of one's own; the old one works there.
async function put(value) {
  try {
    await navigator.clipboard.writeText(value);
    return true;
  } catch { /* the old way, then */ }
  const field = document.createElement('textarea');
  field.value = value;
  field.className = 'hidden';
  document.body.append(field);
  field.select();
  const done = document.execCommand('copy');
  field.remove();
  return done;
}

async function copy(button) {
  if (!await put(button.dataset.copy)) return; // not allowed here: the value can be marked by hand
  const said = button.querySelector('[data-copied]');
  if (said) said.textContent = said.dataset.copied;
  const before = button.title;
  button.title = text('js.copied');
  button.classList.add('good-text');
  setTimeout(() => { button.title = before; button.classList.remove('good-text'); }, 1500);
}

async function showJSON(fold) {
  const code = fold.querySelector('code');
  const answer = await fetch(fold.dataset.json);
  const value = await answer.json();
  code.textContent = JSON.stringify(value, null, 2);
}

// showCurrent scrolls the menu and the tabs, where they are wider than the screen, to the page that is open.
function showCurrent() {
  for (const at of document.querySelectorAll(':is(.nav, .tabs) [aria-current]')) {
    const [bar, own] = [at.parentElement.getBoundingClientRect(), at.getBoundingClientRect()];
    at.parentElement.scrollLeft += own.left + own.width / 2 - bar.left - bar.width / 2;
  }
}

export function startControls() {
  showCurrent();
  // The page answers a form. Reloading it must load this address, and not submit the form again.
  const reload = document.querySelector('[data-reload]')?.dataset.reload;
  if (reload) history.replaceState(null, '', reload);
  document.addEventListener('click', (e) => {
    if (e.target.closest('[data-theme-toggle]')) toggleTheme();
    if (e.target.matches('[data-select]')) e.target.select();
    const button = e.target.closest('[data-copy]');
    if (button) copy(button);
    for (const menu of document.querySelectorAll('details.menu[open]')) if (!menu.contains(e.target)) menu.open = false;
  });
  document.addEventListener('keydown', (e) => {
    const menu = e.key === 'Escape' && document.querySelector('details.menu[open]');
    if (menu) { menu.open = false; menu.querySelector('summary').focus(); }
  });
  document.addEventListener('change', (e) => { e.target.closest('[data-submits]')?.requestSubmit(); });
  document.addEventListener('submit', (e) => {
    if (!e.target.matches('[data-once]')) return;
    const button = e.submitter ?? e.target.querySelector('button');
    if (!button) return;
    setTimeout(() => { button.disabled = true; });
    const enable = () => { button.disabled = false; };
    addEventListener('pageshow', enable, { once: true });
    document.addEventListener('recto:asked', enable, { once: true }); // the user may stay for another form's changes
  });
  document.addEventListener('toggle', (e) => { if (e.target.open && e.target.dataset.json) showJSON(e.target); }, true);
}
