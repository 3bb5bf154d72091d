// @ts-check
// Keeps each search for a fix (templates/dashboard/fix_search.html) while the incident pane or a panel shows something else.
import { on } from '../dom.js';
import { WRITE } from '../events.gen.js';

const STORAGE_KEY = `fixes:${location.pathname}`;
const OF_EXPLANATION = 'fix-why-'; // see core/web/dashboard/fix_offers.py

/** @type {Record<string, string>} The HTML of the results, by the id of their output. */
let results = {};
/** @type {Map<string, Element>} The element that shows the progress of each open request, by the id of its output. */
const running = new Map();

/** @param {Record<string, string>} next */
function store(next) {
  results = next;
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(next));
  } catch {
    // The browser forbids storage, so a reload loses the results.
  }
}

/** @returns {Record<string, string>} This tab's results before a reload. */
function storedResults() {
  try {
    return JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '{}');
  } catch {
    return {};
  }
}

/** Shows the progress and the results in elements that have just been rendered again. */
export function restoreSearches() {
  for (const output of document.querySelectorAll('.fix-result')) {
    const button = output.previousElementSibling?.querySelector('button');
    const progress = running.get(output.id);
    if (button) button.ariaBusy = progress ? 'true' : null;
    if (progress && !progress.isConnected) button?.nextElementSibling?.replaceWith(progress);
    if (output.hasChildNodes() || !results[output.id]) continue;
    output.innerHTML = results[output.id];
    Reflect.get(window, 'htmx')?.process(output);
  }
}

/** @param {HTMLElement} output */
function reveal(output) {
  if (document.activeElement === document.body) output.focus({ preventScroll: true });
  output.scrollIntoView({ block: 'nearest' });
}

/** An incident's result ends with the incident. An object outlives its mistake, so its result ends with a user's next write. */
function forgetExplanations() {
  const kept = Object.entries(results).filter(([id]) => !id.startsWith(OF_EXPLANATION));
  if (kept.length < Object.keys(results).length) store(Object.fromEntries(kept));
}

/** @param {{target: HTMLElement, response?: {status: number}, text: string}} request a search, or the applying of its fix */
function onResponse({ target, response, text }) {
  const wasSearch = running.delete(target.id);
  const output = document.getElementById(target.id);
  if (response?.status === 200) {
    store({ ...results, [target.id]: text });
    if (!wasSearch) forgetExplanations();
    if (output !== target) output?.replaceChildren();
  }
  restoreSearches();
  if (output) reveal(output);
}

/** @param {HTMLElement} panel Its heading takes the keyboard's focus from a search that a repair has removed. */
function bindPanel(panel) {
  let hadFocus = false;
  panel.addEventListener('htmx:before:swap', () => {
    hadFocus = Boolean(document.activeElement?.closest('#inspector > :is(.fix-search, .fix-result)'));
  });
  panel.addEventListener('htmx:after:swap', ({ target }) => {
    if (target !== panel) return;
    restoreSearches();
    if (hadFocus && document.activeElement === document.body) panel.querySelector('h2')?.focus();
  });
}

export function bindSearches() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  store(navigation?.type === 'navigate' ? {} : storedResults()); // the user, the language or the cluster may have changed
  /** @type {(type: string, listener: (request: any) => void) => void} */
  const onRequest = (type, listener) =>
    document.addEventListener(type, (event) => {
      const { ctx } = /** @type {CustomEvent} */ (event).detail;
      if (ctx.target?.matches?.('.fix-result')) listener(ctx);
    });
  onRequest('htmx:before:request', ({ target, sourceElement }) => {
    if (sourceElement.dataset.progress) running.set(target.id, sourceElement.nextElementSibling);
  });
  onRequest('htmx:finally:request', onResponse);
  bindPanel(/** @type {HTMLElement} */ (document.getElementById('inspector')));
  on('feed:batch', ({ journal = [] }) => {
    if (journal.some((/** @type {{k: string}} */ { k }) => k === WRITE)) forgetExplanations();
  });
  // htmx drops a second request only from the same element.
  const isBusy = (/** @type {Event} */ { target }) =>
    /** @type {Element} */ (target).matches('.fix-search > [aria-busy]');
  document.addEventListener('click', (event) => isBusy(event) && event.stopPropagation(), true);
}
