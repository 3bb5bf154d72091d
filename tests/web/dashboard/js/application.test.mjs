import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rowsAt } from '../../../../static/js/application/fields.js';
import { withoutFields } from '../../../../static/js/application/fold.js';
import { firstProblem, layOut } from '../../../../static/js/application/layout.js';
import { portOffset } from '../../../../static/js/application/measure.js';
import { Schedule } from '../../../../static/js/application/schedule.js';
import { fieldAt, lineOf } from '../../../../static/js/editor/paths.js';
import { columnsOf } from '../../../../static/js/panes/layout.js';

const [LAB, HUGE] = [
  { width: 930, height: 250 },
  { width: 9000, height: 9000 },
];
const times = (length, make) => Array.from({ length }, (_, index) => make(index));
const row = (index) => ({ id: `r${index}`, key: 'port:', value: '80', note: '', tone: '', path: [] });
const card = (id, rows = 0, more = {}) => ({
  id,
  kind: 'Service',
  name: id,
  group: '',
  status: '',
  tone: '',
  count: 1,
  rows: times(rows, row),
  ...more,
});
const edge = (source, target, more = {}) => ({
  source,
  target,
  source_row: 'r0',
  target_row: 'r0',
  state: 'met',
  label: '',
  message: '',
  ...more,
});
const graph = (cards, edges = [], groups = []) => ({ cards, edges, groups });
const overlaps = (a, b) =>
  a.x + 0.1 < b.x + b.width && b.x + 0.1 < a.x + a.width && a.y + 0.1 < b.y + b.height && b.y + 0.1 < a.y + a.height;
const places = ({ cards }) => cards.map(({ card, x, y }) => [card.id, x, y]);

/** Includes cycles, parallel lines, lines within a card, and lines between groups. */
function randomGraph(seed) {
  let state = seed * 7919;
  const below = (limit) => (state = (state * 48271) % 2147483647) % limit;
  const groups = times(seed % 4, (index) => ({ id: `g${index}`, label: `g${index}` }));
  const cards = times(2 + below(12), (index) =>
    card(`${index}${'x'.repeat(below(30))}`, below(6), { group: `g${below(3)}` }),
  );
  const anyCard = () => cards[below(cards.length)].id;
  const edges = times(below(18), () =>
    edge(anyCard(), anyCard(), {
      source_row: `r${below(5)}`,
      target_row: `r${below(5)}`,
      state: ['met', 'met', 'stale', 'broken'][below(4)],
      label: 'some words '.repeat(below(4)),
      message: 'It fails. '.repeat(below(12)),
    }),
  );
  return graph(cards, edges, groups);
}

test('lines join their rows and cross nothing, and a frame has only its own cards', () => {
  for (let seed = 1; seed <= 120; seed += 1) {
    const given = randomGraph(seed);
    const { cards, labels, lines, frames, width, height } = layOut(given, seed % 3 ? HUGE : LAB);
    const boxes = [...cards, ...labels];
    const check = (holds, problem) => assert.ok(holds, `seed ${seed}: ${problem}`);
    check(cards.length === given.cards.length, 'a card is missing');
    for (const box of boxes) {
      check(!boxes.some((other) => other !== box && overlaps(box, other)), 'boxes overlap');
      check(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height, 'a box is outside');
    }
    for (const frame of frames)
      check(
        cards.every((box) => !overlaps(box, frame) || box.card.group === frame.label),
        'a foreign card',
      );
    for (const { edge, points } of lines) {
      for (const [index, to] of points.slice(1).entries()) {
        const from = points[index];
        const curve = { x: from.x, y: Math.min(from.y, to.y), width: to.x - from.x, height: Math.abs(to.y - from.y) };
        check(!boxes.some((box) => overlaps(box, curve)), 'a line crosses a box');
      }
      for (const end of ['source', 'target']) {
        const box = cards.find(({ card }) => card.id === edge[end]);
        const y = box.y + portOffset(box.card, edge[`${end}_row`]);
        const touches = (point) => [box.x, box.x + box.width].some((x) => Math.hypot(point.x - x, point.y - y) < 0.1);
        const side = end === 'source' ? box.y + box.height : box.y;
        const joinsPair = (point) =>
          !edge[`${end}_row`] && Math.hypot(point.x - box.x - box.width / 2, point.y - side) < 0.1;
        check(
          [points[0], points.at(-1)].some((point) => touches(point) || joinsPair(point)),
          'a line misses its row',
        );
      }
    }
  }
});

