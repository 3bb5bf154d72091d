import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Freshness } from '../../../../static/js/notices/freshness.js';

test('a part is polled until a request that began after its last notice succeeds', () => {
  const freshness = new Freshness();
  const succeedLate = freshness.begin('ballot', 0);
  freshness.invalidate('ballot');
  succeedLate();
  assert.ok(!freshness.isFresh('ballot', 1));
  const succeed = freshness.begin('ballot', 2);
  assert.ok(!freshness.isFresh('ballot', 3));
  succeed();
  assert.ok(freshness.isFresh('ballot', 3_600_000));
});
