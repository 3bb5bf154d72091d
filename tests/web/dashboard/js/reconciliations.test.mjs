// The lanes, the labels and the tree of a reconciliation, in many panes and clusters.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { actorBoxes, idleLinks, layoutMessages, layoutTree } from '../../../../static/js/reconciliations/layout.js';
import { snapshot } from './pictures.mjs';

const PANES = [
  [700, 220],
  [1010, 456],
  [1366, 456],
  [1500, 800],
];

/** A Deployment with ten Pods. The last one was written. */
const rows = Array.from({ length: 11 }, (_, index) => ({
  subject: `object/${index}`,
  depth: Math.min(index, 1),
  rank: index === 10 ? 1 : index && index + 1,
  is_written: index === 10,
  fields: index === 10 ? ['Ready: False → True'] : [],
}));

function reconciliationAt(place) {
  const kinds = place === 'client' ? ['write', 'stored'] : ['watch', 'write', 'stored'];
  return {
    place,
    actors: [place.replace('node/', 'component/kubelet/')],
    messages: kinds.map((kind) => ({ kind, text: kind })),
    written: [],
    stored: { workload: 'deployments.apps/default/web', rows, total: 40 },
  };
}

const overlap = (a, b) => a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;

/** The segments of a line, as boxes without thickness. */
const segmentsOf = (points) =>
  points.slice(1).map(([x, y], index) => {
    const [fromX, fromY] = points[index];
    return { x: Math.min(x, fromX), y: Math.min(y, fromY), w: Math.abs(x - fromX), h: Math.abs(y - fromY) };
  });

for (const nodes of [1, 3, 12, 200]) {
  test(`lines and labels have their own room with ${nodes} nodes`, () => {
    const state = fromSnapshot(snapshot({ nodes }), 0);
    for (const pane of PANES) {
      for (const place of ['client', 'controllers', 'scheduler', 'node/worker-1', `node/worker-${nodes}`]) {
        const reconciliation = reconciliationAt(place);
        const plan = layout(state, ...pane, { ...WHOLE, reconciliation });
        const messages = layoutMessages(plan, reconciliation);
        const lines = [...messages.map(({ points }) => points), ...idleLinks(plan, reconciliation)].flatMap(segmentsOf);
        const cards = [plan.apiserver, plan.controllers, plan.scheduler, plan.client];
        const where = `${place} in ${pane}`;
        assert.ok(
          lines.every(({ w, h }) => w === 0 || h === 0),
          where,
        );
        assert.equal(actorBoxes(plan, reconciliation).length, 1, where);
        assert.deepEqual(
          lines.filter((line) => cards.some((card) => overlap(line, card))),
          [],
          where,
        );
        for (const { label } of messages) {
          assert.deepEqual(
            [...lines, ...cards, plan.etcd].filter((other) => overlap(label, other)),
            [],
            where,
          );
        }
      }
    }
  });
}

test('a tree that does not fit keeps the written object and its owner, and counts the rest', () => {
  const card = { x: 0, y: 0, w: 300, h: 184 };
  const tree = layoutTree(reconciliationAt('client').stored, card);
  assert.deepEqual(
    tree.rows.map(({ subject }) => subject),
    ['object/0', 'object/1', 'object/2', 'object/10'],
  );
  assert.equal(tree.more, 36);
  assert.ok(tree.bottom < card.h);
});

test('a message to a node takes no detour', () => {
  const state = fromSnapshot(snapshot({ nodes: 3 }), 0);
  for (const place of ['node/worker-1', 'node/worker-2', 'node/worker-3']) {
    const reconciliation = reconciliationAt(place);
    const plan = layout(state, 1010, 456, { ...WHOLE, reconciliation });
    for (const { points } of layoutMessages(plan, reconciliation)) {
      const sideways = segmentsOf(points).reduce((sum, { w }) => sum + w, 0);
      assert.equal(Math.round(sideways), Math.round(Math.abs(points[0][0] - points.at(-1)[0])), place);
    }
  }
});

test('a reconciliation omits what a lab omits on the nodes, except the components of an actor', () => {
  const state = fromSnapshot(snapshot({ nodes: 3 }), 0);
  const omit = ['etcd', 'scheduler', 'node-components', 'node-usage', 'system-pods'];
  const planAt = (place) => layout(state, 1010, 600, { ...WHOLE, omit, reconciliation: reconciliationAt(place) });
  assert.deepEqual([...planAt('controllers').omitted], ['node-components', 'node-usage', 'system-pods']);
  assert.deepEqual(planAt('controllers').nodes[0].parts, []);
  assert.deepEqual([...planAt('node/worker-1').omitted], ['node-usage', 'system-pods']);
  assert.equal(planAt('node/worker-1').nodes[0].parts.length, 3);
});
