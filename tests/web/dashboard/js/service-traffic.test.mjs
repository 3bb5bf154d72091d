import assert from 'node:assert/strict';
import { test } from 'node:test';
import { edgeRates, edgeTone, percentText, serviceRates } from '../../../../static/js/model/service-traffic.js';

const service = (name) => name && `Service/default/${name}`;
const row = (from, to, { requests = 10, failed = 0, millis = 5 } = {}) => [
  service(from),
  '',
  service(to),
  requests,
  failed,
  millis,
  0,
  '',
  0,
  failed ? 'bad' : '',
];
const entries = (edges, period = 1) =>
  Array.from({ length: 12 }, (_, i) => ({ start: i * period, end: (i + 1) * period, edges }));

test('the rate does not depend on how long the entries are', () => {
  for (const period of [1, 5, 20]) {
    const edges = edgeRates(
      entries([row('', 'web', { requests: 40 * period, failed: 10 * period })], period),
      12.9 * period,
    );
    assert.deepEqual(serviceRates(edges).get('default/web'), { rate: 40, failed: 0.25, millis: 5 });
  }
});

test('load that is reported every four seconds keeps its rate among requests that are reported every second', () => {
  const mixed = entries([row('a', 'b')]).map((entry, i) =>
    i % 4 ? entry : { ...entry, edges: [...entry.edges, row('', 'web', { requests: 400 })] },
  );
  assert.deepEqual(
    edgeRates(mixed, 12).map(({ rate }) => rate),
    [10, 100],
  );
});

test('an edge without requests keeps its place and loses its figures', () => {
  const edges = edgeRates(entries([row('', 'web', { failed: 10 })]), 100);
  assert.equal(edges[0].isRecent, false);
  assert.equal(serviceRates(edges).size, 0);
  assert.deepEqual(edgeRates([], 0), []);
});

test('rounding hides neither a failure nor a success', () => {
  assert.deepEqual([0, 0.001, 0.999, 1].map(percentText), ['0 %', '1 %', '99 %', '100 %']);
});

test('failures are red only if the report names their Service, or if there is no report', () => {
  const edges = edgeRates(entries([row('', 'web', { failed: 1 })]), 12);
  const toneWith = (tones) => edgeTone(edges[0], tones);
  assert.deepEqual([{ 'service/default/web': 'bad' }, {}, undefined].map(toneWith), ['bad', 'wait', 'bad']);
});

test('the mean latency leaves out refusals', () => {
  const rows = [
    row('', 'web', { failed: 5, millis: 1000 }).with(8, 5),
    row('a', 'web', { failed: 10, millis: 0 }).with(8, 10),
  ];
  assert.equal(serviceRates(edgeRates(entries(rows), 12)).get('default/web').millis, 1000);
});
