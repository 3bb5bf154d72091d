// Subjects name the parts of a cluster, as in `data-inspect`: `pod/default/web-0`, `node/worker-1`, `etcd/`. This module finds the
// subjects that a pattern matches, and what stands for a subject that the diagram does not draw. It reads names and owners, never
// the state of a component, so its results cannot reveal a hidden fault. Pure.
import { WORKLOADS } from './objects.js';

/** The resource of each kind that can own Pods. */
export const OWNER_RESOURCES = {
  Deployment: 'deployments.apps', ReplicaSet: 'replicasets.apps', StatefulSet: 'statefulsets.apps', DaemonSet: 'daemonsets.apps',
  ReplicationController: 'replicationcontrollers', Job: 'jobs.batch', CronJob: 'cronjobs.batch',
};

export const KINDS = Object.fromEntries(Object.entries(OWNER_RESOURCES).map(([kind, resource]) => [resource, kind]));

export const namespaceOf = (key) => key.split('/')[0];

const PANELS = { pods: 'pod', nodes: 'node', services: 'service', persistentvolumeclaims: 'claim', persistentvolumes: 'volume' };

/** The subject of the object `key` (`namespace/name`) of a resource. */
export const objectSubject = (resource, key) => `${PANELS[resource] ?? `object/${resource}`}/${key}`;

/** The subject of an owner, given as `Kind/name`. Returns '' for no owner, or one of an unknown kind. */
export function ownerSubject(namespace, owner) {
  const [kind, name] = (owner ?? '').split('/');
  return Object.hasOwn(OWNER_RESOURCES, kind) ? objectSubject(OWNER_RESOURCES[kind], `${namespace}/${name}`) : '';
}

// kind of subject → what can stand for it, the closest first
const CONTAINERS = {
  member: () => ['etcd/'],
  controller: () => ['controllers/'],
  controllers: (state, [name]) => (name ? ['controllers/'] : []),
  component: (state, [, node]) => (node ? [`node/${node}`] : []),
  container: (state, [namespace, pod]) => [`pod/${namespace}/${pod}`],
  tunnel: (state, [namespace, pod]) => [`pod/${namespace}/${pod}`],
  pod({ tables }, [namespace, name]) {
    const pod = tables.pods?.get(`${namespace}/${name}`);
    return pod ? [pod.node ? `node/${pod.node}` : 'scheduler/'] : [];
  },
  object({ tables }, [resource, namespace, name]) {
    const workload = WORKLOADS.includes(resource) && tables[resource]?.get(`${namespace}/${name}`);
    return workload ? [ownerSubject(namespace, workload.owner), 'workloads/'].filter(Boolean) : [];
  },
  service: ({ tables }, path) => (tables.services?.has(path.join('/')) ? ['services/'] : []),
  claim: ({ tables }, path) => (tables.persistentvolumeclaims?.has(path.join('/')) ? ['volumes/'] : []),
  volume: ({ tables }, [name]) => [...(tables.persistentvolumeclaims ?? [])].filter(([, { volume }]) => volume === name).map(([key]) => `claim/${key}`),
};

/** The subject itself if `drawn` has it, or else the closest drawn one that contains it. Returns undefined if there is none. */
function closestDrawn(state, subject, drawn) {
  const candidates = new Set([subject]); // a set, because owner references can form a cycle
  for (const candidate of candidates) {
    if (drawn.has(candidate)) return candidate;
    const [kind, ...path] = candidate.split('/');
    if (Object.hasOwn(CONTAINERS, kind)) for (const container of CONTAINERS[kind](state, path)) candidates.add(container);
  }
  return undefined;
}

const everySubject = (state) => [
  ...Object.entries(state.tables).flatMap(([resource, table]) => [...table.keys()].map((key) => objectSubject(resource, key))),
  ...state.members.map(({ name }) => `member/${name}`),
  ...[...state.components.keys()].filter((name) => name.includes('/') && !name.startsWith('node/')).map((name) => `component/${name}`),
];

/** Whether `text` matches a pattern in which `*` stands for any text. Unlike a regular expression, this never backtracks. */
export function matches(pattern, text) {
  const [first, ...middle] = pattern.split('*');
  const last = middle.pop();
  if (!text.startsWith(first) || !text.endsWith(last)) return false;
  let position = first.length;
  for (const part of middle) {
    position = text.indexOf(part, position);
    if (position < 0) return false;
    position += part.length;
  }
  return position <= text.length - last.length;
}

function expand(state, pattern, drawn) {
  if (!pattern.includes('*')) return [pattern];
  const wanted = pattern.replace(/^container\/([^/]*(?:\/[^/]*)?).*/, 'pod/$1'); // the feed has no names of containers
  const found = [...drawn.keys(), ...everySubject(state)].filter((subject) => matches(wanted, subject));
  if (!found.length && pattern.startsWith('tunnel/')) return expand(state, pattern.replace('tunnel', 'pod'), drawn);
  return found.length || !pattern.startsWith('controller/') ? found : ['controllers/'];
}

const BOXES = { 'services/': ['service/*'], 'volumes/': ['claim/*'], 'workloads/': ['object/*.apps/*', 'object/*.batch/*'] };

/** Where nothing that contains a subject is drawn, its contents stand for it: the objects of a box, or the Pods of a workload. */
function contentsOf(state, subject, drawn) {
  if (Object.hasOwn(BOXES, subject)) return BOXES[subject].flatMap((pattern) => expand(state, pattern, drawn)).filter((one) => drawn.has(one));
  if (!subject.startsWith('object/')) return [];
  const workload = new Set([subject]);
  const pods = [...(state.tables.pods ?? [])].filter(([key, { owner }]) => closestDrawn(state, ownerSubject(namespaceOf(key), owner), workload));
  return pods.map(([key]) => closestDrawn(state, `pod/${key}`, drawn));
}

/** The subjects among `drawn` (a Set, or the keys of a Map) that stand for these patterns. */
export function drawnSubjects(state, patterns, drawn) {
  const found = patterns.flatMap((pattern) => expand(state, pattern, drawn)).flatMap((subject) => closestDrawn(state, subject, drawn) ?? contentsOf(state, subject, drawn));
  return [...new Set(found)].filter(Boolean);
}