test('neither the order in the document nor a changing figure moves a card', () => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const { cards, edges, groups } = randomGraph(seed);
    const at = (status) => cards.map((each) => ({ ...each, status }));
    const before = layOut(graph(at('1 requests a second'), edges, groups), HUGE);
    const after = layOut(graph(at('840 requests a second').reverse(), edges.toReversed(), groups), HUGE);
    assert.deepEqual(places(after), places(before));
  }
});

test('unconnected cards take the shape of the pane, and a small graph grows', () => {
  const loose = graph(times(12, (index) => card(`c${index}`)));
  for (const pane of [LAB, { width: 300, height: 800 }]) {
    const { width, height, scale } = layOut(loose, pane);
    assert.ok(scale > 1 && width * scale <= pane.width && height * scale <= pane.height);
  }
  assert.ok(layOut(graph([]), LAB).fits);
});

test('a chain that is too long for the pane uses its height', () => {
  const chain = graph(
    times(12, (index) => card(`c${index}`)),
    times(11, (index) => edge(`c${index}`, `c${index + 1}`)),
  );
  const { fits, cards, lines } = layOut(chain, LAB);
  assert.deepEqual([fits, cards.length, lines.length], [true, 12, 11]);
});

test('healthy rows fold before the pane scrolls, except on a card that the user opened', () => {
  const broken = edge('a', 'b', { source_row: 'r7', target_row: 'r9', state: 'broken' });
  const folded = layOut(graph([card('a', 12), card('b', 12)], [broken]), LAB);
  assert.ok(folded.fits);
  assert.deepEqual(
    folded.cards.flatMap(({ card }) => card.rows.map(({ id }) => id)),
    ['r7', 'r9'],
  );
  const opened = layOut(graph([card('a', 12, { is_open: true }), card('b', 12)], [broken]), LAB);
  assert.deepEqual([opened.fits, opened.scale, opened.cards[0].card.rows.length], [false, 1, 12]);
  assert.equal(firstProblem(opened).y, opened.lines[0].mark.y);
});

test('a card that gains rows keeps its rank in its column', () => {
  const calls = times(3, (index) => edge('a', `c${index}`, { target_row: '' }));
  const order = (grown) => {
    const { cards } = layOut(
      graph([card('a'), ...times(3, (index) => card(`c${index}`, index === grown ? 3 : 0))], calls),
      HUGE,
    );
    return cards
      .slice(1)
      .sort((one, other) => one.y - other.y)
      .map(({ card }) => card.id);
  };
  for (const grown of [0, 1, 2]) assert.deepEqual(order(grown), order(-1));
});

test('a subject keeps its rows while folding its neighbors is enough', () => {
  const { cards, fits } = layOut(graph([card('a', 5, { is_subject: true }), card('b', 12)], [edge('a', 'b')]), LAB);
  assert.deepEqual([fits, ...cards.map(({ card }) => card.rows.length)], [true, 5, 1]);
});

test('each namespace has one frame, with all of its cards', () => {
  for (let seed = 1; seed <= 120; seed += 1) {
    const near = randomGraph(seed);
    const far = { ...near, cards: near.cards.map((each) => ({ ...each, rows: [], badges: [], subjects: [] })) };
    for (const given of [near, far]) {
      const { cards, frames, height } = layOut(given, HUGE);
      assert.ok(height < 250 * cards.length + 50 * given.edges.length, `seed ${seed}: ${height} pixels high`);
      assert.equal(new Set(frames.map(({ label }) => label)).size, frames.length, `seed ${seed}`);
      for (const frame of frames)
        for (const box of cards) assert.equal(overlaps(box, frame), box.card.group === frame.label, `seed ${seed}`);
    }
  }
});

