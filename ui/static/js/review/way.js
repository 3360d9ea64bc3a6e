// What a person goes through: only one type, only what was handed on to them, samples; and what they put off.
// It stays the same in this tab, whatever is undone or cut meanwhile.
const key = 'recto-later';

// asked gives a wish as the queries of pages take it.
export const asked = (wish) => Object.fromEntries(Object.entries(wish).filter(([, value]) => value));

// addressOf gives the page on which a document is checked on the way.
export const addressOf = (id, wish) => `/review/${id}?${new URLSearchParams(asked(wish))}`.replace(/\?$/, '');

// parseFilter returns the parameters of an inbox filter that the server encoded as a query string.
export const parseFilter = (encoded) => Object.fromEntries(new URLSearchParams(encoded));

// wishOf gives the wish that a desk was opened with.
export const wishOf = (desk) => parseFilter(desk.dataset.filter);

function read() { try { return JSON.parse(sessionStorage.getItem(key)) ?? []; } catch { return []; } }
function write(list) { try { sessionStorage.setItem(key, JSON.stringify(list)); } catch { /* forbidden here: it is forgotten with the page */ } }

const put = new Set(read());

// later holds the documents that were put off until the others are done.
export const later = {
  all: () => [...put],
  any: () => put.size > 0,
  add(id) { put.add(id); write([...put]); },
  clear() { put.clear(); write([]); },
};

// carryLater has the forms of a page that lead to the next document name what was put off.
export function carryLater(forms) {
  for (const form of forms) {
    for (const id of put) {
      const field = document.createElement('input');
      Object.assign(field, { type: 'hidden', name: 'skip', value: id });
      form.append(field);
    }
  }
}
