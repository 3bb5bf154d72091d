// Words do not cover one another, nor what they stand beside.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { drawSmallTiles } from '../../../../static/js/nodes/tiles.js';
import { beside, boxOf, touch } from '../../../../static/js/labels.js';
import { layoutRing } from '../../../../static/js/layout/ring.js';
import { along, route } from '../../../../static/js/ways.js';
import { collisions, drawn } from './drawn.mjs';
import { pod, snapshot } from './pictures.mjs';

test('name and count share a tile of any width without touching', () => {
  for (let w = 20; w < 220; w += 3)
    for (const name of ['worker-1', 'worker-100', 'worker-1000', 'a-node-with-a-long-name-7'])
      for (const pods of [0, 7, 110]) {
        const state = fromSnapshot(snapshot({ nodes: 1, nameOf: () => name, pods: { 'default/web': pod(name) } }), 0);
        const tile = { name, head: 17, room: { x: 0, y: 0, w, h: 40 }, pods: Array(pods).fill({ key: 'default/web' }) };
        const found = drawn((pen) => drawSmallTiles(pen, state, [tile]));
        assert.deepEqual(collisions(found), [], `${name} at ${w}`);
        if (w > 50) assert.ok(name.endsWith(found.words[0].text), `${name} has no name at ${w}`);
      }
});

const members = (count) => Array.from({ length: count }, (_, i) => ({ name: `etcd-${i}` }));
const ROOM = { x: 20, y: 20, w: 434, h: 224 };
const ring = (count) => layoutRing(members(count), ROOM).spots;

/** The way of a message between two members. */
const way = (a, b, spots = ring(3)) => route({ ring: { spots } }, a.name, b.name);

test('no label of a message stands on a member or its words, and short ones always have a place', () => {
  for (const count of [3, 5])
    for (const a of ring(count))
      for (const b of ring(count)) {
        if (a.name === b.name) continue;
        for (const width of [20, 73, 132]) {
          const { clear, taken } = layoutRing(members(count), ROOM);
          const place = beside(way(a, b, ring(count)), width, ring(count), clear, taken);
          if (width === 20 || (width === 73 && count === 3)) assert.ok(place, `${count}: ${a.name} → ${b.name}`); // “vote for me”
          if (!place) continue;
          const { left, right, top, bottom } = boxOf(place, width);
          assert.ok(left > ROOM.x && right < ROOM.x + ROOM.w && top > ROOM.y + 26 && bottom < ROOM.y + ROOM.h - 26, `${count}: ${a.name} → ${b.name} leaves the room`);
          assert.ok(taken.every((lanes) => !touch(boxOf(place, width), lanes)), `${count}: ${a.name} → ${b.name} covers the logs`);
          for (const { name, x, y, r } of ring(count)) {
            const near = Math.hypot(x - Math.max(left, Math.min(x, right)), y - Math.max(top, Math.min(y, bottom)));
            assert.ok(near >= r, `${count}: ${a.name} → ${b.name} covers ${name}`);
          }
        }
      }
});

test('a label stands near its way', () => {
  const [a, b] = ring(3);
  const { x, y } = beside(way(a, b), 66, ring(3));
  assert.ok([0.22, 0.36, 0.5, 0.64, 0.78].some((t) => Math.hypot(along(way(a, b), t)[0] - x, along(way(a, b), t)[1] - y) < 32));
});

test('labels of a way there and of the way back stand on different sides', () => {
  const there = beside([0, 0, 30, 10, 60, 10, 90, 0]);
  const back = beside([90, 0, 60, -10, 30, -10, 0, 0]);
  assert.ok(there.y > 10 && back.y < -6);
  assert.deepEqual([there.align, back.align], ['center', 'center']);
  assert.equal(beside([0, 0, 10, 30, 10, 60, 0, 90]).align, 'left');
});
