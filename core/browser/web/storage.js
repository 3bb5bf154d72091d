// @ts-check
// The latest and the previous save, and the lock that makes one tab their owner.
import { button, show, showProgress } from './messages.js';
import { patchBetween, patched } from './patches.js';
import { tr } from './static/js/language.js';

/** The name of the database, the lock, the cache and the channel, so that two sites on one origin share none. */
export const SITE = new URL('.', location.href).href;
const RELOAD_MS = 1000; // a page that reloads can hold the lock for a moment
const HAND_OVER_MS = 5000;
const BASE_MS = 60_000; // so that the previous save stays recent
const PATCH_SHARE_MAX = 0.5;
const tab = crypto.randomUUID();
let /** @type {IDBDatabase} */ database;
/** The last whole save that this page has stored. The key `patch` has the changes since then. */
let /** @type {{ save: Uint8Array<ArrayBuffer>, time: number } | undefined} */ base;

/** @type {(request: IDBRequest) => Promise<any>} */
function resultOf(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

const openStore = () => database.transaction('saves', 'readwrite').objectStore('saves');

/** @param {IDBObjectStore} store */
const latestIn = async (store) => patched(await resultOf(store.get('latest')), await resultOf(store.get('patch')));

/** @type {(key: 'latest' | 'previous') => Promise<Uint8Array<ArrayBuffer> | undefined>} */
export const readSave = (key) => (key === 'latest' ? latestIn(openStore()) : resultOf(openStore().get(key)));

/** @param {(store: IDBObjectStore) => unknown} write Runs in one transaction. Rejects unless that commits. */
async function commit(write) {
  const store = openStore();
  const completed = new Promise((resolve, reject) => {
    store.transaction.oncomplete = resolve;
    store.transaction.onabort = () => reject(store.transaction.error);
  });
  const written = resultOf(store.get('owner')).then((owner) => {
    if (owner !== tab) throw new Error('another tab has taken over'); // a frozen tab learns that late
    return write(store);
  });
  await Promise.all([written, completed]);
}

/** @param {Uint8Array<ArrayBuffer>} [save] Becomes the latest save, and the latest one becomes the previous. */
export async function writeSave(save) {
  base = undefined;
  await commit(async (store) => {
    store.put(await latestIn(store), 'previous');
    store.put(save, 'latest');
    store.delete('patch');
  });
  base = save && { save, time: performance.now() };
}

/** @param {Uint8Array<ArrayBuffer>} save Becomes the latest save. Usually, only its changes are written. */
export async function updateSave(save) {
  const patch = base && performance.now() < base.time + BASE_MS && patchBetween(base.save, save);
  if (patch && patch.blocks.length < save.length * PATCH_SHARE_MAX) await commit((store) => store.put(patch, 'patch'));
  else await writeSave(save);
}

/** @type {(save: () => Promise<unknown>, stop: () => void) => Promise<void>} Both run when another tab takes over. */
export async function becomeOwner(save, stop) {
  const takeovers = new BroadcastChannel(`${SITE} takeovers`);

  /** @type {(options: LockOptions) => Promise<void>} */
  const lock = (options) =>
    new Promise((resolve, reject) => {
      const held = navigator.locks.request(SITE, options, () => {
        resolve();
        held.then(stop, stop);
        return new Promise((release) => (takeovers.onmessage = () => release(save())));
      });
      held.catch(reject);
    });

  const request = indexedDB.open(SITE);
  request.onupgradeneeded = () => request.result.createObjectStore('saves');
  database = await resultOf(request);
  await lock({ signal: AbortSignal.timeout(RELOAD_MS) }).catch(async () => {
    if (!history.state?.takesOver) await offerTakeover();
    showProgress(tr('Waiting for the other tab to save'));
    takeovers.postMessage(tab);
    await lock({ signal: AbortSignal.timeout(HAND_OVER_MS) }).catch(() => lock({ steal: true }));
  });
  await resultOf(openStore().put(tab, 'owner'));
}

/** @returns {Promise<void>} */
export function offerTakeover() {
  const text = tr('Only one tab can run your clusters. If you continue here, the other tab saves your work and stops.');
  const title = tr('The simulator is open in another tab');
  return new Promise((resolve) => show(title, text, button(tr('Continue here'), resolve)));
}
