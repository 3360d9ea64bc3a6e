// Pictures of pages. A node may have to draw them first, and a browser keeps few connections to
// a site: so each is fetched once for all places that show it, the ones in view first, and two
// at a time, three with those of other documents. That leaves connections for what is decided meanwhile.
// What belongs to the first page comes with the page itself.
const together = 2;
const ofAll = 3;
const most = 12; // pages that are fetched before anybody turns to them
const kept = new Map(); // address to a promise of the picture in this browser's memory

let asking = 0;
const line = []; // of those that wait for a connection

// The audit log records a request with this header as a prefetch, not as opening the document.
export const prefetchHeader = { 'Recto-Prefetch': '1' };

async function ask(address, prefetch) {
  while (asking >= ofAll) await new Promise((go) => { line.push(go); });
  asking++;
  try {
    const answer = await fetch(address, { headers: prefetch ? prefetchHeader : {} });
    if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
    return URL.createObjectURL(await answer.blob());
  } finally { asking--; line.shift()?.(); }
}

// place shows a picture wherever a desk has room for it, and says whether there is one.
export async function place(desk, address) {
  if (!kept.has(address)) kept.set(address, ask(address, 'prefetched' in desk.dataset).catch(() => { kept.delete(address); return null; }));
  const loading = kept.get(address);
  const picture = await loading;
  if (!picture || kept.get(address) !== loading) return false; // forget revokes an image that was still loading
  for (const img of desk.querySelectorAll('img')) {
    if (address !== (img.dataset.src ?? img.getAttribute('src'))) continue;
    img.src = picture;
    img.removeAttribute('data-src');
  }
  for (const image of desk.querySelectorAll('image')) {
    if (address !== (image.dataset.href ?? image.getAttribute('href'))) continue;
    image.setAttribute('href', picture);
    image.removeAttribute('data-href');
  }
  return true;
}

// shown names the pictures of values to check that a desk still lacks.
export const shown = (desk) => [...new Set([...desk.querySelectorAll('image[data-href]')].map((image) => image.dataset.href))];

// addresses names all that it lacks, those first.
export function addresses(desk) {
  const sheets = [...desk.querySelectorAll('.sheet img[data-src]')].slice(0, most).map((img) => img.dataset.src);
  return [...new Set([...shown(desk), ...sheets])];
}

// startPictures fetches what a desk lacks. A page that somebody turns to comes before the others.
export function startPictures(desk) {
  const waiting = [];
  let running = 0;
  const next = () => {
    while (running < together && waiting.length && desk.isConnected) {
      running++;
      place(desk, waiting.shift()).finally(() => { running--; next(); });
    }
  };
  const wanted = (list, put) => { waiting[put](...list.filter((address) => address && !waiting.includes(address))); next(); };
  const seen = new IntersectionObserver((entries) => {
    wanted(entries.filter((entry) => entry.isIntersecting).map((entry) => entry.target.dataset.src), 'unshift');
  }, { rootMargin: '200px' });
  for (const img of desk.querySelectorAll('img[data-src]')) seen.observe(img);
  const first = desk.querySelector('.sheet img[src]');
  const rest = () => wanted(addresses(desk), 'push');
  if (!first || first.complete) rest();
  else for (const kind of ['load', 'error']) first.addEventListener(kind, rest, { once: true });
}

// forget gives back the memory that the pictures of a document take.
export function forget(id) {
  for (const [address, picture] of kept) {
    if (!address.includes(`/${id}/`)) continue;
    kept.delete(address);
    picture.then((at) => { if (at) URL.revokeObjectURL(at); });
  }
}
