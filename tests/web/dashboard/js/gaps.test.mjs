// The rows of workloads, and the open gaps at the components that must close them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawnParts } from '../../../../static/js/draw/node-cards.js';
import { LastingGaps } from '../../../../static/js/gaps/lasting.js';
import { describeGaps, gapCount, gapId, gapLine, gapTone } from '../../../../static/js/gaps/words.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { stripsOf } from '../../../../static/js/layout/strips.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { drawWorkloadRows } from '../../../../static/js/workloads/draw.js';
import { measureMore } from '../../../../static/js/workloads/more.js';
import { workloadRows } from '../../../../static/js/workloads/rows.js';
import { slotsOf } from '../../../../static/js/workloads/slots.js';
import { drawnGaps } from '../../../support/web/dashboard/drawn_gaps.mjs';
import { dice } from './chance.mjs';
import { collisions, drawn } from './drawn.mjs';
import { LOOPS, drawAll } from './looking.mjs';
import { columns, pod, snapshot } from './pictures.mjs';
import { sweep } from './sweep.mjs';

const VIEW = { ...WHOLE, level: 'components' };
const LAPTOP = [920, 471];
const DEPLOYMENTS = 'deployments.apps';
const range = (count) => [...Array(count).keys()];

function workload(name, more = {}) {
  const key = name.includes('/') ? name : `default/${name}`;
  return { resource: DEPLOYMENTS, key, desired: 2, existing: 2, ready: 2, updated: 2, changed: 0, ...more };
}

/** kind → the loop, the kind of its component, and a text as the server words it */
const KINDS = {
  replicasets: ['deployment', 'controller-manager', 'new template has no ReplicaSet yet'],
  pods: ['replicaset', 'controller-manager', 'wants 7, has 3'],
  endpoints: ['endpoint-slice', 'controller-manager', 'still lists a deleted Pod'],
  condition: ['node', 'controller-manager', 'no heartbeat, but not marked as unreachable'],
  binding: ['scheduler', 'scheduler', '2 Pods have no node yet'],
  start: ['kubelet', 'kubelet', '2 Pods are not running yet'],
  stop: ['kubelet', 'kubelet', '1 Pod is still terminating'],
  rules: ['kube-proxy', 'kube-proxy', 'a rule leads to a deleted Pod'],
};

function gap(kind, { name = 'web', node = 'worker-1', isHeld = true } = {}) {
  const [loop, process, text] = KINDS[kind];
  const isOnNode = process.startsWith('kube');
  const component = isOnNode ? `${process}/${node}` : process;
  const resource = { endpoints: 'services', rules: 'services', condition: 'nodes' }[kind] ?? DEPLOYMENTS;
  const key = resource === 'nodes' ? node : `default/${name}`;
  return {
    ...{ kind, loop, component, resource, key, text, desired: 2, actual: 0, missing: [], stale: ['default/gone'] },
    work: ['binding', 'start', 'stop'].includes(kind) ? 2 : 1,
    node: isOnNode || resource === 'nodes' ? node : '',
    workload: resource === DEPLOYMENTS ? `${resource}/${key}` : '',
    held_by: isHeld ? { target: component, text: `${component} is stopped` } : null,
  };
}

function cluster(workloads, open = [], options = {}) {
  const first = { ...snapshot(options), loops: LOOPS };
  first.status.gaps = { workloads, open };
  first.objects[DEPLOYMENTS] = columns(
    Object.fromEntries(workloads.map(({ key }) => [key, { want: 4, have: 4, ready: 4 }])),
  );
  first.objects.services = columns({ 'default/web': { type: 'ClusterIP' } });
  first.objects['endpointslices.discovery.k8s.io'] = columns({
    'default/web-1': { service: 'web', ready: 4, total: 4 },
  });
  return fromSnapshot(first, 0);
}

