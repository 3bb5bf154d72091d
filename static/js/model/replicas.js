// @ts-check
// The workload and the revision of a Pod. core/web/dashboard/marks/pods.py does the same for the other views. Pure.
import { RANDOM, afterWorkload } from '../words.js';
import { namespaceOf } from './subjects.js';

/** @type {Record<string, RegExp>} What a Deployment and a CronJob append to the names of the objects that they create. */
const GENERATED = { ReplicaSet: new RegExp(`-${RANDOM}{5,10}$`), Job: /-\d{8}$/ };
const SUFFIX_LENGTH = 5;

/** @type {WeakMap<object, string[]>} */
const names = new WeakMap(); // a crowd asks for thousands in each frame

/**
 * Returns the name of the workload, and the suffix that tells the Pod from its replicas. A bare Pod has no suffix.
 * @type {(key: string, pod: Record<string, any>) => string[]}
 */
export function nameOf(key, pod) {
  const known = names.get(pod);
  if (known) return known;
  const name = key.slice(key.indexOf('/') + 1);
  const owner = (pod.owner || pod.custom_owner || 'Node/').split('/');
  const suffix = name.slice(name.lastIndexOf('-') + 1).slice(-SUFFIX_LENGTH);
  const parts = owner[0] === 'Node' ? [name, ''] : [owner.at(-1).replace(GENERATED[owner[0]] ?? '', ''), suffix];
  names.set(pod, parts);
  return parts;
}

/** @type {(state: import('../layout/types.js').State, key: string) => string} */
export function shortPodName({ tables }, key) {
  const [workload, suffix] = nameOf(key, tables.pods.get(key));
  return workload + afterWorkload(suffix);
}

/**
 * Returns whether a Pod's workload has a newer revision, and then the number of its own, if that is known.
 * @type {(state: import('../layout/types.js').State, key: string) => {is_old?: boolean, letter?: string}}
 */
export function revisionOf({ tables }, key) {
  const ownerOf = (/** @type {{owner?: string}} */ { owner } = {}) => {
    const [kind, name] = (owner ?? '').split('/');
    return tables[`${kind.toLowerCase()}s.apps`]?.get(`${namespaceOf(key)}/${name}`);
  };
  const pod = tables.pods.get(key);
  const owner = ownerOf(pod);
  if (pod.revision) return { is_old: Boolean(owner?.revision) && pod.revision !== owner.revision };
  const isOld = owner?.revision && Number(owner.revision) < Number(ownerOf(owner)?.revision);
  return isOld ? { is_old: true, letter: `v${owner.revision}` } : {};
}
