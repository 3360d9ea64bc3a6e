// Repeated input. The next document appears within milliseconds, so the second half of a double click, or a key that
// is held or pressed twice, would decide a document that the user has not seen.

const settleTime = 300; // ms after a document appears in which a press may have been meant for the previous screen

let shownAt = 0;
let touched = false; // the last pointer was not a mouse; browsers do not count taps reliably
let lastAction = ''; // of the last click, unless a key followed

/** noteShown records that a document has just appeared. */
export function noteShown() { shownAt = performance.now(); }

/**
 * isEarly reports whether an event occurred before the user could see the document. It uses the event's own time,
 * because a busy page handles input late.
 * @param {Event} e
 * @returns {boolean}
 */
const isEarly = (e) => e.timeStamp - shownAt < settleTime;

/**
 * isRepeatedKey reports whether a key that confirms or answers must be ignored. A new document never focuses a button
 * other than Approve, so Enter on such a button is deliberate.
 * @param {KeyboardEvent} e
 * @returns {boolean}
 */
export function isRepeatedKey(e) {
  const pressesButton = e.key === 'Enter' && !e.ctrlKey && !e.metaKey && e.target.matches?.('a, summary, button:not([data-approve], [data-wording-unchanged])');
  return e.repeat || (isEarly(e) && !pressesButton);
}

/**
 * actionOf returns the decision that a click requests, such as "skip", or '' if the click decides nothing.
 * @param {MouseEvent} e
 * @returns {string}
 */
function actionOf(e) {
  if (e.target.closest?.('[data-desk] [data-wording-unchanged]')) return 'approve';
  const button = e.target.closest?.('[data-desk] button[value]:not([type=button]), [data-question] :is([data-answer], [data-skip])');
  return button ? button.dataset.answer ?? button.value.split(' ')[0] : '';
}

/**
 * cancelRepeatedClick cancels a deciding click that repeats the previous one. The browser counts clicks, also across
 * a page load, but starts again if the mouse slips. An early click is therefore also cancelled if it approves or has
 * the same action as the last click.
 * @param {MouseEvent} e
 */
function cancelRepeatedClick(e) {
  const action = actionOf(e);
  const suspect = action === 'approve' || action === lastAction || touched;
  lastAction = action;
  if (!action || !(e.detail > 1 || (suspect && isEarly(e)))) return;
  e.preventDefault();
  e.stopPropagation();
}

/** guardClicks keeps repeated clicks from the buttons that decide a document. */
export function guardClicks() {
  addEventListener('pointerdown', (e) => { touched = e.pointerType !== 'mouse'; }, true);
  addEventListener('keydown', () => { touched = false; lastAction = ''; }, true);
  addEventListener('click', cancelRepeatedClick, true);
}
