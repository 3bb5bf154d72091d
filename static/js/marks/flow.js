// @ts-check
// Flow: where requests go. The width follows their rate, and the share of red dots their failures. marks.css moves the dots.
/** @import {Pen} from '../layout/types.js' */
/** @import {Flow} from './types.js' */
import { colorClass } from './pod.js';

const DOTS = 20; // after which the pattern repeats
const GAPS = [60, 30, 20, 15, 12]; // for each power of ten from 0.1/s; the animation's distance is a multiple of each pattern

/**
 * Returns whether each dot is red. A single failure shows, and so does a single success.
 * @param {number} failed
 */
export function redDots(failed) {
  const count = failed >= 1 ? DOTS : Math.min(DOTS - 1, Math.max(Math.ceil(failed), Math.round(failed * DOTS)));
  return Array.from({ length: DOTS }, (_, index) => (index * count) % DOTS < count);
}

/**
 * `path` is SVG path data, in the direction of the requests. Red dots are larger, so color is not the only sign.
 * @type {(pen: Pen, flow: Flow, path: string) => void}
 */
export function drawFlow(pen, { rate, failed, workload }, path) {
  const width = Math.min(9, Math.round(3 + 4 * Math.log10(1 + rate)) / 2);
  const gap = GAPS[Math.max(0, Math.min(GAPS.length - 1, Math.round(Math.log10(rate)) + 1))];
  const color = colorClass(workload);
  pen.path('band', path, `mark-band ${color}`, {
    'stroke-width': width,
    'data-mark-tone': failed > 0.5 ? 'bad' : null,
  });
  if (!rate) return;
  const red = redDots(failed).flatMap((isRed, index) => (isRed ? [index] : []));
  const pattern = red.map((at, index) => `0 ${((red[index + 1] ?? DOTS) - at) * gap}`).join(' ');
  const dots = { 'stroke-width': width + 1.5, 'stroke-dasharray': `0 ${gap}` };
  const failures = { 'stroke-width': width + 4, 'stroke-dasharray': pattern, 'data-mark-tone': 'bad' };
  if (red.length < DOTS) pen.path('dots', path, `mark-dots ${color}`, dots);
  if (red.length) pen.path('failures', path, 'mark-dots', failures);
}
