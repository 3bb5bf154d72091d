// @ts-check
// What Overview and Components show of the recent requests. The figures are those of the traffic map. Pure.
import { edgeRates, podRates, serviceRates } from './service-traffic.js';

/**
 * @typedef {object} TrafficSummary
 * @property {ReturnType<typeof serviceRates>} services
 * @property {ReturnType<typeof podRates>} pods
 * @property {{ from: string, to: string, edge: import('./service-traffic.js').Edge }[]} calls Between Services, or from CLIENTS.
 */

/** Any caller that is not a Service. */
export const CLIENTS = 'clients';
const SERVICE = 'Service/';

/** @param {string} id */
const keyOf = (id) => (id.startsWith(SERVICE) ? id.slice(SERVICE.length) : CLIENTS);

/**
 * @param {import('./service-traffic.js').Entry[]} entries
 * @param {number} time
 * @param {Record<string, {percent: number, millis: number}>} failures The report's figures by subject, which take precedence.
 * @returns {TrafficSummary}
 */
export function summarizeTraffic(entries, time, failures = {}) {
  const edges = edgeRates(entries, time);
  const calls = edges
    .filter(({ target, isRecent }) => isRecent && target.startsWith(SERVICE))
    .map((edge) => ({ from: keyOf(edge.source), to: keyOf(edge.target), edge }));
  const services = serviceRates(edges);
  for (const [key, figures] of services) {
    const reported = failures[`service/${key}`];
    if (reported) Object.assign(figures, { failed: reported.percent / 100, millis: reported.millis });
  }
  const pods = podRates(entries, time).filter(({ source, failed }) => failed < 1 || services.get(source)?.failed);
  return { services, calls, pods };
}
