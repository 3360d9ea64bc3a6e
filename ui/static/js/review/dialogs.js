// What stands in the way of saving: somebody who was faster.
import { text } from '../texts.js';
import { rowsOf, show, how } from './rows.js';
import * as outbox from './outbox.js';

// cell has the head of its column with it, which a phone shows beside it.
function cell(value, head) {
  const td = document.createElement('td');
  td.textContent = value || '–';
  td.dataset.label = head.textContent;
  return td;
}

// settle has the person choose between two answers; until then their own counts as not saved. It gives what there is to
// say instead, if anything.
export async function settle(entry) {
  const answer = await fetch(`/api/v1/documents/${entry.id}`).catch(() => null);
  if (!answer?.ok) { outbox.again(entry); return ''; }
  const said = await choose(entry, await answer.json());
  await outbox.chosen(entry);
  return said;
}

// choose shows both answers field by field, and sends what the person chooses.
async function choose(entry, now) {
  const theirs = (name) => (now.result?.fields ?? []).filter((f) => f.name === name).map((f) => f.value);
  const differ = Object.entries(entry.values ?? {}).filter(([name, mine]) => mine.join('\n') !== theirs(name).join('\n'));
  if (!differ.length && now.state === 'done') return ''; // both said the same
  if (entry.path !== 'review') return text('js.faster', entry.name);
  const dialog = document.querySelector('[data-both]');
  dialog.querySelector('[data-both-title]').textContent = text('js.both', now.by.replace(/^\w+:/, ''), entry.name);
  const body = dialog.querySelector('tbody');
  const [, ...heads] = dialog.querySelectorAll('thead th');
  body.replaceChildren(...differ.map(([name, mine]) => {
    const line = document.createElement('tr');
    const head = document.createElement('th');
    const { title = name, kind = '' } = entry.titles?.[name] ?? {};
    head.textContent = title;
    line.append(head, ...[theirs(name), mine].map((list, i) => cell(list.map((v) => show(kind, v, how)).join(', '), heads[i])));
    return line;
  }));
  const closed = new Promise((done) => { dialog.onclose = done; });
  dialog.returnValue = '';
  dialog.showModal();
  await closed;
  if (dialog.returnValue === 'mine') {
    const fields = {};
    const values = {};
    for (const [name, mine] of differ) { if (entry.titles?.[name]?.repeated) values[name] = mine; else fields[name] = mine[0] ?? null; }
    outbox.add({ ...entry, body: { ...entry.body, fields: { ...entry.body.fields, ...fields }, values: { ...entry.body.values, ...values }, revision: now.revision, once: outbox.name() } });
  }
  return '';
}

// answers gives what a person saw and said, to compare it with somebody else's.
export function answers(desk, valueOf) {
  const values = {};
  const titles = {};
  for (const row of rowsOf(desk)) {
    const name = row.dataset.item;
    if (values[name] && !('repeated' in row.dataset)) continue;
    values[name] = [...(values[name] ?? []), valueOf(row)].filter(Boolean);
    titles[name] = { title: row.querySelector('label').textContent, kind: row.dataset.kind, repeated: 'repeated' in row.dataset };
  }
  return { values, titles };
}
