// Keeps the image crop above a value at the place from which the value was taken.

/**
 * frame returns the region of a page that shows box with the text before it, as [x, y, width, height].
 * @param {number[]} box left, top, right and bottom
 * @param {number} pageWidth
 * @returns {number[]}
 */
function frame([left, top, right, bottom], pageWidth) {
  const margin = Math.min(bottom - top, pageWidth / 50); // about one line
  const height = bottom - top + 2 * margin;
  const width = Math.min(Math.max(9 * height, right - left + 2 * margin), pageWidth);
  return [Math.min(Math.max(right + margin - width, 0), pageWidth - width), Math.max(top - margin, 0), width, height];
}

/**
 * shows reports whether crop shows all of place.
 * @param {SVGSVGElement} crop
 * @param {{page: number, box: number[]}} place
 * @returns {boolean}
 */
function shows(crop, { page, box: [left, top, right, bottom] }) {
  const { x, y, width, height } = crop.viewBox.baseVal;
  return Number(crop.dataset.crop) === page && left >= x && top >= y && right <= x + width && bottom <= y + height;
}

/**
 * moveCrop shows place in the crop of a row, if the row has a crop. Without a place it restores the crop of the
 * extracted value. A crop that already shows the place keeps its region, so that a second click hits the same word.
 * @param {HTMLElement} row
 * @param {?{page: number, box: number[]}} place
 * @returns {void}
 */
export function moveCrop(row, place) {
  const extracted = row.querySelector('.crops:not(.moved)');
  if (!extracted) return;
  const previous = row.querySelector('.crops.moved');
  const sheet = place && row.closest('[data-desk]')?.querySelector(`#page-${place.page}[data-width]`);
  previous?.remove();
  extracted.hidden = Boolean(sheet);
  if (!sheet) return;
  const moved = previous ?? extracted.cloneNode(true);
  const crop = moved.querySelector('.crop:not(.crop-label)');
  const set = (element, values) => { for (const [name, value] of Object.entries(values)) element.setAttribute(name, value); };
  if (!shows(crop, place)) {
    const { width, height } = sheet.dataset;
    const source = sheet.querySelector('img');
    const image = crop.querySelector('image');
    moved.querySelector('.crop-label')?.remove();
    set(crop, { 'data-crop': place.page, viewBox: frame(place.box, Number(width)).join(' '), preserveAspectRatio: 'xMidYMid meet' });
    image.removeAttribute('data-href');
    set(image, { href: source.dataset.src ?? source.src, width, height });
  }
  const [left, top, right, bottom] = place.box;
  set(crop.querySelector('.crop-box'), { x: left, y: top, width: right - left, height: bottom - top });
  moved.classList.add('moved');
  moved.hidden = false;
  extracted.after(moved);
}
