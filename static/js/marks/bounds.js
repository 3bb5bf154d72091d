// @ts-check
// The bounds of slots and gauges: a line across the mark, with its label below.
/** @import {Box, Pen} from '../layout/types.js' */
/** @import {Bound} from './types.js' */
import { statusStyle } from '../cards/status.js';
import { width } from '../draw/letters.js';

export const LABEL_GAP = 10;

/** @type {(bounds: Bound[]) => number} */
export const labelsWidth = (bounds) =>
  bounds.reduce((sum, { label }) => sum + (label ? width(label, 'small strong') + LABEL_GAP : 0), 0);

/**
 * A label ends at its line, as far as the other labels allow.
 * @type {(pen: Pen, bounds: Bound[], box: Box, xOf: (value: number) => number) => void}
 */
export function drawBounds(pen, bounds, { x, y, h }, xOf) {
  let free = x;
  const sorted = bounds.toSorted((one, other) => one.at - other.at);
  const last = xOf(sorted.at(-1)?.at ?? 0);
  for (const [index, { at, label, tone }] of sorted.entries()) {
    pen.path(`bound-${index}`, `M${xOf(at)} ${y - 2}v${h + 4}`, 'mark-bound', { 'data-mark-tone': tone || null });
    if (!label) continue;
    const end = Math.min(xOf(at), last - labelsWidth(sorted.slice(index + 1)));
    const left = Math.max(free, end - width(label, 'small strong'));
    pen.text(`label-${index}`, left, y + h + 14, label, statusStyle(tone || 'mute'));
    free = left + labelsWidth([sorted[index]]);
  }
}
