// What happens to many alike is told together, and counted truly.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addLine, counted, lines, shared, shorten, subjectOf } from '../../../../static/js/lines.js';

const LETTERS = 'bcdfghjklmnpqrstvwxz';
const nameOf = (i) => `web-7c9f8d5b4-${[i % 20, Math.floor(i / 20) % 20, 0, 1, 2].map((n) => LETTERS[n]).join('')}`;
const started = (s, name, more) => ({ k: 'event', s, at: 1, kind: 'Pod', namespace: 'default', name, reason: 'Started', gist: 'container started', say: 'pod: Started', ...more });

test('the count is of all that happened, however little is kept', () => {
  const [line] = lines(Array.from({ length: 390 }, (_, i) => started(i, nameOf(i))));
  assert.deepEqual(counted(line), ['×390', '']);
});

const counts = [
  ['several things count as things, not as what happened to them', [nameOf(1), nameOf(1), nameOf(2), nameOf(2)], ['×2', '']],
  ['what happened several times to one thing says so', [nameOf(1), nameOf(1), nameOf(1)], ['cbbcd', ' (3 times)']],
  ['once is not counted', [nameOf(1)], ['cbbcd', '']],
];
for (const [name, pods, expected] of counts) test(name, () => assert.deepEqual(counted(lines(pods.map((pod, s) => started(s, pod)))[0]), expected));

test('nodes are counted once each, however often they said it', () => {
  const ready = (s, name) => ({ k: 'event', s, at: 1, kind: 'Node', name, reason: 'NodeReady', gist: 'is ready', say: 'ready' });
  const [line] = lines([ready(1, 'worker-1'), ready(2, 'worker-2'), ready(3, 'worker-1')]);
  assert.deepEqual([line.about, ...counted(line)], ['worker', '×2', '']);
});

test('steps are counted, not told one by one', () => {
  const step = (s) => ({ k: 'clock', s, at: 5, stepped: true, say: 'the clock advanced one step' });
  assert.deepEqual(lines([step(1), step(2), step(3)]).map((line) => [line.text, ...counted(line)]), [['the clock advanced one step', '', ' (3 times)']]);
});

test('Events that were left out of a batch are told as a number', () => {
  const [line] = lines([{ k: 'dropped', s: 60, at: 1001, of: 'event', count: 560, say: '560 more Events' }]);
  assert.equal(line.text, '560 more Events');
});

test('adding a line changes none that was handed in', () => {
  const before = addLine([], started(1, nameOf(1)));
  const copy = structuredClone(before);
  addLine(before, started(2, nameOf(2)));
  assert.deepEqual(before, copy);
});

test('a sentence knows what it is about', () => {
  assert.equal(subjectOf({ k: 'raft.role', member: 'etcd-1' }), 'member/etcd-1');
  assert.equal(subjectOf({ k: 'fault', target: 'kubelet/worker-1' }), 'component/kubelet/worker-1');
  assert.equal(subjectOf({ k: 'event', kind: 'Pod', namespace: 'default', name: 'a' }), 'pod/default/a');
});

test('the like of several nodes is one line', () => {
  const ready = (name, s) => ({ k: 'event', s, at: 1, kind: 'Node', name, reason: 'NodeReady', gist: 'is ready', say: '' });
  const [line, ...rest] = lines([ready('worker-1', 1), ready('worker-2', 2), ready('worker-12', 3)]);
  assert.deepEqual([line.about, line.many, rest.length], ['worker', 3, 0]);
  assert.equal(shared('alpha', 'beta'), 'several');
});

test('what happens to many alike is one line with a count', () => {
  const told = lines([started(1, 'web-7c9f8d5b4-x2k4p'), started(2, 'web-7c9f8d5b4-zz2b4'), started(3, 'api-7c9f8d5b4-qqqqq')]);
  assert.deepEqual(told.map((line) => [line.about, line.many]), [['api', 1], ['web', 2]]);
});

test('what happens much later is a line of its own', () => assert.equal(lines([started(1, 'web-7c9f8d5b4-x2k4p'), started(2, 'web-7c9f8d5b4-zz2b4', { at: 60 })]).length, 2));

test('pods bound to several nodes name each node once', () => {
  const bound = (name, node, s) => ({ k: 'bound', s, at: 1, pod: `default/web-7c9f8d5b4-${name}`, node });
  const [line] = lines([bound('x2k4p', 'worker-1', 1), bound('zz2b4', 'worker-2', 2), bound('qqqqq', 'worker-1', 3)]);
  assert.deepEqual([line.many, line.tails], [3, ['worker-1', 'worker-2']]);
});

test('an Event another entry tells is left out', () => assert.equal(lines([{ ...started(1, 'a'), gist: '' }]).length, 0));
test('a long text is cut at its first sentence', () => assert.equal(shorten('It is so. And more.'), 'It is so'));

test('those left out of one batch after the other are one line', () => {
  const left = (s, count) => ({ k: 'dropped', s, at: 1001, of: 'event', count, say: `${count} more Events` });
  assert.deepEqual(lines([left(60, 48), left(70, 88)]).map((line) => line.text + counted(line).join('')), ['136 more Events; see the panels of their objects']);
});

test('the newest line about the clock says what the clock does now', () => {
  const entries = ['woke', 'suspended', 'woke', 'woke'].map((say, s) => ({ k: 'clock', s, at: 10, say }));
  assert.deepEqual(lines(entries).map(({ text, many }) => [text, many]), [['woke', 2], ['suspended', 1], ['woke', 1]]);
});
