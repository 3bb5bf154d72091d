// Clusters drawn by lot, at every size: no two texts overlap, none leaves its room, and whose name is cut is told in full elsewhere.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SMALLEST } from '../../../../static/js/draw/letters.js';
import { growth } from '../../../../static/js/layout/scale.js';
import { WHOLE } from '../../../../static/js/layout.js';
import { chanceState, dice } from './chance.mjs';
import { collisions } from './drawn.mjs';
import { WINDOWS, look, planFor, scaleFor } from './looking.mjs';
import { sweep } from './sweep.mjs';

const SEEDS = Number(process.env.SEEDS ?? sweep(12, 2));
const CLOSER = [{ ...WHOLE, zoom: 2.5, x: 0.7, y: 0.3 }, { ...WHOLE, zoom: 9, x: 0.8, y: 0.4 }];
const PARTLY = [{ objects: true, components: false, messages: true }, { objects: false, components: true, messages: false }].map((layers) => ({ ...WHOLE, layers }));
const SIMPLE = ['overview', 'components'].map((level) => ({ ...WHOLE, level }));
const OPEN = [['etcd'], ['apiserver'], ['scheduler'], ['controllers'], ['etcd', 'scheduler']].map((open) => ({ ...WHOLE, level: 'components', open }));

const STATES = Array.from({ length: SEEDS }, (_, i) => chanceState(i + 1));
const told = (state) => `${state.machines.length} nodes, ${state.tables.pods.size} pods, ${state.members.length} members`;

for (const [name, stage] of Object.entries(WINDOWS)) {
  test(`any cluster can be read in ${name}`, () => {
    for (const [i, state] of STATES.entries()) {
      const whole = scaleFor(state, stage);
      for (const view of [WHOLE, ...CLOSER, ...PARTLY, ...SIMPLE, OPEN[i % OPEN.length]]) {
        assert.deepEqual(look(state, stage, view, view.level === WHOLE.level ? whole : undefined), [], `seed ${i + 1}: ${told(state)}, ${view.level}, zoom ${view.zoom}, ${JSON.stringify(view.layers)}`);
      }
    }
  });
}

test('a pair of texts that overlap is found', () => {
  const at = (text, left) => ({ text, name: 'small', left, right: left + 40, top: 10, bottom: 20 });
  const rooms = [{ left: 0, right: 200, top: 0, bottom: 100 }];
  assert.deepEqual(collisions({ words: [at('one', 10), at('two', 60)], shapes: [], rooms }), []);
  assert.deepEqual(collisions({ words: [at('one', 10), at('two', 45)], shapes: [], rooms }), ['“one” and “two”']);
  assert.deepEqual(collisions({ words: [{ ...at('work…', 10), says: 'node worker-1' }, { ...at('etc…', 60), says: 'node worker-1' }], shapes: [], rooms }), ['“etc…” is told nowhere in full: node worker-1']);
});

test('nothing lies outside the picture, and no room on another', () => {
  for (const [i, state] of STATES.entries()) {
    for (const [name, stage] of Object.entries(WINDOWS)) {
      const { plan } = planFor(state, stage);
      const rooms = [plan.etcd, plan.apiserver, plan.controllers, plan.scheduler, ...plan.strips, ...plan.nodes].filter(Boolean);
      const beyond = rooms.filter(({ x, y, w, h }) => x < 0 || y < 0 || x + w > plan.width + 0.5 || y + h > plan.height + 0.5);
      assert.deepEqual(beyond, [], `seed ${i + 1} in ${name}`);
      rooms.slice(0, 7).forEach((a, i) => rooms.slice(i + 1).forEach((b) => {
        assert.ok(a.x + a.w <= b.x + 0.5 || b.x + b.w <= a.x + 0.5 || a.y + a.h <= b.y + 0.5 || b.y + b.h <= a.y + 0.5, `seed ${i + 1} in ${name}`);
      }));
    }
  }
});

test('letters are 12 pixels at 1280, and a projector’s are read from the back row', () => {
  const state = chanceState(3);
  const smallest = (stage) => planFor(state, stage).zoom * SMALLEST;
  assert.ok(smallest(WINDOWS['1280×800']) >= 12);
  for (const [name, [, , high]] of Object.entries(WINDOWS).filter(([, stage]) => stage[2])) {
    assert.ok(smallest(WINDOWS[name]) >= 0.022 * high - 0.01, name);
    assert.ok(growth(0, high, true) * SMALLEST >= 0.022 * high - 0.01, name); // the bars around it
  }
});

test('dice fall the same for the same seed', () => assert.deepEqual([dice(7)(), dice(7)()], [dice(7)(), dice(7)()]));
