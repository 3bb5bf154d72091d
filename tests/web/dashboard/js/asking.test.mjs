import assert from 'node:assert/strict';
import { test } from 'node:test';
import { affects, Asking, readsTerminal } from '../../../../static/js/asking.js';

/** One that asked at 1000, was answered after `took`, and has heard news since. */
function answered(took) {
  const asking = new Asking(0);
  asking.hear();
  assert.ok(asking.begin(1000));
  asking.hear();
  assert.ok(!asking.begin(3000), 'one at a time');
  asking.end(1000 + took);
  return asking;
}

test('without news a desk asks nothing', () => assert.ok(!new Asking(0).begin(60_000)));

test('without news it asks every five seconds while the feed is live', () => {
  assert.deepEqual([4999, 5000].map((now) => new Asking(0).begin(now, true)), [false, true]);
});

test('a batch affects a step only through the resources and kinds that the step reads', () => {
  const batch = { objects: [['pods', 'default/web']], journal: [{ k: 'raft.role' }] };
  const triggers = ['configmaps pods', 'fault raft.role', 'configmaps fault', ''];
  assert.deepEqual(triggers.map((each) => affects(batch, each)), [true, true, false, false]);
  assert.ok(!affects({}, 'pods'));
});

test('the longer it waited, the later it asks again, within bounds', () => {
  assert.deepEqual([150, 350, 2000].map((took) => answered(took).due), [2050, 6350, 11_000]);
});

test('what its student did is judged at once, however busy the server is', () => {
  const asking = answered(500);
  assert.ok(!asking.begin(3000));
  asking.hurry(3000);
  assert.ok(asking.begin(3000));
});

test('a command affects a step that reads the terminal or anything', () => {
  assert.deepEqual(['*', 'pods terminal', 'pods', ''].map(readsTerminal), [true, true, false, false]);
});
