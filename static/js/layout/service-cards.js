// @ts-check
// What the card of a Service shows: its endpoints as the API lists them, and what its clients experience. Pure.
/** @import {State} from './types.js' */
/** @import {TrafficSummary} from '../model/traffic-summary.js' */
import { called } from '../words.js';
import { STATES } from '../events.gen.js';
import { gapTone, openGaps } from '../gaps/words.js';
import { tr, trn } from '../language.js';
import { componentState } from '../model/components.js';
import { nameOf } from '../model/replicas.js';
import { edgeTone, latencyText, percentText, rateText } from '../model/service-traffic.js';
import { usedSlices } from '../model/slices.js';
import { CLIENTS } from '../model/traffic-summary.js';
import { isSystemObject } from './pod-groups.js';

const LISTED_MAX = 3; // the feed cuts a gap's lists to this length
const ROOMY_MAX = 2; // so many Services keep room for a longer note
const ICONS_MAX = 4; // with more Services, their icons would take a row from the Pods

/**
 * Counts the endpoints of each Service. The `dead` ones are listed as ready although their machine is off.
 *
 * @param {State} state
 */
function endpointCounts(state) {
  const counts = new Map();
  for (const { namespace, service, slice } of usedSlices(state)) {
    const sum = counts.get(service) ?? { ready: 0, total: 0, dead: 0 };
    for (const name of slice.pods ?? []) {
      const pod = state.tables.pods.get(`${namespace}/${name}`);
      if (pod && !state.isDrill) sum.workload ??= nameOf(name, pod)[0];
      if (componentState(state, `node/${pod?.node}`) === STATES.STOPPED && !slice.unready?.includes(name))
        sum.dead += 1;
    }
    counts.set(service, { ...sum, ready: sum.ready + slice.ready, total: sum.total + slice.total });
  }
  return counts;
}

/**
 * @param {string} type
 * @param {{ ready?: number, total?: number, dead?: number }} counts
 */
function endpointsNote(type, { ready = 0, total = 0, dead = 0 }) {
  if (type === 'ExternalName') return { note: type, tone: 'mute' };
  if (!total) return { note: tr('no endpoints'), tone: 'wait' };
  if (dead) return { note: tr('{dead} of {ready} down', { dead, ready }), tone: 'bad' };
  if (ready === total) return { note: endpointCount(total), tone: 'mute' };
  const briefNotes = [
    tr('{ready} of {total} endpoints', { ready, total }),
    tr('{ready}/{total} endpoints', { ready, total }),
    tr('{count} not ready', { count: total - ready }),
  ];
  return { note: tr('{ready} of {total} endpoints ready', { ready, total }), briefNotes, tone: 'wait' };
}

/** @param {number} count */
const endpointCount = (count) => trn('{count} endpoint', '{count} endpoints', count);

/**
 * Returns the note of a Service whose EndpointSlices no longer match its Pods.
 *
 * @param {import('../gaps/words.js').Gap} gap
 * @param {{ total?: number }} counts
 */
function outdatedNote(gap, { total = 0 }) {
  const briefNotes = differenceNotes(gap);
  return { note: `${endpointCount(total)}, ${briefNotes[0]}`, briefNotes, tone: gapTone([gap]) };
}

/** @param {import('../gaps/words.js').Gap} gap Returns how the endpoints differ, the longest wording first. */
function differenceNotes({ stale, missing, desired, actual }) {
  if (stale.length)
    return [tr('{count} stale', { count: stale.length < LISTED_MAX ? stale.length : `${LISTED_MAX}+` })];
  if (!missing.length) return [tr('outdated')];
  const count = desired - actual; // without a stale endpoint, each listed one is desired
  return [trn('{count} Pod not listed', '{count} Pods not listed', count), tr('{count} unlisted', { count })];
}

/**
 * Returns the notes for which a Service's card keeps room, so that a gap or an unready Pod does not change its width.
 * @type {(type: string, counts: { total?: number }, room: { isRoomy: boolean, hasIcons: boolean }) => string[]}
 */
function longestNotes(type, { total = 0 }, { isRoomy, hasIcons }) {
  if (type === 'ExternalName') return [type];
  const count = total < 10 ? 4 : 10 ** String(total).length - 1;
  const stale = isRoomy ? `${endpointCount(count)}, ${tr('{count} stale', { count: 4 })}` : '';
  return [
    hasIcons ? tr('{ready}/{total} endpoints', { ready: count, total: count }) : endpointCount(count),
    tr('{count} not ready', { count }),
    tr('no endpoints'),
    tr('{dead} of {ready} down', { dead: count, ready: count }),
    stale,
  ];
}

