// The picture's state: what a telling changes, that it changes nothing else, and that nothing older is laid over what is newer.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SCHEDULE_BACKOFF } from '../../../../static/js/events.gen.js';
import { requestLine } from '../../../../static/js/draw/control.js';
import { virtualNow } from '../../../../static/js/model/clock.js';
import { actingState, componentState, cutFrom, failureOf, leaderOf, processes } from '../../../../static/js/model/components.js';
import { candidateOf, quorum } from '../../../../static/js/model/etcd.js';
import { unplaced, workloads } from '../../../../static/js/model/objects.js';
import { changed } from '../../../../static/js/model/regions.js';
import { isWaiting, requestRate } from '../../../../static/js/model/requests.js';
import { fromSnapshot, reduce } from '../../../../static/js/model/state.js';
import { untold } from '../../../../static/js/model/untold.js';
import { queues } from '../../../../static/js/model/work.js';
import { message, numbered, request, role } from './journal.mjs';
import { columns, pod, snapshot } from './pictures.mjs';

const start = (options) => fromSnapshot(snapshot(options), 0);
const hear = (state, ...journal) => reduce(state, { moment: 1, journal: numbered(6, journal) });
const see = (state, ...objects) => reduce(state, { moment: 1, objects });
const follow = (state, status, at = [11, 6]) => reduce(state, { moment: 1, status, status_at: at });
const member = (state, name) => state.members.find((one) => one.name === name);

// -- the scheduler's queues --

test('a pod that waits is in the queue that its condition tells, unless it is in back-off', () => {
  const pods = { 'default/a': pod('', { queue: 'active' }), 'default/b': pod('', { queue: 'unschedulable' }), 'default/c': pod('', { queue: 'unschedulable' }), 'default/d': pod('', { queue: '' }), 'default/e': pod('worker-1') };
  const state = hear(start({ pods }), { k: SCHEDULE_BACKOFF, at: 1000, pod: 'default/c', until: 1004, attempts: 2 });
  assert.deepEqual(queues(state, 1003), [['active', ['default/a']], ['backoff', ['default/c']], ['unschedulable', ['default/b']], ['', ['default/d']]]);
  assert.deepEqual(queues(state, 1005)[1], ['unschedulable', ['default/b', 'default/c']]);
  const later = hear(state, { k: SCHEDULE_BACKOFF, at: 1005, pod: 'default/b', until: 1007, attempts: 3 });
  assert.deepEqual([...later.rests.keys()], ['default/b'], 'who has left it is forgotten');
});

// -- objects --

test('columns become rows by key', () => {
  const state = start({ pods: { 'default/a': pod('worker-1') } });
  assert.equal(state.tables.pods.get('default/a').node, 'worker-1');
  assert.deepEqual(state.placed.get('worker-1'), ['default/a']);
});

test('a telling leaves the state before it untouched', () => {
  const before = start({ pods: { 'default/a': pod('worker-1') } });
  const copy = structuredClone(before);
  see(hear(before, request(), role('etcd-1', 'leader')), ['pods', 'default/a', null, '', 11]);
  assert.deepEqual(before, copy);
});

test('a pod that gets a node moves out of the waiting ones, and only the rooms that show it are drawn', () => {
  const before = start({ pods: { 'default/a': pod('') } });
  assert.deepEqual(unplaced(before), ['default/a']);
  const after = see(before, ['pods', 'default/a', pod('worker-2'), 'system:kube-scheduler', 11]);
  assert.deepEqual(unplaced(after), []);
  const regions = changed(before, after);
  assert.ok(regions.has('nodes') && regions.has('scheduler') && !regions.has('controllers') && !regions.has('top'));
});

test('a replica set of a deployment is not shown beside it, one of its own is', () => {
  const set = (owner) => ({ want: 1, have: 1, ready: 1, updated: 1, owner });
  const before = start();
  const after = see(before, ['replicasets.apps', 'default/web-1', set('Deployment/web'), '', 11], ['replicasets.apps', 'default/lone', set(''), '', 12]);
  assert.deepEqual(workloads(after).map((row) => row.key), ['default/lone']);
  assert.ok(changed(before, after).has('workloads'));
});

test('an older object is refused, also where the newer change was its end', () => {
  const gone = see(start({ pods: { 'default/a': pod('worker-1') } }), ['pods', 'default/a', null, '', 20]);
  const after = see(gone, ['pods', 'default/a', pod('worker-2'), '', 19], ['pods', 'default/b', pod('worker-2'), '', 9]);
  assert.equal(after.tables.pods.size, 0);
  assert.equal(see(after, ['pods', 'default/a', pod('worker-3'), '', 21]).tables.pods.get('default/a').node, 'worker-3');
});

