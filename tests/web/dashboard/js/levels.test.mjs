// The three levels in every pane: what each one names, that no word is lost, and which messages it draws.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { summary } from '../../../../static/js/draw/control-plane.js';
import { drawShapes, hasSharedPaths, podAt } from '../../../../static/js/draw/crowd.js';
import { SMALLEST } from '../../../../static/js/draw/letters.js';
import { isEmpty } from '../../../../static/js/first-command.js';
import { onOneWire } from '../../../../static/js/flows.js';
import { tr } from '../../../../static/js/language.js';
import { WHOLE } from '../../../../static/js/layout.js';
import { replicaOf } from '../../../../static/js/layout/pod-groups.js';
import { initialLevel, levelFor } from '../../../../static/js/level.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { along, route } from '../../../../static/js/ways.js';
import { worded } from '../../../../static/js/words.js';
import { collisions } from './drawn.mjs';
import { LOOPS, drawAll, planFor } from './looking.mjs';
import { columns, node, pod, snapshot } from './pictures.mjs';

const LEVELS = ['overview', 'components', 'internals'];
const at = (level) => ({ ...WHOLE, level });

/** [width, height] of the drawing, and the height of the window in projector mode. */
const PANES = [
  [924, 628], [880, 348], [560, 368], [560, 668], [700, 628], [390, 560], [320, 400], [1500, 900],
  [1280, 535, 800], [800, 535, 800], [1920, 735, 1080],
];
const PHASES = [['Running', 'ok'], ['ImagePullBackOff', 'bad'], ['ContainerCreating', 'make'], ['Terminating', 'gone']];

/** A cluster whose second node is lost and whose second member is stopped. */
function cluster({ nodes = 3, members = 3, pods = 6, app = 'web', waiting = 0, ...more } = {}) {
  const rows = Array.from({ length: pods + waiting }, (_, i) => {
    const [word, tone] = i < pods ? PHASES[i % PHASES.length] : ['Pending', 'wait'];
    const place = i < pods ? pod(`worker-${(i % nodes) + 1}`) : pod('', { queue: 'unschedulable' });
    return [`default/${app}-64fb494b58-x${String(i).padStart(3, 'b')}p`, { ...place, word, tone, owner: `ReplicaSet/${app}-64fb494b58` }];
  });
  const first = snapshot({ nodes, members, pods: Object.fromEntries(rows), broken: { 'node/worker-2': 'stopped' }, ...more });
  first.loops = LOOPS;
  first.objects.nodes = columns(Object.fromEntries(Array.from({ length: nodes }, (_, i) => [`worker-${i + 1}`, node(i === 1 ? { word: 'NotReady', since: 10 } : {})])));
  first.objects.services = columns({ 'default/kubernetes': { ip: '10.96.0.1', ports: [443] }, [`default/${app}`]: { ip: '10.96.130.12', ports: [80] } });
  if (members > 1) first.status.etcd.members[1].state = 'stopped';
  return fromSnapshot(first, 0);
}

const SMALL = [{}, { members: 5, nodes: 1, pods: 2 }, { members: 7, nodes: 4, pods: 16, waiting: 3 }, { members: 1, nodes: 2, app: 'redis-follower' }, { nodes: 6, pods: 20 }];

