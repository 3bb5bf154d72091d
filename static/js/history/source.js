// @ts-check
// Loads the histories of a <cluster-history> element: from its URLs, from its attribute, or from both.
/** @import {Diff, History, Range, Selection} from './types.js' */
import { tr } from '../language.js';
import { SERVER_ERROR, serverErrorText } from '../server-error.js';

const IN_DRILL = 409;

/** @type {(address: string, parameters: Record<string, number>) => Promise<any>} */
async function get(address, parameters) {
  const url = new URL(address, location.href);
  for (const [name, value] of Object.entries(parameters)) {
    if (Number.isFinite(value)) url.searchParams.set(name, String(value));
    else url.searchParams.delete(name);
  }
  const response = await fetch(url).catch(() => null);
  if (response?.status === 200) return response.json();
  if (response?.status === SERVER_ERROR) throw new Error(serverErrorText());
  throw new Error(
    response?.status === IN_DRILL
      ? tr('The history is hidden until the debrief of this drill.')
      : tr('The history could not be loaded.'),
  );
}

/** @type {(host: HTMLElement) => string[]} */
const urlsOf = (host) => host.dataset.src?.split(' ').filter(Boolean) ?? [];

/**
 * Without a range, the URL or the server chooses the period. An inline history adds its lanes to a loaded one, and its markers replace
 * that one's. Throws an Error with a message for the user.
 * @type {(host: HTMLElement, range: Range | null) => Promise<History[]>}
 */
export async function loadHistories(host, range) {
  /** @type {History[]} */
  const inline = JSON.parse(host.dataset.histories ?? '[]');
  /** @type {History[]} */
  const loaded = await Promise.all(urlsOf(host).map((url) => get(url, range ? { from: range[0], to: range[1] } : {})));
  if (!loaded.length) return inline;
  return loaded.map((history, side) => {
    const { start = history.start, end, lanes = [], markers = [] } = inline[side] ?? {};
    for (const { changes } of lanes) changes.push({ ...changes[0], at: end, state: '', tone: '', is_initial: true });
    return {
      ...history,
      start: Math.min(start, history.start),
      lanes: [...lanes, ...history.lanes],
      markers: markers.length ? markers : history.markers,
    };
  });
}

/** @type {(host: HTMLElement, histories: History[], selection: Selection) => Promise<Diff>} */
export async function loadDiff(host, histories, { side, change: { revision } }) {
  if (!revision) return [];
  const diffs = histories[side].diffs ?? (await get(urlsOf(host)[side], { revision }));
  return diffs[revision] ?? [];
}
