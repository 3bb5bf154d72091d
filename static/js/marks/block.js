// @ts-check
// A mark from the server with its caption, as the cards of the Application view and the open parts show it.
/** @import {Box, Pen} from '../layout/types.js' */
/** @import {Mark} from './types.js' */
import { statusStyle } from '../cards/status.js';
import { width } from '../draw/letters.js';
import { tr } from '../language.js';
import { span } from '../words.js';
import { LABEL_GAP, labelsWidth } from './bounds.js';
import { drawGauge } from './gauge.js';
import { drawSlots, slotCount } from './slots.js';
import { drawTicks } from './ticks.js';
import { drawTimer } from './timer.js';

const HEIGHTS = { slots: 24, gauge: 14, ticks: 18, timer: 22 };
const [LINE, RING, WIDTH_MIN, SLOTS_MAX] = [17, 28, 120, 8];
const LONGEST_WAIT = 4 * 60 + 44; // a timer keeps the room for this time, so that nothing moves while it runs

/** @type {(mark: Mark, seconds: number) => string} */
const textOf = ({ text = '' }, seconds) =>
  text.replace('{time}', Number.isNaN(seconds) ? '…' : span(Math.max(0, seconds)));

/** @type {(mark: Mark) => number} */
const captionHeight = ({ type, label, text }) => (type !== 'timer' && (label || text) ? LINE : 0);

/** @type {(mark: Mark, time: number) => string} The accessible name. */
export function blockName(mark, time) {
  const parts = [mark.label, textOf(mark, 'due' in mark ? mark.due - time : 0)];
  if ('bounds' in mark) parts.push(...(mark.bounds ?? []).map(({ label }) => label));
  if ('results' in mark) parts.push(mark.results.map((hasPassed) => (hasPassed ? '✓' : '✕')).join(' '));
  if ('pods' in mark) {
    const ready = mark.pods.filter(({ state }) => state === 'ready').length;
    parts.push(mark.text ? '' : tr('{ready} of {total} ready', { ready, total: mark.count }));
  }
  return parts.filter(Boolean).join(', ');
}

/**
 * Returns the height, and the least width.
 * @type {(mark: Mark) => {width: number, height: number}}
 */
export function blockSize(mark) {
  const caption = width(`${mark.label ?? ''}${textOf(mark, LONGEST_WAIT)}`.replace(/\d/g, '4'), 'small strong');
  if (mark.type === 'timer') return { width: RING + caption, height: HEIGHTS.timer };
  const labels = labelsWidth(('bounds' in mark && mark.bounds) || []);
  const shapes = mark.type === 'slots' ? Math.min(SLOTS_MAX, slotCount(mark)) * (HEIGHTS.slots + 2) : WIDTH_MIN;
  return {
    width: Math.max(caption + LABEL_GAP, labels, shapes),
    height: captionHeight(mark) + HEIGHTS[mark.type ?? 'gauge'] + (labels ? LINE : 0),
  };
}

/** @type {(pen: Pen, mark: Mark, place: Omit<Box, 'h'>, time: number) => void} */
export function drawBlock(pen, mark, { x, y, w }, time) {
  const style = statusStyle(mark.tone || 'mute');
  if (mark.type === 'timer') {
    const clock = { 'data-text': mark.text, 'data-due': mark.due }; // incidents/figures.js counts it down
    drawTimer(pen, mark, { x: x + 11, y: y + 11, r: 8.5 }, time);
    pen.text('text', x + RING, y + 15, textOf(mark, mark.due - time), `${style} timer`, clock);
    return;
  }
  if (mark.label) pen.text('label', x, y + 11, mark.label, 'small mute');
  if (mark.text) pen.text('text', x + w, y + 11, mark.text, `${style} end`);
  const box = { x, y: y + captionHeight(mark), w, h: HEIGHTS[mark.type ?? 'gauge'] };
  if (mark.type === 'slots') drawSlots(pen, mark, box);
  if (mark.type === 'gauge') drawGauge(pen, mark, box);
  if (mark.type === 'ticks') drawTicks(pen, mark, box);
}
