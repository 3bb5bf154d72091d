// @ts-check
// A Pod on its node, or a group of Pods: the shape, the name, and any status other than Running.
/** @import {Pen} from '../layout/types.js' */
import { drawBox } from '../cards/card.js';
import { statusStyle } from '../cards/status.js';
import { tr } from '../language.js';
import { LINE } from '../layout/node-head.js';
import { statusWord, toneOf } from '../layout/pod-groups.js';
import { SPACE, nameWidth, suffixParts } from '../layout/pod-places.js';
import { drawPod } from '../marks/pod.js';
import { drawTimer } from '../marks/timer.js';
import { drawShapes } from './crowd.js';
import { fit, width } from './letters.js';
import { briefly } from './nodes.js';

/** @typedef {import('./node-cards.js').NodeBox['pods'][number]} Card */

const BOLD = 'small strong';

/**
 * `node` is the subject of the Pod's node.
 * @type {(pen: Pen, node: string, card: Card, now: number) => void}
 */
export function drawPodCard(pen, node, card, now) {
  const { key, keys, name, word } = card;
  const flags = { unready: card.isUnready, down: card.isDown, system: card.isGroup && card.isSystem };
  const classes = Object.entries(flags).flatMap(([flag, isSet]) => (isSet ? [flag] : []));
  const className = ['pod pod-card born', card.tone, ...classes].join(' ');
  const paint = (/** @type {Pen} */ inside) => {
    const unused = card.isTile ? Math.max(0, card.lines - 1 - tileLines(card).length) * LINE : 0;
    drawBox(inside, { ...card, y: card.y + unused, h: card.h - unused }, toneOf(card));
    if (word) inside.el('title', 'title', {}, `${name}: ${word}`);
    // The text comes before the shape's letter, so that the button's name starts with the Pod's.
    if (card.isTile) drawTileText(inside, card);
    else drawRowText(inside, card);
    if (card.isGroup) drawMembers(inside, card);
    else drawShape(inside, card, now);
  };
  if (!card.isGroup) {
    const says = new Set([tr('Pod {pod}', { pod: key }), word, card.status || word, ...card.notes]);
    pen.button(key, `pod/${key}`, [...says].join(', '), className, paint);
    return;
  }
  const says = keys.length ? `${name}, ${statusWord(card)}, ${tr('select to show each Pod')}` : '';
  pen.button(key, null, says, className, paint, {
    'data-folds': node,
    'data-contains': keys.map((pod) => `pod/${pod}`).join(' '),
    'aria-expanded': String(!keys.length),
  });
}

/**
 * A ring shows the wait for the next restart or pull. A triangle marks a Pod that fails although Kubernetes finds it healthy.
 * @type {(pen: Pen, card: Card, now: number) => void}
 */
function drawShape(pen, card, now) {
  const { replicas, shapes, backoff } = card;
  const [x, y, r] = [card.x + shapes[0].x, card.y + shapes[0].y, shapes[0].r];
  const isWaiting = backoff && now < backoff.due;
  drawPod(pen, 'shape', replicas[0], { x, y, r: isWaiting ? 0.72 * r : r });
  if (isWaiting) drawTimer(pen, { ...backoff, tone: 'wait' }, { x, y, r }, now);
  const side = 4 + r / 4;
  if (card.failure) pen.path('alert', `M${x + 0.6 * r} ${y - r}l${side} ${1.7 * side}h${-2 * side}z`, 'pod-alert');
}

/** @type {(pen: Pen, card: Card) => void} */
function drawMembers(pen, { keys, replicas, shapes, x, y }) {
  const circles = shapes.map((shape) => ({ ...shape, x: x + shape.x, y: y + shape.y }));
  if (keys.length) drawShapes(pen, circles, replicas);
  else pen.path('arrow', `M${circles[0].x - 4} ${circles[0].y + 2}l4 -4l4 4`, 'glyph');
}

/**
 * Returns the status and the first note in one line, as far as they fit.
 * @type {(card: Card, room: number, status?: string, notes?: string[]) => {text: string, style: string}}
 */
function statusLine(card, room, status = card.status, notes = card.notes) {
  const [note = ''] = notes;
  if (!status) return { text: fit([notes.join(' · '), note, ''], room, 'small'), style: 'small mute' };
  const style = statusStyle(card.failure ? 'bad' : toneOf(card));
  const texts = card.isDown ? [status, ''] : [note ? `${status} · ${note}` : status, status, briefly(status)];
  return { text: fit(texts, room, style), style };
}

/** @type {(card: Card) => {text: string, style: string}[]} The lines below a tile's name. */
function tileLines(card) {
  const { w, lines } = card;
  const rows = lines > 2 ? [statusLine(card, w, card.status, []), statusLine(card, w, '')] : [statusLine(card, w)];
  return rows.filter(({ text }) => text);
}

/**
 * The text is above the shape, because the requests arrive from below.
 * @type {(pen: Pen, card: Card) => void}
 */
function drawTileText(pen, card) {
  const { x, y, w, lines } = card;
  const below = tileLines(card);
  const top = y + (lines - below.length) * LINE - 4;
  drawName(pen, card, x + Math.max(0, w - nameWidth(card)) / 2, top, w);
  for (const [index, { text, style }] of below.entries())
    pen.text(`line-${index}`, x + w / 2, top + (index + 1) * LINE, text, `${style} middle`);
}

/**
 * A long status on a second line also takes the space below the shape.
 * @type {(pen: Pen, card: Card) => void}
 */
function drawRowText(pen, card) {
  const { x, w, lines, indent } = card;
  const y = card.y + card.baseline;
  const start = lines > 1 ? indent : indent + nameWidth(card) + SPACE;
  const { text, style } = statusLine(card, lines > 1 ? w : Math.max(0, w - start));
  drawName(pen, card, x + indent, y, w - indent + 0.01);
  pen.text('line-0', x + Math.min(start, w - width(text, style)), y + (lines - 1) * LINE, text, style);
}

/**
 * If the room is too small, the workload's name is shortened, because the suffix tells the replicas apart.
 * @type {(pen: Pen, card: Card, x: number, y: number, room: number) => void}
 */
function drawName(pen, card, x, y, room) {
  const base = fit(card.base, room - nameWidth({ base: '', suffix: card.suffix }), BOLD);
  pen.text('name', x, y, base, BOLD, { textLength: card.suffix ? width(base, BOLD) : null });
  const [gap, suffix] = suffixParts(card.suffix);
  pen.text('suffix', x + width(base, BOLD) + gap, y, suffix, 'small mute');
}
