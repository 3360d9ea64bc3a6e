// The editor of export templates. The server renders the form and the preview; this module
// reorders columns without a reload and keeps the preview current.

// render sends the form with an action and returns the page that the server makes of it.
async function render(form, action, signal) {
  const body = new URLSearchParams(new FormData(form));
  body.set('do', action);
  const response = await fetch(form.getAttribute('action'), { method: 'POST', body, headers: { Accept: 'text/html' }, signal });
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  if (!page.querySelector('[data-preview]')) throw new Error('the response has no preview');
  return page;
}

// revealFocusedColumn scrolls the preview sideways to the column that is being edited.
function revealFocusedColumn(form) {
  const index = [...form.querySelector('[data-columns]').children].indexOf(document.activeElement.closest('li'));
  const cell = form.querySelector('[data-preview] thead tr')?.children[index];
  if (!cell) return;
  const frame = cell.closest('.scroll-x');
  const [outer, inner] = [frame.getBoundingClientRect(), cell.getBoundingClientRect()];
  frame.scrollLeft += Math.max(0, inner.right - outer.right) + Math.min(0, inner.left - outer.left);
}

// startPreview returns a function that updates the preview after a delay.
function startPreview(form) {
  const preview = form.querySelector('[data-preview]');
  let timer = 0;
  let pending = null;
  async function update() {
    pending = new AbortController();
    try {
      const page = await render(form, 'preview', pending.signal);
      const left = preview.querySelector('.scroll-x')?.scrollLeft ?? 0;
      preview.replaceChildren(...page.querySelector('[data-preview]').childNodes);
      preview.querySelector('.scroll-x')?.scrollTo({ left });
      revealFocusedColumn(form);
    } catch (error) {
      if (error.name === 'AbortError') return;
      const notice = Object.assign(document.createElement('p'), { className: 'notice warn slim', role: 'alert', textContent: preview.dataset.preview });
      preview.replaceChildren(preview.querySelector('h2'), notice);
    }
  }
  return (delay = 0) => {
    pending?.abort();
    clearTimeout(timer);
    timer = setTimeout(update, delay);
  };
}

/**
 * updateColumns replaces the columns after the kind of rows has changed, because the server adds and removes some.
 * The columns cannot be edited meanwhile.
 * @param {HTMLFormElement} form
 * @returns {Promise<void>}
 */
async function updateColumns(form) {
  const rows = form.elements.rows.value;
  const list = form.querySelector('[data-columns]');
  list.inert = true;
  try {
    const page = await render(form, 'update');
    if (rows !== form.elements.rows.value) return;
    list.replaceChildren(...document.importNode(page.querySelector('[data-columns]'), true).childNodes);
    form.querySelector('[data-new-column]').replaceWith(document.importNode(page.querySelector('[data-new-column]'), true));
    form.elements.columns_for.value = rows;
  } finally {
    list.inert = false;
  }
}

function startDragging(list, changed) {
  let dragged = null;
  list.addEventListener('dragstart', (e) => {
    if (!e.target.matches?.('.column-grip')) return;
    dragged = e.target.closest('li');
    dragged.dataset.dragged = '';
    e.dataTransfer.setDragImage(dragged, 10, 10);
    e.dataTransfer.setData('application/x-column', '');
  });
  list.addEventListener('dragover', (e) => {
    if (!dragged) return;
    e.preventDefault();
    const over = e.target.closest('li');
    if (!over || over === dragged) return;
    if (dragged.compareDocumentPosition(over) & Node.DOCUMENT_POSITION_FOLLOWING) over.after(dragged); else over.before(dragged);
  });
  list.addEventListener('dragend', () => {
    if (!dragged) return;
    delete dragged.dataset.dragged;
    dragged = null;
    changed();
  });
}

function startEditor(form) {
  const list = form.querySelector('[data-columns]');
  const status = form.querySelector('[data-moved]');
  const changed = startPreview(form);

  // move moves the neighbour instead of the column, so that the focus stays where it is.
  function move(column, up) {
    const neighbour = up ? column.previousElementSibling : column.nextElementSibling;
    if (!neighbour) return;
    if (up) column.after(neighbour); else column.before(neighbour);
    status.textContent = `${status.dataset.moved} ${[...list.children].indexOf(column) + 1}`;
    document.activeElement.scrollIntoView({ block: 'nearest' });
  }

  form.addEventListener('submit', (e) => {
    if (e.submitter?.name !== 'do') return;
    e.preventDefault();
    const [action] = e.submitter.value.split(':');
    const column = e.submitter.closest('li');
    if (action === 'up' || action === 'down') move(column, action === 'up');
    if (action === 'add') {
      list.append(document.importNode(form.querySelector('[data-new-column]').content, true));
      list.lastElementChild.querySelector('select').focus();
    }
    if (action === 'remove') {
      const next = column.nextElementSibling ?? column.previousElementSibling;
      (next?.querySelector('[value^=remove]') ?? form.querySelector('button[value=add]')).focus();
      column.remove();
    }
    changed();
  });
  list.addEventListener('keydown', (e) => {
    if (!e.altKey || !['ArrowUp', 'ArrowDown'].includes(e.key) || e.target.matches('select')) return; // Alt+Down opens a select
    e.preventDefault();
    move(e.target.closest('li'), e.key === 'ArrowUp');
    changed();
  });
  form.addEventListener('input', (e) => {
    if (e.target.name === 'source') e.target.closest('li').querySelector('[name=heading]').placeholder = e.target.selectedOptions[0].dataset.title ?? '';
    if (e.target.name === 'rows') updateColumns(form).catch(() => changed()); // the preview reports the failure
    changed(e.target.matches('select') ? 0 : 300);
  });
  startDragging(list, changed);
}

export function startTemplates() {
  const form = document.querySelector('[data-template-editor]');
  if (form) startEditor(form);
  // A choice with the pointer applies at once. Arrow keys change a closed select too, and must not reload the page.
  let byKeyboard = false;
  for (const choice of document.querySelectorAll('[data-template-choice]')) {
    choice.addEventListener('keydown', () => { byKeyboard = true; });
    choice.addEventListener('pointerdown', () => { byKeyboard = false; });
    choice.addEventListener('change', () => { if (!byKeyboard) choice.form.requestSubmit(); });
  }
  document.querySelector('[data-unreviewed]')?.addEventListener('change', (e) => e.target.form.requestSubmit());
}
