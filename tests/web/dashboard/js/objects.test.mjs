// The object view: which cards and links a state has, and where they stand.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { width } from '../../../../static/js/draw/letters.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { buildGraph } from '../../../../static/js/objects/graph.js';
import { TEXT_LEFT, layOut } from '../../../../static/js/objects/layout.js';
import { chipsOf } from '../../../../static/js/objects/strip.js';
import { pod, snapshot } from './pictures.mjs';

const [INGRESSES, SLICES, CLAIMS] = ['ingresses.networking.k8s.io', 'endpointslices.discovery.k8s.io', 'persistentvolumeclaims'];
const WIDTHS = [300, 360, 520, 700, 860, 1100];
const replicas = (count, owner = '', more = {}) => ({ want: count, have: count, ready: count, updated: count, owner, warn_at: null, ...more });
const podOf = (owner, more) => pod('worker-1', { owner, created: 1, uses: [], warn_at: null, ...more });
const service = (selector) => ({ type: 'ClusterIP', ports: ['80'], selector, warn_at: 0 });
const slice = (name, pods, unready = []) => ({ service: name, pods, unready, total: pods.length, ready: pods.length - unready.length });
const many = (count, make) => Object.fromEntries(Array.from({ length: count }, (_, i) => make(i)));

const SHOP = {
  [INGRESSES]: { 'default/shop': { routes: [['shop.example.com/', 'web'], ['shop.example.com/api', 'api']], warn_at: 0 } },
  services: { 'default/web': service('app=web'), 'default/typo': service('app=wbe'), 'default/kubernetes': service('') },
  [SLICES]: { 'default/web-x': slice('web', ['web-1-a', 'web-2-b'], ['web-2-b']), 'default/kubernetes': { ...slice('kubernetes', []), ready: 1, total: 1 } },
  'deployments.apps': { 'default/web': replicas(1) },
  'replicasets.apps': { 'default/web-1': replicas(1, 'Deployment/web', { created: 1 }), 'default/web-2': replicas(1, 'Deployment/web', { created: 2 }) },
  'statefulsets.apps': { 'default/db': replicas(1) },
  'cronjobs.batch': { 'jobs/report': { ...replicas(0), schedule: '* * * * *' } },
  'jobs.batch': { 'jobs/report-1': replicas(1, 'CronJob/report', { phase: 'Complete' }) },
  pods: {
    'default/web-1-a': podOf('ReplicaSet/web-1', { uses: ['configmaps/settings', 'secrets/optional?'] }),
    'default/web-2-b': podOf('ReplicaSet/web-2', { uses: ['configmaps/settings', 'secrets/absent'], word: 'CreateContainerConfigError', tone: 'bad', warn_at: 0 }),
    'default/db-0': podOf('StatefulSet/db', { uses: [`${CLAIMS}/data`, `${CLAIMS}/slow`] }),
    [`default/${'orphan'.repeat(30)}`]: podOf('ReplicaSet/gone'),
    'jobs/report-1-a': podOf('Job/report-1', { word: 'Completed', tone: 'done' }),
  },
  [CLAIMS]: { 'default/data': { phase: 'Bound', size: '1Gi', volume: 'pv' }, 'default/slow': { phase: 'Pending', size: '1Gi', volume: '' } },
  persistentvolumes: { pv: { phase: 'Bound', size: '1Gi' }, spare: { phase: 'Available', size: '1Gi' } },
  configmaps: { 'default/settings': { keys: 2 }, 'default/unused': { keys: 1 }, 'kube-system/internal': { keys: 1 } },
};

function stateOf(objects, order = (entries) => entries) {
  const state = fromSnapshot(snapshot(), 0);
  return { ...state, tables: { ...state.tables, ...Object.fromEntries(Object.entries(objects).map(([resource, rows]) => [resource, new Map(order(Object.entries(rows)))])) } };
}
const laidOut = (objects, room = 1100, toggled = [], order) => layOut(buildGraph(stateOf(objects, order), ['service/default/typo'], new Set(toggled)), room);
const cardsOf = ({ sections }) => sections.flatMap(({ cards }) => cards);
const boxesOf = (layout) => Object.fromEntries(cardsOf(layout).map(({ id, x, y }) => [id, [x, y]]));
const withPods = (pods) => ({ ...SHOP, pods: { ...SHOP.pods, ...pods } });

