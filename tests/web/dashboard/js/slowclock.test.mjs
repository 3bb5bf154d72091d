// The page's clock while the server cannot keep up.
import assert from 'node:assert/strict';
import test from 'node:test';
import { status, virtualNow } from '../../../../static/js/model/clock.js';
import { slowClockNotice } from '../../../../static/js/slowclock.js';

test('the clock stops where the server waits for a worker', () => {
  const state = { now: 100, wall: 0, ...status.clock({ speed: 10, paused: false, until: 115, actual: null }) };
  assert.deepEqual([1000, 1500, 60_000].map((wall) => virtualNow(state, wall)), [110, 115, 115]);
});

test('the notice tells a slow clock from a stopped one, and is empty otherwise', () => {
  assert.equal(slowClockNotice({ speed: 60, actual: null }), '');
  assert.match(slowClockNotice({ speed: 60, actual: 12 }), /runs at 12× instead of 60×/);
  assert.match(slowClockNotice({ speed: 60, actual: 0 }), /waiting for the simulator/);
});
