// The director: the pace of what moves, pauses, haste and floods, on a clock of the test's own.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHANGES_MAX, Director, FLOOD, HOP, LONGEST, SHORTEST } from '../../../../static/js/director.js';
import { CLOCK } from '../../../../static/js/events.gen.js';
import { election, kill, numbered, read, request, section, watch } from './journal.mjs';

const clock = (speed, paused = false) => ({ status: { clock: { speed, paused } }, status_at: [10, 5] });
const POD = (revision) => ['pods', 'default/a', { node: '' }, '', revision];
const write = (revision, s = 100 * revision) => ({ at: [revision, s + 20], journal: numbered(s, section([request({ revision })]), watch(revision, 'scheduler')), objects: [POD(revision)] });
const objects = (tellings) => tellings.flatMap((telling) => telling.objects ?? []).map((object) => object[4]);
const speeds = [['at the speed of life', 1, HOP], ['in slow motion', 0.5, 2 * HOP], ['slower than the eye bears', 0.05, LONGEST], ['sped up', 2, HOP / 2], ['faster than the eye can follow', 60, SHORTEST]];

for (const [name, speed, hop] of speeds) {
  test(`a dot ${name} is under way for ${hop} ms`, () => {
    const director = new Director();
    director.hear(clock(speed), 0);
    director.hear({ journal: numbered(6, read()) }, 0);
    assert.deepEqual(director.flying(hop / 2).map(({ progress }) => progress), [0.5]);
    assert.equal(director.flying(2 * hop).length, 0);
  });
}

test('a dot leaves, arrives, and then the box changes', () => {
  const director = new Director();
  director.hear(write(11), 0);
  assert.deepEqual(objects(director.take(2 * HOP)), []);
  assert.equal(director.flying(2 * HOP)[0].from, 'apiserver');
  assert.deepEqual(objects(director.take(5 * HOP)), [11]);
});

test('a pause lets the dots stand in the air, and they go on from there', () => {
  const director = new Director();
  director.hear(write(11), 0);
  const before = director.flying(HOP / 2);
  director.hear(clock(1, true), HOP / 2);
  assert.deepEqual(director.flying(60_000), before);
  assert.ok(!director.isBusy);
  assert.deepEqual([director.behind, director.isHolding], [0, true]);
  assert.deepEqual(objects(director.take(60_000)), []);
  director.hear(clock(1), 60_000);
  assert.deepEqual(director.flying(60_000 + HOP / 4).map(({ progress }) => progress), [0.75]);
  assert.deepEqual(objects(director.take(60_000 + 5 * HOP)), [11]);
});

test('a cluster that you open while it is paused is not behind, and holds nothing back', () => {
  const director = new Director();
  director.begin({ at: [10, 0], status: { clock: { speed: 1, paused: true }, etcd: { leader: null } } });
  director.hear(write(11), 0);
  assert.deepEqual([director.behind, director.isHolding], [0, false]);
  assert.deepEqual(objects(director.take(60_000)), [11]);
});

test('a pause holds no message that the level does not draw', () => {
  const director = Object.assign(new Director(), { isDrawn: () => false });
  director.hear(write(11), 0);
  director.hear(clock(1, true), 1);
  assert.deepEqual(objects(director.take(60_000)), [11]);
});

const deeds = [['steps', { k: CLOCK, stepped: true, paused: true }], ['writes', { k: 'write', actor: 'kubernetes-admin', s: 12 }], ['breaks', kill('scheduler')]];
for (const [name, deed] of deeds) {
  test(`what somebody ${name} while the clock stands is told all the same, and then all rests`, () => {
    const director = new Director();
    director.hear(clock(1, true), 0);
    director.hear({ ...write(12), journal: [...write(12).journal, ...numbered(1300, deed)] }, 100);
    assert.ok(director.isBusy);
    assert.deepEqual(objects(director.take(20 * HOP)), [12]);
    assert.deepEqual([director.flying(20 * HOP), director.isBusy], [[], false]);
  });
}

test('what somebody broke is seen at once, whatever is in the air', () => {
  const director = new Director();
  director.hear({ journal: numbered(6, election()) }, 0);
  director.hear({ journal: numbered(60, kill('etcd-1')), status: { etcd: { leader: null } }, status_at: [10, 61] }, 300);
  const told = director.take(700);
  assert.ok(told.some(({ journal = [] }) => journal.some(({ verb }) => verb === 'kill')));
  assert.ok(told.at(-1).status.etcd);
});

