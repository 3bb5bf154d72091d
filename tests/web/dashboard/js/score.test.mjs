// The score: cause comes before effect, and every dot stands for entries.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RECONCILE, SCHEDULE, WATCH_LOST } from '../../../../static/js/events.gen.js';
import { Score } from '../../../../static/js/score.js';
import { election, kill, message, numbered, read, request, section, watch } from './journal.mjs';

const write = (batch, now = 0, score = new Score()) => score.write(batch, now);
const ways = ({ hops }) => hops.map(({ from, to }) => `${from} > ${to}`);
const told = ({ tellings }, find) => tellings.find(({ journal = [] }) => journal.some(find))?.moment;
const hop = ({ hops }, from, to) => hops.find((one) => one.from === from && one.to === to);
const POD = (revision) => ['pods', 'default/a', { node: '' }, 'kubernetes-admin', revision];

test('nothing happened, nothing flies', () => assert.deepEqual(write({ journal: [], objects: [] }), { hops: [], tellings: [] }));

test('a write goes to the API server, to the leader, to its followers and back, and then to who watches', () => {
  const played = write({ journal: numbered(6, section([request({ revision: 11 })]), watch(11, 'scheduler')), objects: [POD(11)] });
  assert.deepEqual(ways(played), [
    'client > apiserver', 'apiserver > etcd-0', 'etcd-0 > etcd-1', 'etcd-0 > etcd-2', 'etcd-1 > etcd-0', 'etcd-2 > etcd-0',
    'etcd-0 > etcd-1', 'etcd-0 > etcd-2', 'apiserver > scheduler', 'etcd-1 > etcd-0', 'etcd-2 > etcd-0',
  ]);
  const stored = played.tellings.find(({ objects }) => objects).moment;
  assert.equal(stored, hop(played, 'etcd-1', 'etcd-0').at + 1, 'an object is there when a majority has it');
  assert.equal(hop(played, 'apiserver', 'scheduler').at, stored);
  assert.equal(told(played, ({ verb }) => verb === 'create'), stored, 'and then the client receives the response');
});

test('a read goes no further than the API server', () => assert.deepEqual(ways(write({ journal: numbered(6, read()) })), ['client > apiserver']));

test('a refused request ends at the stage that refused it, crossed, whatever its code', () => {
  for (const code of [400, 403, 409, 422]) {
    const played = write({ journal: numbered(6, request({ code, refused: 'validation', stages: [['authentication', 'ok', ''], ['validation', 'no', '']] })) });
    assert.deepEqual(played.hops.map(({ to, refused = false }) => [to, refused]), [['apiserver', false], ['stage/validation', true]]);
    const stages = played.tellings.flatMap(({ moment, stages: passed = [] }) => passed.map((stage) => [moment, ...stage]));
    assert.deepEqual(stages.map(([, name, ok]) => [name, ok]), [['authentication', true], ['validation', false]]);
    assert.ok(stages[1][0] >= played.hops[1].at + 1);
  }
});

test('a name that is taken is refused when the other is stored', () => {
  const taken = request({ code: 409, refused: 'registry', stages: [['authentication', 'ok', ''], ['registry', 'no', '']] });
  const played = write({ journal: numbered(6, section([request({ revision: 11 })]), taken) });
  assert.ok(told(played, ({ code }) => code === 409) >= told(played, ({ code }) => code === 201));
});

test('who waited asked long ago: its answer does not ask again', () => assert.deepEqual(ways(write({ journal: numbered(9, read({ of: 6, waited: 3 })) })), []));

test('a component writes after the watch that woke it has arrived', () => {
  const journal = numbered(6,
    section([request({ revision: 11 })]), watch(11, 'controller-manager'),
    section([request({ revision: 12, cause: 11, actor: 'system:serviceaccount:kube-system:replicaset-controller' })]),
    { k: RECONCILE, actor: 'controller-manager', target: 'controller-manager', loop: 'replicaset', key: 'default/a', cause: 11 });
  const played = write({ journal });
  assert.equal(hop(played, 'controllers', 'apiserver').at, hop(played, 'apiserver', 'controllers').at + 1);
  assert.equal(told(played, ({ k }) => k === RECONCILE), told(played, ({ revision, verb }) => verb && revision === 12), 'it did it when it is done');
});

test('also when the watch was told in an earlier batch', () => {
  const score = new Score();
  const first = write({ journal: numbered(6, section([request({ revision: 11 })]), watch(11, 'kubelet/worker-1')) }, 0, score);
  const second = write({ journal: numbered(40, section([request({ revision: 12, cause: 11, actor: 'system:node:worker-1' })])) }, 0.1, score);
  assert.equal(hop(second, 'node/worker-1', 'apiserver').at, hop(first, 'apiserver', 'node/worker-1').at + 1);
});

test('an Event, which names no cause, is written after what its author did for one', () => {
  const actor = 'system:serviceaccount:kube-system:replicaset-controller';
  const score = new Score();
  const first = write({ journal: numbered(6, section([request({ revision: 11 })]), watch(11, 'controller-manager'), section([request({ revision: 12, cause: 11, actor })])) }, 0, score);
  const { hops } = write({ journal: numbered(60, section([request({ revision: 13, resource: 'events', actor }), request({ revision: 14 })])) }, 0.1, score);
  assert.equal(hop({ hops }, 'controllers', 'apiserver').at, hop(first, 'controllers', 'apiserver').at);
  assert.equal(hop({ hops }, 'client', 'apiserver').at, 0.1, 'who has nothing to do with it does not wait');
});

