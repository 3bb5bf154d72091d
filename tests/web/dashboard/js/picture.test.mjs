// Whole pictures, looked through without a browser: at no size and in no state does a word cover another, or leave its room.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toldRequests } from '../../../../static/js/draw/control.js';
import { drawNodeCard } from '../../../../static/js/draw/node-cards.js';
import { describeStatus } from '../../../../static/js/draw/nodes.js';
import { whereabouts } from '../../../../static/js/draw/volumes.js';
import { layout } from '../../../../static/js/layout.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { drawn } from './drawn.mjs';
import { LOOPS, WINDOWS, look } from './looking.mjs';
import { columns, node, pod, snapshot } from './pictures.mjs';
import { sweep } from './sweep.mjs';

const LOOKED_AT = ['1280×800', '1920×1080', 'a phone', '1280×800, stage mode']; // all of them are in crowds.test.mjs
const WORDS = [['Running', 'ok'], ['ContainerCreating', 'make'], ['CrashLoopBackOff', 'bad'], ['Terminating', 'gone']];
const FAILURE = { component: 'controller-manager', node: '', loop: 'root-ca-certificate-publisher', key: 'default/web', error: 'LookupError: there is no revision 7 of default/web' };
const REQUESTS = [
  { s: 1, at: 990, verb: 'deletecollection', resource: 'pods', name: 'redis-follower-86dc558b6c-w9n46', actor: 'system:serviceaccount:kube-system:generic-garbage-collector', code: 200 },
  { s: 2, at: 999, verb: 'create', resource: 'configmaps', name: 'one-that-waits-and-waits', actor: 'kubernetes-admin', waits: 'etcd', patience: 7, code: 0 },
];

const STATES = {
  'all is well': {},
  'the quorum is lost': { etcd: { quorum: false, leader: null, say: '1 of 3 running: no writes, quorum needs 2', tone: 'bad', together: 1 } },
  'one more failure blocks all writes': { etcd: { say: '2 of 3 running: one more failure blocks all writes', tone: 'wait', together: 2 } },
  'members are behind': { behind: 8 },
  'a node, a part and the controllers are down': { broken: { 'node/worker-1': 'stopped', 'kubelet/worker-2': 'paused', 'controller-manager': 'stopped', scheduler: 'stopped' } },
  'a control loop fails': { failures: [FAILURE] },
  'there are volumes': { claims: true },
  'pods wait in all queues': { queues: ['active', 'backoff', 'unschedulable', 'gated', ''] },
  'there are two controller managers and schedulers': { standbys: ['controller-manager', 'scheduler'] },
  'one of two is down, and then both': { standbys: ['controller-manager', 'scheduler'], broken: { scheduler: 'stopped', 'controller-manager': 'stopped', 'controller-manager-2': 'stopped' } },
};

const DECISION = {
  k: 'schedule', s: 3, at: 995, pod: 'default/redis-follower-64fb494b58-t81k5', promised: 'worker-1', victims: ['default/one-of-little-importance', 'default/another'],
  nodes: [['worker-1', null, 'NodeResourcesFit: Insufficient cpu'], ['worker-2', null, 'TaintToleration: no']],
};


const claim = (volume, phase = 'Bound') => ({ phase, size: '10Gi', volume });
const VOLUMES = {
  persistentvolumeclaims: columns({ 'default/data-web-0': claim('pvc-1'), 'default/data-web-1': claim('pvc-2'), 'kube-system/one-with-quite-a-long-name-indeed': claim('', 'Pending') }),
  persistentvolumes: columns({ 'pvc-1': { phase: 'Bound', size: '10Gi' }, 'by-hand': { phase: 'Available', size: '100Gi' } }),
  'volumeattachments.storage.k8s.io': columns({ a: { volume: 'pvc-1', node: 'worker-1', attached: true, going: false }, b: { volume: 'pvc-2', node: 'worker-9', attached: true, going: false } }),
};

