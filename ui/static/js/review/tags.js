// Adding and removing tags while a document is being edited, without leaving the page.
import { text } from '../texts.js';
import { remember } from '../undo.js';
import * as drafts from './drafts.js';
import { name } from './outbox.js';
import { wishOf } from './way.js';

// chipFor returns the element that shows a tag.
function chipFor(desk, tag) {
  const template = desk.querySelector('[data-tag-template]');
  const chip = template.content.firstElementChild.cloneNode(true);
  Object.assign(chip.querySelector('a'), { textContent: tag, href: `/documents?${new URLSearchParams({ tag })}` });
  Object.assign(chip.querySelector('button'), { value: tag, ariaLabel: template.dataset.label.replace('%s', () => tag) });
  return chip;
}

// updateTags sends a change of tags and shows the result. It reports whether the change was saved.
async function updateTags(desk, change, ask) {
  const answer = await fetch(`/api/v1/documents/${desk.dataset.doc}/tags`, {
    method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ ...change, revision: Number(desk.dataset.revision), once: name() }),
  }).catch(() => null);
  const said = await answer?.json().catch(() => null);
  if (!answer?.ok) { ask(said?.error?.message ?? text('js.network_away')); return false; }
  // An approval must not name a revision that includes a language model's answer, unless the screen shows that answer.
  if (said.revision > Number(desk.dataset.revision) + 1) document.dispatchEvent(new CustomEvent('recto:outdated'));
  else desk.dataset.revision = desk.elements.revision.value = said.revision;
  drafts.save(desk); // the draft now belongs to this revision
  const shown = desk.querySelector('[data-tags]');
  shown.replaceChildren(...(said.tags ?? []).map((tag) => chipFor(desk, tag)));
  shown.hidden = !said.tags?.length;
  remember({ id: desk.dataset.doc, revision: said.revision, wish: wishOf(desk) });
  return true;
}

// addTags adds the tags that were typed in the dialog, and reports whether they were saved.
export async function addTags(desk, ask) {
  const entry = desk.querySelector('[name=tag]');
  const add = entry.value.split(',').filter((tag) => tag.trim());
  if (!add.length || !await updateTags(desk, { add }, ask)) return false;
  entry.value = '';
  return true;
}

// removeTag removes one tag.
export const removeTag = (desk, tag, ask) => updateTags(desk, { remove: [tag] }, ask);
