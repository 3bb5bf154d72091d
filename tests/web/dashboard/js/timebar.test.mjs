// The time bar: what it is told, and where it puts things at any width, age and speed of the clock.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { width as widthOf } from '../../../../static/js/draw/letters.js';
import { linkTo, momentIn, named } from '../../../../static/js/past.js';
import { Replay } from '../../../../static/js/replay.js';
import { ends, placeMarks, ticks } from '../../../../static/js/timebar.js';
import { begin, extend, markOf, nextMark, presentOf } from '../../../../static/js/timeline.js';

const START = 1_767_225_600.4;
const fault = (s, at, verb, target, peer = '') => ({ k: 'fault', s, at: START + at, verb, target, peer, say: `${target} ${verb}` });
const turned = (s, at, target, state) => ({ k: 'component', s, at: START + at, target, state });
const role = (s, at, member, name, term = 2) => ({ k: 'raft.role', s, at: START + at, member, role: name, term });
const timeline = (journal = [], counts = []) => begin({ at: [10, 50], started: START, first: START, now: START + 100, clock: { speed: 10, paused: false }, journal, counts }, 5000);

test('batches go on where the timeline began, and what was known is not told twice', () => {
  const known = timeline([fault(3, 20, 'kill', 'etcd-0')], [[7, 2, 1]]);
  const after = extend(known, { at: [12, 60], now: START + 110, journal: [fault(3, 20, 'kill', 'etcd-0'), fault(55, 105, 'restart', 'etcd-0')], counts: [[7, 1, 0]] }, 6000);
  assert.deepEqual(after.marks.map(({ sign }) => sign), ['✕', '+']);
  assert.equal(presentOf(after, 6500), START + 115);
  assert.equal(presentOf({ ...after, paused: true }, 6500), START + 110);
});

test('lanes say from when to when', () => {
  const journal = [
    turned(1, 10, 'etcd-0', 'stopped'), role(2, 11, 'etcd-1', 'pre-candidate'), role(3, 11.2, 'etcd-1', 'candidate'), role(4, 12, 'etcd-1', 'leader', 3),
    { ...fault(5, 20, 'split', 'etcd', 'etcd-2'), effects: [['partition', 'etcd-2', 'etcd-1', true, 0]] }, { k: 'etcd.quorum', s: 6, at: START + 20, has: false }, { ...fault(7, 30, 'heal', 'etcd-2'), effects: [['partition', 'etcd-2', 'etcd-1', false, 0]] }, { k: 'etcd.quorum', s: 8, at: START + 30, has: true },
  ];
  const { lanes } = timeline(journal);
  const told = Object.fromEntries(Object.entries(lanes).map(([lane, list]) => [lane, list.map(({ from, to }) => [from, to].map((at) => at && Math.round((at - START) * 10) / 10))]));
  assert.deepEqual(told, { broken: [[10, undefined], [20, 30]], electing: [[11, 12]], 'no quorum': [[20, 30]], 'taken over': [] });
});

test('a role has its own lane, and the scheduler that it stops is not broken', () => {
  const effects = (isActive) => ({ effects: [['taken-over', 'scheduler', '', isActive, 0]] });
  const { lanes } = timeline([
    turned(1, 10, 'scheduler-2', 'stopped'),
    { ...fault(2, 10, 'take-over', 'scheduler'), ...effects(true) },
    turned(3, 11, 'scheduler', 'stopped'),
    { ...fault(4, 20, 'hand-back', 'scheduler'), ...effects(false) },
    turned(5, 20, 'scheduler', 'running'),
  ]);
  assert.deepEqual([lanes.broken, lanes['taken over'].length], [[], 1]);
  const later = extend({ ...timeline(), lanes }, { at: [12, 60], journal: [turned(55, 30, 'scheduler', 'stopped')] }, 0);
  assert.equal(later.lanes.broken.length, 1);
});

test('only what a person did, elections and quorums are marked', () => {
  assert.equal(markOf(role(1, 1, 'etcd-0', 'follower')), null);
  assert.equal(markOf(role(1, 1, 'etcd-0', 'leader', 3)).say, 'etcd-0 elected leader');
  assert.deepEqual(['kill', 'restart'].map((verb) => markOf(fault(1, 1, verb, 'etcd-0')).tone), ['bad', 'ok']);
});