/** Returns a cluster with gaps of all kinds. The seed decides how many, and which components are stopped. */
function generated(seed) {
  const roll = dice(seed);
  const below = (limit) => Math.floor(roll() * limit);
  const nodes = [1, 3, 3, 6, 30, 120][seed % 6];
  const names = range([1, 3, 40][below(3)]).map((index) => `app-${index}`);
  const [anyName, anyNode] = [() => names[below(names.length)], () => `worker-${1 + below(nodes)}`];
  const kinds = Object.keys(KINDS);
  const all = range([1, 3, 40][below(3)]).map(() =>
    gap(kinds[below(kinds.length)], { name: anyName(), node: anyNode(), isHeld: below(2) === 0 }),
  );
  const open = [...new Map(all.map((each) => [`${each.kind} ${each.component} ${each.key}`, each])).values()];
  const held = open.filter(({ held_by }) => held_by);
  const broken = Object.fromEntries(held.map(({ component }) => [component, 'stopped']));
  const pods = Object.fromEntries(range(2 * nodes).map((index) => [`default/pod-${index}`, pod(anyNode())]));
  for (const { key } of open.filter(({ kind }) => kind === 'binding'))
    pods[`${key}-x2k4p`] = pod('', { word: 'Pending', tone: 'wait' });
  const workloads = names.map((name) => workload(name, { desired: [2, 7, 1000][below(3)] }));
  return cluster(workloads, open, { nodes, pods, broken });
}

const rowsOf = (state, view = {}) => layout(state, ...LAPTOP, { ...VIEW, ...view }).rows;
const namesOf = ({ shown }) => shown.map(({ names }) => names[0]);
const wordsOf = (state, subject) =>
  drawAll(state, LAPTOP, VIEW)
    .parts.flatMap(({ words }) => words)
    .filter((word) => word.subject === subject)
    .map(({ text }) => text);

const VIEWS = {
  Overview: { level: 'overview' },
  Components: {},
  Internals: { level: 'internals' },
  'an open etcd': { open: ['etcd'] },
  'an open node': { part: 'node/worker-1' },
};
for (const [name, view] of Object.entries(VIEWS)) {
  test(`each open gap is written or counted, and covers nothing, with ${name}`, () => {
    for (const seed of range(sweep(18, 6))) {
      const state = generated(seed);
      for (const pane of [LAPTOP, [930, 270], [600, 500], [390, 560]]) {
        const { plan, parts } = drawAll(state, pane, { ...VIEW, ...view }, 1);
        const missing = drawnGaps(state, plan).filter((each) => each.drawn === 'missing');
        assert.deepEqual(missing.map(gapId), [], `seed ${seed} in ${pane}`);
        assert.deepEqual(parts.flatMap(collisions), [], `seed ${seed} in ${pane}`);
      }
    }
  });
}

test('a single gap is written out at the component that must close it', () => {
  const regions = { 'controller-manager': 'workloads', scheduler: 'control-plane' };
  for (const kind of Object.keys(KINDS)) {
    const { component } = gap(kind);
    const pods = kind === 'binding' ? { 'default/web-1': pod(''), 'default/web-2': pod('') } : {};
    const state = cluster([workload('web')], [gap(kind)], { pods, broken: { [component]: 'stopped' } });
    for (const pane of [LAPTOP, [1011, 385]]) {
      const [{ drawn: how, region }] = drawnGaps(state, layout(state, ...pane, VIEW));
      assert.deepEqual([how, region], ['written', regions[component] ?? 'nodes'], `${kind} in ${pane}`);
    }
  }
});

test('a row counts the Pods that exist, whatever the status says', () => {
  const state = cluster([workload('web', { desired: 7, existing: 3, ready: 3 })], [gap('pods')]);
  assert.deepEqual(wordsOf(state, `object/${DEPLOYMENTS}/default/web`), ['web', 'wants 7, has 3']);
  assert.deepEqual(wordsOf(state, 'controller/replicaset'), ['ReplicaSet controller', 'wants 7, has 3']);
  const { pods, count } = slotsOf(state, state.gaps.workloads[0]);
  assert.deepEqual([pods.length, count], [3, 7]);
  const strip = stripsOf(state, { level: 'internals' }).find(({ kind }) => kind === 'Deployment');
  assert.equal(strip.cards[0].note, '3 of 7 ready');
});

