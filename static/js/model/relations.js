// What belongs together, from what the picture was told: whose pods these are, who is behind a service, where a volume is. Pure.
//
// Things are named as the inspector names them: `pod/default/web-0`, `node/worker-1`, `object/deployments.apps/default/web`.
import { withoutNumber } from '../places.js';
import { componentIn, podsOfComponents } from './machines.js';
import { NODE_POOLS, storage } from './objects.js';
import { usedSlices } from './slices.js';
import { OWNER_RESOURCES, namespaceOf } from './subjects.js';

/** What somebody asked for that led to this: of a pod of a ReplicaSet, the Deployment. '' when nobody did. */
export function originOf(state, namespace, owner) {
  const [kind, name] = owner.split('/');
  const resource = OWNER_RESOURCES[kind];
  if (!resource) return '';
  const above = state.tables[resource]?.get(`${namespace}/${name}`)?.owner;
  return above ? originOf(state, namespace, above) : `object/${resource}/${namespace}/${name}`;
}

const podsWhere = (state, test) => [...state.tables.pods].filter(([key, pod]) => test(key, pod)).map(([key]) => `pod/${key}`);

/** The keys of the pods behind each service: [[service, keys]]. */
const behind = (state) => usedSlices(state).map(({ namespace, service, slice: { pods = [] } }) => [service, pods.map((name) => `${namespace}/${name}`)]);

const volumesOn = (state, node) => storage(state).filter(({ places }) => places.some((place) => place.node === node)).map(({ subject }) => subject);

const membersOn = (state, node) => state.members.filter(({ machine }) => machine === node).map(({ name }) => `member/${name}`);

/** The static Pods of the components that pass `test`, and their nodes. */
const placesOf = (state, test) => podsOfComponents(state, test).flatMap(([key, { node }]) => [`pod/${key}`, `node/${node}`]);
const ofKind = (state, kind) => placesOf(state, (component) => component.kind === kind);

const RELATED = {
  node: (state, name) => [...(state.placed.get(name) ?? []).map((key) => `pod/${key}`), ...volumesOn(state, name), ...membersOn(state, name)],
  member: (state, name) => placesOf(state, (component) => component.name === name),
  apiserver: (state) => ofKind(state, 'apiserver'),
  controllers: (state, name) => (name ? [] : ofKind(state, 'controller-manager')),
  pod(state, key) {
    const pod = state.tables.pods.get(key);
    if (!pod) return [];
    const services = behind(state).filter(([, pods]) => pods.includes(key)).map(([service]) => `service/${service}`);
    const component = componentIn(state, key, pod);
    return [pod.node && `node/${pod.node}`, originOf(state, namespaceOf(key), pod.owner), component && subjectOfTarget(component.name), ...services].filter(Boolean);
  },
  service: (state, key) => behind(state).filter(([service]) => service === key).flatMap(([, pods]) => pods.map((pod) => `pod/${pod}`)),
  object(state, path) {
    if (path.startsWith(NODE_POOLS)) return [...state.tables.nodes].filter(([, { pool }]) => path === `${NODE_POOLS}/${pool}`).map(([name]) => `node/${name}`);
    const namespace = path.split('/')[1];
    return podsWhere(state, (key, pod) => namespaceOf(key) === namespace && originOf(state, namespace, pod.owner) === `object/${path}`);
  },
  claim: (state, key) => storage(state).filter(({ subject }) => subject === `claim/${key}`).flatMap(({ places }) => places.map(({ node }) => `node/${node}`)),
  volume: (state, key) => storage(state).filter(({ subject }) => subject === `volume/${key}`).flatMap(({ places }) => places.map(({ node }) => `node/${node}`)),
  scheduler(state) {
    const { pod, winner } = state.decision ?? {};
    return [pod && `pod/${pod}`, winner && `node/${winner}`, ...ofKind(state, 'scheduler').filter((subject) => subject.startsWith('pod/'))].filter(Boolean);
  },
};

/** What belongs to a thing. */
export function related(state, subject) {
  const [kind, ...rest] = subject.split('/');
  return RELATED[kind]?.(state, rest.join('/')) ?? [];
}

/** What a fault hit: the thing itself, what ran there, and whose pods these were. */
export function hitBy(state, target) {
  const subject = subjectOfTarget(target);
  const pods = subject.startsWith('node/') ? related(state, subject) : [];
  return [...new Set([subject, ...pods, ...pods.flatMap((pod) => related(state, pod)).filter((one) => one !== subject)])];
}

const ROOMS = { 'controller-manager': 'controllers/', 'cloud-controller-manager': 'controllers/cloud-controller-manager', 'cluster-autoscaler': 'component/cluster-autoscaler' };

/** What breaks, as the journal names it (`etcd-0`, `kubelet/worker-1`), as the inspector does. */
export function subjectOfTarget(target) {
  if (target.startsWith('etcd-')) return `member/${target}`;
  if (target.startsWith('nodepool/')) return target.replace('nodepool', `object/${NODE_POOLS}`);
  if (target.startsWith('node/') || target.startsWith('pod/')) return target;
  return target.includes('/') ? `component/${target}` : ROOMS[withoutNumber(target)] ?? `${withoutNumber(target)}/`;
}
