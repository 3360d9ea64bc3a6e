// Times come in UTC; readers see them in their own zone, in the language of the page and as their browser
// writes it there.
const page = document.documentElement.lang;
export const how = navigator.languages.find((language) => language.split('-')[0] === page) ?? page;
const clock = new Intl.DateTimeFormat(how, { hour: '2-digit', minute: '2-digit' });
const day = new Intl.DateTimeFormat(how, { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });
const date = new Intl.DateTimeFormat(how, { dateStyle: 'medium' });
const printed = new Intl.DateTimeFormat(how, { day: 'numeric', month: 'short', year: 'numeric', timeZone: 'UTC' }); // as values are written
const full = new Intl.DateTimeFormat(how, { dateStyle: 'full', timeStyle: 'medium' });

function show(element) {
  const at = new Date(element.dateTime);
  const now = new Date();
  if (Number.isNaN(at.getTime())) return;
  if ('day' in element.dataset) { element.textContent = printed.format(at); return; }
  const age = Math.abs(now - at);
  const format = at.toDateString() === now.toDateString() ? clock : age < 300 * 86400e3 ? day : date;
  element.textContent = format.format(at);
  element.title = full.format(at);
}

// showTimes sets all times below an element.
export function showTimes(root) {
  for (const element of root.querySelectorAll('time[datetime]')) show(element);
}

// sendZone makes a form filter by the dates that the reader sees. A link with dates of another zone is loaded again.
function sendZone(input) {
  const zone = full.resolvedOptions().timeZone;
  if (!zone || zone === 'Etc/Unknown' || zone === (input.value || 'UTC')) return;
  input.value = zone;
  const address = new URL(location.href);
  if (!address.searchParams.get('from') && !address.searchParams.get('to')) return;
  address.searchParams.set('zone', zone);
  location.replace(address);
}

export function startTimes() {
  showTimes(document);
  document.querySelectorAll('input[data-zone]').forEach(sendZone);
}
