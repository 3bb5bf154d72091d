// @ts-check
// The editor's POST requests, which core/teaching/material/editor/views.py answers with JSON.
import { token } from '../commands.js';
import { tr } from '../language.js';
import { SERVER_ERROR, serverErrorText } from '../server-error.js';

/** @typedef {{refusal?: string, failure?: string, version?: number, kept?: string, stored?: string, part?: string, notice?: string}} Result */

/**
 * After a `failure`, the same request can succeed later. After a `refusal`, it cannot.
 * @type {(url: string, body: URLSearchParams, signal?: AbortSignal) => Promise<Result>}
 */
export async function post(url, body, signal) {
  const headers = { 'X-CSRFToken': token(), 'HX-Request': 'true' }; // so that a guard's refusal is plain text
  try {
    const response = await fetch(url, { method: 'POST', body, headers, signal, redirect: 'manual' });
    if (response.headers.get('Content-Type') === 'application/json') return await response.json();
    if (response.status === 404) return { refusal: tr('This draft no longer exists.') };
    if (response.status === 413) return { refusal: await response.text() };
    if (response.status === SERVER_ERROR) return { failure: serverErrorText() };
    if (response.status < SERVER_ERROR) return { failure: tr('This page has expired. Reload it.') };
  } catch {
    // The connection is lost.
  }
  return { failure: tr('The server is not responding.') };
}