function picture({ members, nodes, etcd = {}, queues = ['active'], claims = false, behind = 0, ...more }) {
  const pods = Array.from({ length: nodes * 5 }, (_, i) => {
    const [word, tone] = WORDS[i % WORDS.length];
    return [`default/redis-follower-64fb494b58-t8${i}5k`, pod(i % 7 ? `worker-${(i % nodes) + 1}` : '', { owner: 'ReplicaSet/redis-follower-64fb494b58', word, tone, dots: 'rux', ...(i % 7 ? {} : { queue: queues[(i / 7) % queues.length] }) })];
  });
  const first = snapshot({ members, nodes, pods: Object.fromEntries(pods), journal: queues.length > 1 ? [DECISION] : [], ...more });
  Object.assign(first.status.etcd, etcd);
  for (const member of behind ? first.status.etcd.members.slice(1) : []) Object.assign(member, { last_index: 10 - behind, commit: 2, applied: 2, runs: [[1, 1, 10 - behind]] });
  first.loops = LOOPS;
  first.objects['deployments.apps'] = columns({ 'default/redis-follower': { ready: 1, want: 2, have: 1 }, 'default/web': { ready: 30, want: 300, have: 31 }, 'kube-system/one-with-quite-a-long-name': { ready: 2, want: 8, have: 2 } });
  first.objects.services = columns({ 'default/kubernetes': { ip: '10.96.0.1', ports: [443] }, 'default/redis-follower': { ip: '10.96.130.12', ports: [6379, 80, 443] } });
  if (claims) Object.assign(first.objects, VOLUMES);
  return { ...fromSnapshot(first, 0), requests: REQUESTS };
}

for (const [name, more] of Object.entries(STATES)) {
  test(`no word covers another when ${name}`, () => {
    for (const members of sweep([1, 2, 3, 4, 5, 6, 7], [3, 7]))
      for (const nodes of sweep([2, 6, 12, 100], [2, 12])) {
        const state = picture({ members, nodes, ...more });
        for (const window of LOOKED_AT) assert.deepEqual(look(state, WINDOWS[window]), [], `${members} members, ${nodes} nodes, ${window}`);
      }
  });
}

test('a node that somebody only wrote down has no machine, and nothing runs on it', () => {
  const first = snapshot({ nodes: 1 });
  first.objects.nodes = columns({ 'worker-1': node(), written: node({ word: 'NotReady' }) });
  const state = fromSnapshot(first, 0);
  const plan = layout(state, 954, 658);
  const { words } = drawn((pen) => plan.nodes.forEach((spot) => drawNodeCard(pen, state, plan, spot, 1000)));
  assert.equal(words.filter(({ text }) => text === 'kubelet').length, 1);
  assert.ok(['API: NotReady', 'no machine'].every((word) => words.some(({ text }) => text === word)), words.map(({ text }) => text).join());
});

test('a write that waits is told before the reads that are answered meanwhile', () => {
  const answered = [3, 4, 5].map((s) => ({ s, at: 1000 - 1 / s, verb: 'get', resource: 'leases', code: 200 }));
  const lease = { s: 1, at: 998, verb: 'update', resource: 'leases', actor: 'system:kube-scheduler', waits: 'etcd', patience: 7, code: 0 };
  const state = { ...picture({ members: 3, nodes: 2 }), quorum: false, requests: [lease, REQUESTS[1], ...answered] };
  assert.deepEqual(toldRequests(state, 1000, 3).map(({ s }) => s), [2, 1, 5]);
});

test('a condition in few words never says what is not so', () => {
  const well = { node: node(), machine: 'running', beat: 9, cut: [], tone: 'ok', now: 130 };
  assert.deepEqual(describeStatus(well), ['Ready', 'Ready', 'Ready']);
  const dead = { ...well, node: node({ word: 'NotReady', since: 1 }), machine: 'stopped', tone: 'bad' };
  assert.deepEqual(describeStatus(dead), ['NotReady, powered off', 'NotReady, powered off', 'NotReady']);
});

test('a volume says where it is, or why it is nowhere', () => {
  const state = picture({ members: 1, nodes: 1 });
  const place = { node: 'worker-1', attached: true, going: false };
  const said = (phase, ...places) => whereabouts(state, { phase, places }).say;
  assert.equal(said('Bound', place), 'on worker-1');
  assert.equal(said('Bound', { ...place, attached: false }), 'to worker-1');
  assert.equal(said('Bound', { ...place, going: true }), 'leaving worker-1');
  assert.equal(said('Bound', { ...place, node: 'worker-9' }), 'stuck on worker-9');
  assert.equal(said('Bound'), 'not attached');
  assert.equal(said('Pending'), 'Pending');
});
