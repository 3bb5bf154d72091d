// @ts-check
// The sizes of cards and labels. Pure.
/** @import {Card, Row, Size} from './types.js' */
/** @import {Mark} from '../marks/types.js' */
import { SIGNS, withSign } from '../cards/status.js';
import { fit, width } from '../draw/letters.js';
import { blockSize } from '../marks/block.js';
import { afterWorkload } from '../words.js';
import { namesGrid } from './pod-names.js';

export const [TITLE, ROW, FOOT, PADDING, LINE, TOGGLE, MARK_GAP] = [46, 25, 5, 11, 15, 24, 6];
export const [PAIR_GAP, BELOW] = [12, '\n']; // BELOW starts the row ids of a pair's lower card (pairs.js)
export const FRAME = { top: 30, side: 12 };
const [GAP, WIDTH_MIN, WIDTH_STEP, ALIGN_MAX, NAME_MAX] = [14, 80, 10, 90, 160];

/**
 * A heading without a note says what is wrong itself, and needs no sign.
 * @param {Row} row
 */
export const signedTone = (row) => (row.is_heading && !row.note ? '' : row.tone);

/**
 * Every number gets the room of three digits, so that a changing figure moves nothing. A ratio, as in `2 of 3`, needs none.
 * @type {(text: string) => number}
 */
const steadyWidth = (text) =>
  width(/\d \w+ \d/.test(text) ? text.replace(/\d/g, '4') : text.replace(/\d[.,]\d\b|\d{1,3}/g, '444'), 'small');

/** @type {(text: string, tone: string) => number} */
const noteWidth = (text, tone) =>
  (text ? GAP : 0) + steadyWidth(withSign(text, tone)) + (!text && SIGNS[tone] ? GAP / 2 : 0);

/** @type {(card: Card) => boolean} */
export const hasToggle = (card) => Boolean(card.can_open || card.is_open || card.isFolded);

/**
 * Where a row's value starts. The values of a card form a column if their keys are about equally long.
 * @type {(card: Card, row: Row) => number}
 */
export function valueOffset(card, row) {
  const keyWidth = (/** @type {Row} */ { key }) => (key ? width(`${key} `, 'mono small') : 0);
  const aligned = card.rows.filter(({ key, value, is_heading }) => key && value && !is_heading && !key.endsWith(':'));
  const widths = aligned.map(keyWidth);
  const isAligned = aligned.includes(row) && Math.max(...widths) - Math.min(...widths) < ALIGN_MAX;
  return isAligned ? Math.max(...widths) + GAP / 2 : keyWidth(row);
}

/** @type {(card: Card) => number} The width of the icon, or of each Pod's shape. */
export const shapeWidth = ({ pods = [], podNames }) => (pods.length > 6 && !podNames ? 15 : 21);

/** @type {(card: Card) => number} */
export const nameOffset = (card) => (card.podNames ? 0 : (card.pods?.length || 1) * shapeWidth(card) + 3);

/** @type {(card: Card) => [string, string]} The bold part of the name, and the rest. */
export const nameParts = ({ name, workload, suffix, short_names = [] }) =>
  workload && suffix ? [fit([workload, ...short_names], NAME_MAX, 'strong'), afterWorkload(suffix)] : [name, ''];

/** @type {(marks?: (Mark | null | undefined)[]) => number} */
export const marksHeight = (marks = []) =>
  marks.reduce((sum, mark) => sum + (mark ? blockSize(mark).height + MARK_GAP : 0), 0);

/** @type {(row: Row) => string} The caption of a row's mark, if it can take the place of the note. */
export const inlineCaption = ({ note, mark }) => (!note && !mark?.label && mark?.type !== 'timer' && mark?.text) || '';

/** @type {(row: Row) => number} */
export const textHeight = (row) => (row.mark && (inlineCaption(row) || !(row.key || row.value)) ? MARK_GAP : ROW);

/** @type {(row: Row) => number} */
export const rowHeight = (row) => textHeight(row) + marksHeight([row.mark]);

/** @type {(card: Card) => number} */
export const marksTop = (card) => TITLE + namesGrid(card).height;

/** @type {(card: Card, index: number) => number} */
export const rowTop = (card, index) =>
  card.rows.slice(0, index).reduce((sum, row) => sum + rowHeight(row), marksTop(card) + marksHeight(card.marks));

/** @type {(card: Card) => Size} */
export function cardSize({ below, ...card }) {
  if (card.size) return card.size;
  if (below) {
    const [upper, lower] = [card, below].map(cardSize);
    return { width: Math.max(upper.width, lower.width), height: upper.height + PAIR_GAP + lower.height };
  }
  const textWidth = (/** @type {Row} */ row) =>
    row.is_heading
      ? width(`${row.key} ${row.value}`, 'small strong')
      : valueOffset(card, row) + width(row.value, 'mono small');
  const marks = [...(card.marks ?? []), ...card.rows.flatMap((row) => row.mark ?? [])];
  const widest = Math.max(
    width(card.kind, 'small') + noteWidth(card.status, card.tone),
    namesGrid(card).width,
    ...marks.map((mark) => blockSize(mark).width),
    nameOffset(card) + width(nameParts(card).join(''), 'strong') + (hasToggle(card) ? TOGGLE : 0),
    ...card.rows.map((row) => textWidth(row) + noteWidth(row.note || inlineCaption(row), signedTone(row))),
  );
  return {
    width: Math.max(card.widthMin ?? WIDTH_MIN, Math.ceil((widest + 2 * PADDING) / WIDTH_STEP) * WIDTH_STEP),
    height: rowTop(card, card.rows.length) + (card.rows.length || marks.length || card.podNames ? FOOT : 0),
  };
}

/**
 * How far below a card's top a line ends: at its row, or else at the title.
 * @type {(card: Card, rowId: string) => number}
 */
export function portOffset({ below, ...card }, rowId) {
  if (below && rowId.startsWith(BELOW)) return cardSize(card).height + PAIR_GAP + portOffset(below, rowId.slice(1));
  const index = card.rows.findIndex(({ id }) => id === rowId);
  return index < 0 ? TITLE / 2 : rowTop(card, index) + ROW / 2;
}

/** @type {(text: string, widthMax: number) => Size & {lines: string[]}} */
export function wrap(text, widthMax) {
  /** @type {string[]} */
  const lines = [];
  for (const word of text.match(/\n?[^ \n]+/g) ?? []) {
    const fits = lines.length && !word.startsWith('\n') && steadyWidth(`${lines.at(-1)} ${word}`) <= widthMax;
    lines.push(fits ? `${lines.pop()} ${word}` : word.trim());
  }
  return { lines, width: Math.ceil(Math.max(0, ...lines.map(steadyWidth))), height: lines.length * LINE };
}
