// Requests in the diagram and the timeline come from counted entries, and from nothing else.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { successRate } from '../../../../static/js/plots.js';
import { added, outages, plotted, steps } from '../../../../static/js/series.js';
import { Traffic } from '../../../../static/js/traffic.js';

const entry = (s, requests, outcome = 'success') => ({
  s, start: s - 0.5, end: s, counts: [[s, 'default/web', outcome, 2, requests]], paths: [['default/client', 'default/web', 'default/web-1', outcome, requests]],
});

test('each of a few requests is one dot, also if its entry is heard twice', () => {
  const traffic = new Traffic();
  traffic.hear({ traffic: [entry(1, 2)] }, 0, 1);
  traffic.hear({ traffic: [entry(1, 2)] }, 0, 1);
  assert.deepEqual([100, 600, 1500].map((wall) => traffic.shown(wall, 1, 1, false).dots.length), [1, 2, 0]);
  assert.equal(traffic.isBusy, false);
});

test('many requests are a rate per virtual second, which goes when they stop', () => {
  const traffic = new Traffic();
  for (const s of [1, 2, 3]) traffic.hear({ traffic: [entry(s, 100)] }, s * 1000, 1);
  assert.deepEqual(traffic.shown(3000, 3, 1, false), { dots: [], rates: [{ client: 'default/client', service: 'default/web', pod: 'default/web-1', outcome: 'success', rate: 100 }] });
  assert.deepEqual(traffic.shown(3000, 19, 1, false).rates, []);
});

test('with reduced motion, and in the past, few requests are a rate too', () => {
  const traffic = new Traffic();
  traffic.begin({ at: [0, 9], traffic: [entry(1, 1), entry(5, 1), entry(9, 1, 'timeout')] });
  const { dots, rates } = traffic.shown(0, 10, 0, true);
  assert.deepEqual([dots, rates.map(({ outcome, rate }) => `${outcome} ${rate}`)], [[], ['success 0.125', 'timeout 0.125']]);
});

test('the timeline says how many requests failed and for how long', () => {
  const entries = [entry(1, 4), entry(10, 1, 'timeout'), entry(10, 3), entry(30, 2, 'refused'), entry(31, 4), entry(90, 1, 'error')];
  const rows = added(new Map(), entries).get('default/web');
  assert.deepEqual(outages(rows).map(({ from, to, requests, failed }) => [from, to, requests, failed]), [[10, 31, 6, 3], [90, 91, 1, 1]]);
  assert.deepEqual(steps(rows, 0.05).map(({ from, to, requests }) => [from, to, requests]), [[0, 10, 4], [10, 31, 6], [31, 90, 4], [90, 91, 1]]);
  assert.equal(successRate({ requests: 1000, failed: 1 }), '99 %');
});

test('the open Service and those with failures are plotted first', () => {
  const series = new Map([['a', [[1, 1, 0, 1]]], ['b', [[1, 1, 1, 1]]], ['c', [[1, 1, 0, 1]]], ['old', [[-99, 1, 1, 1]]]]);
  assert.deepEqual(plotted(series, [0, 60], 2, 'c').map(([service]) => service), ['b', 'c']);
});

test('a current failure is plotted before an old one, and a large one before a small one', () => {
  const series = new Map([['a', [[1, 9, 2, 1]]], ['b', [[1, 9, 9, 1]]], ['c', [[200, 9, 1, 1]]]]);
  const first = (at) => plotted(series, [0, 600], 1, '', at)[0][0];
  assert.deepEqual([5, 205, 500].map(first), ['b', 'c', 'b']);
});
