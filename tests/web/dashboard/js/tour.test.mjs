// What is played of a row, and when: acts one after the other, each as long as it takes to see and to read it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FLIGHT, parse, seen, still } from '../../../../static/js/tour.js';

const ASK = ['ask', 'client', 'apiserver', ''];
const THERE = ['raft', 'etcd-0', 'etcd-1', 'entry'];
const BACK = ['raft', 'etcd-1', 'etcd-0', 'has it'];
const STOP = parse(JSON.stringify(['somebody wrote', [['asks', ['apiserver/'], [[ASK]]], ['stored', ['etcd/'], [[THERE], [BACK]]]]]));
const ways = ({ dots }) => dots.map(({ from, to }) => `${from} ${to}`);

test('an act is over when its dots have arrived', () => {
  assert.equal(seen(STOP, FLIGHT - 1).act.say, 'asks');
  assert.equal(seen(STOP, FLIGHT + 1).act.say, 'stored');
});

test('a flight begins when the one before has arrived', () => {
  assert.deepEqual(ways(seen(STOP, FLIGHT * 1.5)), ['etcd-0 etcd-1']);
  assert.deepEqual(ways(seen(STOP, FLIGHT * 2.9)), ['etcd-1 etcd-0']);
});

test('the last act stays, and the stop is over a moment after it', () => {
  assert.equal(seen(STOP, FLIGHT * 3).isOver, false);
  const later = seen(STOP, FLIGHT * 9);
  assert.deepEqual([later.act.say, later.isOver, later.dots], ['stored', true, []]);
});

test('a long sentence has time to be read', () => {
  const long = parse(JSON.stringify(['', [['word '.repeat(40), [], [[ASK]]], ['next', [], []]]]));
  assert.notEqual(seen(long, FLIGHT * 5).act.say, 'next');
  assert.equal(seen(long, FLIGHT * 50).act.say, 'next');
});

test('what has no acts is over once it is read', () => {
  const bare = parse('["a few words",[]]');
  assert.deepEqual([seen(bare, 0).isOver, seen(bare, 5000).isOver], [false, true]);
});

test('without movement all is shown at once, each dot where it arrives', () => {
  const { light, say, dots } = still(STOP);
  assert.deepEqual([light, say], [['apiserver/', 'etcd/'], 'asks; stored']);
  assert.deepEqual(dots.map(({ progress }) => progress), [1, 1, 1]);
});
