// The play, without a browser: what is heard comes into the state and onto the picture, frame by frame.
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { HOP } from '../../../../static/js/director.js';
import { numbered, request, section } from './journal.mjs';
import { pod, snapshot } from './pictures.mjs';

let now = 0;
let frames = [];
Object.defineProperty(globalThis, 'performance', { value: { now: () => now } });
Object.assign(globalThis, {
  document: { hidden: false }, matchMedia: () => ({ matches: false }), requestAnimationFrame: (show) => frames.push(show),
});
const { Play } = await import('../../../../static/js/play.js');

beforeEach(() => {
  [now, frames] = [0, []];
  document.hidden = false;
});

function opened() {
  const drawn = [];
  const picture = { postponed: [], isDrawn: null, forget() {}, draw: (state) => drawn.push(state), move() {}, showDelay() {}, topbar: { tick() {} } };
  const play = new Play(picture, { isLive: () => true, known: (wall) => wall }, () => {});
  play.begin(snapshot());
  return { play, drawn };
}
const write = (revision) => ({ at: [revision, 100 * revision + 20], now: 1001, journal: numbered(100 * revision, section([request({ revision })])), objects: [['pods', `default/p-${revision}`, pod(''), '', revision]] });
const showUntil = (ms) => {
  for (; now <= ms; now += 16) for (const show of frames.splice(0)) show();
};

test('frames follow while something moves, and then none', () => {
  const { play, drawn } = opened();
  play.hear(write(11));
  showUntil(2 * HOP);
  assert.equal(drawn.at(-1).tables.pods.size, 0);
  showUntil(10 * HOP);
  assert.equal(drawn.at(-1).tables.pods.size, 1);
  assert.deepEqual(frames, []);
});

test('while nobody sees the page its state goes on, and nothing piles up', () => {
  const { play } = opened();
  document.hidden = true;
  for (let revision = 11; revision < 60; revision += 1, now += 1000) play.hear(write(revision));
  assert.equal(play.state.tables.pods.size, 49);
  assert.deepEqual([play.director.line.length, play.director.dots.length], [0, 0]);
  assert.ok(play.director.flows.passed.length < 20);
});

test('the picture has shown a snapshot at once, and an entry only after all earlier ones', () => {
  const { play } = opened();
  assert.equal(play.seen, snapshot().at[1]);
  const batch = write(11);
  play.hear(batch);
  play.hear({ at: [11, 2000], now: 1002, journal: [{ k: 'clock', s: 2000, at: 1002, paused: false, speed: 1 }] });
  showUntil(HOP / 2);
  assert.ok(play.seen < batch.journal.at(-1).s);
  showUntil(10 * HOP);
  assert.equal(play.seen, 2000);
});
