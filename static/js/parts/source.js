// @ts-check
// Loads the HTML of a part from the server. A recording replaces this module.
import { statusError } from '../server-error.js';

/**
 * @param {string} part
 * @param {string | null} at A time in the past, or null for the present.
 */
export async function loadPart(part, at) {
  const address = document.getElementById('part')?.dataset.address;
  const response = await fetch(`${address}?name=${encodeURIComponent(part)}${at === null ? '' : `&at=${at}`}`);
  if (!response.ok || response.redirected) throw statusError(response);
  return response.text();
}
