// @ts-check
// Rates, errors and latency between clients and Services, from the `edges` of the journal's `traffic` events. Pure.
import { decimal } from '../language.js';

/** @typedef {[source: string, via: string, target: string, requests: number, failed: number, millis: number, retries: number, policy: string]} EdgeRow */
/** @typedef {{ start: number, end: number, edges?: EdgeRow[] }} Entry */

/**
 * @typedef {object} Edge
 * @property {string} source `Users`, or `Kind/namespace/name`.
 * @property {string} target
 * @property {number} rate Requests per virtual second. If it is 0, the other figures are those of the last requests.
 * @property {number} failed From 0 to 1.
 * @property {number} retried The share of the requests that were retries.
 * @property {number} millis The mean latency.
 * @property {string} policy The NetworkPolicies that dropped the newest requests, separated by commas.
 * @property {boolean} isRecent Whether the figures are new enough to show.
 */

export const USERS = 'Users';
export const SLOW_MILLIS = 500;
const WINDOW = 10; // virtual seconds over which the figures are averaged
const PAUSE = 45; // virtual seconds between two entries that mean that the traffic had stopped

/**
 * The figures of each edge at the virtual `time`. A request through an Ingress or a Gateway counts on two edges.
 *
 * @param {Entry[]} entries Oldest first.
 * @param {number} time
 * @returns {Edge[]}
 */
export function edgeRates(entries, time) {
  const { first, seconds } = currentWindow(entries, time);
  const earlier = entries.slice(0, first).flatMap((entry) => addUp([entry], Infinity, time - entry.end < PAUSE));
  const edges = new Map([...earlier, ...addUp(entries.slice(first), seconds, true)]);
  return [...edges].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, edge]) => edge);
}

/**
 * The index of the first current entry, and the seconds that the entries from there cover.
 *
 * @param {Entry[]} entries
 * @param {number} time
 */
function currentWindow(entries, time) {
  let base = entries.length - 1; // its end is the start of the window
  const end = entries[base]?.end ?? -Infinity;
  while (base > 0 && end - entries[base].end < WINDOW && entries[base].end - entries[base - 1].end < PAUSE) base -= 1;
  const seconds = base < 0 ? 0 : end - entries[base].end;
  if (time - end > 2 * Math.max(WINDOW, seconds)) return { first: entries.length, seconds };
  if (seconds >= 1) return { first: base + 1, seconds };
  return { first: base, seconds: Math.max(1, Math.ceil(end - entries[base].start)) };
}

/**
 * @param {Entry[]} entries
 * @param {number} seconds
 * @param {boolean} isRecent
 * @returns {[string, Edge][]}
 */
function addUp(entries, seconds, isRecent) {
  const sums = new Map();
  for (const [client, via, server, requests, failed, millis, retries, policy] of entries.flatMap(
    (entry) => entry.edges ?? [],
  )) {
    const stops = [client || USERS, via, server].filter(Boolean);
    for (const [index, target] of stops.slice(1).entries()) {
      const key = `${stops[index]} ${target}`;
      const sum = sums.get(key) ?? {
        source: stops[index],
        target,
        requests: 0,
        failed: 0,
        millis: 0,
        retries: 0,
        policy: '',
      };
      sum.requests += requests;
      sum.failed += failed;
      sum.millis += millis * requests;
      if (index === 0) sum.retries += retries;
      if (target === server) sum.policy = policy;
      sums.set(key, sum);
    }
  }
  return [...sums].map(([key, { requests, failed, millis, retries, ...names }]) => [
    key,
    {
      ...names,
      rate: requests / seconds,
      failed: failed / requests,
      retried: retries / requests,
      millis: millis / requests,
      isRecent,
    },
  ]);
}

/**
 * The figures of each Service that gets requests, by `namespace/name`.
 *
 * @param {Edge[]} edges
 * @returns {Map<string, { rate: number, failed: number, millis: number }>}
 */
export function serviceRates(edges) {
  const services = new Map();
  for (const edge of edges.filter(({ target, rate }) => rate > 0 && target.startsWith('Service/'))) {
    const key = edge.target.slice('Service/'.length);
    const before = services.get(key) ?? { rate: 0, failed: 0, millis: 0 };
    const rate = before.rate + edge.rate;
    const mean = (/** @type {'failed' | 'millis'} */ name) =>
      (before[name] * before.rate + edge[name] * edge.rate) / rate;
    services.set(key, { rate, failed: mean('failed'), millis: mean('millis') });
  }
  return services;
}

/** @param {number} rate */
export function rateText(rate) {
  if (rate >= 10_000) return `${Math.round(rate / 1000)}k/s`;
  return `${decimal(rate < 9.95 ? Math.max(0.1, Number(rate.toFixed(1))) : Math.round(rate))}/s`;
}

/** @param {number} millis */
export const latencyText = (millis) =>
  millis < 999.5 ? `${decimal(millis, millis < 9.95 ? 1 : 0)} ms` : `${decimal(millis / 1000, 1)} s`;

/**
 * Only none is 0 %, and only all is 100 %.
 *
 * @param {number} share
 */
export function percentText(share) {
  const percent = share > 0 && share < 1 ? Math.min(99, Math.max(1, Math.round(share * 100))) : Math.round(share * 100);
  return `${percent} %`;
}
