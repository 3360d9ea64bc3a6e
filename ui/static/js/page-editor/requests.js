// The editor's requests. Each throws an Error whose message is meant for the user.
import { reportUnauthorized } from '../session.js';
import { text } from '../texts.js';

async function send(url, options) {
  const requestedAt = performance.now();
  const response = await fetch(url, options).catch(() => null);
  if (!response) throw new Error(text('js.pages_unreachable'));
  if (response.status === 401 || new URL(response.url).pathname === '/login') {
    reportUnauthorized(requestedAt);
    throw new Error(text('js.pages_signed_out'));
  }
  return response;
}

// post submits the editor's form. It returns the form that the node renders in response, or the address that follows.
export async function post(action, body) {
  const response = await send(action, { method: 'POST', headers: { Accept: 'text/html' }, body });
  if (response.redirected) return { next: response.url };
  const page = new DOMParser().parseFromString(await response.text().catch(() => ''), 'text/html');
  const form = page.querySelector('[data-page-editor] > [data-anchor]');
  if (!form) throw new Error(page.querySelector('main h1 + p')?.textContent ?? text('js.pages_unreachable'));
  return { form };
}

async function sendForJSON(url, options) {
  const response = await send(url, options);
  const body = await response.json().catch(() => null);
  if (!response.ok || !body) throw new Error(body?.error?.message ?? text('js.pages_unreachable'));
  return body;
}

// upload stores a file as one document, and returns its ID once it has been processed, or null once isWanted is false.
export async function upload(file, isWanted) {
  const { id } = await sendForJSON(`/api/v1/documents/${encodeURIComponent(file.name || 'page')}?split=never`, {
    method: 'PUT', headers: { 'Content-Type': 'application/octet-stream' }, body: file,
  });
  while (isWanted()) {
    const { state } = await sendForJSON(`/api/v1/documents/${id}/state`);
    if (!['queued', 'reading'].includes(state)) return isWanted() ? id : null;
    await new Promise((resolve) => { setTimeout(resolve, 500); });
  }
  return null;
}
