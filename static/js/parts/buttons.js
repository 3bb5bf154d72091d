// @ts-check
// The buttons in the diagram that open and close a part of the control plane, and the one that replays an election.
/** @import {Pen} from '../layout/types.js' */
import { width } from '../draw/letters.js';
import { tr } from '../language.js';
import { CORNER } from '../layout/rhythm.js';

export const TOGGLE = 24;

/** @type {Record<string, string>} */
export const PART_NAMES = {
  etcd: 'etcd',
  apiserver: tr('API server'),
  scheduler: tr('Scheduler'),
  controllers: tr('Controller manager'),
};

/**
 * Draws the button in the top right corner of a part's box.
 *
 * @param {Pen} pen
 * @param {string} part
 * @param {import('../layout/types.js').Box} room
 * @param {boolean} isOpen
 */
export function drawToggle(pen, part, room, isOpen) {
  const x = room.x + room.w - TOGGLE - (isOpen ? 4 : 0);
  const y = room.y + (isOpen ? 10 : (room.h - TOGGLE) / 2);
  const names = { part: PART_NAMES[part] };
  const says = isOpen ? tr('Collapse {part}', names) : tr('Expand {part}', names);
  const corners = isOpen ? `M${x + 14} ${y + 6}v4h4m-12 4h4v4` : `M${x + 12} ${y + 7}h5v5m-10 0v5h5`;
  const paint = (/** @type {Pen} */ inside) => {
    inside.rect('area', x, y, TOGGLE, TOGGLE, CORNER.chip, 'area');
    inside.path('corners', corners, 'glyph');
  };
  pen.button(`toggle-${part}`, null, says, 'part-toggle', paint, {
    'data-open-part': part,
    'aria-expanded': String(isOpen),
  });
}

/**
 * Draws the button at the end of etcd's note, and returns the width that it takes.
 *
 * @param {Pen} pen
 * @param {{ x: number, y: number, w: number }} note
 */
export function drawReplayButton(pen, { x, y, w }) {
  const label = tr('Replay slowly');
  const wide = width(label, 'small') + 14;
  const left = x + w + 10 - wide;
  const paint = (/** @type {Pen} */ inside) => {
    inside.rect('card', left, y - 15, wide, TOGGLE, CORNER.chip, 'card');
    inside.text('label', left + 7, y + 1, label, 'small');
  };
  pen.button('replay', null, tr('the last election'), 'part-toggle', paint, { 'data-replay-election': '' });
  return wide;
}
