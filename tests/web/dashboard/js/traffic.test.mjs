// Requests in the diagram and the timeline come from counted entries, and from nothing else.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { podRates } from '../../../../static/js/model/service-traffic.js';
import { successRate } from '../../../../static/js/plots.js';
import { added, outages, plotted, steps } from '../../../../static/js/series.js';
import { summarizeTraffic } from '../../../../static/js/model/traffic-summary.js';
import { Traffic } from '../../../../static/js/traffic.js';

const entry = (s, requests, outcome = 'success') => ({
  s, start: s - 0.5, end: s, counts: [[s, 'default/web', outcome, 2, requests]], paths: [['default/client', 'default/web', 'default/web-1', outcome, requests]],
});

const flows = ({ entries }, time) => podRates(entries, time).map(({ source, target, rate, failed }) => [source, target, rate, failed]);

test('requests are a rate per virtual second, which counts no entry twice and goes when they stop', () => {
  const traffic = new Traffic();
  for (const s of [1, 2, 3, 3]) traffic.hear({ traffic: [entry(s, 100)] });
  assert.deepEqual([flows(traffic, 3), flows(traffic, 19)], [[['default/web', 'default/web-1', 100, 0]], []]);
});

test('a snapshot has the rate and the failures of a few requests', () => {
  const traffic = new Traffic();
  traffic.begin({ at: [0, 9], traffic: [entry(1, 1), entry(5, 1), entry(9, 1, 'timeout')] });
  assert.deepEqual(flows(traffic, 10), [['default/web', 'default/web-1', 0.25, 0.5]]);
});

test('the timeline says how many requests failed and for how long', () => {
  const entries = [entry(1, 4), entry(10, 1, 'timeout'), entry(10, 3), entry(30, 2, 'refused'), entry(31, 4), entry(90, 1, 'error')];
  const rows = added(new Map(), entries).get('default/web');
  assert.deepEqual(outages(rows).map(({ from, to, requests, failed }) => [from, to, requests, failed]), [[10, 31, 6, 3], [90, 91, 1, 1]]);
  assert.deepEqual(steps(rows, 0.05).map(({ from, to, requests }) => [from, to, requests]), [[0, 10, 4], [10, 31, 6], [31, 90, 4], [90, 91, 1]]);
  assert.equal(successRate({ requests: 1000, failed: 1 }), '99 %');
});

test('a fault that follows a repair begins a new outage', () => {
  const rows = added(new Map(), [entry(10, 5, 'error'), entry(11, 5, 'error'), entry(30, 2, 'refused')]).get('default/web');
  const counts = (...marks) => outages(rows, marks.map(([at, tone]) => ({ at, tone }))).map(({ failed }) => failed);
  assert.deepEqual(counts([9, 'bad'], [12, 'ok'], [29.5, 'bad']), [10, 2]);
  assert.deepEqual(counts([9, 'bad'], [29.5, 'bad']), [12], 'the first fault is still active');
  assert.deepEqual(counts([9, 'bad'], [10.2, 'ok'], [11, 'bad']), [12], 'the failures have not stopped');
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

test('the flow to a failed Pod ends when its Service has recovered', () => {
  const counted = (end, pod, failed) => ({
    start: end - 10,
    end,
    paths: [['', 'default/web', pod, failed ? 'timeout' : 'success', 50]],
    edges: [['', '', 'Service/default/web', 50, failed, 1, 0, '']],
  });
  const entries = [counted(10, 'dead', 50), counted(20, 'dead', 50), counted(30, 'ready', 0)];
  const targets = (count) => summarizeTraffic(entries.slice(0, count), 10 * count).pods.map(({ target }) => target);
  assert.deepEqual([targets(2), targets(3)], [['dead'], ['ready']]);
});
