// Numbers, times and names as people read them, and where things of the keyboard are.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { nearest } from '../../../../static/js/keys.js';
import { moment } from '../../../../static/js/story.js';
import { nameOf, shortPodName } from '../../../../static/js/model/replicas.js';
import { ticks } from '../../../../static/js/timebar.js';
import { clock, letter, podName, span } from '../../../../static/js/words.js';

test('arrows go to the nearest thing in their direction', () => {
  const spots = [{ x: 10, y: 0, name: 'right' }, { x: 0, y: 10, name: 'below' }, { x: 50, y: 2, name: 'far' }];
  assert.equal(nearest({ x: 0, y: 0 }, spots, [1, 0]).name, 'right');
  assert.equal(nearest({ x: 0, y: 0 }, spots, [0, 1]).name, 'below');
  assert.equal(nearest({ x: 0, y: 0 }, spots, [0, -1]), null);
});

test('a span is said as in panels', () => {
  for (const [seconds, words] of JSON.parse(readFileSync('tests/web/dashboard/spans.json'))) assert.equal(span(seconds), words);
});

test('words', () => {
  assert.equal(clock(252.38), '00:04:12.3');
  assert.deepEqual([252.38, 4509.8, 36000].map(moment), ['04:12.3', '1:15:09', '10:00:00']);
  assert.deepEqual(podName('web-7c9f8d5b4-x2k4p'), ['web', 'x2k4p']);
  assert.deepEqual(nameOf('default/db-0', { owner: 'StatefulSet/db' }), ['db', '0']);
});

test('the short name of a Pod with an ordinal is its real name', () => {
  const pods = new Map([
    ['default/db-0', { owner: 'StatefulSet/db' }],
    ['default/web-7c9f8d5b4-24567', { owner: 'ReplicaSet/web-7c9f8d5b4' }],
    ['default/tea', {}],
  ]);
  assert.deepEqual([...pods.keys()].map((key) => shortPodName({ tables: { pods } }, key)), ['db-0', 'web 24567', 'tea']);
});


test('no two roles share a sign', () => {
  const roles = ['leader', 'follower', 'candidate', 'pre-candidate', 'learner'];
  const signs = [...roles.map((role) => letter({ state: 'running', role })), letter({ state: 'stopped' }), letter({ state: 'paused' })];
  assert.equal(new Set(signs).size, signs.length);
  assert.ok(!signs.includes('?'));
});

test('the clock, the event log and the time bar of a team count from the start of the live drill', (t) => {
  globalThis.document = { body: { dataset: { clockOffset: '75.3' } } };
  t.after(() => delete globalThis.document);
  assert.deepEqual([clock(75.29), clock(200.85), moment(45.25), moment(200.85)], ['00:00:00.0', '00:02:05.5', '−00:30.0', '02:05.5']);
  assert.deepEqual(ticks([1000, 1200], 1000, 250).map(({ say }) => say), ['−01:00', '00:00', '01:00', '02:00']);
});