test('the journal of a snapshot tells the story, its status how things are', () => {
  const journal = numbered(1, role('etcd-2', 'leader'), { k: 'component', target: 'scheduler', state: 'stopped' }, request());
  const state = start({ journal });
  assert.deepEqual([state.story.length, state.leader, componentState(state, 'scheduler'), state.requests.length], [1, 'etcd-0', 'running', 1]);
});

// -- etcd --

test('a change of role shows before the next status comes, and nobody else changes', () => {
  const after = hear(start(), role('etcd-1', 'leader', 3));
  assert.deepEqual(after.members.map((one) => one.role), ['leader', 'leader', 'follower']);
  assert.equal(after.leader, 'etcd-1');
});

test('a log grows when its member says so, and is committed when it learns so', () => {
  const sent = hear(start(), message('MsgApp', 'etcd-0', 'etcd-1', { index: 10, entries: 2 }));
  assert.deepEqual([member(sent, 'etcd-0').last_index, member(sent, 'etcd-1').last_index], [12, 10]);
  const held = hear(sent, message('MsgAppResp', 'etcd-1', 'etcd-0', { index: 12 }));
  assert.deepEqual([member(held, 'etcd-1').last_index, member(held, 'etcd-1').commit], [12, 10]);
  assert.equal(member(hear(held, { k: 'raft.commit', member: 'etcd-1', commit: 12 }), 'etcd-1').commit, 12);
  assert.equal(member(hear(sent, message('MsgAppResp', 'etcd-1', 'etcd-0', { index: 12, reject: true })), 'etcd-1').last_index, 10);
});

test('what a newer status has said is not undone by the telling of how it came', () => {
  const before = follow(start(), { etcd: snapshot().status.etcd }, [10, 50]);
  const after = hear(before, role('etcd-1', 'leader'));
  assert.equal(after.leader, 'etcd-0');
  assert.equal(after.story.length, 1);
});

test('the quorum gauge says what the server judged, whatever the members look like', () => {
  const etcd = { ...snapshot().status.etcd, quorum: false, say: '2 of 3 running, 1 without a vote: no writes, quorum needs 2', tone: 'bad', together: 2 };
  const { say, tone, together, needed, total } = quorum(follow(start(), { etcd }));
  assert.deepEqual([say, tone, together, needed, total], [etcd.say, 'bad', 2, 2, 3]);
});

// -- components, faults --

test('an older status is refused part by part, a newer one is taken', () => {
  const faults = (name) => ({ faults: [{ kind: 'partition', target: name, peer: 'apiserver' }] });
  const newer = follow(start(), faults('node/worker-1'), [12, 9]);
  assert.equal(follow(newer, faults('node/worker-2'), [11, 7]).faults[0].target, 'node/worker-1');
  assert.equal(follow(newer, faults('node/worker-3'), [12, 10]).faults[0].target, 'node/worker-3');
  assert.equal(follow(newer, { clock: { speed: 10, paused: false } }, [11, 7]).speed, 10);
});

test('a status that names only what changed leaves the rest as it was', () => {
  const before = start();
  const after = follow(before, { faults: [{ kind: 'partition', target: 'node/worker-1', peer: 'apiserver' }] });
  assert.equal(after.components, before.components);
  assert.deepEqual([cutFrom(after, 'node/worker-1'), cutFrom(after, 'apiserver')], [['apiserver'], ['node/worker-1']]);
  const regions = changed(before, after);
  assert.ok(regions.has('nodes') && !regions.has('scheduler'));
});

test('a component or member that stops is seen to have stopped', () => {
  const after = hear(start(), { k: 'component', target: 'scheduler', state: 'stopped' }, { k: 'component', target: 'etcd-1', state: 'paused' });
  assert.deepEqual([componentState(after, 'scheduler'), member(after, 'etcd-1').state], ['stopped', 'paused']);
});

test('a loop that fails is known by its process, node and name; a worker that fails is the failure of every process', () => {
  const row = (component, node, loop) => ({ component, node, loop, error: 'KeyError' });
  const before = start();
  const state = follow(before, { failures: [row('controller-manager', '', 'deployment'), row('kubelet', 'worker-1', 'pods')] });
  assert.ok(failureOf(state, 'controller-manager', '', 'deployment'));
  assert.ok(failureOf(state, 'kubelet', 'worker-1'));
  assert.equal(failureOf(state, 'controller-manager', '', 'replicaset'), undefined);
  assert.equal(failureOf(state, 'scheduler'), undefined);
  const undriven = follow(before, { failures: [row('worker', '', '')] });
  assert.ok(failureOf(undriven, 'scheduler') && failureOf(undriven, 'kubelet', 'worker-1'));
  assert.ok(changed(before, state).has('controllers') && changed(before, state).has('nodes'));
});

