// @ts-check
// What the recorded requests to one Service say about its page. Pure.
/** @import {Entry, PathRow} from '../model/service-traffic.js' */

const LOADS_MAX = 14;
const FAILING_SHARE = 0.2; // below that, as in a rollout, most users still see the page

/** @typedef {{ pod: string, outcome: string, requests: number }} Load The requests of one report with one Pod and outcome. */
/** @typedef {{ loads: Load[], failedShare: number, outcome: string, time: number }} Users `outcome` is empty unless the page fails. */

/** @type {(loads: Load[]) => number} */
const total = (loads) => loads.reduce((sum, { requests }) => sum + requests, 0);

/**
 * Returns null if no request to the Service is recorded. Requests from Pods count only if none come from outside.
 * @type {(entries: Entry[], service: string) => Users | null}
 */
export function usersOf(entries, service) {
  /** @type {(entry: Entry) => PathRow[]} */
  const rowsOf = ({ paths = [] }) => paths.filter((row) => row[1] === service);
  const hasUsers = entries.some((entry) => rowsOf(entry).some(([client]) => !client));
  const reports = entries
    .map((entry) => ({ entry, loads: loadsOf(rowsOf(entry).filter(([client]) => !hasUsers || !client)) }))
    .filter(({ loads }) => loads.length);
  const newest = reports.at(-1);
  if (!service || !newest) return null;
  const failed = newest.loads.filter(({ outcome }) => outcome !== 'success');
  const failedShare = total(failed) / total(newest.loads);
  const [commonest] = failed.toSorted((one, other) => other.requests - one.requests);
  return {
    loads: reports.flatMap(({ loads }) => loads).slice(-LOADS_MAX),
    failedShare,
    outcome: failedShare >= FAILING_SHARE ? commonest.outcome : '',
    time: (newest.entry.start + newest.entry.end) / 2,
  };
}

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
