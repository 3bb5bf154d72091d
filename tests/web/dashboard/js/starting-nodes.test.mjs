// A node that has just registered is starting, and has not failed.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { beliefOf } from '../../../../static/js/draw/nodes.js';
import { statusOf } from '../../../../static/js/layout/node-head.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { snapshot } from './pictures.mjs';

function labels(deadline, more = {}) {
  const state = { ...fromSnapshot(snapshot({ nodes: 1 }), 0), ...more };
  Object.assign(state.tables.nodes.get('worker-1'), { word: 'NotReady', warn_at: state.now + deadline });
  const belief = beliefOf(state, 'worker-1');
  return [belief.isBroken, ...statusOf(belief, []).map(({ texts, tone }) => `${texts[0]}, ${tone}`)];
}

test('a node is starting until its deadline', () => {
  assert.deepEqual(labels(5), [false, 'starting, wait']);
  assert.deepEqual(labels(-1), [true, 'NotReady, bad']);
});

test('a node with an incident is not starting', () => {
  assert.deepEqual(labels(5, { tones: { 'node/worker-1': 'bad' } }), [true, 'NotReady, bad']);
});
