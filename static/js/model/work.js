// What the components did last: control loops, the scheduler, container runtimes. Pure.
import { QUEUES, RECONCILE, RUNTIME, SCHEDULE, SCHEDULE_BACKOFF } from '../events.gen.js';
import { unplaced } from './objects.js';

export const begin = ({ loops }) => ({
  loops: new Map(Object.entries(loops).flatMap(([family, names]) => names.map((name) => [name, { family, key: '', note: '', writes: 0, at: 0 }]))), cloud: null, decision: null, runtime: new Map(), rests: new Map(),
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
  [RUNTIME]: (state, entry) => (isOld(entry, state.runtime.get(entry.node)) ? {} : { runtime: new Map(state.runtime).set(entry.node, entry) }),
};

/** The scheduler's queues that are not empty, the active one first: [[name, pods]]; '' is that of another scheduler. */
export function queues(state, now) {
  const queueOf = (key) => (state.rests.get(key) > now ? QUEUES.BACKOFF : state.tables.pods.get(key).queue);
  const waiting = unplaced(state).map((key) => [queueOf(key), key]);
  return [...Object.values(QUEUES), ''].map((name) => [name, waiting.filter(([queue]) => queue === name).map(([, key]) => key)]).filter(([, pods]) => pods.length);
}
