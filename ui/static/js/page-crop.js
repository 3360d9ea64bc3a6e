// The element <page-crop>, which shows a region of a page image on its canvas. A grid may show many pages, so a page is
// fetched only when one of its crops is near the viewport, and is released as soon as the crops are drawn.

/** The number of pages that load at once. Further requests would delay the user's corrections. */
const maxLoads = 2;
/** The number of crops out of view that are drawn along with the visible crops of their page. */
const maxAhead = 40;

/** @type {Set<PageCrop>} the crops near the viewport that are not drawn yet */
const wanted = new Set();
/** @type {Set<string>} the addresses of the pages that are loading */
const loading = new Set();

const numbersOf = (list) => list.split(' ').map(Number);

/**
 * @param {string} address
 * @returns {Promise<ImageBitmap>}
 */
async function fetchPage(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${address}: ${response.status}`);
  return createImageBitmap(await response.blob());
}

/**
 * Draws the crops of a page. After a failure, a crop is tried again when it next comes into view.
 * @param {string} address
 */
async function drawCrops(address) {
  const page = await fetchPage(address).catch(() => null);
  const crops = [...document.querySelectorAll('page-crop')].filter((crop) => crop.dataset.src === address && !crop.isDrawn);
  const ahead = crops.filter((crop) => !wanted.has(crop)).slice(0, maxAhead);
  for (const crop of [...crops.filter((other) => wanted.has(other)), ...ahead]) {
    wanted.delete(crop);
    crop.toggleAttribute('data-failed', !page);
    if (page) crop.draw(page);
  }
  page?.close();
}

function loadWanted() {
  for (const { dataset: { src } } of wanted) {
    if (loading.size >= maxLoads) return;
    if (loading.has(src)) continue;
    loading.add(src);
    drawCrops(src).finally(() => { loading.delete(src); loadWanted(); });
  }
}

const observer = new IntersectionObserver((entries) => {
  for (const { target, isIntersecting } of entries) {
    if (isIntersecting && target.isConnected && !target.isDrawn) wanted.add(target);
    else wanted.delete(target);
  }
  loadWanted();
}, { rootMargin: '200px', scrollMargin: '200px' });

class PageCrop extends HTMLElement {
  isDrawn = false;

  connectedCallback() {
    if (!this.isDrawn) observer.observe(this);
  }

  disconnectedCallback() {
    observer.unobserve(this);
    wanted.delete(this);
  }

  /**
   * Draws the region and its outline, and raises the event recto:drawn.
   * @param {ImageBitmap} page
   */
  draw(page) {
    const canvas = this.querySelector('canvas');
    const shownScale = canvas.clientWidth / canvas.width || 1; // a hidden canvas has no width
    const scale = Math.min(1, 2 * devicePixelRatio * shownScale); // browsers drop thin strokes if they shrink a canvas further
    Object.assign(canvas, { width: Math.round(canvas.width * scale), height: Math.round(canvas.height * scale) });
    const context = canvas.getContext('2d');
    const [x, y] = numbersOf(this.dataset.origin);
    Object.assign(context, { imageSmoothingQuality: 'high', strokeStyle: '#b26a00', lineWidth: 1.25 / shownScale });
    context.scale(scale, scale);
    context.translate(-x, -y);
    context.drawImage(page, 0, 0);
    context.strokeRect(...numbersOf(this.dataset.outline));
    this.isDrawn = true;
    observer.unobserve(this);
    this.dispatchEvent(new CustomEvent('recto:drawn', { bubbles: true }));
  }
}

customElements.define('page-crop', PageCrop);
