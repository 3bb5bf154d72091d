// Which Service the closed timeline shows, and its figure.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stripOf } from '../../../../static/js/request-strip.js';

const series = new Map([
  ['default/api', [[10, 8, 8, 0]]],
  ['default/web', [[10, 8, 2, 0]]],
]);
const edge = (client, service, failed) => [client, '', `Service/default/${service}`, 8, failed, 1, 0, ''];
const strip = (edges, time = 11) =>
  stripOf(series, [0, 60], { time, entries: [{ start: 10, end: 10, edges }], services: series });

test('the strip shows what users call, although another Service fails more', () => {
  for (const [user, other] of [
    ['', 'Pod/default/worker'],
    ['Pod/default/visitor', 'Service/default/web'],
  ]) {
    const { label, figure } = strip([edge(user, 'web', 2), edge(other, 'api', 8)]);
    assert.deepEqual([label, figure], ['Requests to web', '25 % fail']);
  }
});

test('requests that have stopped leave no figure', () => {
  assert.equal(strip([edge('', 'web', 2)], 59).figure, '');
});
