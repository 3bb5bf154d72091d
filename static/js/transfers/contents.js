// @ts-check
// Reads dropped folders, fetches URLs and saves files. The WebSocket carries contents in Base64.
import { saveBlob } from '../dom.js';

const IGNORED = ['.git', '.venv', 'node_modules']; // large directories that the server would ignore
const FETCH_MILLISECONDS = 25_000;

/**
 * Yield each dropped file with its relative path.
 * @param {FileSystemEntry[]} entries
 * @returns {AsyncGenerator<[string, File]>}
 */
export async function* filesIn(entries) {
  for (const entry of entries) {
    if (entry.isFile) {
      const file = /** @type {FileSystemFileEntry} */ (entry);
      yield [entry.fullPath.slice(1), await new Promise((resolve, reject) => file.file(resolve, reject))];
    } else if (!IGNORED.includes(entry.name)) {
      const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
      const nextBatch = () => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
      for (let batch = await nextBatch(); batch.length; batch = await nextBatch()) yield* filesIn(batch);
    }
  }
}

/**
 * @param {Blob} blob
 * @returns {Promise<string>}
 */
export function toBase64(blob) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(',')[1] ?? '');
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
}

/**
 * Fetch without cookies or a referrer. A redirect fails, because it could leave the allow-list.
 * @param {string} url
 * @param {number} limit in bytes
 */
export async function fetchPublic(url, limit) {
  try {
    const signal = AbortSignal.timeout(FETCH_MILLISECONDS);
    const response = await fetch(url, {
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      redirect: 'error',
      signal,
    });
    const reader = response.body?.getReader();
    const pieces = [];
    let size = 0;
    for (let piece = await reader?.read(); piece?.value; piece = await reader?.read()) {
      pieces.push(piece.value);
      size += piece.value.length;
      if (size > limit) {
        await reader?.cancel();
        return { error: 'size' };
      }
    }
    return { status: response.status, data: await toBase64(new Blob(pieces)) };
  } catch {
    return { error: 'network' };
  }
}

/**
 * @param {string} name
 * @param {string} data
 */
export function saveFile(name, data) {
  const text = atob(data);
  const bytes = new Uint8Array(text.length).map((_, index) => text.charCodeAt(index));
  saveBlob(new Blob([bytes], { type: 'application/octet-stream' }), name);
}
