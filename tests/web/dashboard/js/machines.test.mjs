// The diagram of the kubeadm layout, and of links and disks that are degraded.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { WHOLE } from '../../../../static/js/layout.js';
import { impairmentOf, wireClass } from '../../../../static/js/model/links.js';
import { changed } from '../../../../static/js/model/regions.js';
import { related } from '../../../../static/js/model/relations.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { placeOf } from '../../../../static/js/places.js';
import { WINDOWS, drawAll, look } from './looking.mjs';
import { columns, pod, snapshot } from './pictures.mjs';

const STATIC_PODS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const LEVELS = ['overview', 'components', 'internals'];

function kubeadm({ members = 3, stopped = [], faults = [] } = {}) {
  const machines = Array.from({ length: members }, (_, i) => `control-plane-${i + 1}`);
  const pods = machines.flatMap((node) => STATIC_PODS.map((name) => [`kube-system/${name}-${node}`, pod(node, { owner: `Node/${node}` })]));
  const first = snapshot({ members, nodes: members + 2, pods: Object.fromEntries(pods), faults, nameOf: (i) => machines[i] ?? `worker-${i - members + 1}` });
  const kinds = ['apiserver', 'scheduler', 'controller-manager'];
  const hosted = machines.flatMap((machine, i) => kinds.map((kind) => ({ name: i ? `${kind}-${i + 1}` : kind, kind, machine })));
  first.status.components = [...hosted, ...first.status.components.filter(({ kind }) => !kinds.includes(kind))];
  first.status.etcd.members.forEach((member, i) => Object.assign(member, { machine: machines[i] }));
  for (const row of [...first.status.components, ...first.status.etcd.members]) row.state = stopped.includes(row.name) ? 'stopped' : 'running';
  first.objects['leases.coordination.k8s.io'] = columns({ 'kube-system/kube-scheduler': { leader: 'scheduler-2' } });
  return fromSnapshot(first, 0);
}

const expanded = new Set(['control-plane', 'node/control-plane-1', 'node/control-plane-2', 'node/control-plane-3']);
const wordsOf = (state, level) => drawAll(state, WINDOWS['1920×1080'], { ...WHOLE, level, expanded }).parts.flatMap(({ words }) => words);
const textOn = (words, subject) => words.filter((word) => word.subject === subject).map(({ text }) => text).join(' ');

for (const level of LEVELS) {
  test(`${level}: a static Pod shows the duty and the real state of its component`, () => {
    const words = wordsOf(kubeadm({ stopped: ['apiserver', 'etcd-2'] }), level);
    assert.match(textOn(words, 'pod/kube-system/etcd-control-plane-1'), /etcd etcd-0 · leader/);
    assert.match(textOn(words, 'pod/kube-system/kube-scheduler-control-plane-2'), /leader/);
    assert.match(textOn(words, 'pod/kube-system/kube-scheduler-control-plane-3'), /standby/);
    for (const name of ['kube-apiserver-control-plane-1', 'etcd-control-plane-3']) assert.match(textOn(words, `pod/kube-system/${name}`), /stopped/);
    assert.ok(!words.some(({ text }) => /not serving|API server: stopped/.test(text)), 'two API servers still serve');
  });

  test(`${level}: every word fits, with any number of control plane nodes and with degraded links`, () => {
    const faults = [{ kind: 'one-way', target: 'etcd-0', peer: 'etcd-1' }, { kind: 'slow-disk', target: 'etcd-2', peer: '' }, { kind: 'loss', target: 'node/worker-1', peer: '' }];
    for (const members of [1, 3, 5]) {
      for (const window of ['1280×800', '1920×1080', 'a phone']) {
        const state = kubeadm({ members, faults, stopped: ['scheduler-3'] });
        assert.deepEqual(look(state, WINDOWS[window], { ...WHOLE, level }), [], `${members} members, ${window}`);
        const { parts } = drawAll(state, WINDOWS[window], { ...WHOLE, level });
        if (members <= 3) assert.deepEqual(parts.flatMap(({ words }) => words.map(({ text }) => text)).filter((text) => /\S…/.test(text)), [], window);
      }
    }
  });
}

test('a component, its static Pod and its machine highlight each other', () => {
  const state = kubeadm();
  assert.deepEqual(related(state, 'member/etcd-1'), ['pod/kube-system/etcd-control-plane-2', 'node/control-plane-2']);
  assert.ok(related(state, 'node/control-plane-3').includes('member/etcd-2'));
  assert.deepEqual(related(state, 'pod/kube-system/kube-scheduler-control-plane-3'), ['node/control-plane-3', 'scheduler/']);
  assert.deepEqual(['scheduler-3', 'etcd-2'].map(placeOf), ['scheduler', 'etcd-2']);
});

test('the nodes are drawn again when a member stops, but not when its log grows', () => {
  const state = kubeadm();
  const withMembers = (change) => ({ ...state, members: state.members.map((member) => ({ ...member, ...change })) });
  assert.ok(changed(state, withMembers({ state: 'stopped' })).has('nodes'));
  assert.ok(!changed(state, withMembers({ last_index: 11 })).has('nodes'));
});

test('a fault marks the links that it covers, and no others', () => {
  const classes = (fault) => [['etcd-0', 'etcd-1'], ['etcd-1', 'etcd-2'], ['node/worker-1', 'apiserver']].map(([a, b]) => wireClass({ faults: [fault] }, a, b, ''));
  assert.deepEqual(classes({ kind: 'delay', target: 'etcd-0', peer: '' }), ['impaired', '', '']);
  assert.deepEqual(classes({ kind: 'loss', target: 'etcd', peer: '' }), ['impaired', 'impaired', '']);
  assert.deepEqual(classes({ kind: 'one-way', target: 'apiserver', peer: 'node/worker-1' }), ['', '', 'cut one-way']);
  assert.deepEqual(classes({ kind: 'delay', target: 'pod/default/web', peer: '' }), ['', '', '']);
  assert.equal(impairmentOf({ faults: [{ kind: 'slow-disk', target: 'etcd-1', peer: '' }] }, 'etcd-1'), 'slow disk');
});

test('the card of a Pod names its injected fault, also where the other Pods are folded', () => {
  const target = 'pod/default/web-7';
  const pods = Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`default/web-${i}`, pod('worker-1')]));
  const faults = [{ kind: 'delay', target, peer: 'NetworkChaos/default/slow' }];
  const state = fromSnapshot(snapshot({ nodes: 3, pods, faults }), 0);
  for (const level of LEVELS) assert.match(textOn(wordsOf(state, level), target), /delayed/);
});

test('an upgraded node shows its version', () => {
  const state = kubeadm({ members: 1 });
  for (const name of ['control-plane-1', 'worker-1']) state.tables.nodes.get(name).version = 'v1.38.0';
  assert.equal(wordsOf(state, 'overview').filter(({ text }) => text === 'v1.38.0').length, 2);
});
