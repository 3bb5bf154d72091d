// @ts-check
// Shows the shared history of a comparison in place of its differences, and moves both diagrams to the selected time.
import './element.js';

const element = /** @type {import('./element.js').HistoryElement} */ (document.querySelector('cluster-history'));
const toggle = document.getElementById('compare-history');

toggle?.addEventListener('click', () => {
  element.hidden = !element.hidden;
  toggle.setAttribute('aria-pressed', String(!element.hidden));
  element.mount().then(() => element.scrollIntoView({ block: 'nearest' }));
});

document.addEventListener('history:seek', (event) => {
  const { detail } = /** @type {CustomEvent} */ (event);
  for (const frame of document.querySelectorAll('iframe'))
    frame.contentDocument?.dispatchEvent(new CustomEvent('history:seek', { detail }));
});