for (const level of LEVELS) {
  test(`${level} keeps every word of a small cluster in every pane`, () => {
    for (const [options, pane] of SMALL.flatMap((one) => PANES.map((size) => [one, size]))) {
      const state = cluster(options);
      const { plan, parts } = drawAll(state, pane, at(level));
      const folded = plan.nodes.flatMap(({ pods }) => pods).flatMap(({ isGroup, keys }) => (isGroup ? keys : []));
      const words = parts.flatMap((part) => part.words);
      const where = `${JSON.stringify(options)} in ${pane}`;
      const textOf = (subject) => words.filter((one) => one.subject === subject).map(({ text }) => text).join('');
      const has = (subject, text) => assert.ok(textOf(subject).toLowerCase().includes(text.toLowerCase()), `${subject} reads “${textOf(subject)}”, ${where}`);
      assert.deepEqual(parts.flatMap(collisions), [], where);
      assert.deepEqual(words.map(({ text }) => text).filter((text) => text.includes('…')), [], where);
      for (const { name } of state.members) has(`member/${name}`, name);
      if (plan.groups) {
        assert.equal(level, 'internals');
        for (const text of ['worker-2', 'NotReady', tr('powered off')]) if (state.tables.nodes.size > 1) has('node/worker-2', text);
        const named = plan.groups.flatMap(({ chips }) => chips).flatMap(({ subject, contains = [subject] }) => contains);
        const failing = [...state.tables.pods].filter(([, one]) => one.word !== 'Running' || one.node === 'worker-2');
        assert.deepEqual(failing.filter(([key]) => !named.includes(`pod/${key}`)), [], where);
        continue;
      }
      for (const [name, { word }] of state.tables.nodes) {
        for (const text of [name, word]) has(`node/${name}`, text);
        if (level === 'overview') assert.equal(textOf(`component/kubelet/${name}`), '');
        else has(`component/kubelet/${name}`, 'kubelet');
      }
      for (const [key, { node: name, word }] of state.tables.pods) {
        if (level === 'components' && state.placed.get('')?.indexOf(key) > 0) continue; // see control-plane.test.mjs
        if (folded.includes(key)) continue; // see folding.test.mjs
        has(`pod/${key}`, key.slice(-5));
        if (name !== 'worker-2' && word !== 'Running') has(`pod/${key}`, word);
      }
      if (level !== 'internals' && state.members.length > 1) has('member/etcd-1', worded('stopped'));
    }
  });

  test(`${level} gives every node a wire, which crosses no other node`, () => {
    for (const pane of PANES) {
      const { plan } = planFor(cluster({ nodes: 4 }), pane, at(level));
      assert.ok(plan.isWired);
      const isInside = ([x, y], box, margin) => x > box.x - margin && x < box.x + box.w + margin && y > box.y - margin && y < box.y + box.h + margin;
      for (const one of plan.nodes) {
        const points = Array.from({ length: 101 }, (_, i) => along(route(plan, 'apiserver', `node/${one.name}`), i / 100));
        assert.ok(isInside(points.at(-1), one, 1), `${one.name} in ${pane}`);
        assert.ok(!points.some((point) => plan.nodes.some((other) => isInside(point, other, -1))), `${one.name} in ${pane}`);
        assert.ok(isInside(along(route(plan, `node/${one.name}`, 'apiserver'), 0), one, 1));
      }
    }
  });

  test(`${level} holds 20, 100 and 1,000 nodes`, () => {
    for (const [nodes, pods] of [[20, 500], [100, 1000], [1000, 3000]]) {
      const state = cluster({ nodes, pods });
      const { plan, parts } = drawAll(state, PANES[0], at(level));
      assert.equal(plan.nodes.length, nodes);
      assert.equal(plan.height, PANES[0][1], `${nodes} nodes do not scroll`);
      assert.deepEqual(parts.flatMap(collisions), []);
      if (nodes === 20) assert.ok(parts[0].words.some(({ text }) => text.startsWith('NotReady')));
    }
  });
}

test('Overview and Components fit a projector and a low pane without scrolling or smaller letters', () => {
  for (const level of ['overview', 'components']) {
    for (const options of [{ pods: 8 }, { members: 5, nodes: 1, pods: 2 }]) {
      for (const pane of [[880, 348], [1280, 535, 800], [1920, 735, 1080]]) {
        const { plan, zoom } = planFor(cluster(options), pane, at(level));
        assert.equal(plan.height, Math.round(pane[1] / zoom), `${level} ${JSON.stringify(options)} in ${pane}`);
        assert.ok(zoom * SMALLEST >= Math.max(SMALLEST, 0.022 * (pane[2] ?? 0)) - 0.01);
      }
    }
  }
});

test('a level draws only the messages between things that it shows', () => {
  const messages = [
    ['client', 'apiserver'], ['apiserver', 'node/worker-1'], ['bridge/worker-1', 'bridge/worker-2'],
    ['apiserver', 'etcd-0'], ['etcd-0', 'etcd-2'], ['scheduler', 'apiserver'], ['apiserver', 'controllers'], ['apiserver', 'stage/validation'],
  ];
  const drawn = (level) => messages.filter(([from, to]) => route(planFor(cluster(), PANES[0], at(level)).plan, from, to)?.every(Number.isFinite));
  assert.deepEqual(LEVELS.map(drawn), [messages.slice(0, 3), messages, messages]);
});

