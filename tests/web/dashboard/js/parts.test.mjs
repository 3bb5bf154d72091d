// Which parts of the diagram are open, and that messages reach them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toldRequests } from '../../../../static/js/draw/control.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { told } from '../../../../static/js/model/requests.js';
import { CONTROL_PARTS, validParts, workloadParts } from '../../../../static/js/parts/names.js';
import { along, route } from '../../../../static/js/ways.js';
import { drawAll, look } from './looking.mjs';
import { snapshot } from './pictures.mjs';

const healthy = fromSnapshot(snapshot(), 0);

test('every combination of open parts can be read, and has a path for every message', () => {
  for (let bits = 0; bits < 16; bits += 1) {
    const view = { ...WHOLE, level: 'components', open: CONTROL_PARTS.filter((_, i) => bits & (1 << i)) };
    for (const width of [390, 560, 760, 1010]) {
      assert.deepEqual(look(healthy, [width, 430], view), [], `${view.open} at ${width}`);
      const plan = layout(healthy, width, 430, view);
      for (const place of ['client', 'etcd-1', 'scheduler', 'controllers', 'node/worker-3', 'stage/validation'])
        assert.ok(route(plan, 'apiserver', place).every(Number.isFinite));
    }
  }
});

test('a refused request stays in view while others pass', () => {
  const refused = { s: 1, at: 999, actor: 'jane', code: 403, refused: 'authorization' };
  const others = Array.from({ length: 20 }, (_, i) => ({ s: i + 2, at: 1000, actor: 'system:node:a', code: 200 }));
  const state = [refused, ...others].reduce(
    (before, entry) => ({ ...before, ...told.request(before, entry) }),
    healthy,
  );
  assert.deepEqual(toldRequests(state, 1000, 1), [refused]);
  assert.deepEqual(toldRequests(state, 1030, 1), others.slice(-1));
});

test('a link opens only parts that exist', () =>
  assert.deepEqual(validParts(['node/a', 'etcd', 'node/b', 'node/../x', 'nonsense']), ['etcd', 'node/b']));

test('the link from the API server to a member stays clear of the logs', () => {
  for (const open of [['etcd'], CONTROL_PARTS]) {
    for (const size of [
      [390, 500],
      [660, 350],
      [990, 400],
      [1400, 900],
    ]) {
      const plan = layout(healthy, ...size, { ...WHOLE, level: 'components', open });
      const [{ left, right, top, bottom }] = plan.ring.taken;
      const curves = healthy.members.map(({ name }) => route(plan, 'apiserver', name));
      const points = curves.flatMap((curve) => Array.from({ length: 200 }, (_, i) => along(curve, i / 200)));
      assert.ok(!points.some(([x, y]) => x > left && x < right && y > top && y < bottom), `${open} in ${size}`);
    }
  }
});

test('the cluster fits around each open part in the pane of a lab', () => {
  const views = [...CONTROL_PARTS.map((name) => ({ open: [name] })), { part: 'node/worker-1' }];
  for (const view of views.map((each) => ({ ...WHOLE, level: 'components', ...each }))) {
    const plan = layout(healthy, 910, 268, view);
    assert.equal(plan.height, 268, view.part ?? view.open[0]);
    assert.ok(plan.nodes.length);
    assert.deepEqual(look(healthy, [910, 268], view), []);
  }
});

test('workloads that share a name have the kind in their label and part', () => {
  const table = (...names) => new Map(names.map((name) => [`default/${name}`, {}]));
  const tables = { 'deployments.apps': table('api', 'web'), 'jobs.batch': table('web') };
  const parts = workloadParts({ tables }).map(({ name, label }) => `${label}: ${validParts([name])}`);
  assert.deepEqual(parts, [
    'api: workload/default/api',
    'Deployment web: workload/default/deployment/web',
    'Job web: workload/default/job/web',
  ]);
});

test('Internals shows the usage of a node, and the Services that it has rules for', () => {
  const state = { ...healthy, uses: { 'worker-1': [0.42, 1] }, proxies: { 'worker-1': 7 } };
  for (const size of [
    [990, 444],
    [954, 628],
    [1500, 908],
  ]) {
    const texts = drawAll(state, size).parts[0].words.map(({ text }) => text);
    assert.ok(texts.includes('CPU 42%, RAM 100%, 7 Services'), `in ${size}`);
    assert.deepEqual(look(state, size), []);
  }
});
