// The room of etcd: a ring and lanes for every number of members, time-outs that run down, votes that are counted, logs side by side.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { writeProblem } from '../../../../static/js/draw/control-plane.js';
import { leaderTexts } from '../../../../static/js/draw/lanes.js';
import { drawEtcd, noteOf } from '../../../../static/js/draw/etcd.js';
import { ballots, layoutRing } from '../../../../static/js/layout/ring.js';
import { isTicking, leftOf, waitedUntil } from '../../../../static/js/model/etcd.js';
import { appended, atLeast, lanes, matched, termOf } from '../../../../static/js/model/logs.js';
import { fromSnapshot, reduce } from '../../../../static/js/model/state.js';
import { collisions, drawn } from './drawn.mjs';
import { election, numbered, role } from './journal.mjs';
import { snapshot } from './pictures.mjs';

const members = (count) => Array.from({ length: count }, (_, i) => ({ name: `etcd-${i}` }));
const ROOMS = [[426, 222], [434, 260], [562, 305], [760, 420]].map(([w, h]) => ({ x: 16, y: 16, w, h }));

for (const count of [1, 2, 3, 4, 5, 6, 7]) {
  test(`${count} members and their lanes have their place in every room`, () => {
    for (const room of ROOMS) {
      const { spots, rim, taken, lanes: place } = layoutRing(members(count), room);
      const [lane] = taken;
      assert.ok(lane.left >= room.x && lane.right <= room.x + room.w && lane.top >= room.y + 30 && lane.bottom <= room.y + room.h - 20);
      assert.ok(place.columns >= 6 && place.pitch >= 15);
      spots.forEach((a, i) => {
        assert.ok(a.x - rim >= room.x && a.x + rim <= room.x + room.w && a.y - rim >= room.y + 30 && a.y + rim <= room.y + room.h - 20);
        assert.ok(a.x - rim >= lane.right || a.y + rim <= lane.top, 'a disc lies on the lanes');
        for (const b of spots.slice(i + 1)) assert.ok(Math.hypot(a.x - b.x, a.y - b.y) >= 2 * rim + 12, 'no wire is seen between two');
      });
    }
  });
}

test('each part of a rim is turned to the member whose vote it shows', () => {
  const ring = layoutRing(members(5), ROOMS[3]);
  const parts = ballots(ring, 'etcd-0', ring.spots.map(({ name }) => name));
  assert.deepEqual(parts.map(([name]) => name).sort(), ring.spots.map(({ name }) => name));
  const own = ring.spots[0];
  for (const [name, from, to] of parts) {
    assert.ok(Math.abs(to - from - (2 * Math.PI) / 5) < 1e-9);
    const spot = ring.spots.find((one) => one.name === name);
    if (spot === own) continue;
    const off = (from + to) / 2 - Math.atan2(spot.y - own.y, spot.x - own.x);
    assert.ok(Math.abs(Math.atan2(Math.sin(off), Math.cos(off))) < 1, name);
  }
});

test('nothing in the room is written smaller than 12 pixels, and its words cover nothing while an election is under way', () => {
  const state = reduce(alone(), { moment: 1, journal: numbered(6, election('etcd-1', 'etcd-2').slice(0, 1)) });
  for (const etcd of ROOMS) {
    const found = drawn((pen) => drawEtcd(pen, state, { etcd, ring: layoutRing(state.members, etcd) }, { time: 1000.5 }));
    assert.deepEqual(found.words.filter(({ name }) => /\b(tiny|nano)\b/.test(name)), []);
    assert.deepEqual(collisions(found), []);
  }
});

test('no member covers the cross of a partitioned link', () => {
  const faults = [[0, 1], [0, 2], [1, 2]].map(([a, b]) => ({ kind: 'partition', target: `etcd-${a}`, peer: `etcd-${b}` }));
  const state = { ...alone(), faults };
  for (const etcd of ROOMS) {
    const ring = layoutRing(state.members, etcd);
    const crosses = [];
    const path = (key, data) => key.startsWith('cut-') && crosses.push(data.match(/[\d.]+/g).map((each) => Number(each) + 4));
    const recording = (pen) => ({ ...pen, group: (key, attributes, paint) => paint({ ...pen, path }) });
    drawn((pen) => drawEtcd(recording(pen), state, { etcd, ring }, { time: 1000.5 }));
    assert.equal(crosses.length, 3);
    assert.deepEqual(crosses.filter(([x, y]) => ring.spots.some((spot) => Math.hypot(spot.x - x, spot.y - y) < spot.rim)), []);
  }
});