test('the loops of the cloud light one chip, and none of Kubernetes\' own', () => {
  const state = hear(start(), { k: 'reconcile', target: 'cloud-controller-manager', loop: 'service', key: 'default/web', note: 'got 203.0.113.1' });
  assert.equal(state.cloud.note, 'got 203.0.113.1');
  assert.deepEqual(state.loops, start().loops);
});

test('what the scheduler does is no deed of a controller of the same name', () => {
  const [loop] = start().loops.keys();
  assert.notDeepEqual(hear(start(), { k: 'reconcile', target: 'controller-manager', loop, key: 'a' }).loops, start().loops);
  assert.deepEqual(hear(start(), { k: 'reconcile', target: 'scheduler', loop, key: 'a' }).loops, start().loops);
});

test('of two schedulers one leads, and stands in for the other', () => {
  const state = fromSnapshot(snapshot({ standbys: ['scheduler'], broken: { scheduler: 'stopped' } }), 0);
  assert.deepEqual(processes(state, 'scheduler').map((row) => row.name), ['scheduler', 'scheduler-2']);
  assert.equal(actingState(state, 'scheduler'), 'running');
  const lease = ['leases.coordination.k8s.io', 'kube-system/kube-scheduler', { leader: 'scheduler-2' }, '', 11];
  const after = see(state, lease);
  assert.equal(leaderOf(after, 'scheduler'), 'scheduler-2');
  assert.ok(changed(state, after).has('scheduler'));
});

// -- requests --

test('a request does not wait if its answer is drawn before its start', () => {
  const answered = hear(start(), request({ s: 9, of: 6, waited: 0.5, code: 201 }));
  const { requests } = hear(answered, request({ code: 0, waits: 'etcd', patience: 7 }));
  assert.deepEqual(requests.map(({ code }) => code), [201]);
});

test('a request that waits is one row, open until its answer comes, and counts once', () => {
  const waits = hear(start(), request({ code: 0, waits: 'etcd', patience: 7 }));
  assert.deepEqual([waits.requests.length, isWaiting(waits, waits.requests[0], 1004), requestLine(waits.requests[0]).code], [1, true, '…']);
  const answered = hear(waits, request({ s: 9, of: 6, waited: 7, at: 1008, code: 500 }));
  assert.deepEqual([answered.requests.length, answered.requests[0].code, requestRate(answered, 1008)], [1, 500, 0.1]);
});

test('a request whose answer was never told does not wait for ever', () => {
  const entry = { ...request({ waits: 'etcd', patience: 7 }), at: 1001 };
  const state = start();
  assert.deepEqual([isWaiting(state, entry, 1008), isWaiting(state, entry, 1012), isWaiting({ ...state, speed: 60 }, entry, 1012)], [true, false, true]);
});

test('what was left out still counts, and is said for a moment', () => {
  const after = hear(start(), request(), { k: 'dropped', of: 'request', count: 90 }, { k: 'dropped', of: 'request', count: 9 }, { k: 'dropped', of: 'raft.message', count: 5 });
  assert.equal(requestRate(after, 1001), 10);
  assert.deepEqual(untold(after, 3), [['request', 99], ['raft.message', 5]]);
  assert.deepEqual(untold(after, 30), []);
});

// -- time --

test('time stands still while paused and follows the speed otherwise', () => {
  const state = start();
  assert.equal(virtualNow(state, 2000), 1002);
  assert.equal(virtualNow({ ...state, speed: 10 }, 2000), 1020);
  assert.equal(virtualNow({ ...state, paused: true }, 2000), 1000);
});

test('a status that is told late takes nothing back that happened after it was read', () => {
  const { etcd } = snapshot().status;
  const stands = reduce(start(), { moment: 1, journal: numbered(9, role('etcd-1', 'candidate')) });
  assert.equal(member(follow(stands, { etcd }, [11, 8]), 'etcd-1').role, 'candidate');
  assert.equal(member(follow(stands, { etcd }, [11, 9]), 'etcd-1').role, 'follower');
});

test('who asks for votes is told of, rather than who only asks whether it may', () => {
  assert.equal(candidateOf(hear(start(), role('etcd-1', 'pre-candidate'), role('etcd-2', 'candidate'))).name, 'etcd-2');
});