test('a Service counts endpoints, marks stale ones, and keeps its size', () => {
  const [healthy, stale] = [[], [gap('endpoints')]].map((open) => cluster([], open));
  assert.deepEqual(wordsOf(healthy, 'service/default/web'), ['web', '4 endpoints']);
  assert.ok(wordsOf(stale, 'service/default/web').includes('4 endpoints, 1 stale'));
  const widthIn = (state) => layout(state, ...LAPTOP, VIEW).services.cards[0].w;
  assert.equal(widthIn(stale), widthIn(healthy));
});

test('a Service says exactly how many Pods it does not list, although the feed names only three', () => {
  const missing = ['default/a', 'default/b', 'default/c'];
  for (const count of [3, 5]) {
    const open = [{ ...gap('endpoints'), stale: [], missing, desired: count + 4, actual: 4 }];
    const words = wordsOf(cluster([], open), 'service/default/web');
    assert.match(words.join('|'), new RegExp(`\\b${count} (Pods not listed|unlisted)`));
  }
});

test('unfinished and changed workloads come first, and a system workload only with a gap', () => {
  const workloads = [workload('old'), workload('new', { changed: 50 }), workload('slow', { ready: 1 })];
  const dns = workload('kube-system/dns', { changed: 99 });
  assert.deepEqual(namesOf(rowsOf(cluster([dns, ...workloads]))), ['slow', 'new', 'old']);
  const open = [{ ...gap('start'), workload: `${DEPLOYMENTS}/kube-system/dns` }];
  assert.equal(namesOf(rowsOf(cluster([{ ...dns, ready: 0 }, ...workloads], open)))[0], 'dns');
});

test('held rows keep their places, and paging reaches each of 40', () => {
  const workloads = range(40).map((index) => workload(`app-${index}`));
  const before = rowsOf(cluster(workloads));
  const state = cluster(workloads, [gap('pods', { name: 'app-39' })]);
  assert.equal(namesOf(rowsOf(state))[0], 'app-39');
  assert.deepEqual(namesOf(rowsOf(state, { heldRows: { order: before.order, page: 0 } })), namesOf(before));
  const pages = range(14).flatMap((page) => rowsOf(state, { heldRows: { order: before.order, page } }).shown);
  assert.equal(new Set(pages.map(({ id }) => id)).size, 41);
  const isPinned = (subject) => subject.endsWith('/app-7');
  assert.ok(namesOf(rowsOf(state, { isPinned })).includes('app-7'));
});

test('no card of the control plane or of a node moves for a gap, a stopped process or waiting Pods', () => {
  const waiting = { 'default/big': pod('', { queue: 'unschedulable', word: 'Pending', tone: 'wait' }) };
  const broken = { scheduler: 'stopped', 'controller-manager': 'stopped' };
  const open = Object.keys(KINDS).map((kind) => gap(kind));
  const troubled = cluster([workload('web')], open, { pods: waiting, broken });
  for (const pane of [LAPTOP, [930, 270], [600, 400], [390, 560]]) {
    const boxesOf = (state) => {
      const { etcd, apiserver, scheduler, controllers, nodes } = layout(state, ...pane, VIEW);
      return [etcd, apiserver, scheduler, controllers, ...nodes].map(({ x, y, w, h }) => [x, y, w, h]);
    };
    assert.deepEqual(boxesOf(troubled), boxesOf(cluster([])), String(pane));
  }
});

test('an ordinary gap is drawn only once it has lasted, and none while an exercise hides causes', () => {
  const quiet = cluster([]);
  const having = (isHeld, more) => ({ ...quiet, gaps: { open: [gap('start', { isHeld })] }, ...more });
  const counts = (steps, isSecret = false) => {
    const lasting = new LastingGaps();
    lasting.select(quiet, 0, isSecret);
    return steps.map(([state, wall]) => lasting.select(state, wall, isSecret).open.length);
  };
  const ordinary = having(false);
  assert.deepEqual(
    counts([
      [ordinary, 10],
      [ordinary, 1000],
      [ordinary, 2500],
      [quiet, 2600],
      [ordinary, 2700],
    ]),
    [0, 0, 1, 0, 0],
  );
  assert.deepEqual(counts([[having(true), 10]]), [1]);
  assert.deepEqual(counts([[having(false, { paused: true }), 10]]), [1]);
  assert.deepEqual(counts([[having(true), 10]], true), [0]);
});

