// @ts-check
// What the users of an exercise get from each Service, Ingress or Gateway that they call. Pure, except for the report.
// The figures are those of the diagram, so they reveal nothing that an exercise hides.
/** @import {Edge, Entry} from '../model/service-traffic.js' */
import { COUNTING } from '../events.gen.js';
import { failuresOf, failureText } from '../incidents/figures.js';
import { tr } from '../language.js';
import { edgeRates, latencyText, percentText } from '../model/service-traffic.js';
import { total, within } from '../series.js';

export const [BARS, BAR_SECONDS] = [60, 3];
const TARGETS_MAX = 3;
const STEADY_BARS = 3; // in a row, which a learner's own single requests do not fill
const ENTRY_POINT = /^(Service|Ingress|Gateway)\//;

/**
 * @typedef {{failed: number, isSlow: boolean} | null} Bar `failed` is a share. A bar without requests is null.
 * @typedef {{name: string, figure: string, tone: 'bad' | 'wait' | 'ok', bars: Bar[]}} Status
 */

/** @type {(edge: Edge) => Pick<Status, 'figure' | 'tone'>} */
function figureOf({ target, tone, failed, millis }) {
  const reported = failuresOf(target.replace('Service/', 'service/'));
  if (reported) return { figure: failureText(reported.percent), tone: 'bad' };
  if (failed) return { figure: tr('{percent} fail', { percent: percentText(failed) }), tone: 'bad' };
  if (tone === 'wait') return { figure: tr('slow: {latency}', { latency: latencyText(millis) }), tone: 'wait' };
  return { figure: tr('all succeed'), tone: 'ok' };
}

/** @type {(rows: number[][], time: number) => Bar[]} The last minutes, oldest first, up to the last counted second. */
function barsOf(rows, time) {
  const newest = rows.reduce((most, [second]) => (second <= time ? Math.max(most, second) : most), 0);
  const first = (Math.floor(newest / BAR_SECONDS) - BARS + 1) * BAR_SECONDS;
  const recent = within(rows, first, newest);
  return Array.from({ length: BARS }, (_, index) => {
    const start = first + index * BAR_SECONDS;
    const { requests, failed, millis } = total(within(recent, start, start + BAR_SECONDS - 1));
    return requests ? { failed: failed / requests, isSlow: millis >= COUNTING.slowMillis } : null;
  });
}

/**
 * Returns the targets that get requests from outside the cluster, by name. If there are many, the worst stay.
 * @param {Map<string, number[][]>} series The request counts of each Service.
 * @param {Entry[]} entries
 * @param {number} time
 * @returns {Status[]}
 */
export function userStatuses(series, entries, time) {
  const edges = edgeRates(entries, time);
  const fromUsers = edges.filter(({ source, target, rate }) => source === 'Users' && rate && ENTRY_POINT.test(target));
  const worst = fromUsers.toSorted((one, other) => other.failed - one.failed || other.millis - one.millis);
  const shown = fromUsers.filter((edge) => worst.indexOf(edge) < TARGETS_MAX);
  return shown.map((edge) => {
    const isProxy = !edge.target.startsWith('Service/');
    const services = isProxy ? edges.filter(({ source }) => source === edge.target) : [edge];
    const rows = services.flatMap(({ target }) => series.get(target.replace('Service/', '')) ?? []);
    return { name: edge.target.split('/').at(-1) ?? '', ...figureOf(edge), bars: barsOf(rows, time) };
  });
}

/** @type {(status: Status) => boolean} Whether requests have kept arriving, as those of simulated users do. */
export const isSteady = ({ bars }) => bars.slice(-STEADY_BARS).every(Boolean);
