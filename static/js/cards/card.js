// @ts-check
// What the cards of the Cluster view share: a box in the color of its status, an icon, and a name above a note.
/** @import {Box, Pen, State} from '../layout/types.js' */
import { fit } from '../draw/letters.js';
import { kindIcon } from '../icons.js';
import { CORNER } from '../layout/rhythm.js';
import { cross } from '../marks/pod.js';
import { isHidden } from '../model/hidden.js';
import { statusStyle } from './status.js';

/** @type {Record<string, string>} */
const VERBS = { running: 'kill', stopped: 'restart', paused: 'resume' };

/** @type {(pen: Pen, box: Box, tone: string) => void} */
export function drawBox(pen, { x, y, w, h }, tone) {
  pen.rect('card', x, y, w, h, CORNER.chip, 'card', { 'data-tone': tone });
}

/**
 * The left edge is at `x`, and the middle at `y`.
 * @type {(pen: Pen, kind: string, place: {x: number, y: number, size: number}, color: string) => void}
 */
export function drawIcon(pen, kind, { x, y, size }, color) {
  const box = { x, y: y - size / 2, width: size, height: size };
  pen.el('icon', 'use', { href: kindIcon(kind), ...box, class: `kind-icon ${color}` });
}

/**
 * Two lines around the height `y`, within `room` pixels. `notes` are alternatives, the longest first.
 * @type {(pen: Pen, place: {x: number, y: number, room: number, font?: string, isEnd?: boolean}, name: string, notes: string[], tone?: string) => void}
 */
export function drawCaption(pen, { x, y, room, font = 'strong', isEnd }, name, notes, tone = 'mute') {
  const [nameStyle, noteStyle] = [font, statusStyle(tone)].map((style) => (isEnd ? `${style} end` : style));
  pen.text('name', x, y - 2.5, fit(name, room, font), nameStyle);
  pen.text('note', x, y + (font.includes('big') ? 14.5 : 12), fit(notes, room, noteStyle), noteStyle);
}

/** @type {(pen: Pen, state: string, circle: import('../marks/types.js').Circle) => void} Two bars if paused, or else a cross. */
export function drawHalted(pen, state, { x, y, r }) {
  pen.circle('halted', x, y, r, 'halted');
  pen.path('why', state === 'paused' ? `M${x - 3} ${y - 4}v8m6 0v-8` : cross({ x, y, r: 0.35 * r }), 'halted-sign');
}

/**
 * The attributes that offer Kill or Restart (see power.js). A hidden component has neither.
 * @type {(state: State, row: any) => Record<string, string | false>}
 */
export function faultAttributes(state, row) {
  const verb = row && !isHidden(state) && VERBS[row.state];
  return { 'data-fault-verb': verb, 'data-fault-target': verb && row.name };
}
