// While "These files are one document" is ticked, chosen and dropped files are collected in a list. The user sees and
// corrects their order there, and then uploads them together.
import { text } from './texts.js';
import { askBeforeLeaving } from './unsaved.js';

const names = new Intl.Collator(undefined, { numeric: true, sensitivity: 'base' });
const stem = (file) => file.name.replace(/\.[^.]*$/, '');
const collected = [];

const form = () => document.querySelector('[data-join]:checked')?.form;

function button(label, action, index) {
  const b = Object.assign(document.createElement('button'), { type: 'button', className: 'button small', textContent: text(label) });
  b.setAttribute('aria-label', `${text(label)}: ${collected[index].name}`);
  Object.assign(b.dataset, { joinAction: action, index });
  return b;
}

function render() {
  const panel = document.querySelector('[data-join-panel]');
  if (!panel) return;
  panel.hidden = !form();
  const interleaves = panel.querySelector('[data-join-order]').value !== 'append' && collected.length === 2;
  panel.querySelector('[data-join-files]').replaceChildren(...collected.map((file, i) => {
    const item = document.createElement('li');
    const name = interleaves ? text(i ? 'js.join_backs' : 'js.join_fronts', file.name) : file.name;
    item.append(Object.assign(document.createElement('span'), { textContent: name }));
    if (i) item.append(button('js.join_up', 'up', i));
    item.append(button('js.join_remove', 'remove', i));
    return item;
  }));
  panel.querySelector('[data-join-action=send]').disabled = !collected.length;
}

/**
 * Adds files to the list, sorted by name, if the user wants one document.
 * @param {File[]} files
 * @returns {boolean} whether the files were collected
 */
export function collect(files) {
  if (!form()) return false;
  collected.push(...files.toSorted((a, b) => names.compare(stem(a), stem(b))));
  render();
  return true;
}

/** @param {(files: File[], order: string) => Promise<boolean>} upload resolves to whether the node has accepted the files */
export function startJoin(upload) {
  document.addEventListener('change', (e) => {
    if (e.target.matches('[data-join]')) collected.length = 0;
    if (e.target.matches('[data-join], [data-join-order]')) render();
  });
  document.addEventListener('click', async (e) => {
    const pressed = e.target.closest('[data-join-action]');
    if (!pressed) return;
    const panel = pressed.closest('[data-join-panel]');
    const i = Number(pressed.dataset.index);
    const order = panel.querySelector('[data-join-order]');
    if (pressed.dataset.joinAction === 'up') collected.splice(i - 1, 0, ...collected.splice(i, 1));
    else if (pressed.dataset.joinAction === 'remove') collected.splice(i, 1);
    else {
      panel.inert = true;
      const accepted = await upload([...collected], order.value); // otherwise the list stays, for another attempt
      panel.inert = false;
      if (accepted) { collected.length = 0; order.value = 'append'; panel.closest('form').querySelector('[data-join]').checked = false; }
    }
    render();
    (panel.querySelector(`[data-join-action=up][data-index="${i - 1}"]`) ?? (panel.hidden ? panel.closest('form').querySelector('[data-join]') : order)).focus();
  });
  askBeforeLeaving(() => collected.length > 0);
  render();
}
