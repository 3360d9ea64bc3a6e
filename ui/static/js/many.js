// Bulk actions on the selected rows of a list. The server renders each prompt and result as a page, which also
// works without scripts; this module shows them in a dialog and a notice, so that the list keeps its place.
import { refresh } from './live.js';
import { text } from './texts.js';
import { lastOne, remember, rememberResult } from './undo.js';

// post submits a form and returns the page that the server responds with, or null if the session has expired.
async function post(action, form) {
  const response = await fetch(action, { method: 'POST', headers: { Accept: 'text/html' }, body: new URLSearchParams(new FormData(form)) });
  if (response.redirected || response.status === 401) return null;
  return new DOMParser().parseFromString(await response.text(), 'text/html');
}

// adopt moves a prompt or result into this page, on which its heading is not the main one.
function adopt(step) {
  const title = step.querySelector('h1');
  const heading = Object.assign(document.createElement('h2'), { textContent: title.textContent, className: 'bulk-title' });
  if (title.id) heading.id = title.id;
  title.replaceWith(heading);
  step.classList.remove('card');
  return document.adoptNode(step);
}

// startSelection keeps rows selected while the list refreshes. It returns a function that replaces the selection.
function startSelection(bar) {
  let selected = new Set();
  const boxes = () => [...document.querySelectorAll('[data-tick]')];
  function show() {
    const list = boxes();
    for (const box of list) box.checked = selected.has(box.value);
    const count = list.filter((box) => box.checked).length;
    const all = document.querySelector('[data-tick-all]');
    if (all) {
      all.checked = count > 0 && count === list.length;
      all.indeterminate = count > 0 && count < list.length;
    }
    bar.hidden = count === 0;
    bar.querySelector('[data-many-count]').textContent = text('js.ticked', count);
    bar.querySelector('[data-join]')?.toggleAttribute('disabled', count < 2);
  }
  bar.addEventListener('formdata', (e) => { // Join takes the documents in the order in which they were selected
    const ids = e.formData.getAll('id');
    e.formData.delete('id');
    for (const id of new Set([...selected, ...ids])) if (ids.includes(id)) e.formData.append('id', id);
  });
  document.addEventListener('change', (e) => {
    if (!e.target.matches('[data-tick-all], [data-tick]')) return;
    for (const box of e.target.matches('[data-tick]') ? [e.target] : boxes()) selected[e.target.checked ? 'add' : 'delete'](box.value);
    show();
  });
  document.addEventListener('recto:swapped', show);
  show();
  return (ids) => { selected = new Set(ids); show(); };
}

export function startMany() {
  const bar = document.querySelector('[data-many]');
  if (!bar) return;
  const select = startSelection(bar);
  const dialog = document.querySelector('[data-many-dialog]');
  const outcome = document.querySelector('[data-many-outcome]');
  const dismiss = outcome.querySelector('button');

  function report(content) {
    dialog.close();
    outcome.hidden = false;
    outcome.firstElementChild.replaceChildren(content);
    dismiss.focus({ preventScroll: true });
    refresh(0);
  }
  function show(page) {
    const prompt = page.querySelector('[data-bulk-prompt]');
    const result = page.querySelector('[data-bulk-result]');
    if (prompt) {
      dialog.replaceChildren(adopt(prompt));
      dialog.showModal();
    } else if (result) {
      select([...result.querySelectorAll('[data-refused]')].map((item) => item.dataset.refused)); // these still need attention
      report(adopt(result));
    } else {
      report(page.querySelector('main h1 + p')?.textContent ?? text('js.bulk_failed'));
    }
  }
  async function submit(e) {
    const form = e.target;
    if (e.submitter?.hasAttribute('data-navigates')) return;
    e.preventDefault();
    if (form.ariaBusy) return;
    form.ariaBusy = 'true';
    outcome.hidden = true;
    const earlier = lastOne();
    remember(null); // the action may take effect although its response never arrives
    try {
      const page = await post(e.submitter?.getAttribute('formaction') ?? form.getAttribute('action'), form);
      if (page?.querySelector('[data-bulk-prompt]')) remember(earlier); // nothing has happened yet
      else if (page) rememberResult(page);
      if (page) show(page); else location.reload();
    } catch {
      report(text('js.bulk_failed'));
    } finally {
      form.ariaBusy = null;
    }
  }
  bar.addEventListener('submit', submit);
  dialog.addEventListener('submit', submit);
  outcome.addEventListener('submit', submit);
  document.addEventListener('recto:undone', (e) => { e.preventDefault(); show(e.detail); });
  dialog.addEventListener('click', (e) => { if (e.target.closest('[data-cancel]')) { e.preventDefault(); dialog.close(); } });
  dismiss.addEventListener('click', () => { outcome.hidden = true; });
}
