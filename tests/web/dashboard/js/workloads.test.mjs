import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Distance } from '../../../../static/js/application/distance.js';
import { layOut } from '../../../../static/js/application/layout.js';

const [WHOLE, BESIDE_INCIDENT, LAB] = [1360, 930, 545].map((width) => ({ width, height: 470 }));
const times = (length, make) => Array.from({ length }, (_, index) => make(index));
const overlaps = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const CALLERS = {
  'wide fan-out': () => [0],
  'long chain': (index) => [index - 1],
  tree: (index) => [Math.floor((index - 1) / 2)],
  mesh: (index) => [...new Set([0, index - 1, index + 2])],
  'no lines': () => [],
};

function application(count, callers, name = 'service', pods = 2) {
  const cards = times(count, (index) => ({
    id: `w${index}`,
    name: `${name}-${index}`,
    rows: [],
    badges: ['Service', 'ConfigMap'].map((kind) => ({ kind, tone: '' })),
    slots: { pods: times(pods, () => ({ state: 'ready' })), count: pods },
    ...(index === 3 && { status: 'CrashLoopBackOff', tone: 'bad', figures: ['10/s', '50 % fail'] }),
  }));
  const line = { source_row: '', target_row: '', state: 'met', label: '10/s', message: '', rate: 10 };
  const edges = cards
    .slice(1)
    .flatMap(({ id }, index) => callers(index + 1).map((caller) => ({ ...line, source: `w${caller}`, target: id })));
  return { cards, edges: edges.filter(({ source }) => cards.some(({ id }) => id === source)), groups: [] };
}

function assertInSight(graph, pane) {
  const { cards, lines, scale, width, height } = layOut(graph, pane);
  assert.deepEqual([cards.length, lines.length], [graph.cards.length, graph.edges.length]);
  assert.ok(scale >= 1 && width * scale <= pane.width && height * scale <= pane.height, `${width}×${height}`);
  assert.ok(!cards.some((one) => cards.some((other) => one !== other && overlaps(one, other))));
  for (const { points } of lines)
    for (const [index, to] of points.slice(1).entries()) {
      const middle = { x: (points[index].x + to.x) / 2, y: (points[index].y + to.y) / 2, width: 0, height: 0 };
      assert.ok(!cards.some((box) => overlaps(box, middle)), 'a line crosses a card');
    }
}

for (const [shape, callers] of Object.entries(CALLERS))
  test(`every workload is in sight: ${shape}`, () => {
    for (const count of [5, 15])
      for (const pane of [WHOLE, BESIDE_INCIDENT, LAB])
        for (const name of ['web', 'w'.repeat(23)]) assertInSight(application(count, callers, name), pane);
    assertInSight(application(40, callers, 'service', 25), WHOLE);
  });

test('a single workload with many objects becomes one card if they do not fit', () => {
  const rejects = (count) => new Distance().rejects({ workloads: 1, cards: Array(count).fill({}) }, false, 1, false);
  assert.deepEqual([rejects(4), rejects(12)], [false, true]);
});

test('the figures move from the lines to the cards if the pane is small', () => {
  const graph = application(4, CALLERS['long chain']);
  const [wide, narrow] = [WHOLE, LAB].map((pane) => layOut(graph, pane));
  assert.deepEqual([wide.labels.length, narrow.labels.length], [3, 0]);
  const { note, lines } = narrow.cards[3].card;
  assert.deepEqual([note, ...lines], ['50 % fail', 'CrashLoopBackOff', '10/s']);
});

test('the objects get another try only if they may fit now', () => {
  const staysFar = (cards, area, hasIncident) => {
    const distance = new Distance();
    assert.ok(!distance.rejects({ workloads: 9 }, true, 100, false));
    assert.ok(!distance.rejects({ workloads: 3 }, true, 100, true));
    assert.ok(distance.rejects({ workloads: 9 }, true, 100, true));
    distance.reconsider({ cards: Array(9) }, 100, true);
    distance.reconsider({ cards: Array(cards) }, area, hasIncident);
    return Boolean(distance.overflow);
  };
  assert.ok(staysFar(9, 105, true) && staysFar(12, 60, true));
  assert.ok(!staysFar(8, 100, true) && !staysFar(9, 130, true) && !staysFar(9, 100, false));
});

test('a failure does not reorder workloads without calls', () => {
  const failing = application(12, CALLERS['no lines']);
  const healthy = { ...failing, cards: failing.cards.map((card) => ({ ...card, tone: '' })) };
  const columns = (graph) => layOut(graph, BESIDE_INCIDENT).cards.map(({ x }) => x);
  assert.deepEqual(columns(failing), columns(healthy));
});

test('the only namespace has no frame, also if users call it', () => {
  const graph = application(4, (index) => (index === 1 ? [0] : []));
  const cards = graph.cards.map((card, index) => ({ ...card, group: index ? 'shop' : '' }));
  assert.deepEqual(layOut({ ...graph, cards, groups: [{ id: 'shop', label: 'shop' }] }, WHOLE).frames, []);
});

test('a low pane gives up the frames of namespaces before the columns', () => {
  const graph = application(5, CALLERS['wide fan-out']);
  const groups = ['default', 'ops'].map((id) => ({ id, label: id }));
  const cards = graph.cards.map(({ id }, index) => ({ ...graph.cards[0], id, group: groups[index % 2].id }));
  const layout = layOut({ ...graph, cards, groups }, { width: 930, height: 270 });
  assert.ok(layout.fits);
  assert.equal(new Set(layout.cards.map(({ x }) => x)).size, 2);
});
