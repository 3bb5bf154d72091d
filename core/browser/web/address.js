// @ts-check
// Keeps the address in step with the frame. The address bar shows a fragment that works in another browser, and
// history.state has the path of the visitor's own cluster, so that a reload resumes it.
import { openLink, readLink } from './links.js';
import { frame } from './messages.js';
import { SAVED_ROOT } from './server.js';
import { withCheck } from './static/js/links/fragment.js';
import { keep } from './static/js/memory.js';
import { SITE } from './storage.js';

/** @typedef {import('./links.js').Link} Link */
let followed = '';
let fallback = ''; // the portable fragment of a resumed page, until that page has loaded

/** @returns {Promise<Link>} The page that this history entry showed before, or else the link in the address. */
export async function linkToOpen() {
  const path = history.state?.path;
  const isPortable = !location.hash.startsWith('#/');
  fallback = path && isPortable ? location.hash : '';
  return fallback ? { kind: 'page', path } : readLink();
}

/** @param {Link} link */
export async function open(link) {
  await openLink(link, SAVED_ROOT);
  followed = location.hash;
}

function followFrame() {
  const page = frame.contentDocument;
  if (frame.hidden || location.hash !== followed || !page?.URL.startsWith(SAVED_ROOT) || !page.body) return;
  const state = { path: page.URL.slice(SAVED_ROOT.length) };
  const portable = page.querySelector('meta[name="portable-link"]')?.getAttribute('content');
  const address = new URL(`${SITE}#${portable ? withCheck(portable) : state.path}`).href;
  const isCurrent = address === location.href && JSON.stringify(state) === JSON.stringify(history.state);
  if (!isCurrent) history.replaceState(state, '', address);
  followed = location.hash;
  document.title = page.title;
  keep(`${SITE} language`, page.documentElement.lang);
}

function isPageMissing() {
  const [navigation] = frame.contentWindow?.performance.getEntriesByType('navigation') ?? [];
  return /** @type {PerformanceNavigationTiming | undefined} */ (navigation)?.responseStatus === 404;
}

/** @param {string} fragment Of a cluster that the visitor has deleted since. */
function startAgain(fragment) {
  frame.hidden = true;
  history.replaceState(null, '', fragment);
  readLink().then(open);
}

function handleLoad() {
  if (!frame.contentDocument?.URL.startsWith(SAVED_ROOT)) return;
  if (fallback && isPageMissing()) startAgain(fallback);
  else frame.contentWindow?.focus();
  fallback = '';
}

frame.addEventListener('load', handleLoad);
setInterval(followFrame, 250); // pushState fires no event