test('links follow ownership, traffic and use, and say where they are broken', () => {
  const layout = laidOut(SHOP);
  const names = new Map(cardsOf(layout).map(({ id, kind, name, isMissing }) => [id, `${isMissing ? 'missing ' : ''}${kind} ${name}`]));
  const links = layout.sections.flatMap((section) => section.links).map(({ from, to, type, state }) => `${names.get(from)} ${type} ${names.get(to)} ${state}`.trim());
  assert.deepEqual(links.sort(), [
    'CronJob report owns Job report-1', 'Deployment web owns ReplicaSet web-1', 'Deployment web owns ReplicaSet web-2',
    'Ingress shop traffic Service web', 'Ingress shop traffic missing Service api broken', 'Job report-1 owns Pod report-1-a',
    'PersistentVolumeClaim data uses PersistentVolume pv', 'PersistentVolumeClaim slow uses missing PersistentVolume No volume unready',
    'Pod db-0 uses PersistentVolumeClaim data', 'Pod db-0 uses PersistentVolumeClaim slow', 'Pod web-1-a uses ConfigMap settings',
    'Pod web-2-b uses ConfigMap settings', 'Pod web-2-b uses missing Secret absent broken',
    'ReplicaSet web-1 owns Pod web-1-a', 'ReplicaSet web-2 owns Pod web-2-b', 'Service typo traffic missing Pod No endpoints broken',
    'Service web traffic Pod web-1-a', 'Service web traffic Pod web-2-b unready', 'StatefulSet db owns Pod db-0',
  ]);
});

test('a drill draws a broken reference like a working one', () => {
  const graphOf = (objects) => layOut(buildGraph({ ...stateOf(objects), isDrill: true }, []), 1100);
  assert.deepEqual(cardsOf(graphOf(SHOP)).filter(({ isMissing }) => isMissing).map(({ name }) => name), ['No volume']);
  assert.deepEqual(graphOf({ ...SHOP, [SLICES]: {} }), graphOf(SHOP));
});

test('default comes first, and a system namespace without Pods is collapsed until it is toggled', () => {
  const open = (toggled) => laidOut(SHOP, 1100, toggled).sections.map(({ name, cards }) => [name, cards.length > 0]);
  assert.deepEqual(open([]), [['default', true], ['jobs', true], ['kube-system', false], ['', true]]);
  assert.deepEqual(open(['namespace/jobs', 'namespace/kube-system']).slice(1, 3), [['jobs', false], ['kube-system', true]]);
});

for (const room of WIDTHS) {
  test(`at ${room} pixels every card has its full name, within its box and clear of the others`, () => {
    const layout = laidOut(SHOP, room);
    const cards = cardsOf(layout);
    assert.equal(cards.length, 25);
    for (const card of cards) {
      assert.ok(card.x >= 0 && card.x + card.width <= room && card.y + card.height <= layout.height, card.id);
      assert.ok(card.texts.map(({ text }) => text).join('').includes(card.name), card.id);
      for (const { text, classes } of card.texts) assert.ok(TEXT_LEFT + width(text, classes) <= card.width, text);
      const overlaps = (other) => other !== card && other.x < card.x + card.width && card.x < other.x + other.width && other.y < card.y + card.height && card.y < other.y + other.height;
      assert.deepEqual(cards.filter(overlaps).map(({ id }) => id), [], card.id);
    }
    for (const { path } of layout.sections.flatMap(({ links }) => links)) assert.doesNotMatch(path, /NaN|undefined/);
  });
}

test('the layout does not depend on the order of arrival or on a status', () => {
  const before = boxesOf(laidOut(SHOP));
  assert.deepEqual(boxesOf(laidOut(SHOP, 1100, [], (entries) => entries.reverse())), before);
  const creating = { ...SHOP.pods['default/web-1-a'], word: 'ContainerCreating', tone: 'make', warn_at: 2000 };
  assert.deepEqual(boxesOf(laidOut(withPods({ 'default/web-1-a': creating }))), before);
});

test('a new Pod goes last, and moves nothing sideways', () => {
  const [before, after] = [SHOP, withPods({ 'default/web-2-a': podOf('ReplicaSet/web-2', { created: 9 }) })].map((objects) => boxesOf(laidOut(objects)));
  for (const [id, [x]] of Object.entries(before)) assert.equal(after[id][0], x, id);
  assert.deepEqual(after['pod/default/web-2-b'], before['pod/default/web-2-b']);
});

