// @ts-check
// Downloads and verifies the program. The cache keeps it inflated, because inflating would take most of each start.
import { showProgress } from './messages.js';
import { tr } from './static/js/language.js';
import { SITE } from './storage.js';

/** @typedef {{ name: string, size: number, sha256: string, url?: string, type?: string }} Part */
/** @typedef {{ memory: Blob, files: Blob }} Program */

/** @param {string} name */
async function get(name) {
  const response = await fetch(name, { cache: 'no-cache' });
  if (!response.ok) throw new Error(`${name}: HTTP ${response.status}`);
  return response;
}

/** @type {(part: Part, onBytes: (count: number) => void) => Promise<Uint8Array<ArrayBuffer>>} */
async function fetchPart(part, onBytes) {
  const counter = new TransformStream({
    transform(chunk, output) {
      onBytes(chunk.length);
      output.enqueue(chunk);
    },
  });
  const decoder = new (await import(`${SITE}zstddec.js`)).ZSTDDecoder(); // browsers have only gzip in common
  await decoder.init();
  const compressed = await new Response((await get(part.name)).body?.pipeThrough(counter)).arrayBuffer();
  const data = decoder.decode(new Uint8Array(compressed), part.size);
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', data));
  const sha256 = Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
  if (sha256 !== part.sha256) throw new Error(`${part.name}: wrong checksum`);
  return data;
}

/** @returns {Promise<Program>} */
export async function loadProgram() {
  /** @type {{ build: string, bytes: number, memory: Part[], files: Part[], runtime: Part[] }} */
  const { build, bytes, memory, files, runtime = [] } = await (await get('manifest.json')).json();
  const clear = () => caches.delete(SITE);
  if (!(await caches.match(`build-${build}`, { cacheName: SITE }))) await clear();
  const cache = await caches.open(SITE);
  await cache.put(`build-${build}`, new Response()).catch(clear);
  let /** @type {HTMLProgressElement} */ bar;

  /** @param {Part} part */
  async function load(part) {
    const key = part.url ?? part.name; // the service worker answers Pyodide's own requests from this cache
    const cached = await cache.match(key);
    if (cached) return cached.blob();
    bar ??= showProgress(tr('Downloading the simulator ({size} MB)', { size: Math.round(bytes / 1e6) }));
    const data = await fetchPart(part, (count) => (bar.value += count / bytes));
    const response = new Response(data, { headers: { 'content-type': part.type ?? 'application/octet-stream' } });
    await cache.put(key, response).catch(clear); // if storage is short, the saves need it more
    return (await cache.match(key))?.blob() ?? new Blob([data]);
  }

  const blobs = await Promise.all([memory, files, runtime].map((parts) => Promise.all(parts.map(load))));
  return { memory: new Blob(blobs[0]), files: new Blob(blobs[1]) };
}