test('only a user who may work in the present can scale, and not a DaemonSet', () => {
  const state = cluster([workload('web'), workload('agent', { resource: 'daemonsets.apps' })]);
  const buttons = ({ sender = {}, dataset = {}, shown = state }) => {
    const found = [];
    const pen = {
      rect() {},
      text() {},
      inside: () => pen,
      button: (key, subject, says) => subject ?? found.push(says),
    };
    globalThis.document = { getElementById: () => sender, body: { dataset } };
    drawWorkloadRows(pen, shown, layout(shown, ...LAPTOP, VIEW));
    delete globalThis.document;
    return found;
  };
  assert.deepEqual(buttons({}), ['Scale web down', 'Scale web up']);
  const pages = [{ sender: null }, { dataset: { was: 'true' } }, { dataset: { hiddenControls: 'clock scale' } }];
  for (const page of [...pages, { shown: { ...state, isDrill: true } }]) assert.deepEqual(buttons(page), []);
});

test('a controller manager that an exercise covers has no rows', () => {
  const state = cluster([workload('web')]);
  state.components.get('controller-manager').fog = 'hidden';
  assert.deepEqual(drawn((pen) => drawWorkloadRows(pen, state, layout(state, ...LAPTOP, VIEW))).words, []);
});

test('a running controller manager says that it is cut off, or which controller is disabled', () => {
  const heldBy = (state) =>
    cluster([workload('web')], [{ ...gap('endpoints'), held_by: { target: '', state, text: '' } }]);
  assert.ok(wordsOf(heldBy('cut'), 'controllers/').includes('cut off'));
  const words = wordsOf(heldBy('disabled'), 'controllers/');
  assert.match(words.join(' '), / disabled/);
  assert.ok(!words.includes('disabled'), 'the controller manager itself still runs');
});

test('a component that only waits for the API server or etcd is not drawn as broken', () => {
  const toneOf = (subject) => gapTone([{ ...gap('rules'), held_by: { subject } }]);
  assert.deepEqual(['apiserver/', 'etcd/', 'node/worker-1'].map(toneOf), ['wait', 'wait', 'bad']);
});

test('a row crosses out a Pod whose machine is off, and attributes the count to the API', () => {
  const owned = (node) => pod(node, { owner: 'Deployment/web' });
  const pods = { 'default/web-1': owned('worker-1'), 'default/web-2': owned('worker-2') };
  const state = cluster([workload('web')], [], { pods, broken: { 'node/worker-2': 'stopped' } });
  const shapes = slotsOf(state, state.gaps.workloads[0]).pods.map((each) => each.state);
  assert.deepEqual(shapes, ['ready', 'failed']);
  assert.deepEqual(wordsOf(state, `object/${DEPLOYMENTS}/default/web`), ['web', 'API: 2 ready']);
});

const allWordsOf = (state, pane = LAPTOP) =>
  drawAll(state, pane, VIEW).parts.flatMap(({ words }) => words.map(({ text }) => text));

test('the count of the folded rows says in words how much is left to do', () => {
  const names = ['api', 'db', 'shop', 'web'];
  const open = names.map((name) => gap('pods', { name }));
  const state = cluster(
    names.map((name) => workload(name)),
    open,
    { broken: { 'controller-manager': 'stopped' } },
  );
  assert.match(allWordsOf(state, [1011, 518]).join('|'), /\|(1 more|\+1) to do\|/);
});

test("a row calls a controller by its kind, and never by the loop's internal name", () => {
  const state = cluster([workload('web')], [gap('endpoints'), gap('replicasets')]);
  for (const width of [800, 920, 1011, 1100, 1366])
    assert.doesNotMatch(allWordsOf(state, [width, 518]).join('|'), /endpoint-slice|deployment/, String(width));
});

