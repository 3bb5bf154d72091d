import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FOLD, fold, withoutFields } from '../../../../static/js/application/fold.js';
import { cardSize, portOffset } from '../../../../static/js/application/measure.js';
import { withIncident } from '../../../../static/js/incidents/figures.js';
import { setReport } from '../../../../static/js/incidents/report.js';
import { blockName, blockSize } from '../../../../static/js/marks/block.js';
import { drawFlow, redDots } from '../../../../static/js/marks/flow.js';
import { drawGauge } from '../../../../static/js/marks/gauge.js';
import { colorClass, drawPod } from '../../../../static/js/marks/pod.js';
import { drawSlots } from '../../../../static/js/marks/slots.js';
import { drawTicks } from '../../../../static/js/marks/ticks.js';
import { drawTimer } from '../../../../static/js/marks/timer.js';

const [BOX, CIRCLE] = [
  { x: 0, y: 0, w: 200, h: 24 },
  { x: 0, y: 0, r: 12 },
];
const READY = { workload: 'web', state: 'ready' };
const GAUGE = { type: 'gauge', label: 'Memory', limit: 100, segments: [{ value: 25 }, { value: 500 }] };
const CARD = { id: 'web', kind: 'Pod', name: 'web', status: '', tone: '', rows: [] };

/** Returns the attributes of what a function draws, by key. */
function drawn(draw, ...values) {
  const penOf = (shapes) => ({
    rect: (key, x, y, w, h, rx, classes, more) => (shapes[key] = { x, w, ...more }),
    circle: (key, x, y, r, classes, more) => (shapes[key] = { ...more }),
    path: (key, d, classes, more) => (shapes[key] = { d, ...more }),
    text: (key, x, y, text) => (shapes[key] = { x, text }),
    inside: (key, attributes) => penOf((shapes[key] = { ...attributes })),
  });
  const shapes = {};
  draw(penOf(shapes), ...values);
  return shapes;
}

test('common neighbors differ in color, and only a failed Pod has a cross', () => {
  assert.equal(new Set(['web', 'db', 'cache', 'api', ''].map(colorClass)).size, 5);
  assert.ok(drawn(drawPod, 'pod', { ...READY, state: 'failed' }, CIRCLE).pod.cross);
  assert.ok(!drawn(drawPod, 'pod', READY, CIRCLE).pod.cross);
});

test('a missing Pod leaves its slot empty, and many Pods merge into a bar', () => {
  assert.deepEqual(Object.keys(drawn(drawSlots, { pods: [READY], count: 2 }, BOX)), ['pod-0', 'empty-1']);
  const pods = [...Array(500).fill(READY), ...Array(250).fill({ ...READY, state: 'failed' })];
  assert.deepEqual(
    Object.values(drawn(drawSlots, { pods, count: 1000 }, BOX)).map(({ w }) => w),
    [200, 100, 50],
  );
});

test('a gauge is to scale, ends at its limit, and keeps the labels of its bounds apart', () => {
  const bounds = [
    { at: 99, label: 'request' },
    { at: 100, label: 'limit' },
  ];
  const shapes = drawn(drawGauge, { ...GAUGE, used: 10, bounds }, BOX);
  assert.deepEqual([shapes['segment-1'].x, shapes['segment-1'].w, shapes.used.w], [50, 149, 20]);
  assert.ok(shapes['label-1'].x - shapes['label-0'].x > 45);
  assert.equal(drawn(drawGauge, { ...GAUGE, limit: 0 }, BOX)['segment-0'].w, 0);
});

test('ticks have a cell for each result and for each failure that remains', () => {
  const shapes = drawn(drawTicks, { results: [true, false], remaining: 1 }, BOX);
  assert.deepEqual(
    [0, 1, 2].map((index) => shapes[`cell-${index}`]['data-result']),
    ['passed', 'failed', 'open'],
  );
});

test('a timer empties between its start and its end', () => {
  const left = (time) => parseInt(drawn(drawTimer, { start: 10, due: 50 }, CIRCLE, time).left['stroke-dasharray']);
  assert.deepEqual([0, 20, 50, 99, NaN].map(left), [60, 45, 0, 0, 0]);
});

test('a flow widens with its rate, and shows a single failure or success', () => {
  const [idle, slow, fast] = [0, 1, 100].map((rate) => drawn(drawFlow, { rate, failed: 0 }, 'M0 0H9'));
  assert.ok(fast.band['stroke-width'] > slow.band['stroke-width']);
  assert.deepEqual(Object.keys(idle), ['band']);
  assert.deepEqual(
    [0, 0.001, 0.5, 0.999, 1].map((share) => redDots(share).filter(Boolean).length),
    [0, 1, 10, 19, 20],
  );
});

test('a mark has a name, and keeps its size while its digits change', () => {
  const [one, other] = ['111Mi of 256Mi', '240Mi of 256Mi'].map((text) => ({ ...GAUGE, text }));
  assert.deepEqual(blockSize(one), blockSize(other));
  assert.equal(blockName({ ...one, bounds: [{ at: 1, label: 'limit' }] }, 0), 'Memory, 111Mi of 256Mi, limit');
});

test('a mark moves the lines of the rows below it', () => {
  const plain = { ...CARD, rows: [{ id: 'port', key: 'port:', value: '80', note: '' }] };
  const marked = { ...plain, marks: [GAUGE] };
  const added = cardSize(marked).height - cardSize(plain).height;
  assert.ok(added >= blockSize(GAUGE).height);
  assert.equal(portOffset(marked, 'port') - portOffset(plain, 'port'), added);
});

test('subjects and failures keep their marks the longest, and a prediction has none', () => {
  const variants = [{}, { is_subject: true }, { marks: [{ ...GAUGE, tone: 'bad' }] }];
  const graph = { cards: variants.map((more) => ({ ...CARD, marks: [GAUGE], ...more })), edges: [] };
  const counts = ({ cards }) => cards.map(({ marks }) => marks.length);
  assert.deepEqual(counts(fold(graph, FOLD.subjectRows)), [0, 1, 1]);
  assert.deepEqual(counts(fold(graph, FOLD.subjectMarks)), [0, 0, 1]);
  assert.deepEqual(counts(withoutFields(graph)), [0, 0, 0]);
});

test('a card has the worst incident of its Pods and its folded owner', () => {
  setReport({ marked: { pod: 'wait', owner: 'bad' } });
  const tones = [['pod'], ['pod', 'owner'], ['other']].map((subjects) => withIncident({ subjects }).incident);
  assert.deepEqual(tones, ['wait', 'bad', undefined]);
});

test('the Pods of an opened workload give up healthy marks before their fields', () => {
  const failing = { ...GAUGE, tone: 'bad' };
  const cards = [{ ...CARD, is_subject: true, pods: [{}], marks: [GAUGE, failing] }];
  const [{ marks, rows }] = fold({ cards, edges: [], prefersRows: true }, FOLD.unlinkedRows).cards;
  assert.deepEqual([marks, rows], [[failing], CARD.rows]);
});
