import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Pace } from '../../../../static/js/pace.js';

test('a picture that costs no frame is drawn with each', () => {
  const pace = new Pace();
  assert.ok(pace.isDue(0));
  pace.took(100, 117);
  assert.ok(pace.isDue(117));
});

test('a heavy one leaves two thirds of the time to what moves, and comes before one misses it', () => {
  const pace = new Pace();
  pace.took(100, 150);
  assert.deepEqual([150, 249, 250].map((now) => pace.isDue(now)), [false, false, true]);
  pace.hurry();
  assert.ok(pace.isDue(151));
  pace.took(1000, 9000); // the page was out of sight
  assert.ok(pace.isDue(9250));
});

test('in a flood even a light one waits for 400 ms', () => {
  const pace = new Pace();
  pace.took(100, 117, true);
  assert.deepEqual([516, 517].map((now) => pace.isDue(now)), [false, true]);
});
