// @ts-check
// Downloads the program into the cache. The cache keeps it inflated, because inflating would take most of each start.
import { showProgress } from './messages.js';
import { tr } from './static/js/language.js';
import { SITE } from './storage.js';
import { fetchVerified, loadManifest } from './verify.js';

/** @typedef {import('./verify.js').Entry} Entry */
/** @typedef {import('./verify.js').Part} Part */
/** @typedef {{ memory: Blob, files: Blob }} Program */

/** @type {(part: Part, compressed: Uint8Array) => Promise<Uint8Array<ArrayBuffer>>} */
async function inflate(part, compressed) {
  const decoder = new (await import(`${SITE}zstddec.js`)).ZSTDDecoder(); // browsers have only gzip in common
  await decoder.init();
  const data = decoder.decode(compressed, part.size);
  if (data.length !== part.size) throw new Error(`${part.name}: the browser could not inflate it`);
  return data;
}

/** @returns {Promise<Program>} */
export async function loadProgram() {
  const { build, bytes, assets, runtime, memory, files } = await loadManifest();
  if (!(await caches.match(`build-${build}`, { cacheName: SITE }))) await caches.delete(SITE);
  const cache = await caches.open(SITE);
  const cachedUrls = new Set((await cache.keys()).map(({ url }) => url));
  let isStorageShort = false;
  let /** @type {HTMLProgressElement} */ bar;

  /** @type {(key: string, response: Response) => Promise<unknown>} */
  const store = (key, response) =>
    cache.put(key, response).catch(() => {
      isStorageShort = true;
      return caches.delete(SITE); // the saves need the space more
    });

  /** @param {Entry} entry */
  function download(entry) {
    bar ??= showProgress(tr('Downloading the simulator ({size} MB)', { size: Math.round(bytes / 1e6) }));
    return fetchVerified(entry, (count) => (bar.value += count / bytes));
  }

  /** @type {(part: Part) => Promise<Uint8Array<ArrayBuffer>>} */
  const downloadPart = async (part) => inflate(part, await download(part));

  /** @type {(asset: Entry, getContent: () => Promise<Uint8Array<ArrayBuffer>>) => Promise<void>} For sw.js. */
  async function cacheAsset({ name, type }, getContent) {
    if (cachedUrls.has(SITE + name)) return;
    await store(name, new Response(await getContent(), { headers: { 'content-type': type } }));
  }

  /** @param {Part} part */
  async function loadPart(part) {
    const cached = await cache.match(part.name);
    if (cached) return cached.blob();
    const data = await downloadPart(part);
    await store(part.name, new Response(data));
    return (await cache.match(part.name))?.blob() ?? new Blob([data]);
  }

  await store(`build-${build}`, new Response());
  await Promise.all(assets.map((asset) => cacheAsset(asset, () => download(asset)))); // these are small, and fail early
  const [memoryBlobs, filesBlobs] = await Promise.all([
    Promise.all(memory.map(loadPart)),
    Promise.all(files.map(loadPart)),
    Promise.all(runtime.map((part) => cacheAsset(part.original, () => downloadPart(part)))),
  ]);
  if (isStorageShort) await Promise.all(runtime.map(({ original }) => download(original))); // sw.js now serves these
  return { memory: new Blob(memoryBlobs), files: new Blob(filesBlobs) };
}
