// When the lesson shows a pass, what its explanation points at, and where it goes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Director, HOP } from '../../../../static/js/director.js';
import {
  CATCH_UP_WITHIN,
  HeldResponses,
  PAUSE_AFTER_CHANGE,
  WAIT_MAX,
} from '../../../../static/js/lesson/held-responses.js';
import { fits, lineBetween, place } from '../../../../static/js/lesson/placement.js';
import { StepChanges } from '../../../../static/js/lesson/step-changes.js';
import { edgeRates } from '../../../../static/js/model/service-traffic.js';
import { Traffic } from '../../../../static/js/traffic.js';
import { numbered, request, section, watch } from './journal.mjs';

const step = (revision, ...reveals) => ({ place: '1', reveals, judged: [revision, 0] });
const OPEN = step(0);
const diagram = (revision, more = {}) => ({ isWatched: true, drawn: [revision, 0], requestedAt: Infinity, ...more });
const offer = (held, name, next, now, more = {}) =>
  held.hold(name, { next, shown: OPEN, isWatched: true, isAction: false, ...more }, now);

function holding() {
  const held = new HeldResponses();
  assert.ok(offer(held, 'tick', step(10, 'a'), 0));
  return held;
}

test('a tick waits until the diagram has drawn the position that the server judged', () => {
  const held = holding();
  assert.equal(held.release(diagram(9), 1000), undefined);
  assert.equal(held.release(diagram(10), 2000), undefined);
  assert.equal(held.release(diagram(10), 2000 + PAUSE_AFTER_CHANGE), 'tick');
  assert.equal(held.release(diagram(10), 9000), undefined);
});

test('a view that was requested before the tick does not count', () => {
  const held = holding();
  for (const now of [100, 1000]) assert.equal(held.release(diagram(10, { requestedAt: -1 }), now), undefined);
  held.release(diagram(10, { requestedAt: 900 }), 1100);
  assert.equal(held.release(diagram(10, { requestedAt: 900 }), 2000), 'tick');
});

test('a tick waits five seconds at most, however often the step is sent again', () => {
  const held = holding();
  for (const now of [1000, 4000]) offer(held, `again at ${now}`, step(now, 'a'), now);
  assert.deepEqual(held.target(1000), { position: [10, 0], within: CATCH_UP_WITHIN - 1000 });
  assert.equal(held.release(diagram(0), 4500), undefined);
  assert.equal(held.release(diagram(0), WAIT_MAX - 100), 'again at 4000');
});

test('nothing waits for a diagram that is not watched', () => {
  assert.ok(!offer(new HeldResponses(), 'tick', step(10, 'a'), 0, { isWatched: false }));
  assert.equal(holding().release(diagram(0, { isWatched: false }), 1), 'tick');
});

test('each goal is ticked at its own position', () => {
  const held = holding();
  offer(held, 'both', step(20, 'a', 'b'), 100);
  const shownAt = (revision, now) => held.release(diagram(revision), now) ?? held.release(diagram(revision), now + 500);
  assert.deepEqual([shownAt(10, 200), shownAt(19, 1000), shownAt(20, 2000)], ['tick', undefined, 'both']);
});

for (const [name, next] of [
  ['another step', { ...step(20, 'a'), place: '2' }],
  ['a step that has started over', step(20)],
]) {
  test(`${name} is shown at once, and the held response never is`, () => {
    const held = holding();
    assert.ok(!offer(held, 'newer', next, 100));
    assert.equal(held.release(diagram(30), 9000), undefined);
  });
}

test('a response is never shown after a newer one', () => {
  const held = holding();
  offer(held, 'both', step(20, 'a', 'b'), 100);
  assert.deepEqual([held.release(diagram(20), 9000), held.release(diagram(20), 9001)], ['both', undefined]);
});

test('the response to an action makes the diagram catch up, and follows it at once', () => {
  const held = holding();
  offer(held, 'hint', step(12, 'a'), 100, { isAction: true });
  assert.deepEqual(held.target(100), { position: [10, 0], within: 0 });
  assert.equal(held.release(diagram(10), 120), 'hint');
});

const write = (revision) => ({
  at: [revision, 100 * revision + 20],
  journal: numbered(100 * revision, section([request({ revision })]), watch(revision, 'scheduler')),
  objects: [['pods', 'default/a', { node: '' }, '', revision]],
});

function playedAt(director, now) {
  director.take(now);
  return director.played[0];
}

for (const [name, clock] of [
  ['in slow motion', { speed: 0.05, paused: false }],
  ['after a pause', { speed: 1, paused: true }],
]) {
  test(`${name}, the director plays up to a position in time, and no further`, () => {
    const director = new Director();
    director.hear(write(11), 0);
    director.hear({ status: { clock }, status_at: [11, 1120] }, HOP / 2);
    assert.equal(playedAt(director, 2000), 0);
    director.finish([11, 0], 1000, 2000);
    assert.equal(playedAt(director, 2500), 0);
    assert.equal(playedAt(director, 3001), 11);
  });
}

test('a position that the director reaches in time is played at the normal pace', () => {
  const [hurried, plain] = [new Director(), new Director()];
  for (const director of [hurried, plain]) director.hear(write(11), 0);
  hurried.finish([11, 0], 60_000, 0);
  assert.deepEqual(hurried.flying(2 * HOP), plain.flying(2 * HOP));
});

