// @ts-check
// Draws the rows in the controller manager's card.
/** @import {Box, Pen, Plan, State} from '../layout/types.js' */
/** @import {RowsPlan} from './layout.js' */
/** @import {Row} from './rows.js' */
import { statusStyle } from '../cards/status.js';
import { PROCESSES, headOf } from '../draw/control-plane.js';
import { fit, widest, width } from '../draw/letters.js';
import { gapAttributes, gapCount } from '../gaps/words.js';
import { tr } from '../language.js';
import { isSystemObject } from '../layout/pod-groups.js';
import { CORNER, box } from '../layout/rhythm.js';
import { drawSlots, slotCount } from '../marks/slots.js';
import { workloads } from '../model/objects.js';
import { drawMore } from './more.js';
import { RANKS } from './rows.js';
import { STEPPER, drawStepper, offersScaling } from './scaling.js';
import { hasDeadPods, slotsOf } from './slots.js';

const CONTROLLER_MANAGER = PROCESSES[2];
const NAME = 'small strong';
const [MARGIN, SPACE, CHILD] = [6, 8, 13];
const SLOT = { least: 11.5, most: 17, bar: 36 }; // the pitch of slots, and the least width of a bar
const NAMES_SHARE = 0.3; // of a row's width, up to which the slots of all rows begin at the same place

/** @type {(pen: Pen, state: State, plan: Plan) => void} */
export function drawWorkloadRows(pen, state, plan) {
  /** @type {RowsPlan | undefined} */
  const rows = plan.rows;
  if (!rows) return;
  const { area, shown, folded } = rows;
  const inside = pen.inside('rows', { role: 'group', 'aria-label': tr('Workloads'), 'data-rows': '' });
  const hasSteppers = offersScaling(state) && shown.some(({ w }) => w >= STEPPER.from);
  const names = shown.filter(({ workload }) => workload).map((row) => row.names[0]);
  inside.rect('area', area.x, area.y, area.w, area.h, 0, 'rows-area', { 'data-opens': 'controllers/' });
  for (const row of shown) {
    const room = hasSteppers && row.workload ? STEPPER.w : 0;
    drawRow(inside, state, row, { ...row, w: row.w - room }, widest(names, NAME));
    if (room && row.workload) drawStepper(inside, row.workload, box(row.x + row.w - room, row.y, room, row.h));
  }
  if (folded.length) drawMore(inside, folded, headOf(state, CONTROLLER_MANAGER, plan).rest);
  if (!shown.length && !folded.length && !workloads(state).some(({ key }) => !isSystemObject(key)))
    inside.text('none', area.x + 10, area.y + 13, fit([tr('no workloads'), ''], area.w - 14, 'small'), 'small mute');
}

/**
 * A name, slots and a note. The slots merge into a bar before the note gives way.
 *
 * @param {Pen} pen
 * @param {State} state
 * @param {Row & { isChild?: boolean }} row
 * @param {Box} place
 * @param {number} column The width of the widest name among the rows.
 */
export function drawRow(pen, state, row, { x, y, w, h }, column = 0) {
  const { tone, gaps, workload, isChild } = row;
  const style = statusStyle(tone);
  const nameStyle = isChild ? 'small' : NAME;
  const left = x + MARGIN + (isChild ? CHILD : 0);
  const inner = x + w - MARGIN - left;
  const slots = workload && (workload.desired || workload.existing) ? slotsOf(state, workload) : null;
  const reported = workload && slots && hasDeadPods(workload, slots) ? [`API: ${row.notes[0]}`] : [];
  const notes = [...reported, ...row.notes, ...(gaps.length ? gapCount(gaps) : [])];
  const names = (isChild && row.childNames) || row.names;
  const besideWords = inner - SPACE - width(row.notes.at(-1) ?? '', style);
  const besideCount = inner - SPACE - width(notes.at(-1) ?? '', style);
  const whole = names.find((each) => width(each, nameStyle) <= besideWords) ?? names.at(-1);
  const name = fit(whole, Math.max(inner / 2, besideCount), nameStyle);
  const indent = Math.max(width(name, nameStyle), workload ? Math.min(column, NAMES_SHARE * inner) : 0) + SPACE;
  const free = Math.max(0, inner - indent);
  const note = (slots && noteBeside(slotCount(slots), notes, free, style)) || fit([...notes, ''], free, style);
  const slotsRoom = free - width(note, style) - SPACE;
  const baseline = y + h / 2 + 4;
  const paint = (/** @type {Pen} */ inside) => {
    const tint = { 'data-row-tone': row.rank > RANKS.elsewhere ? tone : null };
    inside.rect('area', x, y + 0.5, w, h - 1, CORNER.chip, 'area', tint);
    if (isChild) inside.path('branch', `M${x + MARGIN + 2} ${y + 3}V${y + h / 2}h6`, 'glyph');
    inside.text('name', left, baseline, name, nameStyle);
    if (slots && slotsRoom >= Math.min(SLOT.bar, slotCount(slots) * SLOT.least)) {
      const high = Math.min(SLOT.most, h - 3) - 2;
      drawSlots(inside.inside('slots'), slots, box(left + indent, y + (h - high) / 2, slotsRoom, high));
    }
    inside.text('note', x + w - MARGIN, baseline, note, `${style} end`, gapAttributes(gaps));
  };
  pen.button(row.id, row.subject, row.says, 'workload-row', paint);
}

/**
 * Returns the longest note in words that fits beside single slots, or else beside a bar. The last note is only figures.
 * @type {(count: number, notes: string[], free: number, style: string) => string | undefined}
 */
function noteBeside(count, notes, free, style) {
  const worded = notes.length > 1 ? notes.slice(0, -1) : notes;
  const beside = (/** @type {number} */ slots) => worded.find((note) => width(note, style) <= free - slots - SPACE);
  return beside(count * SLOT.least) ?? beside(Math.min(SLOT.bar, count * SLOT.least));
}
