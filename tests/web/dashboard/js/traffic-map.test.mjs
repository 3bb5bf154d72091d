import assert from 'node:assert/strict';
import { test } from 'node:test';
import { edgeRates, percentText, serviceRates } from '../../../../static/js/model/service-traffic.js';
import { CARDS_MAX, buildGraph, condensed, originOfFailure } from '../../../../static/js/traffic-map/graph.js';
import { layOut, signatureOf } from '../../../../static/js/traffic-map/layout.js';

const service = (name) => name && `Service/default/${name}`;
const row = (from, to, { via = '', requests = 10, failed = 0, millis = 5, policy = '' } = {}) => [
  service(from),
  via,
  service(to),
  requests,
  failed,
  millis,
  0,
  policy,
  0,
  failed ? 'bad' : '',
];
const entries = (edges, period = 1) =>
  Array.from({ length: 12 }, (_, i) => ({ start: i * period, end: (i + 1) * period, edges }));
const graphOf = (rows, focus) => buildGraph({ tables: {} }, edgeRates(entries(rows), 12), focus);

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

test('a request through an Ingress is on two edges, and the policy only on the second', () => {
  const { links } = graphOf([row('', 'web', { via: 'Ingress/default/site', failed: 10, policy: 'default/deny' })]);
  assert.deepEqual(
    links.map(({ source, rate, policy }) => [source, rate, policy]),
    [
      ['Ingress/default/site', 10, 'deny'],
      ['Users', 10, ''],
    ],
  );
});

test('an edge without requests keeps its place and loses its figures', () => {
  const edges = edgeRates(entries([row('', 'web', { failed: 10 })]), 100);
  assert.deepEqual(
    buildGraph({ tables: {} }, edges).links.map(({ tone }) => tone),
    ['idle'],
  );
  assert.equal(serviceRates(edges).size, 0);
  assert.deepEqual(edgeRates([], 0), []);
});

test('rounding hides neither a failure nor a success', () => {
  assert.deepEqual([0, 0.001, 0.999, 1].map(percentText), ['0 %', '1 %', '99 %', '100 %']);
});

test('failures are red only if the report names their Service, or if there is no report', () => {
  const edges = edgeRates(entries([row('', 'web', { failed: 1 })]), 12);
  const toneWith = (tones) => buildGraph({ tables: {}, tones }, edges).links[0].tone;
  assert.deepEqual([{ 'service/default/web': 'bad' }, {}, undefined].map(toneWith), ['bad', 'wait', 'bad']);
});

test('the mean latency leaves out refusals', () => {
  const rows = [
    row('', 'web', { failed: 5, millis: 1000 }).with(8, 5),
    row('a', 'web', { failed: 10, millis: 0 }).with(8, 10),
  ];
  assert.equal(serviceRates(edgeRates(entries(rows), 12)).get('default/web').millis, 1000);
});

test('a failure moves nothing', () => {
  assert.equal(
    signatureOf(graphOf([row('', 'web')])),
    signatureOf(graphOf([row('', 'web', { requests: 900, failed: 3, millis: 2000 })])),
  );
});

test('of 200 Services, the failing one is drawn, and any other can be chosen', () => {
  const rows = Array.from({ length: 200 }, (_, i) => row(`s${i}`, `s${i + 1}`, { failed: Number(i === 98) }));
  const { cards, links, omitted } = graphOf(rows);
  assert.deepEqual([cards.length, links.length + omitted], [CARDS_MAX, 200]);
  assert.equal(cards.find(({ tone }) => tone === 'bad').name, 's99');
  const names = graphOf(rows, new Set(['service/default/s70'])).cards.map(({ name }) => name);
  assert.ok(['s69', 's70', 's71'].every((name) => names.includes(name)));
});

test('the condensed map is smaller, and still labels a failure and finds where it starts', () => {
  const rows = [row('', 'a'), row('a', 'b', { failed: 5 }), row('b', 'c', { failed: 5 })];
  const small = condensed(graphOf(rows), edgeRates(entries(rows), 12));
  assert.ok(layOut(small, 'TB').height < layOut(graphOf(rows), 'TB').height);
  assert.deepEqual(
    small.links.flatMap(({ figures, notes }) => [...figures, ...notes]),
    ['50 % fail', '50 % fail'],
  );
  assert.deepEqual([small.cards[0].figures, originOfFailure(small)], ['10/s · 5.0 ms', service('c')]);
});

for (const direction of ['LR', 'TB']) {
  test(`no line or text crosses a text (${direction})`, () => {
    const calls = ['>a', 'a>b', 'a>c', 'a>d', 'b>c', 'c>d', 'd>a', 'b>a', 'c>c', `b>${'x'.repeat(253)}`];
    const { cards, routes } = layOut(graphOf(calls.map((call) => row(...call.split('>')))), direction);
    const texts = [...cards, ...routes.map(({ label }) => label)];
    const bounds = (a, b) => ({
      x: (a.x + b.x) / 2,
      y: (a.y + b.y) / 2,
      width: Math.abs(a.x - b.x),
      height: Math.abs(a.y - b.y),
    });
    const segments = routes
      .flatMap(({ before, after }) => [before, after])
      .flatMap((points) => points.slice(1).map((point, i) => bounds(points[i], point)));
    const overlap = (a, b) =>
      a !== b && 2 * Math.abs(a.x - b.x) < a.width + b.width - 1 && 2 * Math.abs(a.y - b.y) < a.height + b.height - 1;
    assert.deepEqual(
      [...texts, ...segments].filter((box) => texts.some((text) => overlap(box, text))),
      [],
    );
    assert.ok(texts.every(({ x, width }) => x > 0 && width < 200));
  });
}

test('a second Service of the same Pods leads to their calls', () => {
  const names = ['web', 'external'];
  const tables = {
    services: new Map(names.map((name) => [`default/${name}`, { selector: 'app=web' }])),
    'endpointslices.discovery.k8s.io': new Map(
      names.map((name) => [`default/${name}-1`, { service: name, ready: 1, total: 1 }]),
    ),
  };
  const rows = [row('a', 'external', { failed: 5 }), row('b', 'web'), row('web', 'db', { failed: 5 })];
  const edges = edgeRates(entries(rows), 12);
  const graph = buildGraph({ tables }, edges);
  const card = graph.cards.find(({ name }) => name === 'external');
  assert.equal(originOfFailure(graph), service('db'));
  assert.equal(card.detail, 'Pods of web');
  assert.ok(buildGraph({ tables }, edges, new Set([card.subject])).cards.some(({ name }) => name === 'db'));
});
