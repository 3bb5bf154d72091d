// @ts-check
// Ticks: the latest results, and a dashed cell for each further failure that it takes to reach the threshold.
/** @import {Box, Pen} from '../layout/types.js' */
/** @import {Ticks} from './types.js' */
import { cross } from './pod.js';

const STEP_MAX = 26;

/** @type {(pen: Pen, ticks: Ticks, box: Box) => void} */
export function drawTicks(pen, { results, remaining }, { x, y, w, h }) {
  const cells = [...results.map((hasPassed) => (hasPassed ? 'passed' : 'failed')), ...Array(remaining).fill('open')];
  const step = Math.min(STEP_MAX, w / cells.length);
  for (const [index, result] of cells.entries()) {
    const center = { x: x + (index + 0.44) * step, y: y + h / 2, r: Math.min(3.5, step / 4) };
    const { r } = center;
    const check = `M${center.x - r} ${center.y}l${0.8 * r} ${0.8 * r}l${1.4 * r} ${-1.6 * r}`;
    const more = { 'data-result': result };
    pen.rect(`cell-${index}`, x + index * step, y, 0.88 * step, h, 4, 'mark-tick', more);
    if (result !== 'open') pen.path(`sign-${index}`, result === 'passed' ? check : cross(center), 'mark-sign', more);
  }
}