test('a long line is told faster, and all of it', () => {
  const director = new Director();
  const chain = Array.from({ length: 6 }, (_, i) => [section([request({ revision: 11 + i, cause: i ? 10 + i : 0, actor: 'system:kube-scheduler' })]), watch(11 + i, 'scheduler')]);
  director.hear({ journal: numbered(6, ...chain.flat()), objects: chain.map((_, i) => POD(11 + i)) }, 0);
  assert.ok(director.score.end > 30 && director.hop < HOP / 2);
  assert.ok(director.behind > 3000 && director.behind < 8000);
  assert.deepEqual(objects(director.take(8000)), [11, 12, 13, 14, 15, 16]);
  assert.equal(director.behind, 0);
});

test('one write at a time is never late', () => {
  const director = new Director();
  for (let i = 0; i < 30; i += 1) {
    director.hear(write(11 + i), 700 * i);
    assert.equal(director.behind, 0, `after ${i}`);
  }
});

test('catching up ends in the newest state, with nothing left in the air', () => {
  const director = new Director();
  for (let i = 0; i < 5; i += 1) director.hear(write(11 + i), i);
  director.catchUp(10);
  assert.deepEqual(objects(director.take(10)), [11, 12, 13, 14, 15]);
  assert.deepEqual([director.flying(10), director.behind, director.isBusy], [[], 0, false]);
});

test('where nothing shall move nothing waits, and numbers stand for the dots', () => {
  const director = new Director();
  director.hear(write(11), 0, true);
  assert.deepEqual(objects(director.take(0)), [11]);
  assert.deepEqual(director.flying(0), []);
  assert.deepEqual(director.flows.shown(0).find(({ to }) => to === 'apiserver'), { kind: 'ask', from: 'client', to: 'apiserver', count: 1 });
});

test('a flood flows: no dots, nothing late, and no count is lost', () => {
  const director = new Director();
  const asked = Array.from({ length: 40 }, (_, i) => read({ actor: `system:node:worker-${i}` }));
  let [dots, flowed, now] = [0, 0, 0];
  for (; now < 3000; now += 50) {
    director.hear({ journal: numbered(now + 6, asked) }, now);
    const passed = director.flows.passed.filter(({ heard }) => heard === now).reduce((sum, { count }) => sum + count, 0);
    if (!director.isFlowing) dots += 40;
    else if (!flowed) dots -= passed - 40; // those that had not yet started
    flowed += passed;
  }
  assert.equal(dots + flowed, 40 * 60);
  assert.ok(dots <= 2 * FLOOD);
  assert.deepEqual([director.flying(now), director.behind], [[], 0]);
  assert.equal(director.flows.shown(now).length, 40);
});

test('many changed objects start a flood before their dots pile up', () => {
  const director = new Director();
  const changes = (count) => ({ objects: Array.from({ length: count }, () => POD(11)) });
  director.hear(changes(CHANGES_MAX), 0);
  director.hear(changes(CHANGES_MAX), 1000);
  assert.ok(!director.isFlowing);
  director.hear(changes(1), 1050);
  assert.ok(director.isFlowing);
});

test('after the flood single dots fly again', () => {
  const director = new Director();
  for (let i = 0; i < 10; i += 1) director.hear({ journal: numbered(100 * i + 6, Array.from({ length: 40 }, (_, k) => read({ actor: `system:node:worker-${k}` }))) }, i);
  assert.ok(director.isFlowing);
  director.hear({ journal: numbered(5000, read()) }, 2000);
  assert.ok(!director.isFlowing);
  assert.equal(director.flying(2000 + HOP / 2).length, 1);
});

test('entries that a resumed socket repeats are heard once', () => {
  const director = new Director();
  director.hear(write(11), 0);
  director.take(1e6);
  director.hear(write(11), 1e6);
  assert.deepEqual(director.take(2e6).flatMap(({ journal = [] }) => journal), []);
});

test('what a person wrote is numbered by revision, however long the journal is', () => {
  const director = new Director();
  director.begin({ at: [60, 9000], status: { clock: { speed: 1, paused: false }, etcd: { leader: 'etcd-0' } } });
  const entry = { k: 'write', at: 1001, actor: 'root', name: 'default/a' };
  director.hear({ at: [61, 9000], journal: [{ ...entry, s: 60 }, { ...entry, s: 61 }] }, 0);
  assert.deepEqual(director.take(1e6).flatMap(({ journal = [] }) => journal).map(({ s }) => s), [61]);
});

test('a new snapshot forgets what was meant for the old picture', () => {
  const director = new Director();
  director.hear(write(11), 0);
  director.begin({ at: [20, 90], status: { clock: { speed: 1, paused: false }, etcd: { leader: 'etcd-0' } } });
  assert.deepEqual([director.take(1e6), director.flying(1e6)], [[], []]);
});
