// @ts-check
// Rates, errors and latency between clients and Services, from the `edges` of the journal's `traffic` events. Pure.
import { decimal } from '../language.js';
import { withDetails } from '../series.js';

/** @typedef {[source: string, via: string, target: string, requests: number, failed: number, millis: number, retries: number, policy: string, refused?: number, tone?: string]} EdgeRow */
/** @typedef {[client: string, service: string, pod: string, outcome: string, requests: number]} PathRow */
/** @typedef {[service: string, page: string, outcome: string, status: number, requests: number]} PageRow */
/** @typedef {{ start: number, end: number, paths?: PathRow[], pages?: PageRow[], edges?: EdgeRow[], edge_details?: [refused: number, tone: string][] }} Entry */
/** @typedef {{ start: number, end: number, requests: number, failed: number, millis: number, accepted: number, tone: string }} Count */

/**
 * @typedef {object} Edge
 * @property {string} source `Users`, or `Kind/namespace/name`.
 * @property {string} target
 * @property {number} rate Requests per virtual second. If it is 0, the other figures are those of the last requests.
 * @property {number} failed From 0 to 1.
 * @property {number} accepted The share of the requests that were not refused.
 * @property {number} millis Their mean latency.
 * @property {'bad' | 'wait' | 'plain'} tone The worst that the server gave to these requests.
 * @property {boolean} isRecent Whether the figures are new enough to show.
 */

const USERS = 'Users';
const TONES = /** @type {const} */ (['bad', 'wait']);
const WINDOW = 10; // virtual seconds over which the figures are averaged
const LATE = 6; // virtual seconds by which an entry can arrive later than expected
const PAUSE = 45; // virtual seconds between two entries that mean that the traffic had stopped

/**
 * The figures of each edge at the virtual `time`. A request through an Ingress or a Gateway counts on two edges.
 *
 * @param {Entry[]} entries Oldest first.
 * @param {number} time
 * @returns {Edge[]}
 */
export function edgeRates(entries, time) {
  return [...countsByEdge(entries)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, counts]) => edgeOf(key, counts, time));
}

/**
 * The current figures from each Service to each of its Pods. Both ends are `namespace/name`.
 * @type {(entries: Entry[], time: number) => Edge[]}
 */
export function podRates(entries, time) {
  /** @type {(path: PathRow) => EdgeRow} */
  const asEdge = ([, from, pod, outcome, count]) => [from, '', pod, count, outcome === 'success' ? 0 : count, 0, 0, ''];
  const counted = entries.map(({ start, end, paths = [] }) => ({ start, end, edges: paths.map(asEdge) }));
  return edgeRates(counted, time).filter(({ rate }) => rate > 0);
}

/**
 * For each edge, its counts in the entries that have any. Steady load is reported less often than single requests, so each edge needs its own window.
 *
 * @param {Entry[]} entries
 * @returns {Map<string, Count[]>}
 */
function countsByEdge(entries) {
  const byEdge = new Map();
  for (const { start, end, edges = [], edge_details: details } of entries) {
    const rows = withDetails(edges, details);
    for (const [client, via, server, requests, failed, millis, , , refused = 0, tone = ''] of rows) {
      const accepted = requests - refused;
      const stops = [client || USERS, via, server].filter(Boolean);
      for (const [index, target] of stops.slice(1).entries()) {
        const key = `${stops[index]} ${target}`;
        if (!byEdge.has(key)) byEdge.set(key, []);
        byEdge.get(key).push({ start, end, requests, failed, accepted, tone, millis: millis * accepted });
      }
    }
  }
  return byEdge;
}

/** @type {(key: string, counts: Count[], time: number) => Edge} */
function edgeOf(key, counts, time) {
  const [source, target] = key.split(' ');
  const { end } = counts[counts.length - 1];
  const { current, seconds } = lastWindow(counts);
  const sum = (/** @type {'requests' | 'failed' | 'millis' | 'accepted'} */ name) =>
    current.reduce((total, count) => total + count[name], 0);
  const interval = seconds / new Set(current.map((count) => count.end)).size;
  const requests = sum('requests');
  const rate = time - end <= 2 * interval + LATE ? requests / seconds : 0;
  const means = {
    failed: sum('failed') / requests,
    accepted: sum('accepted') / requests,
    millis: sum('millis') / Math.max(1, sum('accepted')),
  };
  const tone = TONES.find((each) => current.some((count) => count.tone === each)) ?? 'plain';
  return { source, target, rate, ...means, tone, isRecent: rate > 0 || time - end < PAUSE };
}

/**
 * An edge is no worse than the report says of its Service. Failures that are no incident, as in a rollout, are amber.
 *
 * @param {Edge} edge
 * @param {import('../incidents/report.js').Tones} [tones]
 */
export function edgeTone({ target, tone }, tones) {
  if (!tones || !target.startsWith('Service/')) return tone;
  const reported = tones[target.replace('Service/', 'service/')];
  if (tone === 'bad') return reported ?? 'wait';
  return reported ? tone : 'plain';
}

/**
 * The newest counts of an edge, and the seconds that they cover.
 *
 * @param {Count[]} counts
 */
function lastWindow(counts) {
  let base = counts.length - 1; // its end is the start of the window
  const { end } = counts[base];
  while (base > 0 && end - counts[base].end < WINDOW && counts[base].end - counts[base - 1].end < PAUSE) base -= 1;
  const seconds = end - counts[base].end;
  if (seconds >= 1) return { current: counts.filter((count) => count.end > counts[base].end), seconds };
  return { current: counts.slice(base), seconds: Math.floor(end - counts[base].start) + 1 };
}

/**
 * The figures of each Service that gets requests, by `namespace/name`.
 *
 * @param {Edge[]} edges
 * @returns {Map<string, { rate: number, failed: number, millis: number }>}
 */
export function serviceRates(edges) {
  const services = new Map();
  const acceptedRates = new Map();
  for (const edge of edges.filter(({ target, rate }) => rate > 0 && target.startsWith('Service/'))) {
    const key = edge.target.slice('Service/'.length);
    const before = services.get(key) ?? { rate: 0, failed: 0, millis: 0 };
    const rate = before.rate + edge.rate;
    const failed = (before.failed * before.rate + edge.failed * edge.rate) / rate;
    const [earlier, accepted] = [acceptedRates.get(key) ?? 0, edge.accepted * edge.rate];
    const millis = (before.millis * earlier + edge.millis * accepted) / (earlier + accepted || 1);
    acceptedRates.set(key, earlier + accepted);
    services.set(key, { rate, failed, millis });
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
