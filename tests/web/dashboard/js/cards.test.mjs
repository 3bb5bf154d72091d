// What the Cluster view writes on its cards and open parts, and what a focus leaves out.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { stripsOf } from '../../../../static/js/layout/strips.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { LOOPS, drawAll } from './looking.mjs';
import { columns, snapshot } from './pictures.mjs';

function wordsOf(view, options) {
  const first = { ...snapshot(options), loops: LOOPS };
  const external = { type: 'ExternalName' };
  first.objects.services = columns({
    'default/db': external,
    'default/mail': external,
    'default/web': { type: 'ClusterIP' },
  });
  return drawAll(fromSnapshot(first, 0), [930, 270], { ...WHOLE, level: 'components', ...view }).parts[1].words;
}

test('the open controller manager names its controllers, a highlighted one too, and counts the rest', () => {
  const words = wordsOf({ level: 'internals', isPinned: (subject) => subject === 'controller/token-cleaner' });
  const names = words.filter(({ subject }) => subject?.startsWith('controller/')).map(({ text }) => text);
  assert.ok(names.includes('replicaset') && names.includes('token-cleaner'), String(names));
  assert.ok(words.some(({ text }) => text === `+${Object.values(LOOPS).flat().length - names.length}`));
});

test('a focus keeps its subjects and what fails', () => {
  const services = (view) =>
    wordsOf(view)
      .filter(({ subject, text }) => subject === `service/default/${text}`)
      .map(({ text }) => text);
  assert.deepEqual(services({}), ['db', 'mail', 'web']);
  assert.deepEqual(services({ hasSubjects: true }), ['db', 'mail', 'web']);
  assert.deepEqual(services({ hasFocus: true, isPinned: (subject) => subject === 'service/default/db' }), [
    'db',
    'web',
  ]);
});

test('the open etcd names a member with a slow disk', () => {
  const words = wordsOf({ open: ['etcd'] }, { faults: [{ kind: 'slow-disk', target: 'etcd-1', peer: '' }] });
  assert.ok(words.some(({ text }) => text === 'etcd-1: slow disk'));
});

test('the open etcd takes the height of a cluster without nodes', () => {
  const state = fromSnapshot(snapshot({ nodes: 0 }), 0);
  const { etcd, groups } = layout(state, 1000, 500, { ...WHOLE, level: 'components', open: ['etcd'] });
  assert.ok(etcd.h > 350, String(etcd.h));
  assert.ok(groups.every(({ chips }) => chips.length));
});

test("a workload counts a rollout's extra Pod", () => {
  const first = snapshot();
  first.objects['deployments.apps'] = columns({ 'default/web': { want: 2, have: 3, ready: 2 } });
  const { cards } = stripsOf(fromSnapshot(first, 0), { level: 'internals' }).find(({ kind }) => kind === 'Deployment');
  assert.equal(cards[0].note, '2 of 3 ready');
});

test('each Service has an icon, also without requests', () => {
  const first = snapshot();
  first.objects.services = columns({ 'default/db': { type: 'ClusterIP' }, 'default/web': { type: 'ClusterIP' } });
  const [{ cards }] = stripsOf(fromSnapshot(first, 0), {});
  assert.equal(cards.filter(({ icon }) => icon).length, 2);
});
