// While you have a role, its card is in the control plane, and the rest of the cluster stays in sight.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as byHand from '../../../../static/js/by-hand/layout.js';
import { processStatus, PROCESSES } from '../../../../static/js/draw/control-plane.js';
import { beliefOf } from '../../../../static/js/draw/nodes.js';
import { REGIONS } from '../../../../static/js/draw/stage.js';
import { gapTone } from '../../../../static/js/gaps/words.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { nodeTimer } from '../../../../static/js/nodes/timers.js';
import { validParts } from '../../../../static/js/parts/names.js';
import { placeOfAuthor } from '../../../../static/js/places.js';
import { route } from '../../../../static/js/ways.js';
import { workloadRows } from '../../../../static/js/workloads/rows.js';
import { collisions, drawn } from './drawn.mjs';
import { columns, pod, snapshot } from './pictures.mjs';

const ALL_ROLES = ['replicaset', 'scheduler', 'endpoint-slice', 'node'];
// What is left of a window of 1366 × 650 for the diagram.
const PANES = { dashboard: [1010, 470], lab: [980, 550], narrowLab: [900, 550], challenge: [1336, 384] };
const SMALL_PANES = [
  [800, 550],
  [390, 440],
];
const WEB = { resource: 'deployments.apps', key: 'default/web', desired: 7, existing: 6, ready: 5, updated: 6 };
const PODS = Object.fromEntries([
  ...[1, 2, 3, 1, 2].map((node, index) => [`default/web-${index}`, pod(`worker-${node}`)]),
  ['default/waiting', pod('', { word: 'Pending', tone: 'wait' })],
]);

function cluster(roles, options = {}) {
  const broken = { ...(roles.includes('scheduler') && { scheduler: 'stopped' }), ...options.broken };
  const json = snapshot({ pods: PODS, ...options, broken });
  Object.assign(json.status, { manual_roles: roles, gaps: { workloads: [WEB], open: options.gaps ?? [] } });
  json.objects.services = columns({ 'default/web': { type: 'ClusterIP', ip: '10.96.0.9', ports: [80] } });
  return fromSnapshot(json, 0);
}

function picture(state, [width, height], view = {}) {
  const plan = layout(state, width, height, { ...WHOLE, level: 'components', byHand, ...view });
  const found = drawn((pen) => REGIONS.forEach(([, draw]) => draw(pen, state, plan, { time: 1000, hops: 0 })));
  return { plan, found, text: found.words.map(({ text }) => text).join('|') };
}

const overlap = (a, b) => a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
const cardsOf = (plan) => ['etcd', 'apiserver', 'scheduler', 'controllers', 'card'].filter((name) => plan[name]);

/** No card covers another, and no link from the API server crosses one. */
function assertApart(plan, name) {
  const cards = cardsOf(plan);
  for (const [index, one] of cards.entries()) {
    for (const other of cards.slice(index + 1))
      assert.ok(!overlap(plan[one], plan[other]), `${name}: ${one}, ${other}`);
  }
  for (const place of ['by-hand', 'controllers', 'scheduler', 'client', 'node/worker-1']) {
    const curve = route(plan, 'apiserver', place) ?? [];
    for (let i = 0; i + 7 < curve.length; i += 6) {
      const [xs, ys] = [0, 1].map((axis) => [curve[i + axis], curve[i + 6 + axis]].sort((a, b) => a - b));
      const segment = { x: xs[0] + 0.5, y: ys[0] + 0.5, w: xs[1] - xs[0] - 1, h: ys[1] - ys[0] - 1 };
      for (const card of cards)
        assert.ok(!overlap(segment, plan[card]), `${name}: the link to ${place} crosses ${card}`);
    }
  }
}

for (const [pane, size] of Object.entries(PANES)) {
  test(`the cluster fits around the card at each level: ${pane}`, () => {
    for (const roles of [ALL_ROLES, ['scheduler'], ['replicaset']]) {
      for (const level of ['overview', 'components', 'internals']) {
        const name = `${roles} at ${level}`;
        const { plan, found } = picture(cluster(roles), size, { level });
        assert.equal(plan.height, size[1], name);
        assert.ok(plan.card.w >= 480 && plan.card.h >= 170, name);
        assert.equal(plan.nodes.filter(({ usage }) => usage).length, 3, name);
        assert.equal(plan.services.cards.length, 1, name);
        assert.equal(plan.rows.shown[0].workload.desired, 7, name);
        assert.equal(Boolean(plan.scheduler), !roles.includes('scheduler'), name);
        assertApart(plan, name);
        const outside = /is in no room/; // the label of the Services
        assert.deepEqual(
          collisions(found).filter((problem) => !outside.test(problem)),
          [],
          name,
        );
      }
    }
  });
}

