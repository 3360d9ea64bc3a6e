// Keeps a value's highlight on the page at the place from which the value was taken.

const svg = 'http://www.w3.org/2000/svg';
const highlights = new WeakMap(); // row or cell to {extracted, moved}

// moveHighlight moves the highlight of a row or cell to place, which is {page, box}. Without a place it restores the
// highlight of the extracted value, and hides that highlight if the value was replaced.
export function moveHighlight(row, place, replaced) {
  const key = row.dataset.field;
  const viewer = key && (place || replaced || highlights.has(row)) && row.closest('[data-desk]')?.querySelector('[data-viewer]');
  if (!viewer) return;
  if (!highlights.has(row)) highlights.set(row, { extracted: [...viewer.querySelectorAll(`.box[data-field="${CSS.escape(key)}"]`)] });
  const state = highlights.get(row);
  const outdated = Boolean(place) || replaced;
  state.moved?.remove();
  row.classList.toggle('replaced', outdated);
  for (const box of state.extracted) box.classList.toggle('replaced', outdated);
  const overlay = place && viewer.querySelector(`#page-${place.page} .overlay`);
  if (!overlay) return;
  const [left, top, right, bottom] = place.box;
  state.moved = document.createElementNS(svg, 'rect');
  for (const [name, value] of Object.entries({ x: left - 3, y: top - 3, width: right - left + 6, height: bottom - top + 6, rx: 2 })) state.moved.setAttribute(name, value);
  state.moved.dataset.field = key;
  state.moved.classList.add('box', 'moved');
  state.moved.classList.toggle('cell', 'cell' in row.dataset);
  state.moved.classList.toggle('lit', row.classList.contains('lit'));
  overlay.append(state.moved);
}
