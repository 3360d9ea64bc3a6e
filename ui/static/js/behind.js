// Shows the banner of a node that may lack recent changes when a script receives such a response. The banner stays
// until the page itself has been fetched from a current node.
import { text } from './texts.js';

function showBanner() {
  const banner = Object.assign(document.createElement('p'), { className: 'behind-banner', textContent: text('js.behind') });
  banner.setAttribute('role', 'status');
  document.getElementById('main').prepend(banner);
}

// startBehindBanner wraps fetch, so that it sees the responses to all scripts.
export function startBehindBanner() {
  const send = window.fetch.bind(window);
  window.fetch = async (...request) => {
    const response = await send(...request);
    const banner = document.querySelector('.behind-banner');
    if (response.headers.get('Recto-Behind') === 'true') {
      if (!banner) showBanner();
    } else if (response.ok && response.url === location.href.split('#')[0]) {
      banner?.remove();
    }
    return response;
  };
}
