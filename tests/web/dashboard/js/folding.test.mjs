// Overview and Components fold what is healthy before they scroll, and lose no Pod in doing so.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultAttributes } from '../../../../static/js/cards/card.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { setReport, withTones } from '../../../../static/js/incidents/report.js';
import { summarizeTraffic } from '../../../../static/js/model/traffic-summary.js';
import { endpointLink } from '../../../../static/js/layout/links.js';
import { moveBoundPods } from '../../../../static/js/nodes/arrivals.js';
import { along } from '../../../../static/js/ways.js';
import { drawAll, look } from './looking.mjs';
import { columns, pod, snapshot } from './pictures.mjs';

const VIEW = { ...WHOLE, level: 'components' };
const PANE = [926, 370]; // at 1280×800, with the terminal open
const CRASHING = { word: 'CrashLoopBackOff', tone: 'bad' };
const range = (count) => [...Array(count).keys()];

/** The last Pod crashes, and the last Service has no endpoints. */
function cluster({
  nodes = 3,
  pods = 9,
  apps = 2,
  services = 2,
  prefix = 'app',
  nameOf = (i) => `worker-${i + 1}`,
  broken,
} = {}) {
  const rows = range(pods).map((i) => {
    const owner = `${prefix}${i % apps}-64fb494b58`;
    return [
      `default/${owner}-x${1000 + i}`,
      pod(nameOf(i % nodes), { owner: `ReplicaSet/${owner}`, ...(i === pods - 1 && CRASHING) }),
    ];
  });
  const first = snapshot({ nodes, nameOf, broken, pods: Object.fromEntries(rows) });
  const table = (count, row) => columns(Object.fromEntries(range(count).map((i) => [`default/${prefix}${i}`, row(i)])));
  first.objects.services = table(services, () => ({ type: 'ClusterIP' }));
  first.objects['endpointslices.discovery.k8s.io'] = table(services - 1, (i) => ({
    service: prefix + i,
    ready: 1,
    total: 1,
  }));
  return fromSnapshot(first, 0);
}

const planOf = (state, view) => layout(state, ...PANE, { ...VIEW, ...view });
const cardsOf = (plan) => plan.nodes.flatMap(({ pods }) => pods);

test('every Pod is on one card with its status, the failing one on its own, and nothing scrolls', () => {
  for (const options of [{}, { nodes: 6, pods: 30, apps: 5 }, { pods: 300 }, { nodes: 6, pods: 600, apps: 97 }]) {
    const state = cluster(options);
    const plan = planOf(state);
    const drawn = cardsOf(plan).flatMap(({ keys, word }) => keys.map((key) => [key, word]));
    assert.deepEqual(drawn.sort(), [...state.tables.pods].map(([key, { word }]) => [key, word]).sort());
    assert.equal(cardsOf(plan).find(({ tone }) => tone === 'bad').keys.length, 1);
    assert.equal(plan.height, PANE[1]);
    assert.equal(
      cardsOf(plan).some(({ isGroup }) => isGroup),
      drawn.length > 30,
    );
  }
});

test('the nodes keep their places when one of them fails', () => {
  const places = (broken) =>
    planOf(cluster({ nodes: 6, pods: 30, apps: 5, broken })).nodes.map(({ x, y, w, h }) => [x, y, w, h]);
  assert.deepEqual(places({ 'node/worker-2': 'stopped' }), places({}));
});

test('a filter that matches every Pod does not make the pane scroll', () => {
  assert.equal(planOf(cluster({ pods: 300 }), { isPinned: () => true }).height, PANE[1]);
});

test('of 200 Services beside 10,000 Pods, the failing one is shown and the rest are counted', () => {
  const { services, height } = planOf(cluster({ nodes: 100, pods: 10_000, services: 200 }));
  assert.equal(services.cards.at(-1).name, 'app199');
  assert.equal(services.cards.length + services.more.count, 200);
  assert.equal(height, PANE[1]);
});

test('the longest names cover nothing', () => {
  const state = cluster({ prefix: 'w'.repeat(235), nameOf: (i) => 'n'.repeat(252) + i });
  for (const pane of [PANE, [320, 500]]) assert.deepEqual(look(state, pane, VIEW), []);
});

