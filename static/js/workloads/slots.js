// @ts-check
// The slots of a workload: one for each desired or existing Pod. Pure.
/** @import {State} from '../layout/types.js' */
/** @import {Replica, Slots} from '../marks/types.js' */
/** @import {Workload} from './rows.js' */
import { replicaOf } from '../layout/pod-groups.js';
import { originOf } from '../model/relations.js';
import { namespaceOf, objectSubject } from '../model/subjects.js';

const SHAPES_MAX = 24; // more slots merge into a bar, for which the counts are enough
const ORDER = ['ready', 'ended', 'unready', 'failed', 'starting'];

/** @type {WeakMap<object, Map<string, string[]>>} */
const groupings = new WeakMap(); // by the table of Pods

/** @type {(state: State) => Map<string, string[]>} The keys of the Pods, by their namespace and owner. */
function podsByOwner({ tables: { pods } }) {
  const known = groupings.get(pods);
  if (known) return known;
  const groups = new Map();
  for (const [key, { owner }] of pods) {
    const name = `${namespaceOf(key)} ${owner}`;
    if (!groups.has(name)) groups.set(name, []);
    groups.get(name).push(key);
  }
  groupings.set(pods, groups);
  return groups;
}

/** @type {(state: State, workload: Workload) => string[]} */
function existingPods(state, { resource, key }) {
  const subject = objectSubject(resource, key);
  const keys = [...podsByOwner(state)].flatMap(([name, pods]) => {
    const [namespace, owner] = name.split(' ');
    return namespace === namespaceOf(key) && originOf(state, namespace, owner) === subject ? pods : [];
  });
  return keys.filter((each) => {
    const { tone, finished } = state.tables.pods.get(each);
    return tone !== 'gone' && (!finished || (tone === 'done' && resource === 'jobs.batch'));
  });
}

/** @type {(workload: Workload) => Replica[]} */
function countedPods({ key, existing, ready }) {
  const workload = key.slice(key.indexOf('/') + 1);
  return Array.from({ length: existing }, (_, index) => ({ workload, state: index < ready ? 'ready' : 'unready' }));
}

/**
 * The shapes are those of the Pods on the nodes, unless those are many, or are not yet what the server has counted.
 * @type {(state: State, workload: Workload) => Slots}
 */
export function slotsOf(state, workload) {
  const { desired, existing } = workload;
  const keys = existing <= SHAPES_MAX ? existingPods(state, workload) : [];
  const pods = keys.length === existing ? keys.map((key) => replicaOf(state, key)) : countedPods(workload);
  pods.sort((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state));
  return { pods, count: desired, bounds: existing > desired && desired > 0 ? [{ at: desired }] : [] };
}

/** @type {(workload: Workload, slots: Slots) => boolean} Whether the API counts Pods as ready whose machine is off. */
export const hasDeadPods = ({ existing, ready }, { pods }) =>
  pods.filter(({ state }) => state === 'failed').length > existing - ready;
