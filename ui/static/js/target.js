// The slider of targets: it chooses a row of the table below it, which says what the
// target means. Without scripts the rows are chosen themselves.

// said reads a row of the table out, each figure with its column.
const said = (row) => [...row.cells].map((cell) => `${cell.dataset.label ? `${cell.dataset.label}: ` : ''}${cell.innerText.trim()}`).join(', ');

export function startTarget() {
  const form = document.querySelector('[data-target]');
  const slide = form?.querySelector('[type=range]');
  if (!slide) return;
  const rows = [...form.querySelectorAll('[name=precision]')];
  if (!rows.length || rows[0].disabled) return;
  slide.parentElement.hidden = false;
  form.classList.add('sliding');
  const show = () => {
    const at = Math.max(0, rows.findIndex((row) => row.checked));
    slide.value = at;
    rows.forEach((row, i) => row.closest('tr').classList.toggle('chosen', i === at));
    slide.setAttribute('aria-valuetext', said(rows[at].closest('tr')));
  };
  slide.addEventListener('input', () => { rows[slide.value].checked = true; show(); });
  form.addEventListener('change', show);
  show();
}
