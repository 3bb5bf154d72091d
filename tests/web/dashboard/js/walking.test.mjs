// Where a packet stands within a node: somewhere in its box, however little of it is drawn.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { layout } from '../../../../static/js/layout.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { route } from '../../../../static/js/ways.js';
import { pod, snapshot } from './pictures.mjs';

const PLACES = ['pod/worker-1/default/web', 'bridge/worker-1', 'rules/worker-1', 'proxy/worker-1', 'pod/worker-1/default/gone'];

for (const nodes of [1, 3, 12, 300]) {
  test(`a packet has a place in each of ${nodes} nodes`, () => {
    const state = fromSnapshot(snapshot({ nodes, pods: { 'default/web': pod('worker-1') } }), 0);
    const plan = layout(state, 954, 658);
    const { x, y, w, h } = plan.nodes.find(({ name }) => name === 'worker-1');
    for (const place of PLACES) {
      const curve = route(plan, place, place);
      assert.ok(curve.every(Number.isFinite), `${place}: ${curve}`);
      assert.ok(curve[0] >= x && curve[0] <= x + w && curve[1] >= y && curve[1] <= y + h, `${place}: ${curve}`);
    }
  });
}

test('who is on no node that is drawn has no way', () => {
  const plan = layout(fromSnapshot(snapshot({ nodes: 1 }), 0), 954, 658);
  assert.equal(route(plan, 'rules/elsewhere', 'rules/worker-1'), null);
});

test('rules are the kernel\'s: a packet that walks them is not drawn in kube-proxy', () => {
  const plan = layout(fromSnapshot(snapshot({ nodes: 3 }), 0), 954, 658);
  const [bridge, rules, proxy] = ['bridge', 'rules', 'proxy'].map((kind) => route(plan, `${kind}/worker-1`, `${kind}/worker-1`)[1]);
  assert.ok(rules === bridge && rules > proxy + 42);
});
