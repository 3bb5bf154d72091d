// @ts-check
// Requests previews and advice, and sends actions. The card has the URLs only while you may act.
import { token } from '../commands.js';
import { tr } from '../language.js';
import { SERVER_ERROR, serverErrorText } from '../server-error.js';

/**
 * @typedef {object} Preview
 * @property {string[]} lines
 * @property {string} change
 * @property {string} body
 * @property {string} outlook
 * @property {string} consequence
 * @property {{ resource: string, requested: number, added: number, allocatable: number }[]} [gauges] Of a Pod's node.
 * @property {string} [shortage]
 * @property {boolean} [isMissing] The server sent no preview, and `consequence` says why.
 */
/** @typedef {{ isOk: boolean, text: string }} Result */

/** @type {(url: string, options: RequestInit, lostText: string) => Promise<Result & { trigger?: string | null }>} */
async function request(url, options, lostText) {
  try {
    const response = await fetch(url, options);
    const text = await response.text();
    const trigger = response.headers.get('HX-Trigger');
    if (response.ok && !response.redirected) return { isOk: true, text, trigger };
    if (response.status === SERVER_ERROR) return { isOk: false, text: serverErrorText() };
    if (response.headers.get('Content-Type')?.startsWith('text/plain')) return { isOk: false, text };
    if (response.status > SERVER_ERROR) return { isOk: false, text: lostText };
    return { isOk: false, text: tr('Nothing was changed because this page has expired. Reload it and try again.') };
  } catch {
    return { isOk: false, text: lostText };
  }
}

/** @type {(url: string, query: Record<string, string>) => Promise<Result>} */
export const query = (url, query) =>
  request(`${url}?${new URLSearchParams(query)}`, {}, tr('The server is not responding. Try again.'));

/** @type {(url: string, action: string) => Promise<Preview>} */
export async function loadPreview(url, action) {
  const { isOk, text } = await query(url, { action });
  if (isOk) return JSON.parse(text);
  return { lines: [], change: '', body: '', outlook: 'refused', consequence: text, isMissing: true };
}

/** @param {string} action Each such request creates another object. Any other one would conflict with itself. */
export const isRepeatable = (action) => action.startsWith('create-pod ');

/** @type {(url: string, action: string) => Promise<Result>} The text is the server's message, or the refusal. */
export async function sendAction(url, action) {
  const headers = { 'X-CSRFToken': token(), 'HX-Request': 'true' };
  const options = { method: 'POST', headers, body: new URLSearchParams({ action }) };
  const lostText = tr('The server is not responding. The action may or may not have run.');
  const { isOk, text, trigger } = await request(url, options, lostText);
  return { isOk, text: isOk ? (JSON.parse(trigger ?? '{}').said?.message ?? '') : text };
}
