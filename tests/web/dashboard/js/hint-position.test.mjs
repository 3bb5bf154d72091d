// Where the hints of a first visit go.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hintPosition } from '../../../../static/js/hint-position.js';

const box = (left, top, width, height) => ({ left, top, right: left + width, bottom: top + height });
const [HINT, WINDOW] = [{ width: 280, height: 100 }, { width: 1280, height: 800 }];
const rows = [
  ['a hint is centered below its target', box(600, 10, 200, 30), { x: 560, y: 52, side: 'below', arrow: 140 }],
  ['a hint is above a target at the bottom', box(600, 760, 200, 30), { x: 560, y: 648, side: 'above', arrow: 140 }],
  ['at the edge of the window, the arrow still points at the target', box(1200, 10, 60, 30), { x: 992, y: 52, side: 'below', arrow: 238 }],
];

for (const [name, target, wanted] of rows) test(name, () => assert.deepEqual(hintPosition(target, HINT, WINDOW), wanted));

test('a hint never leaves the window or covers its target', () => {
  for (let left = 0; left < 1240; left += 40) {
    for (let top = 0; top < 760; top += 40) {
      const { x, y } = hintPosition(box(left, top, 40, 40), HINT, WINDOW);
      assert.ok(x >= 0 && x + HINT.width <= 1280 && y >= 0 && y + HINT.height <= 800, `${left} ${top} → ${x} ${y}`);
      assert.ok(y >= top + 40 || y + HINT.height <= top);
    }
  }
});
