// @ts-check
// What Kubernetes waits for on a node: the next heartbeat, or the end of its Pods' tolerations. Pure.
import { NODE_MONITOR, STATES } from '../events.gen.js';
import { actingState, componentState, processes } from '../model/components.js';

/** @typedef {import('../marks/types.js').Timer & {evicts?: boolean}} NodeTimer */

/** @param {import('../layout/types.js').State} state It can be disabled, or taken over. */
const hasNodeController = (state) =>
  processes(state, 'controller-manager').some(({ disabled_loops: loops = [] }) => !loops.includes('node'));

/**
 * Returns null if no controller would act when the time is up. The tone is `wait` if no heartbeat can arrive.
 * A status update and a new leader of the controller manager restart the grace period, as a heartbeat does.
 * @type {(state: import('../layout/types.js').State, name: string, belief: import('../layout/node-head.js').Belief) => NodeTimer | null}
 */
export function nodeTimer(state, name, { node, machine, cut }) {
  const isWatched = ['apiserver', 'controller-manager'].every((kind) => actingState(state, kind) === STATES.RUNNING);
  if (!node || !isWatched || !state.quorum || state.isSecret) return null;
  const eviction = state.evictions?.[name];
  if (node.word !== 'Ready') return eviction ? { ...eviction, tone: 'bad', evicts: true } : null;
  const leases = state.tables['leases.coordination.k8s.io'];
  const renewed = leases?.get(`kube-node-lease/${name}`)?.renewed;
  if (!renewed || !hasNodeController(state)) return null;
  const start = Math.max(renewed, node.reported ?? 0, leases.get('kube-system/kube-controller-manager')?.acquired ?? 0);
  const isRunning = [machine, componentState(state, `kubelet/${name}`)].every((each) => each === STATES.RUNNING);
  return { start, due: start + NODE_MONITOR.graceSeconds, tone: isRunning && !cut.includes('apiserver') ? '' : 'wait' };
}
