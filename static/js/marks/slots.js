// @ts-check
// Slots: a count against its bounds. Each Pod has a slot, and a Pod that is missing leaves its slot empty.
/** @import {Box, Pen} from '../layout/types.js' */
/** @import {Slots} from './types.js' */
import { drawBounds } from './bounds.js';
import { colorClass, drawPod, hexagon } from './pod.js';

const STEP_MIN = 11; // narrower slots merge into a bar

/** @param {Slots} slots */
export const slotCount = ({ pods, count, bounds = [] }) =>
  Math.max(1, pods.length, count, ...bounds.map(({ at }) => at));

/** @type {(pen: Pen, slots: Slots, box: Box) => void} */
export function drawSlots(pen, slots, box) {
  const step = Math.min(box.h + 2, box.w / slotCount(slots));
  if (step < STEP_MIN) drawMerged(pen, slots, box, step);
  else {
    for (let index = 0; index < Math.max(slots.count, slots.pods.length); index += 1) {
      const circle = { x: box.x + (index + 0.5) * step, y: box.y + box.h / 2, r: step / 2 - 1 };
      if (slots.pods[index]) drawPod(pen, `pod-${index}`, slots.pods[index], circle);
      else pen.path(`empty-${index}`, hexagon(circle), 'mark-track');
    }
  }
  drawBounds(pen, slots.bounds ?? [], box, (at) => box.x + at * step);
}

/** @type {(pen: Pen, slots: Slots, box: Box, step: number) => void} */
function drawMerged(pen, { pods, count }, { x, y, h }, step) {
  const looks = pods.map(({ workload, is_old, state }) => `${colorClass(workload)}${is_old ? ' is-old' : ''}/${state}`);
  pen.rect('track', x, y + 3, count * step, h - 6, 3, 'mark-track');
  let left = x;
  for (const look of new Set(looks)) {
    const [classes, state] = look.split('/');
    const length = looks.filter((each) => each === look).length * step;
    pen.rect(look, left, y + 3, length, h - 6, 2, `replica replica-shape ${classes}`, { 'data-pod-state': state });
    left += length;
  }
}
