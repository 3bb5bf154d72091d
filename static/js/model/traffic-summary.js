// @ts-check
// What Overview and Components show of the recent requests. The figures are those of the traffic map. Pure.
import { rates } from '../traffic.js';
import { edgeRates, serviceRates } from './service-traffic.js';

/**
 * @typedef {object} TrafficSummary
 * @property {ReturnType<typeof serviceRates>} services
 * @property {{ from: string, to: string, isFailing: boolean }[]} calls Between Services, or from CLIENTS.
 * @property {Set<string>} failingPods The Pods at which requests fail.
 */

/** Any caller that is not a Service. */
export const CLIENTS = 'clients';
const SERVICE = 'Service/';
const WINDOW = 10; // virtual seconds

/** @param {string} id */
const keyOf = (id) => (id.startsWith(SERVICE) ? id.slice(SERVICE.length) : CLIENTS);

/**
 * @param {import('./service-traffic.js').Entry[]} entries
 * @param {number} time
 * @returns {TrafficSummary}
 */
export function summarizeTraffic(entries, time) {
  const edges = edgeRates(entries, time);
  const calls = edges
    .filter(({ target, isRecent }) => isRecent && target.startsWith(SERVICE))
    .map(({ source, target, rate, failed }) => ({
      from: keyOf(source),
      to: keyOf(target),
      isFailing: rate * failed > 0,
    }));
  const failed = rates(entries, time, WINDOW).filter(({ outcome }) => outcome !== 'success');
  return { services: serviceRates(edges), calls, failingPods: new Set(failed.map(({ pod }) => pod)) };
}