test('writes that have nothing to do with one another overlap, in the order etcd stored them', () => {
  const score = new Score();
  const batches = [11, 12, 13, 14, 15, 16].map((revision, i) => write({ journal: numbered(100 * i + 6, section([request({ revision })])), objects: [POD(revision)] }, i, score));
  const stored = batches.map(({ tellings }) => tellings.find(({ objects }) => objects).moment);
  assert.deepEqual(stored, [...stored].sort((a, b) => a - b));
  assert.ok(stored.at(-1) - 5 < stored[0] + 1, 'the sixth waits no longer than the first');
});

test('what a watch told flies to its watchers and to nobody else, once to each place', () => {
  const journal = numbered(6, watch(11, 'controller-manager', 'cloud-controller-manager', 'kubelet/worker-1', 'kube-proxy/worker-1', 'kube-proxy/worker-2'));
  assert.deepEqual(ways(write({ journal })), ['apiserver > controllers', 'apiserver > node/worker-1', 'apiserver > node/worker-2']);
  assert.deepEqual(ways(write({ journal: [], objects: [POD(11)] })), [], 'a change that nobody was told flies nowhere');
});

test('what a watch lost never arrives', () => {
  const played = write({ journal: numbered(6, section([request({ revision: 11 })]), { k: WATCH_LOST, target: 'scheduler', revision: 11, say: 'not told' }) });
  const dot = hop(played, 'apiserver', 'scheduler');
  assert.deepEqual([dot.lost, dot.words], [true, ['lost']]);
  assert.equal(told(played, ({ k }) => k === WATCH_LOST), dot.at + 1);
});

test('the scheduler decides when it knows of the pod', () => {
  const played = write({ journal: numbered(6, section([request({ revision: 11 })]), watch(11, 'scheduler'), { k: SCHEDULE, pod: 'default/a', winner: 'worker-1' }) });
  assert.equal(told(played, ({ k }) => k === SCHEDULE), hop(played, 'apiserver', 'scheduler').at + 1);
});

test('in an election everybody speaks after hearing, and wins after the votes', () => {
  const played = write({ journal: numbered(6, election()) });
  const [ask, yes, first] = [hop(played, 'etcd-1', 'etcd-2'), hop(played, 'etcd-2', 'etcd-1'), played.hops.find(({ words: [word = ''] }) => word.startsWith('committed'))];
  assert.equal(yes.at, ask.at + 1);
  assert.ok(told(played, ({ role }) => role === 'leader') >= yes.at + 1);
  assert.ok(first.at > told(played, ({ role }) => role === 'leader'));
  assert.equal(hop(played, 'etcd-1', 'etcd-0').lost, true);
});

test('nobody writes to a leader that is not yet elected', () => {
  const score = new Score();
  const elected = told(write({ journal: numbered(6, election()) }, 0, score), ({ role }) => role === 'leader');
  const { hops } = write({ journal: numbered(40, section([request({ revision: 11 })], 'etcd-1')) }, 0.1, score);
  assert.ok(hops.find(({ to }) => to === 'etcd-1').at >= elected);
});

test('what somebody broke is told after all before it, and what follows after it', () => {
  const score = new Score();
  write({ journal: numbered(6, section([request({ revision: 11 })])) }, 0, score);
  const end = score.end;
  const played = write({ journal: numbered(40, kill('etcd-0'), election()), status: { etcd: {} }, status_at: [11, 60] }, 0.1, score);
  assert.equal(told(played, ({ verb }) => verb === 'kill'), end);
  assert.ok(played.hops.every(({ at }) => at >= end));
  assert.equal(played.tellings.at(-1).moment, score.end);
  assert.ok(played.tellings.at(-1).status, 'the status says what came of it all');
});

test('dots that fly the same way together are one, and stand for all their entries', () => {
  const asked = [11, 12, 13].map((revision) => request({ revision }));
  const { hops } = write({ journal: numbered(6, section(asked)) });
  assert.deepEqual(hops.slice(0, 2).map(({ of }) => of.length), [3, 3]);
  assert.equal(hops[2].words[0], 'entries 11–13');
});

test('a member alone commits without a message', () => {
  const commit = { k: 'raft.commit', member: 'etcd-0', commit: 11, term: 1 };
  const played = write({ journal: numbered(6, request({ revision: 11 }), commit), objects: [POD(11)] }, 0, new Score('etcd-0'));
  assert.deepEqual(ways(played), ['client > apiserver', 'apiserver > etcd-0']);
  assert.equal(played.tellings.find(({ objects }) => objects).moment, played.hops[1].at + 1);
});

test('a wire is cut before anything is lost on it', () => {
  const journal = numbered(6, { ...kill('etcd-0'), verb: 'partition', peer: 'etcd-1' }, election());
  const played = write({ journal, status: { faults: [{ kind: 'partition', target: 'etcd-0', peer: 'etcd-1' }] }, status_at: [10, 20] });
  assert.ok(played.tellings.find(({ status }) => status?.faults).moment <= played.hops.find(({ lost }) => lost).at);
});
