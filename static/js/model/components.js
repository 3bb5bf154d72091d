// The processes and machines, what is broken of them, and which control loops fail. Pure.
import { COMPONENT, STATES } from '../events.gen.js';
import { isSecret } from './hidden.js';

export const part = 'components';

// By node, and nothing where nobody knows: the shares of its processors and memory that are used; for how many Services it has rules.
export const begin = () => ({ uses: {}, proxies: {}, without: [], manualRoles: [] });

export const status = {
  components: (list) => ({
    components: new Map(list.map((row) => [row.name, row])),
    machines: list.filter((row) => row.name.startsWith('node/')).map((row) => row.name.slice(5)),
  }),
  without: (without) => ({ without }),
  limits_addresses: (limitsAddresses) => ({ limitsAddresses }),
  manual_roles: (manualRoles) => ({ manualRoles }),
  faults: (faults) => ({ faults }),
  failures: (failures) => ({ failures }),
  uses: (uses) => ({ uses }),
  proxies: (proxies) => ({ proxies }),
};

export const told = {
  [COMPONENT](state, { target, state: how }) {
    if (state.components.has(target)) return { components: new Map(state.components).set(target, { ...state.components.get(target), state: how }) };
    return { members: state.members.map((member) => (member.name === target ? { ...member, state: how } : member)) };
  },
};

/** 'running', 'paused', 'stopped'; 'absent' where there is none, as on a node that somebody only wrote down. */
export const componentState = (state, target) => state.components.get(target)?.state ?? 'absent';

/** The processes of a kind: one, one with a standby, or one on each control plane node. */
export const processes = (state, kind) => [...state.components.values()].filter((row) => row.kind === kind);

/** How a kind of process is: one that runs stands in for the others. */
export function actingState(state, kind) {
  const all = processes(state, kind);
  return (all.find((row) => row.state === STATES.RUNNING) ?? all[0])?.state ?? 'absent';
}

const leaseOf = (state, kind) => state.tables['leases.coordination.k8s.io']?.get(`kube-system/kube-${kind}`) ?? {};

/** Which process of a kind holds the Lease, and so works. */
export const leaderOf = (state, kind) => leaseOf(state, kind).leader ?? '';

/** The wires that are cut, each as the two ends that somebody cut apart. */
export const cuts = (state) => state.faults.filter((fault) => fault.kind === 'partition');

/** Whom a target is cut off from. */
export function cutFrom(state, target) {
  const ends = cuts(state).filter((fault) => fault.target === target || fault.peer === target);
  return ends.map((fault) => (fault.target === target ? fault.peer : fault.target));
}

/** What fails of a process (or of one loop of it): a control loop of ours, or the worker that runs the cluster. */
export function failureOf(state, component, node = '', loop = '') {
  return state.failures.find((row) => !row.loop
    || (row.component === component && row.node === node && (!loop || row.loop === loop)));
}

/** The leader Lease as a timer, while a standby waits for it. It has a tone if its holder has stopped renewing it. */
export function leaseTimer(state, kind) {
  const { leader, renewed, duration } = leaseOf(state, kind);
  const hasStandby = processes(state, kind).some((row) => row.name !== leader && row.state === STATES.RUNNING);
  if (!hasStandby || !renewed || !duration || isSecret(state)) return null;
  return { start: renewed, due: renewed + duration, tone: componentState(state, leader) === STATES.RUNNING ? '' : 'wait' };
}
