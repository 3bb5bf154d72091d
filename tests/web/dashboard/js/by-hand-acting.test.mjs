// The pure parts of acting on the card: targets, the ghost Pod, the order of items, and when the card is requested.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawGhostGauge, freePlace, ghostGauge } from '../../../../static/js/by-hand/ghost.js';
import { heldOrder } from '../../../../static/js/by-hand/held-order.js';
import * as byHand from '../../../../static/js/by-hand/layout.js';
import { isOutdated, isRelevant, roleToShow } from '../../../../static/js/by-hand/relevance.js';
import { boxOf, targetAt } from '../../../../static/js/by-hand/targets.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { columns, pod, snapshot } from './pictures.mjs';

const GIB = 2 ** 30;
const NODES = ['node/worker-1', 'node/worker-2', 'node/worker-3'];

const json = snapshot({ pods: { 'default/db': pod('worker-2', { cpu: 2500, mem: GIB }), 'default/new': pod('') } });
json.status.manual_roles = ['scheduler'];
json.objects.services = columns({ 'default/web': { type: 'ClusterIP', ip: '10.96.0.9', ports: [80] } });
const state = fromSnapshot(json, 0);
const planOf = (view, height = 550) => layout(state, 980, height, { ...WHOLE, level: 'components', byHand, ...view });
const centerOf = ({ x, y, w, h }) => ({ x: x + w / 2, y: y + h / 2 });

const previewOf = (cpu, memory, more = {}) => ({
  gauges: [
    { resource: 'cpu', requested: 2500, added: cpu, allocatable: 4000, ...more },
    { resource: 'memory', requested: GIB, added: memory, allocatable: 8 * GIB },
  ],
  shortage: cpu > 1500 ? '0.5 CPUs too few' : '',
});

/** Returns the rectangles and texts of a node's ghost gauge, by their keys. */
function drawnGauge(preview) {
  const shapes = {};
  const pen = {
    rect: (key, x, y, w) => (shapes[key] = { x, w, end: x + w }),
    text: (key, x, y, text) => (shapes[key] = text),
  };
  drawGhostGauge(pen, boxOf(planOf(), NODES[1]), ghostGauge(state, 'worker-2', preview));
  return shapes;
}

test('a drop finds a node, a Service or a Pod, but only among the possible targets', () => {
  const plan = planOf();
  for (const subject of [NODES[1], 'service/default/web', 'pod/default/db']) {
    const point = centerOf(boxOf(plan, subject));
    assert.equal(targetAt(plan, [NODES[0], subject], point), subject);
    assert.equal(targetAt(plan, [NODES[0], 'node/gone'], point), undefined);
  }
  assert.equal(targetAt(plan, NODES, centerOf(plan.card)), undefined);
});

test('an open node is a target, and so is the chip of each other one', () => {
  const plan = planOf({ part: NODES[2] });
  assert.equal(targetAt(plan, NODES, centerOf(plan.partBox)), NODES[2]);
  assert.equal(targetAt(plan, NODES, centerOf(boxOf(plan, NODES[0]))), NODES[0]);
});

test('the gauge shows the part of a request that does not fit', () => {
  const { track, added, excess, text } = drawnGauge(previewOf(2000, GIB));
  assert.match(text, /0\.5 CPUs too few/);
  assert.ok(Math.abs(excess.x - track.end) < 0.01);
  assert.ok(Math.abs(excess.w / added.w - 0.5 / 2) < 0.01);
  assert.equal(drawnGauge(previewOf(1500, GIB)).excess, undefined);
});

test('the gauge is that of the resource that would be scarcest', () => {
  assert.equal(ghostGauge(state, 'worker-2', previewOf(100, 7 * GIB)).unit, 'GiB');
  assert.equal(ghostGauge(state, 'worker-2', previewOf(0, 0)).unit, 'CPUs');
  assert.equal(ghostGauge(state, 'worker-2', { gauges: [] }), null);
});

test('the gauge has what the server counts, also while the diagram is behind', () => {
  for (const requested of [1000, 2500, 3000]) {
    const { segments } = ghostGauge(state, 'worker-2', previewOf(500, 0, { requested }));
    const sum = segments.reduce((total, { value }) => total + value, 0);
    assert.equal(sum, requested / 1000);
  }
});

test('the ghost Pod is inside its node, and covers no other Pod', () => {
  for (const height of [384, 550]) {
    const node = boxOf(planOf({}, height), NODES[1]);
    const { x, y, r } = freePlace(node);
    const [{ shapes, ...other }] = node.pods;
    assert.ok(x + r < node.x + node.w && y - r >= node.top && y + r < node.y + node.h);
    assert.ok(Math.hypot(other.x + shapes[0].x - x, other.y + shapes[0].y - y) > r + shapes[0].r);
  }
});

test('the item under the pointer keeps its place', () => {
  const cases = [
    ['abc', 'bc', 1, 'abc', 'an earlier item leaves an empty place'],
    ['abc', 'bcd', 1, 'dbc', 'a new item takes it'],
    ['abcde', 'bcde', 1, 'dbce', 'or one that was out of sight'],
    ['abc', 'bcd', 0, 'abcd', 'but not under the pointer'],
    ['abc', 'cba', 1, 'abc', 'another order waits'],
    ['abc', 'ac', 0, 'ac', 'later items close up'],
    ['ab', 'a', 0, 'ab', 'it does not grow to fill the card'],
    ['a', 'ba', 0, 'a', 'an only item does not shrink'],
    ['a', 'b', 0, 'b', 'and does not hide new work when it is done'],
  ];
  for (const [shown, next, pointed, expected, claim] of cases)
    assert.equal(heldOrder([...shown], [...next], pointed, 3).join(''), expected, claim);
});

test('heartbeats do not refresh the card', () => {
  const lease = ['leases.coordination.k8s.io', 'kube-node-lease/worker-1'];
  assert.equal(isRelevant({ objects: [lease], status: { etcd: {} } }), false);
  assert.equal(isRelevant({ objects: [lease, ['pods', 'default/new']] }), true);
  assert.equal(isRelevant({ status: { gaps: {} } }), true);
  assert.deepEqual(
    [isOutdated(['scheduler'], 60), isOutdated(['node'], 0), isOutdated(['node'], 2)],
    [false, false, true],
  );
});

test('the card shows the chosen role, or else the new one, or else the same', () => {
  const roles = ['replicaset', 'scheduler', 'node'];
  const before = ['replicaset', 'scheduler'];
  assert.equal(roleToShow(roles, { chosen: 'scheduler', shown: 'replicaset', before }), 'scheduler');
  assert.equal(roleToShow(roles, { chosen: 'endpoint-slice', shown: 'scheduler', before }), 'node');
  assert.equal(roleToShow(roles, { chosen: '', shown: 'scheduler', before: roles }), 'scheduler');
  assert.equal(roleToShow(['node'], { chosen: '', shown: 'scheduler', before: roles }), 'node');
  assert.equal(roleToShow([], { chosen: 'node', shown: 'node', before: roles }), '');
});
