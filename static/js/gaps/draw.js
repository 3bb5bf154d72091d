// @ts-check
// Writes open gaps into the room that a card has for them.
/** @import {Box, Pen} from '../layout/types.js' */
/** @import {Gap} from './words.js' */
import { statusStyle } from '../cards/status.js';
import { fit } from '../draw/letters.js';
import { describeGaps, gapAttributes, gapCount, gapLine, gapTone } from './words.js';

export const GAP_LINE = 15;
const DOT = 6;

/**
 * One line at the baseline `y`: the first of `texts` that fits, or else the number of the gaps, or else a dot.
 * @type {(pen: Pen, gaps: Gap[], texts: string[], place: Omit<Box, 'h'>, anchor?: string) => void}
 */
export function drawGapText(pen, gaps, texts, { x, y, w }, anchor = '') {
  const style = statusStyle(gapTone(gaps));
  const text = fit([...texts, ...gapCount(gaps), ''], Math.max(0, w), style);
  const inside = pen.inside('gaps', { role: 'note', 'aria-label': describeGaps(gaps) });
  if (text)
    inside.text('text', anchor === 'end' ? x + w : x, y, text, `${style} ${anchor}`.trim(), gapAttributes(gaps));
  else
    inside.rect('dot', x, y - 7, DOT, DOT, DOT / 2, 'gap-dot', { 'data-tone': gapTone(gaps), ...gapAttributes(gaps) });
}

/**
 * A line for each gap, after the name of the loop that must close it. The last line counts the gaps that have no line.
 * @type {(pen: Pen, gaps: Gap[], nameOf: (gap: Gap) => string, box: Box) => void}
 */
export function drawGapLines(pen, gaps, nameOf, { x, y, w, h }) {
  const count = Math.min(gaps.length, Math.floor(h / GAP_LINE));
  for (let index = 0; index < count; index += 1) {
    const own = index < count - 1 ? [gaps[index]] : gaps.slice(index);
    const name = nameOf(own[0]);
    const [both, first, brief] = gapLine(own);
    const isOneLoop = own.every((gap) => nameOf(gap) === name);
    const named = [...(isOneLoop ? [both] : []), first, brief].map((text) => `${name} · ${text}`);
    const place = { x, y: y + (index + 1) * GAP_LINE - 4, w };
    drawGapText(pen.inside(`gap-${index}`), own, [...named, `${name}: ${brief}`, first, brief], place);
  }
}