test("the scheduler's card counts the waiting Pods, and not their workloads", () => {
  const open = ['web', 'shop'].map((name) => ({ ...gap('binding', { name }), desired: 5, actual: 2, work: 3 }));
  const pods = Object.fromEntries(range(6).map((index) => [`default/web-${index}`, pod('', { word: 'Pending' })]));
  const state = cluster([workload('web')], open, { pods, broken: { scheduler: 'stopped' } });
  assert.ok(allWordsOf(state, [1011, 518]).includes('6 Pods wait'));
});

test("a gap does not move a node's components while the user aims at one", () => {
  const [quiet, waiting] = [[], [gap('start')]].map((open) => cluster([], open));
  const node = { ...layout(quiet, ...LAPTOP, VIEW).nodes[0], usage: null }; // as in a low pane
  const boxesOf = (state, heldParts) => drawnParts({ ...state, heldParts }, node).map(({ x, w }) => [x, w]);
  assert.notDeepEqual(boxesOf(waiting), boxesOf(quiet));
  assert.deepEqual(boxesOf(waiting, { node: node.name, wide: '' }), boxesOf(quiet));
  assert.deepEqual(boxesOf(quiet, { node: node.name, wide: 'kubelet' }), boxesOf(waiting));
  assert.deepEqual(boxesOf(waiting, { node: 'worker-2', wide: '' }), boxesOf(waiting));
});

test('an ordinary gap is not drawn once the diagram shows that its Pods are done', () => {
  const pods = { 'default/up': pod('worker-1'), 'default/new': pod('', { word: 'Pending', tone: 'wait' }) };
  const isDrawn = (kind, name, isHeld = false) => {
    const state = cluster([], [{ ...gap(kind, { isHeld }), missing: [`default/${name}`] }], { pods });
    return new LastingGaps().select(state, 0, false).open.length === 1;
  };
  assert.deepEqual([isDrawn('binding', 'new'), isDrawn('start', 'new'), isDrawn('stop', 'up')], [true, true, true]);
  assert.deepEqual([isDrawn('binding', 'up'), isDrawn('start', 'up'), isDrawn('stop', 'gone')], [false, false, false]);
  assert.ok(isDrawn('stop', 'gone', true));
});

test('the count of the folded rows does not repeat the work of the rows in sight', () => {
  const names = ['api', 'db', 'shop'];
  const workloads = names.map((name) => workload(name));
  const open = names.map((name) => gap('pods', { name }));
  const words = allWordsOf(cluster(workloads, open), [1011, 518]);
  assert.ok(words.includes('3 more') && !words.some((word) => word.includes('to do')), String(words));
});

test('a count of work counts each Pod that waits for a kubelet', () => {
  const stop = (name, pods) => ({ ...gap('stop', { name }), desired: 0, actual: pods, work: pods });
  const start = { ...gap('start'), desired: 5, actual: 3 };
  assert.equal(gapCount([start, stop('web', 1)])[0], '3 to do');
  assert.equal(gapLine([stop('web', 1), stop('api', 3)]).at(-1), '1 Pod is still terminating (+3)');
  assert.equal(gapCount([gap('pods'), gap('endpoints')])[0], '2 to do');
});

test("a component's count includes the work that the feed omits", () => {
  const waiting = [{ ...gap('binding'), omitted_work: 7 }];
  assert.equal(gapCount(waiting)[0], '9 Pods wait');
  assert.equal(gapLine(waiting).at(-1), '2 Pods have no node yet (+7)');
  assert.match(describeGaps(waiting), /; \+7;/);
});

test("omitted work is counted in a row of its own, and in no workload's", () => {
  const state = cluster([workload('web')], [{ ...gap('pods'), omitted_work: 1 }]);
  state.gaps.omitted = { workloads: 0, open: 3, work: 8 };
  const rows = workloadRows(state);
  assert.deepEqual(rows.at(-1).notes, ['8 more to do']);
  assert.equal(gapCount(rows[1].gaps)[0], '1 to do');
  assert.equal(measureMore(rows, 1000).label, '9 more to do');
});
