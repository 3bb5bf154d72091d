// Who stands where: the journal's users and components → places in the picture. Pure.
//
// A place is `client`, `apiserver`, `controllers`, `scheduler`, a node (`node/worker-1`), all of very many `nodes`, or a member of
// etcd by its name.
import { tr } from './language.js';

/** The card of your roles. The requests that you send from it have this name as their `client`. */
export const BY_HAND = 'by-hand';

const PROCESSES = { 'controller-manager': 'controllers', 'cloud-controller-manager': 'controllers', 'cluster-autoscaler': 'controllers', scheduler: 'scheduler', apiserver: 'apiserver' };

/** The kind of a control plane process: `scheduler` for `scheduler-2`. */
export const withoutNumber = (target) => target.replace(/-\d+$/, '');

/** Where a component stands: `kubelet/worker-1` on its node. */
export function placeOf(target) {
  const [process, node] = target.split('/');
  return node ? `node/${node}` : PROCESSES[withoutNumber(process)] ?? process;
}

/** Whether a message enters or leaves the control plane. Overview draws only these. */
export const leavesControlPlane = ({ from, to }) => [from, to].some((place) => place === 'client' || place === 'nodes' || place.startsWith('node/'));

/** Where a request came from: what came in by the door is a client's, whoever it acts as. */
export function placeOfAuthor({ actor, client }) {
  if (client === undefined) return placeOfUser(actor);
  return client === BY_HAND ? BY_HAND : 'client';
}

/** Where a watch told of a change, each place once, with what is said of it: [[place, words]]. */
export function placesTold({ watchers, on_nodes: nodes = 0, clients = [] }) {
  const places = [...new Set(watchers.map(placeOf)), ...(clients.length ? ['client'] : [])];
  return [...places.map((place) => [place, []]), ...(nodes ? [['nodes', [tr('{watchers} on nodes', { watchers: nodes })]]] : [])];
}

/** Where the component that signs with this username stands. */
function placeOfUser(name) {
  const [system, kind, ...rest] = (name ?? '').split(':');
  if (system !== 'system') return 'client';
  if (kind === 'node') return `node/${rest[0]}`;
  if (kind === 'kube-scheduler') return 'scheduler';
  if (kind === 'kube-controller-manager' || (kind === 'serviceaccount' && rest[0] === 'kube-system')) return 'controllers';
  return 'client';
}
