// Looking closer: where one is then, and that a link leads there again.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { REGIONS } from '../../../../static/js/draw/stage.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { MOVES, closer, fromTexts, layersToText, moved, next, switched, zoomToText } from '../../../../static/js/view.js';
import { drawAll } from './looking.mjs';
import { pod, snapshot } from './pictures.mjs';

const near = (a, b) => assert.ok(Math.abs(a - b) < 1e-9, `${a} is not ${b}`);
/** Where in the window, from 0 to 1, a point of the picture is seen. */
const seenAt = ({ x, zoom }, point) => (point - x) * zoom + 0.5;

test('the point below the pointer stays there', () => {
  const view = closer(WHOLE, 3, { x: 0.7, y: 0.4 });
  near(seenAt(view, 0.7), 0.7);
  near(seenAt(closer(view, 1.7, { x: 0.6, y: 0.4 }), 0.6), seenAt(view, 0.6));
});

test('one never looks past the edges, and never from farther than all of it', () => {
  assert.deepEqual(closer(WHOLE, 0.2, { x: 0, y: 0 }), WHOLE);
  assert.deepEqual(moved(WHOLE, 0.4, -3), WHOLE);
  assert.equal(moved({ ...WHOLE, zoom: 2 }, 9, 0).x, 0.75);
});

test('closer and farther again is where one was', () => assert.deepEqual(MOVES.out(MOVES.in(WHOLE)), WHOLE));

test('a link leads to the same look', () => {
  const view = switched({ ...WHOLE, zoom: 2.5, x: 0.43, y: 0.32 }, 'messages');
  assert.deepEqual(fromTexts(zoomToText(view), layersToText(view.layers)), view);
  assert.deepEqual([zoomToText(WHOLE), layersToText(WHOLE.layers)], [null, null]);
  for (const nonsense of ['', 'x', '2', '0.5,1,1', '-3,1,1', null]) assert.deepEqual(fromTexts(nonsense, 'nothing'), WHOLE);
});

test('something is always shown', () => {
  const { layers } = switched(switched(WHOLE, 'objects'), 'components');
  assert.deepEqual(layers, { objects: true, components: false, messages: true });
  assert.ok(fromTexts(null, 'objects,components').layers.components);
});

test('the tour goes through all rooms there are, and back', () => {
  const plan = layout(fromSnapshot(snapshot(), 0), 954, 628);
  const stops = [];
  for (let [stop, view] = next(WHOLE, 0, 1, plan); stop; [stop, view] = next(view, stop, 1, plan)) {
    assert.ok(view.zoom > 1);
    stops.push(stop);
  }
  assert.deepEqual(stops, [1, 2, 3, 4, 5, 6]);
  assert.equal(next(WHOLE, 1, -1, plan)[0], 0);
  assert.deepEqual(next(WHOLE, 0, 1, layout(fromSnapshot(snapshot(), 0), 954, 628, switched(WHOLE, 'components')))[0], 4);
});

test('who looks closer finds more in the same place', () => {
  const pods = Object.fromEntries(Array.from({ length: 4000 }, (_, i) => [`default/p-${i}`, pod(`worker-${(i % 400) + 1}`)]));
  const state = fromSnapshot(snapshot({ nodes: 400, pods }), 0);
  const far = layout(state, 954, 628);
  assert.ok(far.isFar && far.nodes.length === 400);
  const [node] = far.nodes.slice(205);
  const close = layout(state, 954, 628, { ...WHOLE, zoom: 10, x: (node.x + node.w / 2) / 954, y: (node.y + node.h / 2) / 628 });
  const same = close.nodes.find(({ name }) => name === node.name);
  assert.deepEqual([same.x, same.y, same.w], [node.x, node.y, node.w]);
  assert.equal(same.pods.length, 10);
  assert.ok(close.nodes.length < 60 && close.detail > 1);
});

test('a node that is a tile is one labeled button', () => {
  const pods = Object.fromEntries(Array.from({ length: 4000 }, (_, i) => [`default/p-${i}`, pod(`worker-${(i % 400) + 1}`)]));
  const state = fromSnapshot(snapshot({ nodes: 400, pods }), 0);
  const [, draw] = REGIONS.find(([name]) => name === 'nodes');
  const buttons = [];
  const rect = (key, x, y, w, h, rx, className, attributes) => buttons.push(attributes);
  const pen = { rect, path() {}, inside: () => pen, group: (key, attributes, paint) => paint(pen) };
  draw(pen, state, layout(state, 954, 628), { time: 0 });
  assert.equal(buttons.length, 400);
  assert.deepEqual([buttons[0].role, buttons[0]['data-inspect']], ['button', 'node/worker-1']);
  assert.match(buttons[0]['aria-label'], /^node worker-1, .*10 Pods/);
});

test('dense cards and zoomed nodes have a timer and a gauge, except during a question', () => {
  for (const [nodes, count, zoom, style] of [[6, 120, 1, 'dense'], [20, 500, 1.5, 'compact'], [20, 500, 8, 'small']]) {
    const pods = Object.fromEntries(Array.from({ length: count }, (_, i) => [`default/p-${i}`, pod(`worker-${(i % nodes) + 1}`)]));
    const state = fromSnapshot(snapshot({ nodes, pods }), 0);
    for (const name of state.machines) state.tables['leases.coordination.k8s.io'].set(`kube-node-lease/${name}`, { renewed: 999 });
    for (const isSecret of [false, true]) {
      const { plan, parts: [{ shapes }] } = drawAll({ ...state, isSecret }, [954, 608], { ...WHOLE, level: 'overview', zoom }, 1);
      if (!isSecret) assert.equal(plan.podStyle ?? plan.mode, style);
      for (const mark of ['mark-track', 'mark-ring']) assert.equal(shapes.filter(({ name }) => name === mark).length, isSecret ? 0 : plan.nodes.length);
    }
  }
});
