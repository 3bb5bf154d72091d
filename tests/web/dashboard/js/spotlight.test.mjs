// Where the light falls: on what is in sight, a little larger than the thing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { spots } from '../../../../static/js/spotlight.js';

const box = (left, top, width, height) => ({ left, top, width, height, right: left + width, bottom: top + height });
const STAGE = box(0, 56, 900, 600);

test('a spot is on the stage where its thing is, with a margin', () => {
  assert.deepEqual(spots([box(100, 156, 40, 20)], STAGE), [{ x: 97, y: 97, width: 46, height: 26, rx: 13 }]);
});

test('what is out of sight, or has no size, gets no light', () => {
  assert.deepEqual(spots([box(901, 100, 40, 20), box(10, 0, 40, 50), box(50, 100, 0, 0)], STAGE), []);
});

test('what is half in sight is lit', () => {
  assert.equal(spots([box(890, 100, 40, 20)], STAGE).length, 1);
});
