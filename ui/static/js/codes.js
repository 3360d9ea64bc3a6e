// Replaces inputs for a country or currency code with a list of names in the page's language.
import { text } from './texts.js';

const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];
const notCountries = new Set(['EU', 'EZ', 'QO', 'UN', 'XA', 'XB', 'ZZ']);

// codesOf returns the candidate codes of a kind, 'region' or 'currency'. Former country codes are left out.
function codesOf(kind) {
  if (kind === 'currency') return Intl.supportedValuesOf('currency');
  return letters.flatMap((a) => letters.map((b) => a + b))
    .filter((code) => !notCountries.has(code) && new Intl.Locale(`und-${code}`).region === code);
}

export function startCodes() {
  const language = document.documentElement.lang;
  for (const input of document.querySelectorAll('input[data-codes]')) {
    const names = new Intl.DisplayNames(language, { type: input.dataset.codes, fallback: 'none' });
    const options = codesOf(input.dataset.codes).filter((code) => names.of(code)).map((code) => new Option(names.of(code), code));
    options.sort((a, b) => a.text.localeCompare(b.text, language));
    if (input.value && !options.some((o) => o.value === input.value)) options.unshift(new Option(input.value, input.value));
    const select = document.createElement('select');
    select.name = input.name;
    select.append(new Option(text('js.not_set'), ''), ...options);
    select.value = input.value;
    select.selectedOptions[0].defaultSelected = true; // to which a cancelled dialog returns
    input.replaceWith(select);
  }
}
