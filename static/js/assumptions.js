// @ts-check
// The assumptions panel of an imported cluster. It is requested again after a user's change, and never polls.
import { keep, kept } from './memory.js';

const FOLDED = 'assumptions-folded'; // the keys of the clusters whose panel the user has folded
const FOLDED_MAX = 20;
const DELAY = 600; // milliseconds; one request covers a burst of writes

const panel = /** @type {HTMLElement} */ (document.getElementById('assumptions'));
const { key = '', url = '' } = panel.dataset;
let timer = 0;
let isStale = false;

const foldedKeys = () => (kept(FOLDED) ?? '').split(' ').filter(Boolean);
const openForm = () => panel.querySelector('form:not([hidden])');

/** An open form would lose what the user has typed, so the request waits until it is closed. */
function refresh() {
  timer = 0;
  isStale = Boolean(openForm());
  if (isStale) return;
  /** @type {any} */ (window).htmx.ajax('GET', url, { source: panel, target: panel, swap: 'innerMorph' });
}

function refreshSoon() {
  timer ||= window.setTimeout(refresh, DELAY);
}

/** @type {(form: Element, isShown: boolean) => void} */
function showForm(form, isShown) {
  const button = /** @type {HTMLElement} */ (panel.querySelector(`[aria-controls="${form.id}"]`));
  button.ariaExpanded = String(isShown);
  form.toggleAttribute('hidden', !isShown);
  if (isShown) {
    form.scrollIntoView({ block: 'nearest' });
    /** @type {HTMLElement} */ (form.querySelector('[name="rate"]')).focus();
    return;
  }
  button.focus();
  if (isStale) refresh();
}

if (foldedKeys().includes(key)) panel.querySelector('details')?.removeAttribute('open');

panel.addEventListener(
  'toggle',
  ({ target }) => {
    const { id, open } = /** @type {HTMLDetailsElement} */ (target);
    if (id !== 'assumptions-fold') return;
    const others = foldedKeys().filter((each) => each !== key);
    keep(FOLDED, (open ? others : [...others, key]).slice(-FOLDED_MAX).join(' '));
  },
  true,
);

panel.addEventListener('click', ({ target }) => {
  const form = document.getElementById(/** @type {Element} */ (target).getAttribute('aria-controls') ?? '');
  if (form) showForm(form, form.hasAttribute('hidden'));
});

panel.addEventListener('keydown', (event) => {
  const form = /** @type {Element} */ (event.target).closest('form');
  if (event.key !== 'Escape' || !form) return;
  event.stopPropagation();
  showForm(form, false);
});

panel.addEventListener('said', (event) => {
  const form = /** @type {Element} */ (event.target).closest('form');
  if (!form || /** @type {CustomEvent} */ (event).detail.tone !== 'ok') return;
  isStale = true;
  showForm(form, false);
});

document.addEventListener('deed', refreshSoon);
// A later snapshot follows a reset, a restore or a lost connection.
if (document.body.dataset.drawn) document.addEventListener('feed:snapshot', refreshSoon);
else {
  const listen = () => document.addEventListener('feed:snapshot', refreshSoon);
  document.addEventListener('feed:snapshot', listen, { once: true });
}
