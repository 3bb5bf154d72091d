// @ts-check
// The tone and the words of the open gaps (model/gaps.js), for every card that draws them. Pure.
/** @import {State} from '../layout/types.js' */
import { SIGNS } from '../cards/status.js';
import { tr, trc, trn } from '../language.js';
import { KINDS } from '../model/subjects.js';
import { called } from '../words.js';

/** @typedef {import('../model/feed-types.js').Gap} Gap */

/** @type {(state: State) => Gap[]} */
export const openGaps = (state) => state.gaps?.open ?? [];

/** @type {(gap: Gap) => string} */
export const gapId = ({ kind, component, resource, key }) => `${kind}:${component}:${resource}/${key}`;

/** @type {(gaps: Gap[]) => Gap[]} */
export const heldFirst = (gaps) => gaps.toSorted((a, b) => Number(Boolean(b.held_by)) - Number(Boolean(a.held_by)));

/** @type {(state: State, component: string) => Gap[]} */
export const gapsAt = (state, component) => heldFirst(openGaps(state).filter((gap) => gap.component === component));

/** @type {(state: State) => Gap[]} */
export const controlPlaneGaps = (state) => [...gapsAt(state, 'controller-manager'), ...gapsAt(state, 'scheduler')];

const SHARED_BY_ALL_LOOPS = ['apiserver/', 'etcd/']; // if one of them fails, the other components only wait

/** @type {(gap: Gap) => boolean} Whether the user has taken over its loop. */
export const isYours = ({ held_by }) => held_by?.state === 'taken over';

/** @type {(gap: Gap) => boolean} */
const isBroken = (gap) =>
  Boolean(gap.held_by) && !isYours(gap) && !SHARED_BY_ALL_LOOPS.includes(gap.held_by?.subject ?? '');

/** @type {(gaps: Gap[]) => string} A gap is ordinary while its loop works, and a problem when its component fails. */
export const gapTone = (gaps) => (gaps.some(isBroken) ? 'bad' : 'wait');

/**
 * Names the gaps that an element writes out or counts, so that a test can find them.
 * @type {(gaps: Gap[]) => Record<string, string | null>}
 */
export const gapAttributes = (gaps) => ({ 'data-gaps': gaps.map(gapId).join(' ') || null });

/** @type {(gap: Gap) => string} The workload, Service, node or Pod that waits. */
export function gapName({ kind, resource, key, workload }) {
  if (resource === 'services')
    return kind === 'rules' ? called(key) : tr('Service {service}', { service: called(key) });
  const name = (workload || key).split('/').at(-1) ?? key;
  return workload && workload !== `${resource}/${key}` && kind === 'pods' ? `${KINDS[resource]} ${name}-*` : name;
}

/** @type {Record<string, string>} */
const CONTROLLERS = {
  deployment: 'Deployment',
  replicaset: 'ReplicaSet',
  replication: 'ReplicationController',
  statefulset: 'StatefulSet',
  daemonset: 'DaemonSet',
  job: 'Job',
  'endpoint-slice': 'EndpointSlice',
  node: 'Node',
};

/** @type {(gap: Gap) => string} The name of a controller without that word, such as `EndpointSlice`. */
export const briefControllerName = ({ loop }) =>
  loop === 'garbagecollector' ? 'Garbage collector' : (CONTROLLERS[loop] ?? loop);

/** @type {(gap: Gap) => string} */
export const controllerName = (gap) =>
  gap.loop === 'garbagecollector'
    ? briefControllerName(gap)
    : tr('{name} controller', { name: briefControllerName(gap) });

/** @type {Record<string, string>} The states that a running component's card does not show by itself. */
const HOLDS = {
  cut: tr('cut off'),
  disabled: trc('state of a controller', 'disabled'),
  'without its Lease': tr('no Lease'),
};

/** @type {(gap: Gap) => string} */
export const holdOf = ({ held_by }) => HOLDS[held_by?.state ?? ''] ?? '';

/** @type {(state: State) => string[]} The controllers that a fault has disabled, or that hold a gap open that way. */
export function disabledLoops(state) {
  const faults = state.faults.filter((/** @type {{kind: string}} */ { kind }) => kind === 'disabled');
  const held = gapsAt(state, 'controller-manager').filter(({ held_by }) => held_by?.state === 'disabled');
  const byFaults = faults.map((/** @type {{target: string}} */ { target }) => target.replace('controller/', ''));
  return [...new Set([...held.map(({ loop }) => loop), ...byFaults])];
}

/** @type {(state: State) => string[] | null} Names the disabled controllers in fewer and fewer words. */
export function disabledNotes(state) {
  const loops = disabledLoops(state);
  if (!loops.length) return null;
  const gap = /** @type {Gap} */ ({ loop: loops[0] });
  const more = loops.length > 1 ? ` (+${loops.length - 1})` : '';
  const named = [controllerName(gap), briefControllerName(gap)].map((name) => `${name} ${HOLDS.disabled}${more}`);
  return [...named, tr('partly disabled'), tr('partly off')];
}

/** @type {(gaps: Gap[]) => number} Includes the work of the gaps that the feed omits. */
export const workCount = (gaps) => gaps.reduce((sum, gap) => sum + gap.work + (gap.omitted_work ?? 0), 0);

/** @type {(gaps: Gap[], written: number) => number} The work that remains when the first gaps are written out. */
const workAfter = (gaps, written) => gaps.slice(0, written).reduce((rest, { work }) => rest - work, workCount(gaps));

/** @type {(gaps: Gap[], written: number) => string} */
const moreOf = (gaps, written) => (workAfter(gaps, written) ? ` (+${workAfter(gaps, written)})` : '');

/** @type {(gaps: Gap[], count?: number) => string[]} The amount of work, in fewer and fewer words. */
export function gapCount(gaps, count = workCount(gaps)) {
  const sign = SIGNS[gapTone(gaps)];
  if (gaps.every(({ kind }) => kind === 'binding')) {
    return [trn('{count} Pod waits', '{count} Pods wait', count), `${sign} ${count}`];
  }
  return [tr('{count} to do', { count }), `${sign} ${count}`];
}

/** @type {(gaps: Gap[]) => string[]} The first gap with a count of the others, in fewer and fewer words. */
export function gapLine(gaps) {
  const [first] = gaps;
  const more = moreOf(gaps, 1);
  const all = gaps.map((gap) => `${gapName(gap)}: ${gap.text}`);
  return [all.slice(0, 2).join(' · ') + moreOf(gaps, 2), all[0] + more, first.text + more];
}

const SPOKEN = 5; // gaps that an accessible name lists

/** @type {(gaps: Gap[]) => string} For a screen reader and the tooltip: what is undone, and what holds it up. */
export function describeGaps(gaps) {
  const listed = gaps.slice(0, SPOKEN).map((gap) => `${gapName(gap)}: ${gap.text}`);
  const rest = workAfter(gaps, SPOKEN);
  const more = rest ? [`+${rest}`] : [];
  const reasons = new Set(gaps.flatMap(({ held_by }) => (held_by ? [held_by.text] : [])));
  return [...listed, ...more, ...reasons].join('; ');
}