test('the card stays usable beside each open part', () => {
  const views = [{ part: 'node/worker-1' }, ...['etcd', 'apiserver', 'controllers'].map((name) => ({ open: [name] }))];
  for (const size of [PANES.dashboard, PANES.lab, PANES.narrowLab]) {
    for (const view of views) {
      const name = JSON.stringify([size, view]);
      const { plan } = picture(cluster(ALL_ROLES), size, view);
      assert.equal(plan.height, size[1], name);
      assert.ok(plan.card.w >= 400 && plan.card.h >= 170, name);
      assert.equal(plan.nodes.length, 3, name);
      assert.ok(view.part ? plan.partBox.h >= 190 : plan.open.includes(view.open[0]), name);
      assertApart(plan, name);
    }
  }
});

test('beside a lesson, the card keeps its width when a node opens, and the API server has room', () => {
  const omit = ['etcd-members'];
  const closed = picture(cluster(ALL_ROLES), PANES.narrowLab, { omit }).plan;
  const opened = picture(cluster(ALL_ROLES), PANES.narrowLab, { omit, part: 'node/worker-1' }).plan;
  assert.equal(opened.card.w, closed.card.w);
  assert.deepEqual(opened.apiserver, closed.apiserver);
  assert.ok(opened.controllers.h < 2 * opened.apiserver.h);
  assertApart(opened, 'an open node');
});

test('a lab can omit any card but the API server, and not the gauges of the scheduler', () => {
  const names = ['etcd-members', 'etcd', 'apiserver', 'scheduler', 'controllers', 'node-usage'];
  for (let set = 0; set < 2 ** names.length; set += 1) {
    const omit = names.filter((_, index) => set & (1 << index));
    for (const size of [PANES.lab, ...SMALL_PANES]) {
      const { plan, text } = picture(cluster(['scheduler']), size, { omit });
      assert.match(text, /API server/);
      assert.match(text, /CPUs/);
      assert.equal(Boolean(plan.etcd), !omit.includes('etcd'));
      assert.equal(Boolean(plan.controllers), !omit.includes('controllers'));
      assertApart(plan, `${omit} ${size}`);
    }
  }
});

test('a waiting Pod is either your work or drawn', () => {
  const waiting = ({ found }) => found.words.filter(({ text }) => text === 'waiting').length;
  assert.equal(waiting(picture(cluster(['scheduler']), PANES.lab)), 0);
  assert.equal(waiting(picture(cluster(['replicaset']), PANES.lab)), 1);
  for (const queue of ['', 'gated']) {
    const pods = { 'default/waiting': pod('', { word: 'Pending', tone: 'wait', queue }) };
    assert.equal(waiting(picture(cluster(['scheduler'], { pods }), PANES.lab)), 1);
  }
});

test('a loop that you have taken over is no failure, and its gaps are only in your card', () => {
  const gap = { kind: 'pods', loop: 'replicaset', component: 'controller-manager', text: 'wants 7, has 6' };
  Object.assign(gap, { resource: 'replicasets.apps', key: 'default/web-1', workload: 'deployments.apps/default/web' });
  const heldBy = (state) => ({ ...gap, held_by: { state, subject: 'controller/replicaset' } });
  const rowsWith = (state) => workloadRows(cluster(ALL_ROLES, { gaps: [heldBy(state)] }));
  assert.deepEqual([gapTone([heldBy('taken over')]), gapTone([heldBy('disabled')])], ['wait', 'bad']);
  assert.deepEqual([rowsWith('taken over').length, rowsWith('disabled').length], [1, 2]);
  assert.equal(processStatus(cluster(ALL_ROLES), PROCESSES[1]).tone, 'wait');
});

test('a node has no countdown while no node controller runs', () => {
  const timerWith = (loops) => {
    const state = cluster([], { broken: { 'node/worker-1': 'stopped' } });
    state.components.get('controller-manager').disabled_loops = loops;
    state.tables['leases.coordination.k8s.io'].set('kube-node-lease/worker-1', { renewed: 990 });
    return nodeTimer(state, 'worker-1', beliefOf(state, 'worker-1'));
  };
  assert.equal(timerWith(['replicaset']).tone, 'wait');
  assert.equal(timerWith(['node']), null);
});

test('only a request that was recorded as sent by hand starts at the card', () => {
  const state = cluster(ALL_ROLES);
  const { plan } = picture(state, PANES.dashboard);
  const startOf = (shown, client) => route(shown, placeOfAuthor({ actor: 'student', client }), 'apiserver').slice(0, 2);
  assert.equal(startOf(plan, 'by-hand')[0], plan.card.x);
  assert.equal(startOf(plan, 'kubectl')[1], plan.client.y + plan.client.h);
  const without = picture(state, PANES.dashboard, { byHand: undefined }).plan;
  assert.deepEqual(startOf(without, 'by-hand'), startOf(without, 'kubectl'));
});

test('the tab of a role combines with any other part', () => {
  const names = ['by-hand/node', 'etcd', 'node/worker-1', 'by-hand/scheduler', 'by-hand/'];
  assert.deepEqual(validParts(names), ['etcd', 'node/worker-1', 'by-hand/scheduler']);
});
