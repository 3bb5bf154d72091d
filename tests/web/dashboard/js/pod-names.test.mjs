// The Pods that a step points at have their names, in both views.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { layOut } from '../../../../static/js/application/layout.js';
import { cardSize } from '../../../../static/js/application/measure.js';
import { withPodNames } from '../../../../static/js/application/pod-names.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { pod, snapshot } from './pictures.mjs';

const REPLICAS = ['web-9c98d9b6-ngn5l', 'web-9c98d9b6-x2k9d', 'web-9c98d9b6-jpqb8'];

function stack(names, more) {
  const subjects = names.map((name) => `pod/default/${name}`);
  const pods = subjects.map((subject) => ({ subject, workload: 'web', state: 'ready' }));
  const card = { id: 'stack', kind: 'Pods', name: 'web', status: '', tone: '', group: '', rows: [], subjects, pods };
  return { cards: [{ ...card, ...more }], edges: [], groups: [] };
}

const namesOf = (content, highlight) => withPodNames(content, highlight).cards[0].podNames;

test('a stack that is focused or highlighted lists its Pods', () => {
  assert.deepEqual(namesOf(stack(REPLICAS, { is_subject: true }), []), ['ngn5l', 'x2k9d', 'jpqb8']);
  assert.deepEqual(namesOf(stack(['web-0', 'web-1']), ['pod/default/web-*#image']), ['web-0', 'web-1']);
  assert.equal(namesOf(stack(REPLICAS), ['pod/default/db-*']), undefined);
});

test('the names get their room, and stay in a pane that is too low', () => {
  const plain = stack(REPLICAS, { is_subject: true });
  const [{ card, height }] = layOut(withPodNames(plain, []), { width: 900, height: 50 }).cards;
  assert.equal(card.podNames.length, 3);
  assert.ok(height >= cardSize(plain.cards[0]).height + 20);
});

test('a low Cluster view scrolls before it folds highlighted Pods into a count', () => {
  const names = Array.from({ length: 12 }, (_, index) => `default/web-9c98d9b6-aaa${10 + index}`);
  const pods = Object.fromEntries(names.map((name) => [name, pod('worker-1', { owner: 'ReplicaSet/web-9c98d9b6' })]));
  const view = {
    ...WHOLE,
    level: 'components',
    highlights: ['pod/*'],
    isPinned: (subject) => subject.startsWith('pod/'),
  };
  const plan = layout(fromSnapshot(snapshot({ pods }), 0), 930, 240, { ...view, hasFocus: true });
  assert.deepEqual(
    plan.nodes[0].pods.map(({ key }) => key),
    names,
  );
});
