// The work on a document that needs no layout. A prefetched document has it done before it is displayed.
import { showTimes } from '../times.js';
import { prepareExplanations } from './explain.js';
import { prepareTables } from './grid.js';
import { showChoices } from './offers.js';
import { prepare, rowsOf, updateDecimals } from './rows.js';
import { updatePreview } from './preview.js';

const prepared = new WeakSet();

// prepareDocument formats a document's values and checks its sums. Further calls do nothing.
export function prepareDocument(desk) {
  if (prepared.has(desk)) return;
  prepared.add(desk);
  for (const row of rowsOf(desk)) prepare(row);
  updateDecimals(desk);
  prepareTables(desk);
  showChoices(desk);
  prepareExplanations(desk);
  showTimes(desk);
  updatePreview(desk);
}
