// Scheduling around the browser's next paint. Requests keep the browser and the node busy, so those that the next
// frame does not need wait until it has been painted.
const maxWait = 250; // ms; a hidden tab paints nothing

// onPainted calls f once the next frame has been painted.
export function onPainted(f) {
  requestAnimationFrame(() => {
    const { port1, port2 } = new MessageChannel(); // a message is delivered after the paint
    port1.onmessage = () => { port1.close(); f(); };
    port2.postMessage(0);
  });
}

let pending = null;

// afterPaint resolves once the next frame has been painted, or after maxWait.
export function afterPaint() {
  pending ??= new Promise((resolve) => { onPainted(() => setTimeout(resolve)); setTimeout(resolve, maxWait); }).then(() => { pending = null; });
  return pending;
}
