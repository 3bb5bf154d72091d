// When a lab stops offering Why? for a failed call.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { WRITE } from '../../../../static/js/events.gen.js';
import { OutdatedCalls } from '../../../../static/js/lesson/outdated-calls.js';

const CALL = 5;
const call = { at: [1, CALL], typed_call: true };
const write = (seq, did = 'changed', resource = 'services') => ({
  at: [1, seq],
  journal: [{ k: WRITE, did, resource }],
});

function after(...batches) {
  const calls = new OutdatedCalls();
  for (const batch of batches) calls.add(batch);
  return calls;
}

function endsWithPass(...batches) {
  const calls = after(...batches);
  assert.ok(!calls.has(CALL));
  calls.passStep();
  return calls.has(CALL);
}

test('a pass ends a call that failed before the last change', () => {
  assert.ok(endsWithPass(call, write(CALL)));
  assert.ok(endsWithPass(call, write(9, 'deleted', 'networkpolicies')));
});

test('a pass keeps a call that the step may have asked for', () => {
  assert.ok(!endsWithPass(call));
  assert.ok(!endsWithPass(write(3), call));
  assert.ok(!endsWithPass({ ...write(CALL), ...call }));
  assert.ok(!endsWithPass(call, write(9, 'deleted', 'pods')));
});

test('another step ends the earlier calls, but none of a new cluster', () => {
  const calls = after(call);
  calls.openStep(7);
  assert.deepEqual([calls.has(CALL), calls.has(8)], [true, false]);
  calls.add(call);
  assert.ok(!calls.has(CALL));
});
