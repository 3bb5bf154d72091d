// What the bar of an exercise's users says.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BARS, isSteady, userStatuses } from '../../../../static/js/users/status.js';

const edge = (client, service, failed, { via = '', millis = 1, tone = failed ? 'bad' : '' } = {}) => [
  ...[client, via, `Service/shop/${service}`, 8, failed, millis, 0, ''],
  ...[0, tone],
];
const statuses = (edges, series = [], time = 301) =>
  userStatuses(new Map(series), [{ start: 300, end: 300, edges }], time);
const figures = (...given) => statuses(...given).map(({ name, figure, tone }) => `${name}: ${figure} (${tone})`);

test('only requests from outside count, so a failing backend is not named', () => {
  assert.deepEqual(figures([edge('', 'web', 2), edge('Service/shop/web', 'db', 8)]), ['web: 25 % fail (bad)']);
});

test('an Ingress stands for the Services behind it', () => {
  const via = 'Ingress/shop/site';
  assert.deepEqual(figures([edge('', 'web', 0, { via }), edge('', 'api', 8, { via })]), ['site: 50 % fail (bad)']);
});

test('slow requests are not healthy, and quick ones are', () => {
  const edges = [edge('', 'a', 0, { millis: 400, tone: 'wait' }), edge('', 'b', 0)];
  assert.deepEqual(figures(edges), ['a: slow: 400 ms (wait)', 'b: all succeed (ok)']);
});

test('requests that have stopped do not look healthy', () => {
  assert.deepEqual(figures([edge('', 'web', 0)], [], 360), []);
});

test('of many targets, the failing one stays', () => {
  const edges = [...'abc'].map((name) => edge('', name, 0));
  assert.equal(figures([...edges, edge('', 'z', 8)]).at(-1), 'z: 100 % fail (bad)');
});

test('the bars show the course up to the time that is shown', () => {
  const rows = [
    [294, 8, 8, 0],
    [297, 8, 0, 8000],
    [300, 8, 2, 8],
    [330, 8, 0, 8],
  ];
  const [{ bars }] = statuses([edge('', 'web', 2)], [['shop/web', rows]]);
  assert.equal(bars.length, BARS);
  const last = [null, { failed: 1, isSlow: false }, { failed: 0, isSlow: true }, { failed: 0.25, isSlow: false }];
  assert.deepEqual(bars.slice(-4), last);
});

test('a single request is not the start of users', () => {
  const hasUsersAfter = (seconds) => {
    const rows = seconds.map((second) => [second, 8, 0, 8]);
    return statuses([edge('', 'web', 0)], [['shop/web', rows]]).some(isSteady);
  };
  assert.equal(hasUsersAfter([288, 300]), false);
  assert.equal(hasUsersAfter([294, 297, 300]), true);
});
