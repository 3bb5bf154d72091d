// @ts-check
// The button in the head of the controller manager's card that counts the folded rows and pages through them.
/** @import {Box, Pen} from '../layout/types.js' */
/** @import {Row} from './rows.js' */
import { statusStyle } from '../cards/status.js';
import { width } from '../draw/letters.js';
import { describeGaps, gapAttributes, gapCount, gapTone, workCount } from '../gaps/words.js';
import { tr, trn } from '../language.js';
import { CORNER } from '../layout/rhythm.js';

const ARROW = 22; // with the margins of the label
const STATUS = 56; // the room that a longer label leaves to the card's status

/**
 * Returns the label of the folded rows, in fewer and fewer words. The gaps of a workload in sight are no further work.
 * @type {(folded: Row[]) => string[]}
 */
function moreLabels(folded) {
  if (folded.every((row) => !row.gaps.length)) return [`+${folded.length}`];
  const ids = new Set(folded.map(({ id }) => id));
  const gaps = folded.filter(({ parent }) => !parent || ids.has(parent)).flatMap((row) => row.gaps);
  if (!gaps.length) return [tr('{count} more', { count: folded.length }), `+${folded.length}`];
  const count = folded.reduce((sum, { omittedWork = 0 }) => sum + omittedWork, workCount(gaps));
  const [inWords, withSign] = gapCount(gaps, count);
  return [tr('{count} more to do', { count }), `+${inWords}`, withSign];
}

/** @type {(folded: Row[], room: number) => { label: string, style: string, w: number }} */
export function measureMore(folded, room) {
  const gaps = folded.flatMap((row) => row.gaps);
  const isUnfinished = folded.some(({ tone }) => tone !== 'mute');
  const style = statusStyle(isUnfinished ? gapTone(gaps) : 'mute');
  const labels = moreLabels(folded);
  const label = labels.find((each) => width(each, style) + ARROW + STATUS <= room) ?? labels[labels.length - 1];
  return { label, style, w: width(label, style) + ARROW };
}

/** @type {(pen: Pen, folded: Row[], room: Box) => void} The button is at the end of `room`. */
export function drawMore(pen, folded, room) {
  const gaps = folded.flatMap((row) => row.gaps);
  const { label, style, w } = measureMore(folded, room.w);
  const [x, y] = [room.x + room.w - w, room.y + room.h / 2];
  const action = trn('{count} more row: show the next', '{count} more rows: show the next', folded.length);
  const paint = (/** @type {Pen} */ inside) => {
    inside.rect('area', x, room.y, w, room.h, CORNER.chip, 'area');
    inside.text('label', x + 5, y + 4, label, style, gapAttributes(gaps));
    inside.path('arrow', `M${x + w - 13} ${y - 2}l4 4l4 -4`, 'glyph');
  };
  pen.button('more', null, [action, describeGaps(gaps)].filter(Boolean).join(', '), 'row-button', paint, {
    'data-next-rows': '',
  });
}
