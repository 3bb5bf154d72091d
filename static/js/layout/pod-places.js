// @ts-check
// Places the Pods of a node: as tiles with the text above a large shape, or as rows with the text beside a small one. Pure.
/** @import {PodCard} from './pod-groups.js' */
/** @import {Style} from './node-grid.js' */
import { width } from '../draw/letters.js';
import { afterWorkload, isOrdinal } from '../words.js';
import { LINE } from './node-head.js';
import { box, inLines } from './rhythm.js';

export const SPACE = 6;
const PITCH = 14; // from one shape of a group to the next
export const LONGEST_NAME = 230; // a longer one is truncated
const BOLD = 'small strong';

/** @type {(suffix: string) => [number, string]} The gap after the workload's name, and the text that follows it. */
export const suffixParts = (suffix) => [suffix && !isOrdinal(suffix) ? 4 : 0, afterWorkload(suffix).trim()];

/** @param {{base: string, suffix: string}} card */
export function nameWidth({ base, suffix }) {
  const [gap, text] = suffixParts(suffix);
  return width(base, BOLD) + gap + width(text, 'small');
}

/** @param {PodCard} card */
export const tileWidth = (card) =>
  Math.min(LONGEST_NAME, Math.max(nameWidth(card), width(card.status, BOLD), width(card.notes[0] ?? '', 'small'))) + 2;

/**
 * Returns the small shapes of a group, in lines that start at `x` and `y`.
 * @type {(count: number, pitch: number, area: {x: number, y: number, w: number}) => import('../marks/types.js').Circle[]}
 */
function smallShapes(count, pitch, { x, y, w }) {
  const per = Math.floor(w / pitch);
  return Array.from({ length: Math.max(1, count) }, (_, index) => ({
    x: x + ((index % per) + 0.5) * pitch,
    y: y + (Math.floor(index / per) + 0.5) * pitch,
    r: pitch / 2 - 1,
  }));
}

/**
 * The tiles are equally wide, unless their text needs more. Shapes are relative to their card.
 * @param {PodCard[]} cards
 * @param {Style} style
 * @param {number} inner
 */
export function placeTiles(cards, { r, lines, gap, least }, inner) {
  const widths = cards.map((card) => Math.max(least, tileWidth(card)));
  const top = lines * LINE;
  const h = top + 2 * r + 3;
  /** @type {{x: number, line: number}[]} */
  const places = inLines(widths, inner, SPACE);
  return places.map(({ x, line }, index) => {
    const [card, w] = [cards[index], widths[index]];
    const count = Math.max(1, card.keys.length);
    const pitch = Math.min(PITCH + 4, 0.8 * Math.sqrt((2 * r * w) / count));
    const field = { x: Math.max(0, w - count * pitch) / 2, y: top, w };
    const shapes = card.isGroup ? smallShapes(count, pitch, field) : [{ x: w / 2, y: top + r + 1, r }];
    return { card, ...box(x, line * (h + gap), w, h), shapes, lines, indent: 0, baseline: 0, isTile: true };
  });
}

/**
 * The shapes of a group are before its name if they fit there, and otherwise below it. Without a pitch, it has only one.
 * A status that does not fit beside the name gets a second line, unless the node's head explains it.
 * @param {PodCard} card
 * @param {Style} style
 * @param {number} w
 */
function measureRow(card, { r, row, pitch = PITCH }, w) {
  const count = pitch ? card.keys.length : 1;
  const isBelow = count > 1 && count * pitch + SPACE + nameWidth(card) > w;
  const before = count > 1 ? count * pitch : 2 * r;
  const indent = isBelow ? 2 : before + SPACE;
  const isLong = indent + nameWidth(card) + SPACE + width(card.status, BOLD) > w;
  const lines = card.status && !card.isDown && isLong ? 2 : 1;
  const bottom = row + (lines - 1) * LINE;
  const field = { x: 0, y: isBelow ? bottom : (row - pitch) / 2, w };
  const shapes = count > 1 ? smallShapes(count, pitch, field) : [{ x: r + 1, y: row / 2, r }];
  const h = isBelow ? shapes[count - 1].y + pitch / 2 : bottom;
  return { card, x: 0, y: 0, w, h, shapes, lines, indent, baseline: row / 2 + 4, isTile: false };
}

/**
 * @param {PodCard[]} cards
 * @param {Style} style
 * @param {number} inner
 * @param {number} columns
 */
export function placeRows(cards, style, inner, columns) {
  const step = (inner + style.side) / columns;
  const bottoms = Array(columns).fill(0);
  return cards.map((card) => {
    const y = Math.min(...bottoms);
    const column = bottoms.indexOf(y);
    const row = measureRow(card, style, step - style.side);
    bottoms[column] += row.h + style.gap;
    return Object.assign(row, { x: column * step, y });
  });
}
