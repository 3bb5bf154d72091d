// @ts-check
// What the recorded requests to one Service say about its page. Pure.
/** @import {Entry, PathRow} from '../model/service-traffic.js' */

const LOADS_MAX = 14;
const FAILING_SHARE = 0.2; // below that, as in a rollout, most users still see the page

/** @typedef {{ pod: string, outcome: string, requests: number }} Load The requests of one report with one Pod and outcome. */
/** @typedef {{ outcome: string, status?: number, requests: number }} Ending */
/**
 * @typedef {object} Users
 * @property {Load[]} loads Of the whole Service, like `failedShare`.
 * @property {number} failedShare
 * @property {string[]} failedPaths
 * @property {string} outcome Empty unless the page fails.
 * @property {number} status The HTTP status of that failure, or 0.
 * @property {number} time
 */

/** @type {(endings: Ending[]) => number} */
const total = (endings) => endings.reduce((sum, { requests }) => sum + requests, 0);

/** @type {(endings: Ending[]) => Ending[]} The commonest comes first. */
const failuresIn = (endings) =>
  endings.filter(({ outcome }) => outcome !== 'success').sort((one, other) => other.requests - one.requests);

/** @type {(endings: Ending[]) => number} */
const failedShareOf = (endings) => total(failuresIn(endings)) / total(endings);

/**
 * Returns null if no request to the Service is recorded. Requests from Pods count only if none come from outside.
 * @type {(entries: Entry[], service: string, path?: string) => Users | null}
 */
export function usersOf(entries, service, path = '/') {
  /** @type {(entry: Entry) => PathRow[]} */
  const rowsOf = ({ paths = [] }) => paths.filter((row) => row[1] === service);
  const hasUsers = entries.some((entry) => rowsOf(entry).some(([client]) => !client));
  const reports = entries
    .map((entry) => ({
      time: (entry.start + entry.end) / 2,
      loads: loadsOf(rowsOf(entry).filter(([client]) => !hasUsers || !client)),
      pages: (entry.pages ?? [])
        .filter((row) => row[0] === service)
        .map(([, page, outcome, status, requests]) => ({ page, outcome, status, requests })),
    }))
    .filter(({ loads }) => loads.length);
  const newest = reports.at(-1);
  if (!service || !newest) return null;
  const requested = reports.flatMap(({ pages }) => pages.map(({ page }) => page));
  const nearest = nearestPath(path, requested);
  const ofPage = reports.map(({ time, loads, pages }) => ({
    time,
    endings: pages.length ? pages.filter(({ page }) => !nearest || page === nearest) : loads,
  }));
  const { time, endings } = ofPage.findLast((report) => report.endings.length) ?? { time: newest.time, endings: [] };
  const failure = failedShareOf(endings) >= FAILING_SHARE ? failuresIn(endings)[0] : null;
  return {
    loads: reports.flatMap(({ loads }) => loads).slice(-LOADS_MAX),
    failedShare: failedShareOf(newest.loads),
    failedPaths: [...new Set(newest.pages.filter(({ outcome }) => outcome !== 'success').map(({ page }) => page))],
    outcome: failure?.outcome ?? '',
    status: failure?.status ?? 0,
    time,
  };
}

/** @type {(path: string, requested: string[]) => string | undefined} The longest of `requested` that is `path` or above it. */
const nearestPath = (path, requested) =>
  requested
    .filter((each) => `${path}/`.startsWith(each.endsWith('/') ? each : `${each}/`))
    .sort((one, other) => other.length - one.length)[0];

/** @type {(rows: PathRow[]) => Load[]} The journal lists failures first, but they are the news. */
const loadsOf = (rows) => rows.map(([, , pod, outcome, requests]) => ({ pod, outcome, requests })).toReversed();

/**
 * What the pane shows: your own load, the users' failure, or the page from before an outage during which you loaded it.
 * @param {{ time: number, hasFailed: boolean, wasOutage: boolean }} own `wasOutage` if the users have failed since.
 * @param {Users | null} users
 * @returns {'own' | 'failure' | 'recovery'}
 */
export function shownOf(own, users) {
  if (!users || users.time < own.time) return 'own';
  if (users.outcome) return own.hasFailed ? 'own' : 'failure';
  return own.hasFailed && own.wasOutage ? 'recovery' : 'own';
}
