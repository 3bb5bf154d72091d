// Clusters drawn by lot: every number of nodes, pods and members, names of any length, much or nothing of everything.
import { LOOPS } from './looking.mjs';
import { columns, node, pod, snapshot } from './pictures.mjs';
import { fromSnapshot } from '../../../../static/js/model/state.js';

/** Numbers from 0 to 1 that are the same for the same seed (mulberry32). */
export function dice(seed) {
  let a = seed;
  return () => {
    a = (a + 0x6d2b79f5) | 0;
    let t = Math.imul(a ^ (a >>> 15), 1 | a);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
}

const PHASES = [
  ['Running', 'ok', 'r'], ['Running', 'ok', 'rr'], ['ContainerCreating', 'make', 'w'], ['CrashLoopBackOff', 'bad', 'xr'], ['Terminating', 'gone', 'r'],
  ['Completed', 'done', 'd'], ['ImagePullBackOff', 'bad', 'www'], ['Pending', 'wait', ''], ['ContainerStatusUnknown', 'bad', 'xxxxx'],
];
const NAMES = ['web', 'redis-follower', 'a', 'customer-relationship-management-backend', 'x'.repeat(63), 'one.with.dots-and-0-digits'];
const SIZES = [1, 2, 3, 4, 5, 6, 8, 12, 20, 35, 60, 61, 100, 300, 1000];
const KINDS = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch'];
const QUORUMS = [
  { tone: 'ok', say: 'all running: tolerates one failure' }, { tone: 'wait', say: '2 of 3 running: one more failure blocks all writes' },
  { tone: 'bad', say: '3 of 7 running: no writes, quorum needs 4', quorum: false, leader: null },
];

/** The state of a cluster that nobody thought of. */
export function chanceState(seed) {
  const roll = dice(seed);
  const upTo = (most) => Math.floor(roll() * (most + 1));
  const one = (list) => list[upTo(list.length - 1)];
  const many = (most) => (roll() < 0.3 ? 0 : upTo(most));
  const table = (most, row) => columns(Object.fromEntries(Array.from({ length: many(most) }, (_, i) => [`${one(['default', 'kube-system', 'a-long-namespace'])}/${one(NAMES)}-${i}`, row(i)])));
  const nodes = one(SIZES);
  const fullest = Math.min(upTo(110), Math.ceil(4000 / nodes));
  const prefix = one(['worker', 'worker', 'ip-10-0-133-7.eu-central-1.compute.internal']);
  const nameOf = (i) => `${prefix}-${i + 1}`;
  const pods = {};
  for (let i = 0; i < nodes; i += 1) {
    for (let k = upTo(fullest); k > 0; k -= 1) {
      const [word, tone, dots] = one(PHASES);
      const base = one(NAMES);
      pods[`${one(['default', 'shop'])}/${base}-64fb494b58-${i}x${k}`] = pod(nameOf(i), { word, tone, dots, owner: `ReplicaSet/${base}-64fb494b58`, restarts: many(30), ip: `10.244.${i % 255}.${k}` });
    }
  }
  for (let i = many(30); i > 0; i -= 1) pods[`default/waits-${i}`] = pod('', { word: 'Pending', tone: 'wait', queue: one(['active', 'backoff', 'unschedulable', 'gated', '']) });
  const broken = Object.fromEntries(['scheduler', 'controller-manager', 'apiserver', `node/${nameOf(0)}`, `kubelet/${nameOf(0)}`, `runtime/${nameOf(1)}`].filter(() => roll() < 0.15).map((name) => [name, one(['stopped', 'paused'])]));
  const first = snapshot({ members: 1 + upTo(6), nodes, nameOf, pods, broken, standbys: roll() < 0.3 ? ['scheduler', 'controller-manager'] : [] });
  Object.assign(first.status.etcd, one(QUORUMS));
  if (roll() < 0.3) first.status.failures = [{ component: 'controller-manager', node: '', loop: one(LOOPS.cluster), key: 'default/web', error: 'KeyError: a loop of ours that fails' }];
  if (roll() < 0.3) first.status.faults = [{ kind: 'partition', target: 'apiserver', peer: `node/${nameOf(0)}` }];
  first.loops = LOOPS;
  const changed = Object.fromEntries(Array.from({ length: nodes }, (_, i) => [nameOf(i), node(roll() < 0.1 ? { word: 'NotReady', since: 10, cordoned: true, pressed: ['MemoryPressure'] } : {})]));
  first.objects.nodes = columns(changed);
  for (const kind of KINDS) first.objects[kind] = table(12, () => ({ want: many(300), have: upTo(9), ready: upTo(9), updated: 0, owner: '' }));
  first.objects.services = table(20, (i) => ({ ip: `10.96.130.${i}`, ports: Array.from({ length: upTo(4) }, () => upTo(65535)), type: 'ClusterIP' }));
  first.objects.persistentvolumeclaims = table(12, (i) => ({ phase: one(['Bound', 'Pending', 'Lost']), size: '100Gi', volume: `pvc-${i}` }));
  first.objects['volumeattachments.storage.k8s.io'] = table(12, (i) => ({ volume: `pvc-${i}`, node: nameOf(upTo(nodes)), attached: roll() < 0.7, going: roll() < 0.2 }));
  first.now = 1000 + upTo(90000);
  return { ...fromSnapshot(first, 0), paused: roll() < 0.2, decision: roll() < 0.8 ? decision(nameOf, one, roll) : null, requests: Array.from({ length: many(9) }, (_, i) => ({ s: i, at: 990, verb: one(['get', 'deletecollection', 'patch']), resource: one(['pods', 'leases.coordination.k8s.io', 'mutatingwebhookconfigurations.admissionregistration.k8s.io']), subresource: one(['', 'status']), name: one(NAMES), actor: `system:node:${nameOf(0)}`, code: one([200, 201, 404, 503]), waited: roll() })) };
}

function decision(nameOf, one, roll) {
  const nodes = Array.from({ length: 5 }, (_, i) => [nameOf(i), roll() < 0.5 ? Math.round(roll() * 800) : null, one(['NodeResourcesFit: no', 'TaintToleration: no', ''])]);
  return { pod: `default/${one(NAMES)}-64fb494b58-x2k4p`, winner: roll() < 0.7 ? nameOf(0) : '', nodes: roll() < 0.7 ? nodes : [], message: '0/3 nodes are available: 3 Insufficient cpu', equals: roll() < 0.3 ? 3 : 0 };
}