/**
 * Returns the Services that have callers or call others, each caller before those that it calls.
 *
 * @param {TrafficSummary['calls']} calls
 */
function inCallOrder(calls) {
  const ordered = new Set();
  const visit = (/** @type {string} */ key) => {
    if (ordered.has(key)) return;
    ordered.add(key);
    for (const { from, to } of calls) if (from === key) visit(to);
  };
  const callers = calls.map(({ from }) => from);
  const roots = callers.filter((key) => !calls.some(({ to }) => to === key));
  [...roots, ...callers].forEach(visit);
  return [...ordered];
}

/** @param {{ rate: number, failed: number, millis: number }} figures */
const figuresText = ({ rate, failed, millis }) => ({
  load: `${rateText(rate)} · ${latencyText(millis)}`,
  errors: failed ? tr('{percent} fail', { percent: percentText(failed) }) : '',
});

/** @param {string} key */
const isSystemService = (key) => key === 'default/kubernetes' || isSystemObject(key);

/**
 * Returns the flows of one Service that gets requests: the selected or highlighted one, a failing one, or the first.
 *
 * @param {State} state
 * @param {string[]} keys Each caller comes before the Services that it calls.
 * @param {import('./types.js').View} view
 */
function flowOf({ tables }, keys, { traffic, selected, isPinned }) {
  const busy = keys.filter((each) => traffic?.services.has(each));
  const key =
    busy.find((each) => selected === `service/${each}`) ??
    busy.find((each) => isPinned?.(`service/${each}`)) ??
    busy.find((each) => traffic?.services.get(each)?.failed) ??
    busy[0];
  if (!traffic || !key) return undefined;
  const pods = traffic.pods
    .filter(({ source, target }) => source === key && tables.pods.has(target))
    .map((edge) => ({ ...edge, workload: nameOf(edge.target, tables.pods.get(edge.target))[0] }));
  const calls = traffic.calls.filter(({ to }) => to === key).sort((a, b) => b.edge.rate - a.edge.rate);
  const entry = calls[0].from === CLIENTS ? calls[0].edge : null;
  return { key, pods, entry, workload: pods[0]?.workload };
}

/** @typedef {ReturnType<typeof flowOf>} ServiceFlow */

/**
 * @param {State} state
 * @param {import('./types.js').View} view
 * @returns {import('./strips.js').Card[]}
 */
export function serviceCards(state, view) {
  const { traffic } = view;
  const { services = new Map() } = state.tables;
  const endpoints = endpointCounts(state);
  const calls = traffic?.calls ?? [];
  const others = [...services.keys()].sort((a, b) => Number(isSystemService(a)) - Number(isSystemService(b)));
  const keys = [...new Set([...inCallOrder(calls), ...others])].filter((key) => services.has(key));
  const flow = flowOf(state, keys, view);
  const own = keys.filter((key) => !isSystemService(key));
  const hasIcons = own.length <= ICONS_MAX;
  const isRoomy = own.length <= ROOMY_MAX && view.level !== 'internals'; // there, the workloads share the line
  const gaps = new Map(openGaps(state).flatMap((gap) => (gap.kind === 'endpoints' ? [[gap.key, gap]] : [])));
  return keys.map((key) => {
    const figures = traffic?.services.get(key);
    const callers = calls
      .filter(({ to }) => to === key)
      .map(({ from, edge }) => ({
        subject: from === CLIENTS ? CLIENTS : `service/${from}`,
        tone: edge.rate ? edgeTone(edge, state.tones) : 'plain',
      }));
    const { type } = services.get(key);
    const counts = endpoints.get(key) ?? {};
    const count = state.isDrill ? 0 : counts.dead;
    const warning = count ? trn('still sends to {count} dead Pod', 'still sends to {count} dead Pods', count) : '';
    const listed = state.isDrill ? { note: type, tone: 'mute' } : endpointsNote(type, counts);
    const gap = gaps.get(key);
    return {
      subject: `service/${key}`,
      name: called(key),
      says: tr('Service {service}', { service: key }),
      ...(gap ? outdatedNote(gap, counts) : listed),
      sizedFor:
        state.isDrill || isSystemService(key) ? [listed.note] : longestNotes(type, counts, { isRoomy, hasIcons }),
      ...(figures && figuresText(figures)),
      trafficTone: ['bad', 'wait'].find((tone) => callers.some((caller) => caller.tone === tone)),
      callers,
      ...((key === flow?.key || hasIcons) && { icon: { workload: counts.workload } }),
      ...(key === flow?.key && { flow, warning }),
    };
  });
}
