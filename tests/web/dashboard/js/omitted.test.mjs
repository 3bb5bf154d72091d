// A lab's `omit` leaves parts out of the Cluster view, unless they fail or are its subject.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { REGIONS } from '../../../../static/js/draw/stage.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { omittedAt } from '../../../../static/js/level.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { route } from '../../../../static/js/ways.js';
import { collisions, drawn } from './drawn.mjs';
import { pod, snapshot } from './pictures.mjs';

const CONTROL = ['etcd-members', 'etcd', 'apiserver', 'scheduler', 'controllers'];
const ALL = [...CONTROL, 'node-components', 'node-usage', 'system-pods'];
const PODS = { 'default/web': pod('worker-1', { restarts: 1 }), 'kube-system/coredns': pod('worker-2') };
const cluster = (options) => fromSnapshot(snapshot({ nodes: 2, pods: PODS, ...options }), 0);

function picture(state, view, width = 930) {
  const plan = layout(state, width, 270, { ...WHOLE, level: 'components', hasSubjects: true, ...view });
  const found = drawn((pen) => REGIONS.forEach(([, draw]) => draw(pen, state, plan, { time: 1000, hops: 0 })));
  return { plan, found, text: found.words.map(({ text }) => text).join('|') };
}

test('each name leaves out its part', () => {
  const words = [/etcd-0/, /etcd/, /API server/, /Scheduler/, /Controller/, /kubelet/, /CPUs/, /system Pod/];
  for (const [index, name] of ALL.entries()) {
    const omit = name === 'node-usage' ? ['etcd', 'scheduler', 'node-components'] : []; // a low pane has no gauge
    assert.match(picture(cluster(), { omit }).text, words[index]);
    assert.doesNotMatch(picture(cluster(), { omit: [...omit, name] }).text, words[index]);
  }
  assert.doesNotMatch(picture(cluster(), { level: 'overview', omit: ['etcd'] }).text, /etcd/);
});

test('a Pod has its name, its status and its restarts in a low pane', () => {
  const { plan, text } = picture(cluster(), { omit: ['etcd', 'controllers', 'node-components', 'node-usage'] });
  assert.match(text, /web\|Running\|restarted 1×/);
  assert.deepEqual([plan.podStyle, plan.height], ['large', 270]);
});

test('a node whose Pods are all omitted does not claim to have none', () => {
  assert.match(picture(cluster(), { omit: ALL }).text, /no application Pods/);
  assert.match(picture(cluster({ pods: {} }), { omit: ALL }).text, /no Pods/);
});

test('what fails is not omitted', () => {
  const failures = {
    apiserver: /API server/,
    scheduler: /Scheduler/,
    'controller-manager': /Controller/,
    'kubelet/worker-1': /containerd/,
  };
  for (const [name, word] of Object.entries(failures)) {
    assert.match(picture(cluster({ broken: { [name]: 'stopped' } }), { omit: ALL }).text, word);
  }
  const state = cluster();
  assert.match(picture({ ...state, verdict: { ...state.verdict, together: 2 } }, { omit: ALL }).text, /etcd-0/);
  const pods = { 'kube-system/coredns': pod('worker-2', { word: 'Error', tone: 'bad' }) };
  assert.match(picture(cluster({ pods }), { omit: ALL }).text, /coredns/);
});

test('a highlighted subject is not omitted', () => {
  const subjects = {
    'member/etcd-1': /etcd-1/,
    'etcd/': /etcd/,
    'scheduler/': /Scheduler/,
    'controller/replicaset': /Controller/,
    'component/kubelet/worker-1': /kubelet/,
    'pod/kube-system/coredns': /coredns/,
  };
  for (const [subject, word] of Object.entries(subjects)) {
    const view = { omit: ALL, highlights: [subject], isPinned: (other) => other === subject };
    assert.match(picture(cluster(), view).text, word);
  }
});

test('every combination is readable in every width, and has only the links of its cards', () => {
  const state = cluster();
  for (let bits = 1; bits < 2 ** CONTROL.length; bits += 1) {
    const omit = CONTROL.filter((_, index) => bits & (2 ** index));
    for (const [width, level] of [
      [340, 'components'],
      [600, 'components'],
      [930, 'components'],
      [340, 'overview'],
    ]) {
      const { plan, found } = picture(state, { omit, level }, width);
      assert.deepEqual(collisions(found), [], `${omit} in ${width}`);
      for (const place of level === 'overview' ? [] : ['etcd', 'scheduler', 'controllers']) {
        assert.equal(Boolean(route(plan, 'apiserver', place)), !omit.includes(place) && !omit.includes('apiserver'));
      }
    }
  }
});

test('a highlighted kubelet brings back no other component of its node', () => {
  const { text } = picture(cluster(), { omit: ALL, isPinned: (subject) => subject.startsWith('component/kubelet/') });
  assert.match(text, /kubelet/);
  assert.doesNotMatch(text, /containerd|kube-proxy/);
});

test('omit also applies to the Cluster view of a step that opens another view', () => {
  assert.deepEqual(omittedAt('components', { omit: 'etcd', stepLevel: 'application' }), ['etcd']);
  assert.deepEqual(omittedAt('overview', { omit: 'etcd', stepLevel: 'overview' }), ['etcd']);
  assert.deepEqual(omittedAt('internals', { omit: 'etcd', stepLevel: 'application' }), []);
  assert.deepEqual(omittedAt('components', { omit: 'etcd', stepLevel: 'overview' }), []);
});
