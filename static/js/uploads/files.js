// @ts-check
// Collects the files that a user has chosen or dropped, with their paths.
import { tr } from '../language.js';

/** @typedef {{path: string, file: File}} Upload */

// The server reads the same four hidden folders: see MANIFEST_FOLDERS in core/analysis/resilience/manifests/sources.py.
const SKIPPED_FOLDER =
  /\/(\.(?!(k8s|kubernetes|helm|deploy)\/)[^/]*|node_modules|site-packages|__pycache__|__MACOSX)\//;
const DATA = /\.(ya?ml|json)(\.\w+)?$/i;
const DESCRIPTION = /^image\..+\.toml/i;
const KUSTOMIZATION = /(^|\/)kustomization(\.ya?ml)?$/i;
const CHART = /(?<=^|\/)Chart\.yaml$/;
const CHART_PART = /^((Chart|values)[^/]*|(templates|charts|crds)\/.*)$/;
const MANIFEST_WORDS = [/apiVersion["']? ?:/, /kind["']? ?:/, /metadata["']? ?:/]; // the server needs two of them
const ARCHIVE = /\.(zip|tgz|tar\.gz)$/i;
const CLUSTER_FILE = /\.cvz/i;
const ZIP_DIRECTORY_BYTES = 1 << 16;
const ENTRIES_MAX = 20000;
export const MIB = 1 << 20;

/** @type {(files: Iterable<File>) => Upload[]} */
export const chosen = (files) => [...files].map((file) => ({ path: file.webkitRelativePath || file.name, file }));

/** @type {(transfer: DataTransfer) => Promise<Upload[]>} */
export async function dropped(transfer) {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!entries.some((entry) => entry.isDirectory)) return chosen(transfer.files);
  const uploads = [];
  const root = entries.length === 1 ? '' : '/'; // a folder that is dropped alone can be hidden
  for (const entry of entries) {
    if (entries.length > ENTRIES_MAX)
      throw new Error(tr('This folder is too large. Choose the folder with the manifests.'));
    const path = entry.fullPath.slice(1);
    if (entry.isFile) uploads.push({ path, file: await fileOf(/** @type {FileSystemFileEntry} */ (entry)) });
    else if (!SKIPPED_FOLDER.test(`${root}${path}/`))
      entries.push(...(await childrenOf(/** @type {FileSystemDirectoryEntry} */ (entry))));
  }
  return uploads;
}

/** @type {(entry: FileSystemFileEntry) => Promise<File>} */
const fileOf = (entry) => new Promise((resolve, reject) => entry.file(resolve, reject));

/** @type {(folder: FileSystemDirectoryEntry) => Promise<FileSystemEntry[]>} */
async function childrenOf(folder) {
  const reader = folder.createReader();
  const children = [];
  while (children.length <= ENTRIES_MAX) {
    const batch = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (!batch.length) break;
    children.push(...batch);
  }
  return children;
}

/** @param {File} file A zip lists its members at its end. The server decides by the content. */
export async function isClusterFile(file) {
  const isZip = /\.zip$/i.test(file.name);
  return CLUSTER_FILE.test(isZip ? await file.slice(-ZIP_DIRECTORY_BYTES).text() : file.name);
}

/** @type {(file: File, bytes: number) => Promise<string>} Without null bytes, UTF-16 is readable too. */
const textOf = async (file, bytes) => (await file.slice(0, bytes).text()).replaceAll('\0', '');

const mayBeManifest = (/** @type {string} */ text) => MANIFEST_WORDS.filter((word) => word.test(text)).length > 1;

/** @type {(uploads: Upload[], bytes: number) => Promise<Upload[]>} Also returns what a template reads with `.Files`. */
async function chartFiles(uploads, bytes) {
  const found = [];
  for (const chart of uploads.filter(({ path }) => CHART.test(path))) {
    const folder = chart.path.replace(CHART, '');
    const inside = uploads.filter(({ path }) => path.startsWith(folder));
    const isPart = (/** @type {Upload} */ { path }) => CHART_PART.test(path.slice(folder.length));
    const texts = await Promise.all(inside.filter(isPart).map(({ file }) => textOf(file, bytes)));
    const readers = texts.filter((text) => text.includes('.Files')).join();
    const isRead = (/** @type {Upload} */ { path }) => readers.includes(`"${path.slice(folder.length).split('/')[0]}`);
    found.push(...inside.filter((upload) => isPart(upload) || isRead(upload)));
  }
  return found;
}

/** @type {(uploads: Upload[], bytes: number) => Promise<Upload[]>} Returns the files that can be input. */
async function candidates(uploads, bytes) {
  const kustomizations = uploads.filter(({ path }) => KUSTOMIZATION.test(path));
  const texts = await Promise.all(kustomizations.map(({ file }) => textOf(file, bytes)));
  const hasFolder = uploads.some(({ path }) => path.includes('/'));
  const archives = hasFolder ? [] : uploads.filter(({ path }) => ARCHIVE.test(path));
  const known = new Set([...kustomizations, ...archives, ...(await chartFiles(uploads, bytes))]);
  const found = [];
  for (const upload of uploads) {
    const { path, file } = upload;
    const isNeeded = known.has(upload) || DESCRIPTION.test(file.name) || texts.some((text) => text.includes(file.name));
    if (isNeeded || (DATA.test(path) && mayBeManifest(await textOf(file, bytes)))) found.push(upload);
  }
  return found;
}

/**
 * Return the files to send. Of several, those are the manifests, the charts, and the files that a kustomization names.
 * Other YAML and JSON files go without their content, so that the server can list them as skipped.
 * Throws if the files exceed a limit.
 * @type {(uploads: Upload[], limits: {files: number, bytes: number}) => Promise<Upload[]>}
 */
export async function needed(uploads, limits) {
  const visible = uploads.filter(({ path }) => !SKIPPED_FOLDER.test(path));
  const isOneFile = uploads.length === 1 && !uploads[0].path.includes('/');
  const kept = isOneFile ? uploads : await candidates(visible, limits.bytes);
  if (!kept.length) throw new Error(tr('These files have no manifests.'));
  if (kept.length > limits.files || kept.reduce((sum, { file }) => sum + file.size, 0) > limits.bytes) {
    throw new Error(
      tr('Choose at most {files} files, with {size} MiB in total.', { files: limits.files, size: limits.bytes / MIB }),
    );
  }
  const skipped = visible.filter((upload) => DATA.test(upload.path) && !kept.includes(upload));
  const emptied = skipped.map(({ path, file }) => ({ path, file: new File([], file.name) }));
  return [...kept, ...emptied].slice(0, limits.files);
}