test('hundreds of Pods are one card that counts them and shows two that fail, until it is expanded', () => {
  const state = (i) => (i < 5 ? { word: 'CrashLoopBackOff', tone: 'bad', warn_at: 0 } : {});
  const objects = {
    'statefulsets.apps': { 'default/db': replicas(500) },
    pods: many(500, (i) => [`default/db-${i}`, podOf('StatefulSet/db', { uses: [`${CLAIMS}/data-${i}`], ...state(i) })]),
    [CLAIMS]: many(500, (i) => [`default/data-${i}`, { phase: 'Pending', size: '1Gi', volume: '' }]),
  };
  const cards = cardsOf(laidOut(objects));
  const group = cards.find(({ shares }) => shares);
  assert.deepEqual(group.lines.map(([text]) => text), ['495 Running', '5 CrashLoopBackOff']);
  assert.deepEqual(cards.filter(({ kind, isMissing }) => kind !== 'PersistentVolume' && !isMissing).map(({ name }) => name), ['db', '500 Pods', 'db-0', 'db-1', 'data-0', 'data-1', 'data-2']);
  assert.ok(['pod/default/db-499', 'claim/default/data-499'].every((subject) => group.contains.includes(subject)));
  const [expanded] = laidOut(objects, 1100, [group.id]).sections;
  assert.deepEqual([expanded.cards.filter(({ kind }) => kind === 'Pod').length, expanded.omitted], [501, 302]);
});

test('a Deployment shows its two newest empty ReplicaSets, and counts the rest', () => {
  const cards = cardsOf(laidOut({ 'deployments.apps': SHOP['deployments.apps'], 'replicasets.apps': many(5, (i) => [`default/web-${i}`, replicas(0, 'Deployment/web', { created: i })]) }));
  assert.deepEqual([cards.map(({ name }) => name), cards[0].lines.at(-1)[0]], [['web', 'web-3', 'web-4'], '+3 older ReplicaSets']);
});

test('objects that own each other are each drawn once', () => {
  const objects = { 'replicasets.apps': { 'default/a': replicas(1, 'ReplicaSet/b'), 'default/b': replicas(1, 'ReplicaSet/a') }, pods: { 'default/p': podOf('ReplicaSet/b') } };
  assert.deepEqual(cardsOf(laidOut(objects)).map(({ name }) => name), ['a', 'b', 'p']);
});

test('the strip names what is stopped, and says nothing of what is hidden', () => {
  const state = fromSnapshot(snapshot({ broken: { 'node/worker-1': 'stopped', 'kubelet/worker-2': 'paused' } }), 0);
  state.components.set('scheduler', { ...state.components.get('scheduler'), fog: 'hidden until later' });
  const said = Object.values(chipsOf(state)).flat().filter(({ word }) => word).map(({ subject, word }) => `${subject} ${word}`);
  assert.deepEqual(said, ['scheduler/ hidden', 'node/worker-1 stopped', 'node/worker-2 kubelet paused']);
});

test('a custom object stands above what it owns, and objects that own each other are still drawn', () => {
  const site = (owner) => ({ custom_kind: 'Website', word: '', tone: '', custom_owner: owner && `example.com/Website/${owner}` });
  const owned = { custom_owner: 'example.com/Website/shop' };
  const layout = laidOut({
    ...SHOP,
    'websites.example.com': { 'default/shop': site(), 'default/idle': site(), 'default/a': site('b'), 'default/b': site('a') },
    'regions.example.com': { north: { custom_kind: 'Region', word: 'Ready', tone: 'ok' } },
    'deployments.apps': { 'default/web': replicas(1, '', owned) },
    configmaps: { ...SHOP.configmaps, 'default/unused': { keys: 1, ...owned } },
  });
  const links = layout.sections.flatMap((section) => section.links).filter(({ from }) => from.includes('example.com'));
  assert.deepEqual(links.map(({ to }) => to), ['object/deployments.apps/default/web', 'object/configmaps/default/unused']);
  assert.deepEqual(cardsOf(layout).filter(({ isCustom }) => isCustom).map(({ name }) => name), ['shop', 'a', 'b', 'idle', 'north']);
});

test('a drill starts with its own namespace, below one chip for the hidden control plane', () => {
  const first = snapshot({ pods: { 'shop/web': pod('worker-1', { uses: [] }) } });
  for (const row of [...first.status.components, ...first.status.etcd.members]) row.fog = 'hidden';
  const state = { ...fromSnapshot(first, 0), isDrill: true };
  assert.deepEqual(buildGraph(state, []).map(({ name }) => name), ['shop', 'default']);
  assert.deepEqual(chipsOf(state).controlPlane.map(({ name }) => name), ['hidden']);
});
