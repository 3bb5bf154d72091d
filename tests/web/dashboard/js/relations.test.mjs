// What belongs together, told by what the feed knows.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hitBy, related } from '../../../../static/js/model/relations.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { drawnSubjects } from '../../../../static/js/model/subjects.js';
import { columns, pod, snapshot } from './pictures.mjs';

const first = snapshot({
  pods: {
    'default/web-1-a': pod('worker-1', { owner: 'ReplicaSet/web-1' }), 'default/web-1-b': pod('worker-2', { owner: 'ReplicaSet/web-1' }),
    'shop/web-1-c': pod('worker-2', { owner: 'ReplicaSet/web-1' }), 'default/alone': pod('worker-1'),
  },
});
const owned = (owner) => ({ want: 2, have: 2, ready: 2, updated: 2, owner });
Object.assign(first.objects, {
  'deployments.apps': columns({ 'default/web': owned('') }),
  'replicasets.apps': columns({ 'default/web-1': owned('Deployment/web'), 'shop/web-1': owned('') }),
  services: columns({ 'default/web': { ip: '10.96.0.7', ports: ['80'], type: 'ClusterIP' } }),
  'endpointslices.discovery.k8s.io': columns({ 'default/web-x': { service: 'web', ready: 1, total: 2, pods: ['web-1-a', 'web-1-b'] }, 'shop/web-x': { service: 'web', ready: 1, total: 1, pods: ['web-1-c'] } }),
  persistentvolumeclaims: columns({ 'default/data': { phase: 'Bound', size: '1Gi', volume: 'pvc-1' } }),
  'volumeattachments.storage.k8s.io': columns({ a: { volume: 'pvc-1', node: 'worker-1', attached: true, going: false } }),
});
const state = fromSnapshot(first, 0);

const cases = {
  'a Deployment has the pods of its ReplicaSets, in its own namespace': ['object/deployments.apps/default/web', ['pod/default/web-1-a', 'pod/default/web-1-b']],
  'a ReplicaSet that nobody owns has its own': ['object/replicasets.apps/shop/web-1', ['pod/shop/web-1-c']],
  'a service has the pods of its slices': ['service/default/web', ['pod/default/web-1-a', 'pod/default/web-1-b']],
  'a pod has its node, its Deployment and its services': ['pod/default/web-1-a', ['node/worker-1', 'object/deployments.apps/default/web', 'service/default/web']],
  'a pod of its own has a node': ['pod/default/alone', ['node/worker-1']],
  'a claim is where its volume is': ['claim/default/data', ['node/worker-1']],
  'a node has its pods and volumes': ['node/worker-1', ['pod/default/web-1-a', 'pod/default/alone', 'claim/default/data']],
  'what is gone has nothing': ['pod/default/gone', []],
  'nor has what stands for itself': ['member/etcd-0', []],
};
for (const [name, [subject, expected]] of Object.entries(cases)) test(name, () => assert.deepEqual(related(state, subject), expected));

test('a fault hits the thing, what ran there, and whose pods these were', () => {
  assert.deepEqual(hitBy(state, 'node/worker-2'), ['node/worker-2', 'pod/default/web-1-b', 'pod/shop/web-1-c', 'object/deployments.apps/default/web', 'service/default/web', 'object/replicasets.apps/shop/web-1', 'service/shop/web']);
  assert.deepEqual(['etcd-1', 'kubelet/worker-1', 'scheduler-2', 'controller-manager'].map((target) => hitBy(state, target)[0]), ['member/etcd-1', 'component/kubelet/worker-1', 'scheduler/', 'controllers/']);
});

const NODES = ['node/worker-1', 'node/worker-2'];
// title → [patterns, what the diagram draws, what stands for the patterns]
const DRAWN = {
  'a drawn subject stands for itself': [['pod/default/alone'], [...NODES, 'pod/default/alone'], ['pod/default/alone']],
  'a star matches any text': [['pod/*/web-*-a', 'node/*2'], [...NODES, 'pod/default/web-1-a', 'pod/default/web-1-b'], ['pod/default/web-1-a', 'node/worker-2']],
  'the two ends of a pattern cannot share a letter': [['node/worker-1*1'], NODES, []],
  'a dot matches only a dot': [['node/w.rker*'], NODES, []],
  'a node stands for Pods that are not drawn': [['service/default/web', 'pod/default/web-*'], [...NODES, 'service/default/web'], ['service/default/web', ...NODES]],
  'a node stands for its kubelet': [['component/kubelet/*'], NODES, NODES],
  'a Pod stands for its containers': [['container/default/al*/app'], [...NODES, 'pod/default/alone'], ['pod/default/alone']],
  'etcd stands for its members': [['member/*'], ['etcd/'], ['etcd/']],
  'the controller manager stands for its controllers': [['controller/replica*'], ['controllers/'], ['controllers/']],
  'a Deployment stands for its ReplicaSet': [['object/replicasets.apps/default/*'], ['workloads/', 'object/deployments.apps/default/web'], ['object/deployments.apps/default/web']],
  'its Pods stand for a Deployment that is not drawn': [['object/deployments.apps/default/web'], ['pod/default/web-1-a', 'pod/shop/web-1-c', 'node/worker-2'], ['pod/default/web-1-a', 'node/worker-2']],
  'Services stand for their box': [['services/'], [...NODES, 'service/default/web'], ['service/default/web']],
  'a claim stands for its volume': [['volume/pvc-1'], ['claim/default/data'], ['claim/default/data']],
  'nothing stands for an object that does not exist': [['pod/default/gone', 'service/default/gone', 'constructor/x'], [...NODES, 'services/'], []],
};
for (const [title, [patterns, drawn, expected]] of Object.entries(DRAWN)) test(title, () => assert.deepEqual(drawnSubjects(state, patterns, new Set(drawn)), expected));

test('highlights are the same whichever component has failed', () => {
  const components = new Map(state.components).set('kubelet/worker-1', { ...state.components.get('kubelet/worker-1'), state: 'stopped' });
  assert.deepEqual(drawnSubjects({ ...state, components }, ['component/kubelet/*'], new Set(NODES)), NODES);
});
