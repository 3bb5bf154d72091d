// @ts-check
// Draws the folded cluster around an open part.
/** @import {Pen, State} from '../layout/types.js' */
/** @import {GroupBox} from './rows.js' */
import { statusStyle } from '../cards/status.js';
import { drawBox, faultAttributes } from '../cards/card.js';
import { gapAttributes } from '../gaps/words.js';
import { CORNER } from '../layout/rhythm.js';
import { drawPod } from '../marks/pod.js';
import { CHIP } from './rows.js';

const BASELINE = CHIP.h / 2 + 4;

/** @type {(pen: Pen, state: State, plan: import('../layout/types.js').Plan) => void} */
export function drawGroups(pen, state, { groups = [] }) {
  for (const group of groups) {
    const attributes = { role: 'group', 'aria-label': group.label };
    pen.group(group.kind, attributes, (/** @type {Pen} */ inside) => drawGroup(inside, state, group));
  }
}

/** @type {(pen: Pen, state: State, group: GroupBox) => void} */
function drawGroup(pen, state, { kind, label, subject, chips, x, y, w, h }) {
  const isStrip = ['services/', 'volumes/', 'workloads/'].includes(subject);
  const style = kind === 'control' ? 'room control-plane' : 'room';
  pen.rect('room', x, y, w, h, CORNER.card, style, isStrip && { 'data-contains': subject, 'data-opens': subject });
  pen.text('label', x + CHIP.gap + CHIP.space, y + CHIP.gap + BASELINE, label, 'small strong mute');
  for (const chip of chips) drawChip(pen, state, chip);
}

/** @type {(pen: Pen, state: State, chip: GroupBox['chips'][number]) => void} */
function drawChip(pen, state, chip) {
  const { subject, name, note, tone, says = '', contains, indent, x, y } = chip;
  const style = subject.startsWith('pod/') ? `pod pod-card ${tone}` : 'strip-card';
  const paint = (/** @type {Pen} */ inside) => {
    drawBox(inside, chip, tone);
    if (chip.replica) drawPod(inside, 'shape', chip.replica, { x: x + 11, y: y + CHIP.h / 2, r: CHIP.shape / 2 });
    inside.text('name', x + chip.start, y + BASELINE, name, 'small strong');
    inside.text('note', x + indent, y + BASELINE, note, statusStyle(tone), gapAttributes(chip.gaps ?? []));
  };
  pen.button(subject, subject, says, style, paint, {
    ...faultAttributes(state, chip.target),
    'data-contains': contains?.join(' '),
  });
}
