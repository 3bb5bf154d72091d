// Nothing moves while the user aims at the diagram, and a second press of a power button undoes the first.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PATIENCE, PowerPresses } from '../../../../static/js/cards/power-presses.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { layoutHead } from '../../../../static/js/layout/node-head.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { arrange, freeSide } from '../../../../static/js/panes/layout.js';
import { look } from './looking.mjs';
import { columns, node, pod, snapshot } from './pictures.mjs';

const PANES = [
  [1010, 518],
  [947, 588],
  [910, 302],
  [1500, 948],
];
const VIEW = { ...WHOLE, level: 'components' };
const LOST = { word: 'NotReady', since: 990, cordoned: true, pressed: ['MemoryPressure'] };
const range = (count) => [...Array(count).keys()];

/** The first `masters` nodes run the control plane. With `lost`, that node is off, and its Pods have replacements on the last. */
function cluster({ nodes, pods, masters = 0, lost = '' }) {
  const names = range(nodes).map((i) => (i < masters ? `control-plane-${i + 1}` : `worker-${i + 1 - masters}`));
  const workers = names.slice(masters);
  const homes = range(pods).map((i) => workers[i % workers.length]);
  const replacements = homes.filter((name) => name === lost).map(() => workers.at(-1));
  const rows = [...homes, ...replacements].map((name, i) => [
    `default/web-64fb494b58-x${1000 + i}`,
    pod(name, { owner: 'ReplicaSet/web-64fb494b58' }),
  ]);
  const broken = { [`node/${lost}`]: 'stopped' };
  const first = snapshot({ nodes, nameOf: (i) => names[i], pods: Object.fromEntries(rows), broken });
  first.objects.nodes = columns(Object.fromEntries(names.map((name) => [name, node(name === lost ? LOST : {})])));
  for (const machine of names.slice(0, masters))
    first.status.components.push({ name: `apiserver-${machine}`, kind: 'apiserver', state: 'running', machine });
  return fromSnapshot(first, 0);
}

/** The places of each node's box, power button and components. */
const placesOf = ({ nodes }) =>
  nodes.map(({ name, x, y, w, head, parts }) => [name, x, y, w, head.middle, parts.map(({ x, y, w }) => [x, y, w])]);

test('a kept grid stays in place when a node fails and recovers, and no word covers another', () => {
  let movesOtherwise = 0;
  for (const pane of PANES) {
    for (const [nodes, pods] of [1, 2, 3, 4, 6].flatMap((count) => [1, 2, 4].map((each) => [count, count * each]))) {
      const states = [cluster({ nodes, pods }), cluster({ nodes, pods, lost: 'worker-1' })];
      for (const [from, to] of [states, states.toReversed()]) {
        const before = layout(from, ...pane, VIEW);
        const view = { ...VIEW, keptGrid: before.grid };
        const name = `${nodes} nodes and ${pods} Pods in ${pane}`;
        assert.deepEqual(placesOf(layout(to, ...pane, view)), placesOf(before), name);
        assert.deepEqual(look(to, pane, view, 1), [], name);
        movesOtherwise += String(placesOf(layout(to, ...pane, VIEW))) !== String(placesOf(before));
      }
    }
  }
  assert.ok(movesOtherwise > 20);
});

test('a node that is powered off counts down beside its name, also without a kept grid', () => {
  const belief = { node: node(), labels: [], machine: 'stopped', cut: [], tone: 'ok', isBroken: true };
  const failed = { name: 'worker-2', belief, stopped: [], timer: { tone: 'wait' } };
  for (const width of [260, 285, 322]) {
    const { height, labels } = layoutHead(failed, width, 32);
    assert.deepEqual([height, labels[0].text.includes('{time}'), labels[1].text], [32, true, 'powered off']);
  }
});

