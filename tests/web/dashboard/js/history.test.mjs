import assert from 'node:assert/strict';
import { test } from 'node:test';
import { barsOf, changeNear, groupsOf, moved, rangeOf, zoomed } from '../../../../static/js/history/model.js';

const RANGE = [0, 100];
const pod = (name, node, ...changes) => ({
  id: name,
  kind: 'Pod',
  name,
  owner: 'default/web',
  node,
  changes: changes.map(([at, tone]) => ({ at, tone, state: tone, is_initial: at === 0 })),
});
const history = (...lanes) => ({ start: 0, end: 100, lanes, charts: [] });
const names = (groups) =>
  groups.map(({ title, rows }) => [title, ...rows.map(({ lane, side }) => `${lane.name}${side}`)]);
const quiet = pod('quiet', 'worker-1', [0, 'ok']);
const replaced = pod('replaced', 'worker-2', [0, 'ok'], [10, 'wait'], [20, 'wait'], [40, '']);

test('equal states share a bar, and a deletion ends it', () => {
  const bars = barsOf(replaced, [5, 100]).map(({ start, end }) => `${start}-${end}`);
  assert.deepEqual(bars, ['5-10', '10-40']);
});

test('the filter or a failed node shows a healthy lane that did not change', () => {
  const histories = [history(quiet, replaced)];
  assert.deepEqual(names(groupsOf(histories, RANGE, {})), [['default/web', 'replaced0']]);
  assert.deepEqual(names(groupsOf(histories, RANGE, { filter: 'QUI', byNode: true })), [['worker-1', 'quiet0']]);
  const machine = { ...pod('machine', 'worker-1', [50, 'bad']), kind: 'machine', owner: '' };
  assert.deepEqual(names(groupsOf([history(quiet, machine)], RANGE, { byNode: true })), [
    ['worker-1', 'machine0', 'quiet0'],
  ]);
});

test('a Pod that waits throughout shows, and so does everything in a quiet period', () => {
  const stuck = pod('stuck', '', [0, 'wait']);
  assert.deepEqual(names(groupsOf([history(replaced, stuck)], RANGE, {})), [['default/web', 'replaced0', 'stuck0']]);
  assert.deepEqual(names(groupsOf([history(quiet)], RANGE, {})), [['default/web', 'quiet0']]);
});

test('a lane that changed in one fork shows beside that of the other', () => {
  const histories = [history(quiet), history(pod('quiet', 'worker-1', [0, 'ok'], [9, 'wait']))];
  assert.deepEqual(names(groupsOf(histories, RANGE, {})), [['default/web', 'quiet0', 'quiet1']]);
});

test('a large group folds, and keeps what fails or waits', () => {
  const pods = Array.from({ length: 1000 }, (_, i) => pod(`pod-${i}`, '', [1, { 998: 'wait', 999: 'bad' }[i] ?? 'ok']));
  const [{ rows, folded }] = groupsOf([history(...pods)], RANGE, {});
  assert.deepEqual([rows.at(-2).lane.name, rows.at(-1).lane.name, folded], ['pod-998', 'pod-999', 985]);
});

test('an incident ends after its last change, unless something still fails', () => {
  assert.deepEqual(rangeOf([history(replaced)], [0, 600], true), [0, 55]);
  assert.deepEqual(rangeOf([history(pod('broken', '', [9, 'bad']))], [0, 600], true), RANGE);
});

test('zooming in stays inside the range', () => {
  assert.deepEqual(zoomed([0, 90], 90, 1 / 3), [60, 90]);
});

test('a click selects a change nearby, or the start of the bar', () => {
  assert.deepEqual([changeNear(replaced, 21, 2).at, changeNear(replaced, 30, 2).at], [20, 10]);
});

test('the arrow keys reach every change and stop at the last', () => {
  let selection = null;
  const press = () => (selection = moved([{ side: 0, lane: replaced }], RANGE, selection, [1, 0])).change.at;
  assert.deepEqual([press(), press(), press(), press()], [10, 20, 40, 40]);
});
