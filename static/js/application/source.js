// @ts-check
// Loads the document of the Application view from the server. A recording replaces this module.
import { recordedState } from '../recorded-state.js';
import { statusError } from '../server-error.js';

const TIMEOUT = 20_000; // milliseconds

let last = { url: '', etag: '', content: null };

/**
 * Returns the same object again if the document has not changed.
 * @type {(address: string, query: URLSearchParams) => Promise<import('./types.js').Document>}
 */
export async function loadDocument(address, query) {
  const recorded = recordedState()?.application;
  if (recorded) return recorded;
  const url = `${address}?${query}`;
  const headers = new Headers(url === last.url && last.etag ? { 'If-None-Match': last.etag } : {});
  const response = await fetch(url, { headers, redirect: 'error', signal: AbortSignal.timeout(TIMEOUT) });
  if (response.status === 304 && last.content) return last.content;
  if (!response.ok) throw statusError(response);
  const content = await response.json();
  last = { url, etag: response.headers.get('ETag') ?? '', content };
  return content;
}
