// @ts-check
// Reads the fragment of a link, and returns the request that opens it. docs/reference/links.md has the format.
import { tr } from '../language.js';
import { checkOf } from '../link-check.js';

/**
 * @typedef {object} Link
 * @property {'lab' | 'drill' | 'demo' | 'start' | 'manifests' | 'cluster' | 'page'} kind
 * @property {string} [name] The exercise, demo or starting point.
 * @property {string} path The route of the product.
 * @property {Record<string, string>} [form] The fields to post there. The response is a redirect.
 * @property {string} [text] What the visitor must see and agree to first.
 */

const VERSION = 1;
const MANIFESTS_KIB = 32;
const DATA_KIB = 32; // this and the next limit are also in core/teaching/links/fragments.py
const TEXT_KIB = 256;
const SLICE_BYTES = 256; // deflate expands by at most about 1,000 times, so a slice cannot exhaust the memory
const CHECK = /^check=[^&]*&/;
const NAMED = /^(?:lab|drill|demo|start)=[^&]*(?:&(?:seed|scene)=\d+)?/;
const NAME = /^[\w-]+$/;
const NUMBER = /^\d{1,18}$/;
const NUMBER_FIELDS = { drill: 'seed', demo: 'scene' };

/** The `message` is fit to show. `text` is as much of the link's text as could be read. */
export class LinkError extends Error {
  /** @param {string} message */
  constructor(message, text = '') {
    super(message);
    this.name = 'LinkError';
    this.text = text;
  }
}

const malformed = (text = '') =>
  new LinkError(tr('It is incomplete or malformed. Check that you copied all of it.'), text);

const oversized = (text = '') => new LinkError(tr('It is too large for a link. Ask for it as a file.'), text);

/**
 * @param {string} fragment With or without its `#`.
 * @returns {Promise<Link>} Rejects with a LinkError.
 */
export async function parseFragment(fragment) {
  const given = fragment.replace(/^#/, '') || '/';
  const content = given.replace(CHECK, '');
  if (content !== given && withCheck(content) !== given) throw malformed(); // a link that you write needs no check
  if (content.startsWith('/')) return pageLink(content);
  const fields = new URLSearchParams(content);
  const [kind, padded] = [...fields][0] ?? [];
  const value = padded?.replace(/=+$/, '') ?? '';
  const view = optionalField(fields, 'view', NAME);
  if (kind === 'manifests' || kind === 'cluster') {
    const text = kind === 'cluster' ? await clusterText(value) : manifestsText(value);
    return { kind, path: `/link/${kind}`, form: { text, ...view }, text };
  }
  const isNamed = kind === 'lab' || kind === 'drill' || kind === 'demo' || kind === 'start';
  if (!isNamed || !NAME.test(value)) throw malformed();
  const number = kind === 'drill' || kind === 'demo' ? optionalField(fields, NUMBER_FIELDS[kind], NUMBER) : {};
  return { kind, name: value, path: '/link/exercise', form: { kind, name: value, ...number, ...view } };
}

/** @type {(fragment: string) => string} Puts a check before a fragment that has a name. It omits the view. */
export function withCheck(fragment) {
  const checked = fragment.match(NAMED)?.[0];
  return checked ? `check=${checkOf(checked)}&${fragment}` : fragment;
}

/** @type {(path: string) => Link} A path such as `/../app/` leaves one root and names it again, so this tries two. */
function pageLink(path) {
  const staysIn = (/** @type {string} */ root) =>
    new URL(`https://site.invalid${root}${path}`).pathname.startsWith(`${root}/`);
  if (!staysIn('/one') || !staysIn('/other')) throw malformed();
  return { kind: 'page', path };
}

/** @type {(fields: URLSearchParams, key: string, pattern: RegExp) => Record<string, string>} */
function optionalField(fields, key, pattern) {
  const value = fields.get(key);
  if (value === null) return {};
  if (!pattern.test(value)) throw malformed();
  return { [key]: value };
}

/** @type {(data: string) => string} */
function manifestsText(data) {
  const { bytes, isWhole } = decodeBase64(data);
  if (bytes.length > MANIFESTS_KIB * 1024) {
    const message = tr('Its manifests exceed {size} KiB. Ask for them as a file.', { size: MANIFESTS_KIB });
    throw new LinkError(message, readable(bytes));
  }
  return wholeText(bytes, isWhole);
}

/** @type {(value: string) => Promise<string>} */
async function clusterText(value) {
  const [, version, data] = value.match(/^(\d+)\.(.*)$/s) ?? [];
  if (!version) throw malformed();
  const { bytes, isWhole } = await inflate(decodeBase64(data.slice(0, DATA_KIB * 1024)).bytes);
  if (Number(version) > VERSION) {
    throw new LinkError(tr('It needs a newer version of cluster-viz than this one.'), readable(bytes));
  }
  if (data.length > DATA_KIB * 1024 || bytes.length > TEXT_KIB * 1024) throw oversized(readable(bytes));
  return wholeText(bytes, isWhole && Number(version) === VERSION);
}

/** @typedef {{ bytes: Uint8Array<ArrayBuffer>, isWhole: boolean }} Decoded */

/** @type {(data: string) => Decoded} Decodes base64url up to the first character that does not belong to it. */
function decodeBase64(data) {
  const valid = data.match(/^[\w-]*/)?.[0] ?? '';
  const usable = valid.length % 4 === 1 ? valid.slice(0, -1) : valid;
  const binary = atob(usable.replaceAll('-', '+').replaceAll('_', '/'));
  return { bytes: Uint8Array.from(binary, (char) => char.charCodeAt(0)), isWhole: usable === data };
}

/** @type {(compressed: Uint8Array<ArrayBuffer>) => Promise<Decoded>} Stops at an error, or just above the limit. */
async function inflate(compressed) {
  const reader = slicesOf(compressed).pipeThrough(new DecompressionStream('deflate')).getReader();
  const chunks = [];
  let size = 0;
  let isWhole = false;
  while (!isWhole && size <= TEXT_KIB * 1024) {
    const result = await reader.read().catch(() => undefined);
    if (!result) break;
    if (result.value) chunks.push(result.value);
    size += result.value?.length ?? 0;
    isWhole = result.done;
  }
  reader.cancel().catch(() => {});
  return { bytes: new Uint8Array(await new Blob(chunks).arrayBuffer()), isWhole };
}

/** @type {(bytes: Uint8Array<ArrayBuffer>) => ReadableStream<BufferSource>} */
function slicesOf(bytes) {
  let start = 0;
  return new ReadableStream({
    pull(controller) {
      if (start >= bytes.length) return controller.close();
      controller.enqueue(bytes.subarray(start, start + SLICE_BYTES));
      start += SLICE_BYTES;
    },
  });
}

/** @type {(bytes: Uint8Array, isWhole: boolean) => string} */
function wholeText(bytes, isWhole) {
  const text = isWhole && utf8Text(bytes);
  if (!text) throw malformed(readable(bytes));
  return text;
}

/**
 * Return null for another encoding. UTF-16 without a byte order mark can be valid UTF-8, with NUL characters.
 * @type {(bytes: ArrayBuffer | Uint8Array) => string | null}
 */
export function utf8Text(bytes) {
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return text.includes('\0') ? null : text;
  } catch {
    return null;
  }
}

/** @type {(bytes: Uint8Array) => string} */
const readable = (bytes) => new TextDecoder().decode(bytes.subarray(0, TEXT_KIB * 1024));