test('from mark to mark', () => {
  const known = timeline([fault(1, 10, 'kill', 'a'), fault(2, 20, 'kill', 'b')]);
  assert.deepEqual([nextMark(known, START + 10, 1), nextMark(known, START + 20, -1)].map(({ s }) => s), [2, 1]);
  assert.deepEqual([nextMark(known, START + 20, 1), nextMark(known, START + 10, -1)], [undefined, undefined]);
});

test('times never touch one another, at any width and however long is shown', () => {
  for (let wide = 160; wide < 3800; wide += 97)
    for (let life = 3; life < 90_000; life *= 1.37)
      for (const span of [0, 60, 600]) {
        const now = START + life;
        const range = ends({ first: START }, now, span);
        const spots = ticks(range, START, wide).map(({ x, say }) => [x - widthOf(say, 'small') / 2, x + widthOf(say, 'small') / 2]);
        assert.ok(range[0] <= now && now <= range[1] && spots.length >= 1, `${wide} ${life}`);
        for (let i = 1; i < spots.length; i += 1) assert.ok(spots[i][0] > spots[i - 1][1] + 4, `${wide} px, ${life} s`);
      }
});

test('a moment that is looked at is on the bar', () => {
  for (const at of [0, 30, 500, 4999]) {
    const [from, to] = ends({ first: START }, START + 5000, 60, START + at);
    assert.ok(from <= START + at && START + at <= to, String(at));
  }
});

test('marks are a finger apart, none is lost, and their words cover nothing', () => {
  const marks = Array.from({ length: 60 }, (_, s) => ({ at: START + ((s * 37) % 100), s, say: 'etcd-0 killed', tone: s % 3 ? 'ok' : 'bad', sign: '✕' })).sort((a, b) => a.at - b.at);
  for (let wide = 200; wide < 3000; wide += 170) {
    const spots = placeMarks(marks, [START, START + 100], wide);
    assert.equal(spots.reduce((sum, spot) => sum + spot.marks.length, 0), 60);
    const boxes = spots.map(({ x, end, worded, say }) => { const room = worded ? say.length * 6.4 + 16 : 12; return end ? [x - room, x + 12] : [x - 12, x + room]; });
    for (let i = 1; i < boxes.length; i += 1) assert.ok(boxes[i][0] >= boxes[i - 1][1] - 0.01, `${wide} px`);
  }
});

test('a group of marks stands at the time of the mark that names it', () => {
  const marks = [['quorum restored', 'ok', 100], ['election', 'etcd', 101], ['worker-3 killed', 'bad', 160]].map(([say, tone, at], s) => ({ say, tone, at, s }));
  const [spot, ...others] = placeMarks(marks, [0, 3600], 1080);
  assert.deepEqual([spot.say, spot.at, spot.x, others], ['worker-3 killed', 160, 48, []]);
  assert.deepEqual(spot.marks, marks);
});

test('an address names a moment, or the present', () => {
  assert.deepEqual(['?at=12.34', '?start=x', '?at=', '?at=soon', '?at=-3'].map(momentIn), [12.34, null, null, null, 0]);
  assert.deepEqual([12.341, 12.34, 0].map(named), ['12.35', '12.34', '0.00']);
});

test('a replay tells each batch at its time, and waits for what has not come', async () => {
  const heard = [];
  const answers = [{ until: 110, batches: [{ now: 101 }, { now: 104 }, { now: 109 }] }, { until: 120, batches: [{ now: 112 }] }];
  const replay = new Replay(async () => answers.shift(), ({ now }) => heard.push(now));
  replay.speed = 2;
  replay.start(100, 0);
  assert.equal(replay.tick(1000), 100, 'nothing has come yet');
  await null; await null;
  replay.tick(2000);
  assert.deepEqual([replay.time, heard], [102, [101]]);
  await null; await null;
  replay.tick(8000);
  assert.deepEqual([replay.time, heard], [110, [101, 104, 109]]);
  await null; await null;
  replay.tick(9000);
  assert.deepEqual([replay.time, heard], [112, [101, 104, 109, 112]]);
  replay.stop();
  assert.equal(replay.isOn, false);
});

test('a link to a time starts with the check that the server expects, in place of an earlier one', (context) => {
  globalThis.location = new URL('https://example.edu/clusters/lab-2/?level=traffic&check=1&at=3.00#pod/default/web');
  context.after(() => delete globalThis.location);
  const expected = 'https://example.edu/clusters/lab-2/?check=39c2&level=traffic&at=221.48#pod/default/web';
  assert.equal(linkTo(221.48), expected);
});
