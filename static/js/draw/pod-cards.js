// @ts-check
// The card of a Pod, or of a group of Pods.
import { drawBox } from '../cards/card.js';
import { GLYPHS, statusStyle } from '../cards/status.js';
import { tr } from '../language.js';
import { POD_MARGINS, shortNameWidth, statusWord } from '../layout/node-grid.js';
import { LINE } from '../layout/node-head.js';
import { fit, width } from './letters.js';
import { briefly } from './nodes.js';

/** @typedef {import('../layout/types.js').Pen} Pen */
/** @typedef {import('./node-cards.js').NodeBox['pods'][number]} Card */

const BOLD = 'small strong';
const SPACE = 6;
const EDGE = 4;

/**
 * @param {Pen} pen
 * @param {import('../layout/types.js').Plan} plan
 * @param {string} node The subject of the Pod's node.
 * @param {Card} card
 */
export function drawPodCard(pen, plan, node, card) {
  const { key, keys } = card;
  const flags = { unready: card.isUnready, down: card.isDown, system: card.isGroup && card.isSystem };
  const classes = Object.entries(flags).flatMap(([name, isSet]) => (isSet ? [name] : []));
  const className = ['pod pod-card born', card.tone, ...classes].join(' ');
  const symptom = keys.some((pod) => plan.failingPods?.has(`pod/${pod}`)) ? tr('requests fail') : '';
  const failure = card.isHealthy ? (!card.isGroup && card.fault) || symptom : '';
  const paint = (/** @type {Pen} */ inside) => {
    drawBox(inside, card, toneOf(card));
    drawContents(inside, card, failure);
  };
  if (!card.isGroup) {
    const says = [tr('Pod {pod}', { pod: key }), card.word, ...new Set([failure, ...card.notes])]
      .filter(Boolean)
      .join(', ');
    pen.button(key, `pod/${key}`, says, className, paint);
    return;
  }
  const contains = keys.map((pod) => `pod/${pod}`).join(' ');
  const says = keys.length ? `${card.name}, ${statusWord(card)}, ${tr('select to show each Pod')}` : '';
  pen.button(key, null, says, className, paint, {
    'data-folds': node,
    'data-contains': contains,
    'aria-expanded': String(!keys.length),
  });
}

/**
 * @param {Pen} pen
 * @param {Card} card
 * @param {string} failure The note for a Pod with a fault or failing requests, although it looks healthy to Kubernetes.
 */
function drawContents(pen, card, failure) {
  const left = card.x + POD_MARGINS.left;
  const room = card.w - POD_MARGINS.left - POD_MARGINS.right + 0.01;
  const middle = card.y + (card.h - (card.isTall ? LINE : 0)) / 2;
  const y = middle + 4;
  const style = statusStyle(toneOf(card));
  if (failure) pen.path('symbol', `M${card.x + 10} ${middle - 4.5}l5 8.5h-10z`, 'fill bad');
  else drawSymbol(pen, card, card.x + 10, middle);
  const word = statusWord(card);
  const notes = card.isDown ? [] : card.notes.filter((note) => note !== word).slice(0, 1);
  const words = failure ? [failure] : [[word, ...notes].join(' · '), word];
  const free = card.isTall ? room : room - width(words[0], style) - 2 * SPACE;
  if (!card.isGroup && width(card.name, BOLD) <= free) pen.text('name', left, y, card.name, BOLD);
  else drawShortName(pen, card, left, y, room);
  if (card.isTall) {
    drawSecondLine(pen, card, y + LINE, word, failure);
    return;
  }
  const status = fit([...words, ''], Math.max(0, room - shortNameWidth(card) - SPACE), style);
  pen.text('word', left + room, y, status, `${failure ? 'small tone-bad' : style} end`);
}

/** @param {{ tone: string, isUnready?: boolean }} card */
export const toneOf = ({ tone, isUnready }) => (isUnready && tone === 'ok' ? 'wait' : tone);

/**
 * The status and the notes. A long status also takes the space below the symbol.
 *
 * @param {Pen} pen
 * @param {Card} card
 * @param {number} y
 * @param {string} word
 * @param {string} failure
 */
function drawSecondLine(pen, card, y, word, failure) {
  const style = statusStyle(toneOf(card));
  const right = card.x + card.w - EDGE;
  const status = fit([word, briefly(word)], card.w - 2 * EDGE, style);
  const left = Math.min(card.x + POD_MARGINS.left, right - width(status, style));
  const after = left + width(status, style) + SPACE;
  const notes = failure ? [failure] : card.notes.filter((note) => note !== word);
  const note = fit([notes.join(' · '), notes[0] ?? '', ''], Math.max(0, right - after), 'small');
  if (failure && !note) {
    pen.text('word', left, y, fit([failure, status], right - left, 'small'), 'small tone-bad');
    return;
  }
  pen.text('word', left, y, status, style);
  pen.text('note', after, y, note, failure ? 'small tone-bad' : 'small mute');
}

/**
 * If the room is too small, a Pod loses its generated suffix first. A group keeps its count.
 *
 * @param {Pen} pen
 * @param {Card} card
 * @param {number} x
 * @param {number} y
 * @param {number} room
 */
function drawShortName(pen, card, x, y, room) {
  const suffix = card.isGroup || shortNameWidth(card) <= room ? card.suffix : '';
  const base = fit(card.base, room - shortNameWidth({ ...card, base: '', suffix }), BOLD);
  pen.text('name', x, y, base, BOLD);
  pen.text('suffix', x + width(base, BOLD) + 4, y, suffix, 'small mute');
}

/**
 * Each status has its own shape, so color is not the only sign. A healthy group has an arrow.
 *
 * @param {Pen} pen
 * @param {Card} card
 * @param {number} x
 * @param {number} y
 */
function drawSymbol(pen, card, x, y) {
  const glyph = GLYPHS[toneOf(card)];
  if (glyph) pen.path('symbol', glyph(x, y, 3), 'glyph');
  else if (!card.isGroup) pen.circle('symbol', x, y, 3.5, 'dot');
  else pen.path('symbol', card.keys.length ? `M${x - 2} ${y - 4}l4 4l-4 4` : `M${x - 4} ${y + 2}l4 -4l4 4`, 'glyph');
}