test('a Service stands after its caller, and shows its rate, latency and errors', () => {
  const edges = [
    ['', '', 'Service/default/app2', 40, 10, 20, 0, ''],
    ['Service/default/app2', '', 'Service/default/app0', 30, 0, 12, 0, ''],
  ];
  const entries = range(20).map((second) => ({ start: second, end: second + 0.9, edges, paths: [] }));
  const traffic = summarizeTraffic(entries, 20);
  const { cards } = planOf(cluster({ services: 3 }), { traffic }).services;
  const texts = cards.map(({ name, load, errors }) => [name, load, errors].filter(Boolean).join(', '));
  assert.deepEqual(texts, ['app2, 40/s · 20 ms, 25 % fail', 'app0, 30/s · 12 ms', 'app1']);
});

test('a drill offers no action, because Kill or Restart would tell the state', () => {
  const verb = (state) => faultAttributes(state, state.components.get('node/worker-1'))['data-fault-verb'];
  assert.deepEqual([cluster(), { ...cluster(), isDrill: true }].map(verb), ['kill', false]);
});

test('a Pod whose requests fail is marked, except in a drill', () => {
  const state = cluster();
  const [key] = state.tables.pods.keys();
  setReport({ failing_pods: [`pod/${key}`] });
  const wordsOf = (isDrill) => drawAll(withTones({ ...state, isDrill }), PANE, VIEW).parts[0].words;
  const marked = (isDrill) =>
    wordsOf(isDrill).flatMap(({ text, subject }) => (text === 'requests fail' ? [subject] : []));
  assert.deepEqual([marked(false), marked(true)], [[`pod/${key}`], []]);
});

const textsOf = (state, view) => drawAll(state, PANE, { ...VIEW, ...view }).parts[0].words.map(({ text }) => text);

test('each of 1,000 Pods of 40 workloads has a shape inside its card', () => {
  const cards = cardsOf(planOf(cluster({ pods: 1000, apps: 40 })));
  const inside = cards.flatMap(({ shapes, w, h }) => shapes.filter(({ x, y, r }) => x + r <= w && y + r <= h));
  assert.equal(inside.length, 1000);
});

test('a node shows its CPUs at Overview, unless a question is open', () => {
  const state = cluster();
  for (const row of state.tables.pods.values()) row.cpu = 500;
  const count = (isSecret) =>
    textsOf({ ...state, isSecret }, { level: 'overview' }).filter((text) => /^1.5.+4 CPUs/.test(text)).length;
  assert.deepEqual([false, true].map(count), [3, 0]);
});

test('a mirror Pod says that it is one', () => {
  const pods = { 'kube-system/kube-apiserver-worker-1': pod('worker-1', { owner: 'Node/worker-1' }) };
  assert.ok(textsOf(fromSnapshot(snapshot({ pods }), 0), { isPinned: () => true }).includes('mirror Pod'));
});

test('the flows are those of the selected Service, a failing one, or the entry point', () => {
  const shown = (failed, selected) => {
    const edges = [
      ['', '', 'Service/default/app1', 40, 0, 20, 0, ''],
      ['Service/default/app1', '', 'Service/default/app0', 30, failed, 12, 0, ''],
    ];
    const traffic = summarizeTraffic([{ start: 0, end: 1, edges }], 1);
    return planOf(cluster(), { traffic, selected }).services.cards.find(({ flow }) => flow).name;
  };
  assert.deepEqual([shown(0), shown(5), shown(5, 'service/default/app1')], ['app1', 'app0', 'app1']);
});

test('the path from a Service to a Pod crosses no text', () => {
  for (const options of [{}, { pods: 21 }, { pods: 48 }, { nodes: 8, pods: 30 }]) {
    const state = cluster(options);
    const { plan, parts } = drawAll(state, [926, 520], VIEW);
    const curves = [...state.tables.pods.keys()].map((key) => endpointLink(plan, 'default/app0', key));
    const points = curves.flatMap((curve) => range(100).map((i) => along(curve, i / 100)));
    const isCrossed = ({ left, right, top, bottom }) =>
      points.some(([x, y]) => x > left && x < right && y > top && y < bottom);
    assert.deepEqual(parts.flatMap(({ words }) => words).filter(isCrossed), []);
  }
});

test('only a Pod that waited moves to its node, and not with reduced motion', () => {
  const on = (node) => fromSnapshot(snapshot({ pods: { 'default/db-0': pod(node) } }), 0);
  const moves = (from, matches) => {
    const animations = [];
    Object.assign(globalThis, { matchMedia: () => ({ matches }), CSS: { escape: String } });
    const svg = { querySelector: () => ({ animate: (frames) => animations.push(frames) }) };
    moveBoundPods(svg, on(from), planOf(on('worker-1')));
    return animations.length;
  };
  assert.deepEqual([moves('', false), moves('', true), moves('worker-2', false)], [1, 0, 0]);
});