// -- time-outs --

/** Three members whose leader is gone: the time-outs of the others end at 1001.0 and 1001.4. */
function alone() {
  const first = snapshot();
  const [leader, one, other] = first.status.etcd.members;
  Object.assign(leader, { state: 'stopped', role: null });
  Object.assign(one, { timer: { of: 1.0, ends: 1001.0 } });
  Object.assign(other, { timer: { of: 1.4, ends: 1001.4 } });
  first.status.etcd.leader = null;
  return fromSnapshot(first, 0);
}
const left = (state, now) => state.members.slice(1).map(({ timer }) => Number(leftOf(timer, waitedUntil(state, now)).toFixed(2)));

test('time-outs run down together, and stand still where the first of them ends', () => {
  assert.deepEqual(left(alone(), 1000.5), [0.5, 0.9]);
  assert.deepEqual(left(alone(), 1009), [0, 0.4]);
});

test('while an election is told the others wait as they did when it began', () => {
  const state = reduce(alone(), { moment: 1, journal: numbered(6, { ...role('etcd-1', 'pre-candidate', 2), at: 1001.0 }) });
  assert.equal(waitedUntil(state, 1009), 1001.0);
  const over = reduce(state, { moment: 2, status: { etcd: snapshot().status.etcd }, status_at: [11, 20] });
  assert.equal(waitedUntil(over, 1009), 1009);
});

test('a vote that is given begins the time-out anew', () => {
  const state = reduce(alone(), { moment: 1, journal: numbered(6, election('etcd-1', 'etcd-2')) });
  assert.deepEqual(state.members[2].timer, { of: 1.4, left: 1.4 });
});

test('time alone changes the picture only while a time-out runs', () => {
  assert.deepEqual([isTicking(alone(), 1000.5), isTicking({ ...alone(), paused: true }, 1000.5), isTicking(alone(), 1009), isTicking(fromSnapshot(snapshot(), 0), 1000.5)], [true, false, false, false]);
});

test('no text says "no leader" beside a leader that is cut off', () => {
  const state = alone();
  assert.equal(writeProblem(state)[0], 'no leader: writes wait');
  Object.assign(state.members[0], { state: 'running', role: 'leader' });
  assert.equal(writeProblem(state)[0], 'stale leader: writes wait');
  assert.deepEqual(leaderTexts(state), ['stale leader']);
});

// -- votes --

test('votes in flight are drawn and named only while they are held', () => {
  const state = reduce(alone(), { moment: 1, journal: numbered(6, election('etcd-1', 'etcd-2').slice(0, 1)) });
  const etcd = ROOMS[3];
  const texts = () => drawn((pen) => drawEtcd(pen, state, { etcd, ring: layoutRing(state.members, etcd) })).words.map(({ text }) => text);
  state.verdict.in_flight = [
    { type: 'MsgVote', from: 'etcd-1', to: 'etcd-2', reject: false },
    { type: 'MsgVoteResp', from: 'etcd-2', to: 'etcd-1', reject: true },
    { type: 'MsgHeartbeat', from: 'etcd-0', to: 'etcd-1', reject: false },
  ];
  const before = texts();
  state.verdict.held = true;
  assert.deepEqual(texts().filter((text) => !before.includes(text)), ['?', 'etcd-1 → etcd-2 vote request · etcd-2 → etcd-1 vote: no']);
});

test('who stands has its own vote, and then those that are given to it', () => {
  const [stands, asks, , , voted] = election('etcd-1', 'etcd-2');
  const standing = reduce(alone(), { moment: 1, journal: numbered(6, stands, asks) });
  assert.deepEqual(standing.members[1].tally, { 'etcd-1': true });
  assert.deepEqual(noteOf(standing)[0], 'etcd-1 requests votes: has 1, needs 2');
  const more = reduce(standing, { moment: 2, journal: numbered(9, { ...voted, k: 'raft.vote', member: 'etcd-2', candidate: 'etcd-1', granted: true, pre: false }) });
  assert.deepEqual(more.members[1].tally, { 'etcd-1': true, 'etcd-2': true });
  const late = reduce(more, { moment: 2, journal: numbered(10, { k: 'raft.vote', member: 'etcd-0', candidate: 'etcd-1', granted: true, pre: true }) });
  assert.deepEqual(late.members[1].tally, more.members[1].tally, 'an answer to the question before is no vote');
});

