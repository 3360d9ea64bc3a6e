// The texts of this page's language, as the server sent them with the page.
const texts = JSON.parse(document.getElementById('texts').textContent);

// isolate keeps right-to-left text from changing places with its neighbours.
const isolate = (value) => (/[\u0590-\u08ff]/.test(value) ? `\u2068${value}\u2069` : value);

// text gives the text of a key with its %s and %d filled in, in order.
export function text(key, ...args) {
  let i = 0;
  return (texts[key] ?? key.split('.').pop()).replace(/%[sd]/g, () => isolate(String(args[i++])));
}

// stateText and stageText name what a document is doing.
export const stateText = (state) => text(`state.${state}`);
export const stageText = (stage) => text(`stage.${stage}`);
