// @ts-check
// Loads the description of a reconciliation from the server. A recording replaces this module.
/** @import {Query, Reconciliation} from './types.js' */
import { tr } from '../language.js';

/** @type {(query: Query) => Promise<Reconciliation | { error: string }>} */
export async function loadReconciliation(query) {
  const address = document.getElementById('reconciliation')?.dataset.address;
  const search = new URLSearchParams(Object.entries(query).map(([name, value]) => [name, String(value)]));
  try {
    const response = await fetch(`${address}?${search}`, { headers: { Accept: 'application/json' } });
    const json = await response.json();
    if (response.ok || typeof json.error === 'string') return json;
  } catch {
    // The connection is lost, or the response is an error page.
  }
  return { error: tr('The reconciliation could not be loaded. Try again.') };
}
