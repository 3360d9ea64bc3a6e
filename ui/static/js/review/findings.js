// Findings that a reviewer has to acknowledge before approving a document, such as a stamp that cancels it.
import { changed, rowsOf } from './rows.js';

// acknowledged returns the codes of the findings whose boxes are ticked.
export function acknowledged(desk) {
  return [...desk.querySelectorAll('[name=acknowledge]:checked')].map((box) => box.value);
}

// thisDocumentOnly reports whether the reviewer declined to have the answer about the buyer remembered.
export function thisDocumentOnly(desk) {
  return desk.querySelector('[type=checkbox][name=remember_buyer]:not(:checked)') !== null;
}

// lastPageNotNeeded reports whether the reviewer stated that documents in this layout are complete without their last page.
export function lastPageNotNeeded(desk) {
  return desk.querySelector('[name=last_page_not_needed]:checked') !== null;
}

// openBox returns the checkbox of the first finding that is not acknowledged. It skips a finding whose field
// was corrected: the server checks the new value.
export function openBox(desk) {
  const corrected = (field) => rowsOf(desk).some((row) => row.dataset.item === field && changed(row));
  return [...desk.querySelectorAll('[name=acknowledge]:not(:checked)')].find((box) => !corrected(box.closest('[data-finding]').dataset.finding));
}
