// @ts-check
// The outer page. It owns the workers, so that they outlive the pages in its frame. To restart them, it reloads.
import { loadProgram } from './download.js';
import { openLink, readLink } from './links.js';
import { button, frame, notify, show, showProgress, verbatim } from './messages.js';
import { Server } from './server.js';
import { saveBlob } from './static/js/dom.js';
import { tr } from './static/js/language.js';
import { SITE, becomeOwner, offerTakeover, readSave, writeSave } from './storage.js';

const RESTARTED_AT = `${SITE} restarted`;
const RESTART_PAUSE_MS = 300_000; // after a second failure in this time, the visitor decides
let /** @type {Server | undefined} */ server;

/** @param {{ takesOver?: boolean, hasFailed?: boolean }} [state] For the next page. */
function reload(state) {
  history.replaceState(state, '');
  location.reload();
}

const retry = button(tr('Try again'), () => reload());

function stop() {
  frame.remove();
  server?.stop();
}

async function stopForOtherTab() {
  stop();
  await offerTakeover();
  reload({ takesOver: true });
}

async function startServiceWorker() {
  const { serviceWorker } = navigator;
  const claimed = new Promise((resolve) => (serviceWorker.oncontrollerchange = resolve));
  const { active } = await serviceWorker.register('sw.js');
  if (serviceWorker.controller?.scriptURL === `${SITE}sw.js`) return;
  active?.postMessage('claim'); // a hard reload bypasses the service worker
  await claimed;
}

/** @param {string} errorName */
function adviceFor(errorName) {
  if (errorName === 'LostConnection') return tr('Check your connection. Your saved work is unchanged.');
  if (errorName !== 'DamagedFile') return tr('Try again, or update your browser. Your saved work is unchanged.');
  return tr(
    'A file of this site is missing or damaged. If this message returns, send it to the site’s owner. Your saved work is unchanged.',
  );
}

/** @param {Error} error */
function showBrokenDownload({ name, message }) {
  show(tr('The simulator could not be loaded'), adviceFor(name), verbatim(message), retry);
}

/** @type {(title: string, detail: string) => Promise<void>} */
async function offerRecovery(title, detail) {
  const [latest, previous] = await Promise.all([readSave('latest'), readSave('previous')]);
  const startFrom = (/** @type {Uint8Array=} */ save) => writeSave(save).then(() => location.replace(SITE));
  const download = latest && button(tr('Download the save'), () => saveBlob(new Blob([latest]), 'saved-work.zip'));
  const goBack = previous && button(tr('Use the previous save'), () => startFrom(previous));
  const reset = button(
    tr('Start again'),
    () => confirm(tr('Delete all your progress and clusters?')) && startFrom(undefined),
  );
  const text = tr('Your saved work is unchanged. If you start again, you lose it, so download it first.');
  show(title, text, verbatim(detail), ...[retry, download, goBack, reset].filter((each) => each !== undefined));
}

/** @type {(type: string, detail: string) => unknown} */
function recover(type, detail) {
  stop();
  if (type === 'LoadError') return caches.delete(SITE).then(() => showBrokenDownload(new Error(detail)));
  if (type === 'DamagedSave') return offerRecovery(tr('Your saved work cannot be opened'), detail);
  if (type === 'NewerSave') return offerRecovery(tr('Your saved work needs a newer version of this site'), detail);
  const isRepeated = Date.now() - Number(sessionStorage.getItem(RESTARTED_AT)) < RESTART_PAUSE_MS;
  if (isRepeated) return offerRecovery(tr('The simulator has stopped again'), detail);
  sessionStorage.setItem(RESTARTED_AT, String(Date.now()));
  return reload({ hasFailed: true });
}

async function start() {
  if (history.state?.hasFailed) notify(tr('The simulator stopped responding, and restarted from the last save.'));
  const link = await readLink();
  showProgress(tr('Starting the simulator'));
  await Promise.all([startServiceWorker(), becomeOwner(async () => server?.save(), stopForOtherTab)]);
  const [program, save] = await Promise.all([loadProgram().catch(showBrokenDownload), readSave('latest')]);
  if (!program || !frame.isConnected) return;
  showProgress(tr('Starting the simulator'), 0.8);
  server = new Server(program, save, recover);
  document.addEventListener('visibilitychange', () => document.hidden && server?.send({ head: { kind: 'save' } }));
  await navigator.locks.query(); // resolves after the server has got its lock
  await openLink(link);
}

onhashchange = () => (server && frame.isConnected ? readLink().then(openLink) : reload());
addEventListener('beforeunload', (event) => {
  const isQueued = server?.unread.some(({ head }) => head.text?.startsWith('{"t":"line"')); // a typed command
  if (frame.isConnected && (isQueued || server?.lastAction || server?.unansweredPosts.size)) event.preventDefault();
});
addEventListener('pagehide', () => server?.stop());
addEventListener('pageshow', (event) => event.persisted && reload());
start().catch((error) => {
  const text = tr('Allow this site to store data, free some disk space, or leave the private window.');
  show(tr('Storage is blocked or full'), text, verbatim(error), retry);
});