test('the control plane at Overview names its worst problem, and says nothing about what a lab hides', () => {
  const line = (state) => summary(state).notes[0];
  assert.equal(summary(cluster()).tone, 'mute');
  assert.equal(line(cluster({ broken: { scheduler: 'stopped' } })), 'Scheduler: stopped');
  assert.equal(line({ ...cluster({ broken: { scheduler: 'stopped' } }), quorum: false }), 'no quorum: writes hang');
  assert.equal(line({ ...cluster({ broken: { apiserver: 'paused' } }), quorum: false }), 'API server: paused');
  const hidden = cluster();
  hidden.components.get('scheduler').fog = 'hidden until you diagnose the fault';
  assert.equal(line(hidden), 'some components are hidden');
});

test('a crowd has one square for each Pod, and the pointer finds the Pod of a square', () => {
  const state = cluster({ nodes: 20, pods: 500 });
  for (const view of [...LEVELS.map(at), { ...at('internals'), zoom: 1.3, x: 0.6 }]) {
    const { plan } = planFor(state, PANES[0], view);
    assert.ok(hasSharedPaths(state, plan));
    const places = plan.nodes.flatMap(({ pods }) => pods);
    const paths = {};
    const pen = { path: (key, d, name, more) => { paths[more?.['data-pod-state'] ?? 'cross'] = d.split('M').length - 1; } };
    drawShapes(pen, places.map((place) => ({ ...place, r: 4 })), places.map(({ key }) => replicaOf(state, key)));
    assert.deepEqual(paths, { ready: 125, failed: 125, cross: 125, starting: 125, ended: 125 });
    for (const { key, x, y, w } of places) assert.equal(podAt(plan, { x: (x + w / 2) / plan.detail, y: (y + w / 2) / plan.detail }).key, key);
    assert.equal(podAt(plan, plan.nodes[0]), undefined);
  }
});

test('nodes that share a wire share its rate', () => {
  const store = { kind: 'store', from: 'apiserver', to: 'etcd-0', count: 9 };
  const flows = [{ from: 'node/worker-1', to: 'apiserver', count: 2 }, store, { from: 'apiserver', to: 'nodes', count: 5 }];
  assert.deepEqual(onOneWire(flows), [store, { kind: 'ask', from: 'apiserver', to: 'nodes', count: 7 }]);
});

test('only a cluster without Pods and workloads is empty', () => {
  const empty = cluster({ pods: 0 });
  const scaledToZero = { ...empty, tables: { ...empty.tables, 'deployments.apps': new Map([['default/web', { want: 0 }]]) } };
  assert.deepEqual([empty, scaledToZero, cluster()].map(isEmpty), [true, false, false]);
});

const OPENINGS = [
  // the query, what the browser remembers, whether the page is a lab or a demo, the level
  ['', null, false, 'components'],
  ['', 'overview', false, 'overview'],
  ['level=objects', 'components', true, 'application'],
  ['', 'objects', false, 'application'],
  ['level=nonsense', 'nonsense', false, 'components'],
  ['hide=messages', 'overview', false, 'internals'],
  ['zoom=2,400,400', null, false, 'internals'],
  ['zoom=2,400,400&level=overview', null, false, 'overview'],
  ['', 'overview', true, 'internals'],
];
test('a page opens at the level of its link, its lab or its visitor', () => {
  for (const [query, remembered, isScripted, level] of OPENINGS) assert.equal(initialLevel(new URLSearchParams(query), remembered, isScripted), level, query);
});

test('the level objects shows highlighted components in the Cluster view', () => {
  for (const subject of ['member/etcd-1', 'scheduler/', 'node/*', 'component/kubelet/*'])
    assert.equal(levelFor('objects', ['pod/default/web', subject]), 'components');
  assert.equal(levelFor('objects', ['pod/default/web']), 'objects');
  assert.equal(levelFor('application', ['node/*']), 'application');
});

test('the control plane names a disabled controller even while it has no work', () => {
  const faults = ['replicaset', 'job'].map((loop) => ({ kind: 'disabled', target: `controller/${loop}`, peer: '' }));
  const { notes, tone } = summary({ ...cluster(), faults });
  assert.deepEqual([notes[0], tone], ['ReplicaSet controller disabled (+1)', 'bad']);
});