const pod = (name, value = {}) => ['pods', `default/${name}`, value, '', 1];

test('a new Pod is preferred to one that has changed since, and a deleted one is no subject', () => {
  const changes = new StepChanges();
  changes.add({ objects: [pod('new'), pod('old'), pod('gone', null)] }, (_, key) => key !== 'default/new');
  assert.deepEqual(changes.subjects, ['pod/default/new', 'pod/default/old']);
});

test('after a rollback, the ReplicaSet that has grown is preferred to the one that is scaled to zero', () => {
  const changes = new StepChanges();
  const scaled = (name, want) => ['replicasets.apps', `default/${name}`, { want }, '', 1];
  changes.add({ objects: [scaled('first', 0), scaled('first', 4), scaled('second', 0)] }, () => true);
  assert.equal(changes.subjects[0], 'object/replicasets.apps/default/first');
});

test('a replay starts before the last run of actions, and plays a long period faster', () => {
  const changes = new StepChanges();
  assert.equal(changes.replayUntil(100), null);
  changes.add({ journal: [10, 100, 102].map((at) => ({ k: 'write', at })) }, () => true);
  assert.deepEqual(changes.replayUntil(104), { start: 99, end: 104, speed: 1 });
  assert.equal(changes.replayUntil(420).speed, 40);
});

const PANE = { width: 900, height: 400 };
const SIZE = { width: 500, height: 60 };
const scene = (subject, more = {}) => ({ pane: PANE, subject, content: [], reserved: [], ...more });

test('wherever the subject is, the explanation is in the pane, beside it, and joined to it', () => {
  for (let x = 0; x <= 800; x += 100) {
    for (let y = 0; y <= 320; y += 80) {
      const subject = { x, y, width: 100, height: 80 };
      const box = place([SIZE], scene(subject));
      const { x1, y1, x2, y2 } = lineBetween(box, subject);
      assert.ok(fits(box, scene(subject)) && box.x >= 0 && box.y >= 0);
      assert.ok(x1 >= box.x && x1 <= box.x + box.width && y1 >= box.y && y1 <= box.y + box.height);
      assert.ok(x2 >= x && x2 <= x + 100 && y2 >= y && y2 <= y + 80);
    }
  }
});

test('the explanation avoids labels and the pointer', () => {
  const subject = { x: 400, y: 160, width: 100, height: 80 };
  const [above, below] = [0, 240].map((y) => [{ x: 0, y, width: 900, height: 160 }]);
  assert.ok(place([SIZE], scene(subject, { content: above })).y > 240);
  assert.ok(place([SIZE], scene(subject, { reserved: below })).y < 160);
});

test('the explanation leaves the diagram rather than cover the corner of a card, and stays off the prompt', () => {
  const subject = { x: 330, y: 20, width: 240, height: 130 };
  const content = [subject, { ...subject, y: 170, height: 100 }, { ...subject, x: 30 }, { ...subject, x: 630 }];
  assert.equal(place([SIZE], scene(subject, { content, pane: { width: 900, height: 300 } })), null);
  const below = { x: 0, y: 300, width: 900, height: 260 };
  const withTerminal = (prompt) =>
    scene(subject, { content, below, pane: { width: 900, height: 560 }, reserved: [{ ...below, y: prompt }] });
  const box = place([SIZE], withTerminal(400));
  assert.ok(box.y >= 270 && box.y + box.height <= 400);
  assert.equal(place([SIZE], withTerminal(310)), null);
});

test('the line reaches a cell in the middle of a matrix, from outside the table', () => {
  const cell = (index) => ({ x: 100 * (index % 9), y: 30 * Math.floor(index / 9), width: 100, height: 30 });
  const cells = Array.from({ length: 81 }, (_, index) => cell(index));
  assert.ok(place([SIZE], scene(cell(31), { cells })).y >= 270);
});

test('a pane that the subject or the labels fill has no room', () => {
  const whole = { x: 0, y: 0, ...PANE };
  assert.equal(place([SIZE], scene(whole)), null);
  assert.equal(place([SIZE], scene({ x: 0, y: 0, width: 9, height: 9 }, { content: [whole] })), null);
});

test('the Cluster view drops an outage that the server reports as ended, except at an earlier time', () => {
  const ends = ['', '', 'Service/default/api'];
  const entries = [1, 1, 1, 1, 0].map((failed, second) => ({
    start: second,
    end: second,
    edges: [[...ends, 1, failed, failed ? 5000 : 2, 0, '']],
    edge_details: [[0, failed ? 'bad' : '']],
  }));
  const figures = (shown) => {
    const traffic = new Traffic();
    traffic.begin({ at: [0, 0], traffic: shown });
    traffic.forget([[...ends, 4]]);
    const [{ rate, failed, millis, tone }] = edgeRates(traffic.entries, 4);
    return [rate, failed, millis, tone];
  };
  assert.deepEqual(figures(entries), [1, 0, 2, 'plain']);
  assert.deepEqual(figures(entries.slice(0, 4)), [1, 1, 5000, 'bad']);
});
