// @ts-check
// Loads the HTML of a part from the server. A recording replaces this module.
import { statusError } from '../server-error.js';

/**
 * @param {string} part
 * @param {string | null} at A time in the past, or null for the present.
 * @param {string[][]} query More parameters, for a node.
 */
export async function loadPart(part, at, query) {
  const address = document.getElementById('part')?.dataset.address;
  const time = at === null ? [] : [['at', at]];
  const response = await fetch(`${address}?${new URLSearchParams([['name', part], ...time, ...query])}`);
  if (!response.ok || response.redirected) throw statusError(response);
  return response.text();
}
