// @ts-check
// What the closed timeline shows: the requests of the users, and how many of them fail. Pure, except for the report.
/** @import {Edge, Entry} from './model/service-traffic.js' */
import { failuresOf, failureText } from './incidents/figures.js';
import { tr } from './language.js';
import { edgeRates, percentText, serviceRates } from './model/service-traffic.js';
import { plotted } from './series.js';
import { called } from './words.js';

const CALLERS = [/^(Users|Ingress|Gateway)/, /^(?!Service\/)/]; // from outside the cluster, or else a client inside it

/** @type {(series: Map<string, number[][]>, edges: Edge[]) => [string, number[][]][]} */
function entryPoints(series, edges) {
  for (const caller of CALLERS) {
    const targets = edges.filter(({ source }) => caller.test(source)).map(({ target }) => target);
    const found = [...series].filter(([service]) => targets.includes(`Service/${service}`));
    if (found.length) return found;
  }
  return [...series];
}

/** @type {(service: string, edges: Edge[]) => {figure: string, isBad?: boolean}} */
function figureOf(service, edges) {
  const reported = failuresOf(`service/${service}`);
  if (reported) return { figure: failureText(reported.percent), isBad: true };
  const rates = serviceRates(edges).get(service);
  if (rates?.failed) return { figure: tr('{percent} fail', { percent: percentText(rates.failed) }), isBad: true };
  return { figure: rates ? tr('all succeed') : '' };
}

/**
 * @param {Map<string, number[][]>} series
 * @param {[number, number]} range
 * @param {{time: number, entries: Entry[], services?: Map<string, object>}} shown The state that the diagram shows.
 */
export function stripOf(series, range, { time, entries, services }) {
  const edges = edgeRates(entries, time);
  const [service, rows] = plotted(entryPoints(series, edges), range, 1, '', time)[0] ?? [];
  if (!service) return null;
  const isDeleted = !services?.has(service) && rows[0][0] <= time;
  const figure = isDeleted ? { figure: tr('deleted'), isBad: true } : figureOf(service, edges);
  return { label: tr('Requests to {service}', { service: called(service) }), rows, ...figure };
}