test('unconnected cards join the frame of their namespace in several columns', () => {
  const groups = ['clients', 'default'].map((id) => ({ id, label: id }));
  const others = times(11, (index) => card(`hello${index}`, 0, { group: 'default' }));
  const cards = [card('client', 0, { group: 'clients' }), card('web', 0, { group: 'default' }), ...others];
  const { frames, fits } = layOut(graph(cards, [edge('client', 'web')], groups), { width: 1010, height: 480 });
  assert.deepEqual([frames.length, fits], [2, true]);
});

test('a chain that leaves a namespace and returns to it stays level if the pane is too low for one frame', () => {
  const cards = times(3, (index) => card(`c${index}`, 1, { group: `g${index % 2}` }));
  const groups = times(2, (index) => ({ id: `g${index}`, label: `g${index}` }));
  const layout = layOut(graph(cards, [edge('c0', 'c1'), edge('c1', 'c2')], groups), { ...LAB, height: 180 });
  assert.equal(new Set(layout.cards.map(({ y }) => y)).size, 1);
});

test('a shorter status, a failing call and its message move no card in the pane', () => {
  const at = (status, call) => graph([card('a', 1, { status }), card('b', 1)], [edge('a', 'b', { rate: 9, ...call })]);
  const before = layOut(at('ContainerCreating', { label: '9.5/s\n4.0 ms' }), LAB);
  const failing = { state: 'broken', label: '900/s\n2.0 s\n100 % fail', message: 'It fails.' };
  const after = layOut(at('Running', failing), LAB, before);
  assert.deepEqual([places(after), after.offset, after.scale], [places(before), before.offset, before.scale]);
});

test('the first problem is where a chain of failing calls ends', () => {
  const cards = times(6, (index) => card(`c${index}`));
  const call = (index) => (index < 3 ? { label: '10/s' } : { label: '50 % fail', state: 'broken' });
  const layout = layOut(
    graph(
      cards,
      times(5, (index) => edge(`c${index}`, `c${index + 1}`, call(index))),
    ),
    LAB,
  );
  assert.equal(firstProblem(layout).id, 'c4 c5');
});

test('the view sends one request at a time, and none without a change', () => {
  const schedule = new Schedule();
  assert.ok(schedule.begin('', 0));
  assert.ok(!schedule.begin('focus=a', 5000));
  schedule.end(0, 10);
  schedule.onBatch({ now: 9, journal: [{ k: 'request' }, { k: 'raft.commit' }] });
  assert.ok(!schedule.begin('', 1e9));
  schedule.onBatch({ now: 10, journal: [{ k: 'reconcile', loop: 'pod-workers' }] });
  assert.ok(!schedule.begin('', 100));
  assert.ok(schedule.begin('', 1000));
  schedule.end(1000, 1010);
  schedule.onBatch({ now: 10, journal: [{ k: 'clock' }] });
  assert.ok(schedule.begin('', 2000));
});

/** Returns the seconds at which the view requests a document during a minute of batches. */
function requestsDuring(batchAt) {
  const schedule = new Schedule();
  return Array.from({ length: 120 }, (_, half) => half / 2).filter((now) => {
    schedule.onBatch({ now, ...batchAt(now) });
    const begins = schedule.begin('', 1000 * now);
    if (begins) schedule.end(1000 * now, 1000 * now);
    return begins;
  });
}

test('a rollout, a lasting failure and steady traffic cost only a few documents', () => {
  const rollout = (now) => now < 9 && { counts: [[now, 1, 0]] };
  const failure = (now) => now >= 5 && now <= 40 && { failed_calls: ['a'] };
  const load = () => ({ traffic: [{ edges: [['', '', 'Service/default/web', 5]], edge_details: [[0, 'ok']] }] });
  assert.deepEqual(requestsDuring(rollout), [0, 1, 3, 5.5, 8.5]);
  assert.deepEqual(requestsDuring(failure), [0, 5, 51]);
  assert.deepEqual(requestsDuring(load), [0, 3, 6, 9, 12, 27, 42, 57]);
});