test('a control plane node that fails comes into sight, and stays in its place when it recovers', () => {
  const healthy = cluster({ nodes: 6, masters: 3, pods: 30 });
  const failed = cluster({ nodes: 6, masters: 3, pods: 30, lost: 'control-plane-2' });
  const planOf = (state, before) => layout(state, ...PANES[0], { ...VIEW, keptGrid: before?.grid });
  assert.equal(planOf(healthy).nodes.length, 3);
  const during = planOf(failed, planOf(healthy));
  assert.ok(during.nodes.some(({ name }) => name === 'control-plane-2'));
  assert.deepEqual(placesOf(planOf(healthy, during)), placesOf(during));
});

test('a grid is not kept when the user unfolds a group or a node joins', () => {
  const state = cluster({ nodes: 6, masters: 3, pods: 30 });
  const keptGrid = layout(state, ...PANES[0], VIEW).grid;
  const changes = [
    [state, { ...VIEW, expanded: new Set(['control-plane']) }],
    [cluster({ nodes: 7, masters: 3, pods: 30 }), VIEW],
  ];
  for (const [next, view] of changes)
    assert.deepEqual(layout(next, ...PANES[0], { ...view, keptGrid }).nodes, layout(next, ...PANES[0], view).nodes);
});

test('a panel that is opened from the diagram shares a column, and leaves the diagram its box', () => {
  for (const open of ['lesson diagram', 'lesson diagram terminal', 'lesson diagram editor', 'diagram editor']) {
    for (const [width, height] of [...PANES.slice(-1), [1338, 598], [1252, 668], [1892, 1028]]) {
      const space = { width, height, keepsDiagram: open.includes('lesson'), sparesDiagram: true };
      const boxesOf = (names) => arrange({ open: names.split(' '), sizes: {} }, space).boxes;
      assert.deepEqual(boxesOf(`${open} inspector`).diagram, boxesOf(open).diagram, `${open} in ${width}`);
      assert.ok(boxesOf(`${open} inspector`).inspector);
    }
  }
});

test('a column of its own opens on the side that has neither the pointer nor a failure', () => {
  const sideOf = (...places) =>
    freeSide(
      { left: 0, right: 1000 },
      300,
      places.map((left) => ({ left, right: left + 50 })),
    );
  assert.deepEqual([sideOf(100, 650), sideOf(300, 651), sideOf(299, 651)], ['right', 'left', null]);
  const space = { width: 1000, height: 600, inspectorSide: 'left' };
  const { boxes, separators } = arrange({ open: ['diagram', 'inspector'], sizes: {} }, space);
  assert.deepEqual([boxes.inspector.left, boxes.diagram.left, boxes.diagram.right], [0, 300, 1000]);
  assert.deepEqual([separators[0].pane, separators[0].edge], ['inspector', 'right']);
});

test('presses alternate, however late the diagram draws their results', () => {
  for (const lag of [0, 1, 2, 5]) {
    const presses = new PowerPresses();
    const undrawn = [];
    let offered = 'kill';
    for (const index of range(8)) {
      const verb = presses.press('etcd-0', offered, index * 100);
      assert.equal(verb, index % 2 ? 'restart' : 'kill', `press ${index} with a lag of ${lag}`);
      undrawn.push(index % 2 ? 'kill' : 'restart');
      if (undrawn.length > lag) presses.drawn('etcd-0', (offered = undrawn.shift()));
    }
  }
});

test('a second press pauses what the first has resumed, and leaves other targets alone', () => {
  const presses = new PowerPresses();
  const verbs = ['etcd-0', 'etcd-1', 'etcd-0'].map((target) => presses.press(target, 'resume', 0));
  assert.deepEqual(verbs, ['resume', 'resume', 'pause']);
});

test('the button does what it says once the result is drawn, or if it never is', () => {
  const presses = new PowerPresses();
  presses.press('scheduler', 'kill', 0);
  presses.drawn('scheduler', 'restart');
  presses.drawn('scheduler', 'kill'); // the kubelet has restarted its static Pod
  assert.equal(presses.press('scheduler', 'kill', 1000), 'kill');
  assert.equal(presses.press('scheduler', 'kill', 1000 + PATIENCE), 'kill');
});
