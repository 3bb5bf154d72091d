// Which rooms of the picture look different after a change: those that show a value which is no longer the same. Pure.
import { NODE_POOLS, WORKLOADS } from './objects.js';

export const GAP_REGIONS = ['workloads', 'controllers', 'scheduler', 'nodes', 'services'];

const SHOWN_IN = {
  speed: ['top', 'apiserver'], paused: ['top', 'apiserver'],
  members: ['etcd', 'apiserver', 'top'], election: ['etcd'], leader: ['etcd', 'apiserver', 'top'], quorum: ['etcd', 'apiserver', 'top'], verdict: ['etcd', 'top'], revision: ['etcd'],
  components: ['apiserver', 'controllers', 'scheduler', 'nodes', 'top'], faults: ['etcd', 'controllers', 'nodes', 'top'], failures: ['controllers', 'scheduler', 'nodes', 'top'], uses: ['nodes'],
  requests: ['apiserver'], rate: ['apiserver'], stages: ['apiserver'],
  loops: ['controllers'], lastWrites: ['apiserver', 'controllers'], cloud: ['controllers'], decision: ['scheduler'], rests: ['scheduler'], proxies: ['nodes'],
  gaps: GAP_REGIONS, manualRoles: GAP_REGIONS, portForward: ['nodes'],
  story: ['story'], programme: ['health'], isDrill: ['health', 'etcd', 'services'],
};

const TABLES = {
  pods: ['nodes', 'scheduler'], nodes: ['nodes', 'volumes'], 'leases.coordination.k8s.io': ['nodes', 'controllers', 'scheduler'],
  services: ['services', 'nodes'], 'endpointslices.discovery.k8s.io': ['services'], [NODE_POOLS]: ['nodes'],
  persistentvolumeclaims: ['volumes'], persistentvolumes: ['volumes'], 'volumeattachments.storage.k8s.io': ['volumes'],
  ...Object.fromEntries(WORKLOADS.map((name) => [name, ['workloads']])),
};

const differing = (shown, before, after) => Object.keys(shown).filter((name) => before[name] !== after[name]).flatMap((name) => shown[name]);

/** The static Pods of etcd show the state of their members. Most changes of a member are to its log, and do not concern them. */
const hostedMembers = ({ members, leader }) => members.filter(({ machine }) => machine).map(({ name, state }) => `${state} ${name === leader}`).join();

/** The rooms to draw anew when `before` has become `after`. */
export function changed(before, after) {
  const nodes = hostedMembers(before) === hostedMembers(after) ? [] : ['nodes'];
  return new Set([...differing(SHOWN_IN, before, after), ...differing(TABLES, before.tables, after.tables), ...nodes]);
}