test('a document that can change without a batch is requested less often until the next change', () => {
  const schedule = new Schedule();
  const nextPause = () => {
    schedule.pause = Infinity;
    schedule.repeat();
    return schedule.pause / 1000;
  };
  assert.deepEqual(Array.from({ length: 7 }, nextPause), [3, 3, 3, 3, 3, 15, 15]);
  schedule.onBatch({ now: 0, counts: [[0, 1, 0]] });
  assert.equal(nextPause(), 3);
});

test('a field and its line in the editor find each other', () => {
  const lines = [
    'kind: Service',
    'metadata: {name: web}',
    'spec:',
    '  ports:',
    '  - port: 80',
    '  - port: 81',
    '    targetPort: 8080',
  ];
  const path = ['spec', 'ports', 1, 'targetPort'];
  assert.equal(lineOf(lines, path), 6);
  assert.equal(lineOf(lines, path.with(2, 0)), 4);
  const cursor = fieldAt(['kind: Pod', 'metadata:', '  name: other', '---', ...lines], 10);
  const rows = [{ path: [] }, { path: path.slice(0, 2) }, { path }];
  assert.deepEqual(rowsAt(cursor, { kind: 'Service', object: 'services/default/web', rows }), [{ path }]);
  assert.deepEqual(rowsAt(cursor, { kind: 'Service', object: 'services/default/other', rows }), []);
});

test('in a low window, the editor takes turns with the terminal below the view', () => {
  const center = (...open) => columnsOf(['lesson', 'diagram', ...open], 1366, 602, true)[1];
  assert.deepEqual(center('terminal', 'editor'), ['diagram', 'editor']);
  assert.deepEqual(center('editor', 'terminal'), ['diagram', 'terminal']);
});

test('the cards of a column are in the order of their names', () => {
  for (const count of [2, 3, 11]) {
    const names = times(count, (index) => `db-${index}`);
    const cards = ['service', ...names].map((name) => card(name, 1));
    const layout = layOut({ cards, edges: names.map((name) => edge('service', name)), groups: [] }, HUGE);
    const drawn = layout.cards.sort((one, other) => one.y - other.y).map((box) => box.card.id);
    assert.deepEqual(
      drawn.filter((id) => id !== 'service'),
      names,
    );
  }
});

test('a document without fields keeps its cards, and has no value', () => {
  const edges = [edge('a', 'b', { message: 'not port 80' })];
  const content = withoutFields({ cards: [card('a', 2), { ...card('b', 1), is_open: true }], edges, notes: ['80'] });
  assert.equal(content.cards.length, 2);
  assert.doesNotMatch(JSON.stringify(content), /80/);
});

test('a failed lookup gives the only namespace no frames', () => {
  const cards = [...['client', 'db'].map((id) => card(id, 1, { group: 'shop' })), card('server/DNS', 1)];
  assert.deepEqual(
    layOut(graph(cards, [edge('client', 'server/DNS')], [{ id: 'shop', label: 'shop' }]), LAB).frames,
    [],
  );
});

test('one workload with a claim and RBAC fits in two bands', () => {
  const named = (id) => card(id, 0, { name: `notes-${id}-name`, kind: 'PersistentVolumeClaim' });
  const links = 'users-ingress ingress-service service-pod config-pod secret-pod pod-claim claim-volume volume-class';
  const pairs = `${links} pod-account account-binding binding-role`.split(' ').map((each) => each.split('-'));
  const edges = pairs.map(([source, target]) => edge(source, target, { source_row: '', target_row: '' }));
  const objects = graph([...new Set(pairs.flat())].map(named), edges);
  const pane = { width: 1010, height: 488 };
  assert.ok(!layOut(objects, pane).fits);
  const { fits, cards, lines } = layOut({ ...objects, mayBreak: true }, pane);
  assert.ok(fits);
  assert.ok(cards.every((one) => cards.every((other) => one === other || !overlaps(one, other))));
  const touches = (id, { x, y }) =>
    overlaps(
      cards.find((box) => box.card.id === id),
      { x: x - 1, y: y - 1, width: 2, height: 2 },
    );
  assert.ok(lines.every(({ edge, points }) => touches(edge.source, points[0]) && touches(edge.target, points.at(-1))));
});
