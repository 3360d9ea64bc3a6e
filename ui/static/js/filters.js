// Search and filters of the list act while one types; the address follows, so
// that it can be kept, sent, and gone back to.
import { swap } from './live.js';

const listKey = 'recto-list';

// startBackLink leads from a document back to the document list as this tab has last shown it, with its filters and order.
export function startBackLink() {
  const rememberList = () => {
    try { sessionStorage.setItem(listKey, location.search); } catch { /* storage is disabled: the link leads to all documents */ }
  };
  if (location.pathname === '/documents') {
    document.addEventListener('click', rememberList, true); // the next page may start before this one is hidden
    addEventListener('pagehide', rememberList);
    return;
  }
  const restore = () => {
    const link = document.querySelector('[data-back-to-list]');
    try { if (link) link.search = sessionStorage.getItem(listKey) ?? ''; } catch { /* as above */ }
  };
  restore();
  document.addEventListener('recto:swapped', restore);
  document.addEventListener('recto:editable', restore);
}

export function startFilters() {
  const form = document.querySelector('[data-filters]');
  if (!form) return;
  let timer = 0;
  let last = null; // the request under way

  async function apply() {
    const wanted = new URLSearchParams();
    for (const [name, value] of new FormData(form)) if (value) wanted.set(name, value);
    const address = `${form.getAttribute('action')}${wanted.size ? `?${wanted}` : ''}`;
    last?.abort();
    last = new AbortController();
    history.replaceState(null, '', address);
    try {
      const answer = await fetch(address, { headers: { Accept: 'text/html' }, signal: last.signal });
      if (answer.redirected) { location.assign(answer.url); return; }
      if (!answer.ok) { location.assign(address); return; }
      swap(new DOMParser().parseFromString(await answer.text(), 'text/html'));
    } catch (error) {
      if (error.name !== 'AbortError') location.assign(address);
    }
  }
  const soon = (delay) => { clearTimeout(timer); timer = setTimeout(apply, delay); };
  form.addEventListener('input', (e) => soon(['search', 'text', 'number'].includes(e.target.type) ? 220 : 0));
  form.addEventListener('submit', (e) => { e.preventDefault(); soon(0); });
}
