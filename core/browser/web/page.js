// @ts-check
// The outer page in a tab of its own. It owns the workers, so that they outlive the pages in its frame. To restart
// them, it reloads.
import { linkToOpen, open } from './address.js';
import { Backup } from './backup.js';
import { storeDeferredParts } from './download.js';
import { button, frame, notify, show, showProgress, showUnsaved, verbatim } from './messages.js';
import { SAVED_ROOT, Server } from './server.js';
import { downloadOnce, reload, retry, showBrokenDownload, startServiceWorker } from './startup.js';
import { saveBlob } from './static/js/dom.js';
import { tr } from './static/js/language.js';
import { SITE, becomeOwner, offerTakeover, readSave, writeSave } from './storage.js';

const RESTARTED_AT = `${SITE} restarted`;
const RESTART_PAUSE_MS = 300_000; // after a second failure in this time, the visitor decides
let /** @type {Server | undefined} */ server;

function stop() {
  frame.remove();
  server?.stop();
  showUnsaved('');
}

async function stopForOtherTab() {
  stop();
  await offerTakeover();
  reload({ takesOver: true });
}

/** @param {unknown} error */
function showBlockedStorage(error) {
  const text = tr('Allow this site to store data, free some disk space, or leave the private window.');
  show(tr('Storage is blocked or full'), text, verbatim(error), retry);
}

/** @param {Uint8Array<ArrayBuffer>} [save] */
function startFrom(save) {
  server?.saving.close();
  stop();
  return writeSave(save).then(() => location.replace(SITE), showBlockedStorage);
}

/** @type {(title: string, detail: string) => Promise<void>} */
async function offerRecovery(title, detail) {
  const [latest, previous] = await Promise.all([readSave('latest'), readSave('previous')]);
  const download = latest && button(tr('Download the save'), () => saveBlob(new Blob([latest]), 'saved-work.zip'));
  const goBack = previous && button(tr('Use the previous save'), () => startFrom(previous));
  const reset = button(
    tr('Start again'),
    () => confirm(tr('Delete all your progress and clusters?')) && startFrom(undefined),
  );
  const text = tr(
    'Your saved work is unchanged. If you start again or use an earlier save, you lose it, so download it first.',
  );
  show(title, text, verbatim(detail), ...[retry, download, goBack, reset].filter((each) => each !== undefined));
}

/** @type {(type: string, detail: string) => unknown} */
function recover(type, detail) {
  stop();
  if (type === 'LoadError') return caches.delete(SITE).then(() => showBrokenDownload(new Error(detail)));
  if (type === 'DamagedFile' || type === 'LostConnection') return showBrokenDownload({ name: type, message: detail });
  if (type === 'DamagedSave') return offerRecovery(tr('Your saved work cannot be opened'), detail);
  if (type === 'NewerSave') return offerRecovery(tr('Your saved work needs a newer version of this site'), detail);
  const isRepeated = Date.now() - Number(sessionStorage.getItem(RESTARTED_AT)) < RESTART_PAUSE_MS;
  if (isRepeated) return offerRecovery(tr('The simulator has stopped again'), detail);
  sessionStorage.setItem(RESTARTED_AT, String(Date.now()));
  return reload({ hasFailed: true });
}

async function start() {
  if (history.state?.hasFailed) notify(tr('The simulator stopped responding, and restarted from the last save.'));
  const link = await linkToOpen();
  showProgress(tr('Starting the simulator'));
  await Promise.all([startServiceWorker(), becomeOwner(async () => server?.saving.save(), stopForOtherTab)]);
  const [program, save] = await Promise.all([downloadOnce(), readSave('latest')]);
  if (!program || !frame.isConnected) return;
  showProgress(tr('Starting the simulator'), 0.8);
  server = new Server(SAVED_ROOT, program, save, recover);
  new Backup(server, startFrom);
  document.addEventListener('visibilitychange', () => document.hidden && server?.saving.requestSave());
  await server.isListening;
  await open(link);
  storeDeferredParts().catch(console.warn);
}

onhashchange = () => (server && frame.isConnected ? linkToOpen().then(open) : reload());
// What the page shows as done is saved already. This only warns about an action that is still waiting.
addEventListener('beforeunload', (event) => {
  const isQueued = server?.unread.some(({ head }) => head.text?.startsWith('{"t":"line"')); // a typed command
  if (frame.isConnected && (isQueued || server?.saving.hasUnsavedWork || server?.unansweredPosts.size))
    event.preventDefault();
});
addEventListener('pagehide', () => server?.stop());
addEventListener('pageshow', (event) => event.persisted && reload());
start().catch(showBlockedStorage);
