// What the components did last: control loops and the scheduler. Pure.
import { QUEUES, RECONCILE, SCHEDULE, SCHEDULE_BACKOFF, STATES } from '../events.gen.js';
import { tr, trc } from '../language.js';
import { actingState } from './components.js';
import { unplaced } from './objects.js';

export const begin = ({ loops, last_writes: lastWrites = {} }) => ({
  lastWrites,
  loops: new Map(Object.entries(loops).flatMap(([family, names]) => names.map((name) => [name, { family, key: '', note: '', writes: 0, at: 0 }]))), cloud: null, decision: null, rests: new Map(),
});

export const CLOUD = 'cloud-controller-manager'; // its control loops share one chip

const isOld = (entry, known) => known?.s > entry.s; // what does not depend on one another may be told in another order

export const told = {
  [RECONCILE](state, entry, lit) {
    const { s, target, loop, key, note = '', writes = 0, at, retry_after: retry } = entry;
    if (target === CLOUD) return isOld(entry, state.cloud) ? {} : { cloud: { s, key, note, writes, at, lit, retry } };
    const known = state.loops.get(loop);
    if (!known || isOld(entry, known) || target?.startsWith('scheduler')) return {}; // which has a leader-election, too
    return { loops: new Map(state.loops).set(loop, { family: known.family, s, key, note, writes, at, lit, retry }) };
  },
  [SCHEDULE]: (state, entry) => (isOld(entry, state.decision) ? {} : { decision: entry }),
  /** Who went into back-off; who has left it is forgotten. */
  [SCHEDULE_BACKOFF]: (state, { pod, until, at }) => ({ rests: new Map([...state.rests].filter(([, end]) => end > at)).set(pod, until) }),
};

/** The scheduler's queues that are not empty, the active one first: [[name, pods]]; '' is that of another scheduler. */
export function queues(state, now) {
  const queueOf = (key) => (state.rests.get(key) > now ? QUEUES.BACKOFF : state.tables.pods.get(key).queue);
  const waiting = unplaced(state).map((key) => [queueOf(key), key]);
  return [...Object.values(QUEUES), ''].map((name) => [name, waiting.filter(([queue]) => queue === name).map(([, key]) => key)]).filter(([, pods]) => pods.length);
}

/** Whether a Pod waits for more than its turn. */
export function hasStuckPods(state) {
  const isQueued = (key) => [QUEUES.ACTIVE, QUEUES.IN_FLIGHT].includes(state.tables.pods.get(key).queue);
  return unplaced(state).some((key) => !isQueued(key) || !state.quorum || actingState(state, 'scheduler') !== STATES.RUNNING);
}

// filter plugin → why it says no, in the little room there is
const REFUSALS = {
  TaintToleration: trc('against a node', 'tainted'), NodeUnschedulable: tr('cordoned'), NodeResourcesFit: trc('against a node', 'resources'),
  NodeAffinity: trc('against a node', 'affinity'), NodeName: trc('against a node', 'nodeName'), NodePorts: trc('against a node', 'port in use'),
  PodTopologySpread: trc('against a node', 'spread'), InterPodAffinity: trc('against a node', 'Pod affinity'),
  VolumeBinding: trc('against a node', 'volume'), VolumeRestrictions: trc('against a node', 'volume in use'),
  NodeVolumeLimits: trc('against a node', 'volumes'), VolumeZone: trc('against a node', 'volume'),
};
export const refusal = (why) => REFUSALS[(why ?? '').split(':')[0]] ?? tr('does not fit');

const RESOURCES = [{ field: 'cpu', unit: 'CPU', scale: 1000 }, { field: 'mem', unit: 'GiB', scale: 2 ** 30 }];

/** As `tolerates` in core/lib/kube/taints.py. */
function tolerates({ effect, key, operator, value }, taint) {
  if ((effect && effect !== taint.effect) || (key && key !== taint.key)) return false;
  return operator === 'Exists' || (value ?? '') === (taint.value ?? '');
}

/** The resource of which a Pod requests more than any node that it tolerates has free: {request, free, unit, scale}, if there is one. */
export function shortageOf(state, key) {
  const { tables: { pods, nodes }, placed } = state;
  const repels = (taint) => taint.effect !== 'PreferNoSchedule' && !pods.get(key).tolerations?.some((each) => tolerates(each, taint));
  const usable = [...(nodes ?? [])].filter(([, { word, cordoned, taints }]) => word === 'Ready' && !cordoned && !taints?.some(repels));
  const freeOf = (field) => usable.map(([name, node]) => (placed.get(name) ?? []).reduce((left, pod) => left - pods.get(pod)[field], node[field]));
  const rows = RESOURCES.map((row) => ({ ...row, request: pods.get(key)[row.field], free: Math.max(0, ...freeOf(row.field)) }));
  return rows.find(({ request, free }) => usable.length && request > free);
}