test('why it was this one stays written as long as it leads', () => {
  const won = { k: 'raft.election', member: 'etcd-0', term: 2, voters: ['etcd-0', 'etcd-1'], total: 3, waits: [], why: 'etcd-0 waited 1.0 s' };
  const state = fromSnapshot(snapshot({ journal: [{ ...won, s: 1, at: 950 }] }), 0);
  assert.equal(noteOf(state)[0], 'etcd-0 waited 1.0 s');
  const forced = { ...state, election: { ...won, why: undefined } };
  assert.equal(noteOf(forced)[0], 'etcd-0 won with 2 of 3 votes', 'no timeout started this election');
  const grown = { ...forced, members: [...state.members, { ...state.members[1], name: 'etcd-3' }] };
  assert.equal(noteOf(grown)[0], 'etcd-0 won with 2 of 3 votes', 'a later member had no vote');
  const narrow = { ...state, election: { ...won, waits: [['etcd-0', 1], ['etcd-2', 1.4], ['etcd-1', 1.9]] } };
  assert.equal(noteOf(narrow)[1], 'etcd-0 timed out after 1.0 s; other timeouts were 1.4 s or more');
  assert.deepEqual(noteOf({ ...state, leader: 'etcd-1' }), ['etcd-1 is leader']);
  assert.match(noteOf({ ...state, leader: null })[0], /^no heartbeats/);
  assert.match(noteOf({ ...state, quorum: false })[0], /no member can win an election$/);
});

// -- logs --

const log = (runs, more = {}) => ({ runs, last_index: runs.at(-1)?.[2] ?? 0, commit: 0, ...more });

test('a leader appends in its own term', () => {
  assert.deepEqual(appended(log([[1, 1, 5]]), 2, 6), { runs: [[1, 1, 5], [2, 6, 6]], last_index: 6 });
  assert.deepEqual(appended(log([[2, 4, 5]]), 2, 8), { runs: [[2, 4, 8]], last_index: 8 });
  assert.deepEqual(appended(log([[2, 4, 5]]), 2, 5), {});
});

test('who confirms an entry holds what the leader holds up to there, and nothing else', () => {
  const leader = log([[1, 1, 5], [3, 6, 9]]);
  assert.deepEqual(matched(log([[1, 1, 5], [2, 6, 7]]), leader, 6), { runs: [[1, 1, 5], [3, 6, 6]], last_index: 6 });
  assert.deepEqual(matched(log([[1, 1, 5], [3, 6, 8]]), leader, 7), {}, 'an old answer takes nothing away');
  assert.equal(termOf(leader, 6), 3);
  assert.equal(termOf(leader, 10), null);
});

test('a status that is older than what was told takes nothing away', () => {
  const told = log([[1, 1, 9]], { commit: 8 });
  assert.deepEqual(atLeast(log([[1, 3, 6]], { commit: 6 }), told), { runs: [[1, 1, 9]], last_index: 9, commit: 8 });
  const replaced = log([[1, 3, 5], [2, 6, 6]], { commit: 6 });
  assert.equal(atLeast(replaced, told), replaced);
  const wiped = log([], { blank: true });
  assert.equal(atLeast(wiped, told), wiped);
});

test('the same index is in the same column, and what will be replaced is told apart', () => {
  const rows = [log([[1, 1, 5], [3, 6, 7]], { name: 'a', commit: 6 }), log([[1, 1, 5], [2, 6, 6]], { name: 'b', commit: 5 }), log([[1, 1, 3]], { name: 'c', commit: 3 })];
  const shown = lanes({ members: rows, leader: 'a' }, 4);
  assert.equal(shown.first, 4);
  assert.deepEqual(shown.rows.map(({ cells }) => cells.map(({ kind }) => kind).join(' ')), ['committed committed committed waiting', 'committed committed other empty', 'empty empty empty empty']);
  assert.deepEqual(shown.rows.map(({ behind }) => behind), [0, 1, 4]);
  assert.deepEqual(lanes({ members: rows, leader: null }, 4), shown, 'without a leader the newest log rules: everybody would have to vote for it');
});

test('nobody is behind entries that will be thrown away', () => {
  const members = [log([[1, 1, 16]], { name: 'cut', commit: 5 }), log([[1, 1, 5], [2, 6, 6]], { name: 'new', commit: 5 })];
  assert.deepEqual(lanes({ members, leader: 'new' }, 4).rows.map(({ behind }) => behind), [0, 0]);
});

test('without a quorum, the logs do not say that no member leads', () => {
  assert.deepEqual(leaderTexts({ leader: null, quorum: false }), ['no quorum']);
  assert.deepEqual(leaderTexts({ leader: null, quorum: true }), ['no leader']);
});
